package pdf

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"phonghop/server/internal/files/document"
)

// ErrClosed is returned by calls on a closed Pool.
var ErrClosed = errors.New("PDF worker pool is closed")

// Config configures a Pool. Zero fields take their defaults.
type Config struct {
	// WorkerCommand starts a worker. Default: this binary with WorkerArg.
	WorkerCommand []string
	// CacheDir caches pdfium's compiled code, so that a worker starts in 60 ms instead of 2 s. It must not be writable
	// by other users. Empty disables the cache.
	CacheDir string
	// Workers is the number of processes. Default 2.
	Workers int
	// MemoryLimitBytes limits pdfium's memory per document, in bytes. On Linux, a worker is killed if its resident
	// memory grows by more than MemoryLimitBytes plus 256 MiB. The default is 512 MiB and the maximum is 3 GiB.
	MemoryLimitBytes int64
	// MaxPages is the number of pages above which a document is refused.
	// Default 5,000.
	MaxPages int
	// Timeout limits one call, not counting the wait for a free worker. Default 30 s.
	Timeout time.Duration
	// StartTimeout bounds the start of a worker. Default 2 min.
	StartTimeout time.Duration
	// IdleTimeout is how long an unused worker is kept. Default 2 min.
	IdleTimeout time.Duration
}

func (c Config) withDefaults() (Config, error) {
	if len(c.WorkerCommand) == 0 {
		self, err := os.Executable()
		if err != nil {
			return c, fmt.Errorf("locate executable: %w", err)
		}
		c.WorkerCommand = []string{self, WorkerArg}
	}

	if c.Workers <= 0 {
		c.Workers = 2
	}
	if c.MemoryLimitBytes <= 0 {
		c.MemoryLimitBytes = 512 << 20
	}

	c.MemoryLimitBytes = min(c.MemoryLimitBytes, 3<<30) / wasmPageSize * wasmPageSize
	if c.MaxPages <= 0 {
		c.MaxPages = 5_000
	}

	for _, d := range []struct {
		field *time.Duration
		value time.Duration
	}{{&c.Timeout, 30 * time.Second}, {&c.StartTimeout, 2 * time.Minute}, {&c.IdleTimeout, 2 * time.Minute}} {
		if *d.field <= 0 {
			*d.field = d.value
		}
	}

	return c, nil
}

// workerMemoryOverheadBytes is how many bytes a worker may use in addition to pdfium's memory limit. The worker needs
// them to encode an image, which takes two copies of the pixels.
const workerMemoryOverheadBytes = 256 << 20

// Pool renders and reads PDF files in worker processes. It implements document.Renderer and is safe for concurrent
// use.
//
// All methods take the path of an immutable file, and return a *document.Refusal if the file or the request is
// invalid. Cancelling the context stops the wait, but not the worker. Calls prefer the worker that already has the
// file open.
type Pool struct {
	config      Config
	startMu     sync.Mutex // serialises starts, so that the first one fills the cache
	activeCalls sync.WaitGroup
	stopped     chan struct{}
	// unreadableMarkup has the paths of the files that a worker can process only with skipMarkup.
	unreadableMarkup sync.Map

	mu      sync.Mutex
	closed  bool
	slots   []*workerSlot
	waiters []*slotWaiter
}

// workerSlot is a place in the pool for one worker process. Only the goroutine that acquired the slot may use its
// fields.
type workerSlot struct {
	process              *workerProcess // nil: not running
	file                 string         // the file that the worker has open
	busy                 bool           // guarded by Pool.mu, as are the two below
	lastUsed             time.Time
	processToKillOnClose *workerProcess // the process to kill on Close
}

type slotWaiter struct {
	file         string
	timesSkipped int // how many later calls were served first
	grantedSlot  chan *workerSlot
}

// NewPool creates a Pool. Workers start on demand.
func NewPool(config Config) (*Pool, error) {
	config, err := config.withDefaults()
	if err != nil {
		return nil, err
	}

	if config.CacheDir != "" {
		if err := os.MkdirAll(config.CacheDir, 0o700); err != nil {
			return nil, fmt.Errorf("PDF cache: %w", err)
		}
	}

	p := &Pool{config: config, stopped: make(chan struct{})}
	for range config.Workers {
		p.slots = append(p.slots, &workerSlot{})
	}

	p.activeCalls.Go(p.stopIdleWorkers)
	return p, nil
}

// Inspect opens a file and returns its pages, outline, title and signatures.
func (p *Pool) Inspect(ctx context.Context, file string) (document.Info, error) {
	res, _, err := p.call(ctx, request{Op: opInspect, File: file})
	if err != nil {
		return document.Info{}, err
	}
	if res.Info == nil || len(res.Info.PageSizes) == 0 || len(res.Info.PageSizes) > p.config.MaxPages {
		return document.Info{}, errors.New("invalid response from PDF worker")
	}

	res.Info.Signatures, err = p.verifySignatures(ctx, file)
	return *res.Info, err
}

// Draw renders a 1-based page at width pixels (MinWidth to MaxWidth), or only the given tile if it is not zero. A tile
// must lie within document.PixelSize(size, width), with sides of at most MaxTileSide.
func (p *Pool) Draw(ctx context.Context, file string, page, width int, tile document.Rect) (document.Image, error) {
	res, body, err := p.call(ctx, request{Op: opDraw, File: file, Page: page, Width: width, Tile: tile})
	if err != nil {
		return document.Image{}, err
	}
	if res.Picture == nil || len(body) == 0 {
		return document.Image{}, errors.New("invalid response from PDF worker")
	}

	h := res.Picture
	return document.Image{ContentType: h.ContentType, Width: h.Width, Height: h.Height, Data: body}, nil
}

// Text returns the words of a 1-based page with their bounding boxes.
func (p *Pool) Text(ctx context.Context, file string, page int) (document.Text, error) {
	res, _, err := p.call(ctx, request{Op: opText, File: file, Page: page})
	if err != nil {
		return document.Text{}, err
	}
	if res.Text == nil {
		return document.Text{}, errors.New("invalid response from PDF worker")
	}
	return *res.Text, nil
}

// Close kills the workers and waits for every call to return.
func (p *Pool) Close() error {
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil
	}

	p.closed = true
	close(p.stopped)
	for _, s := range p.slots {
		if s.busy && s.processToKillOnClose != nil {
			_ = s.processToKillOnClose.cmd.Process.Kill()
		}
	}
	p.mu.Unlock()
	p.activeCalls.Wait()

	for _, s := range p.slots {
		if s.process != nil {
			s.process.stop()
		}
	}

	return nil
}

type callResult struct {
	res  response
	body []byte
	err  error
}

// call acquires a worker and runs the request on it.
func (p *Pool) call(ctx context.Context, req request) (response, []byte, error) {
	path, err := filepath.Abs(req.File)
	if err != nil {
		return response{}, nil, err
	}

	req.File = path
	s, err := p.acquire(ctx, req.File)
	if err != nil {
		return response{}, nil, err
	}

	done := make(chan callResult, 1)
	go func() {
		defer p.activeCalls.Done() // matches the Add in acquire
		var r callResult
		r.res, r.body, r.err = p.runWithMarkup(s, req)
		p.release(s) // release before replying, so that the caller's next call can reuse this worker
		done <- r
	}()

	select {
	case r := <-done:
		return r.res, r.body, r.err
	case <-ctx.Done():
		return response{}, nil, context.Cause(ctx)
	}
}

// run sends a request to the worker in slot s. If the worker dies, run retries once with a new worker, because the file
// may not have caused the crash.
func (p *Pool) run(s *workerSlot, req request) (response, []byte, error) {
	var res response
	var body []byte
	var err error
	for range 2 {
		res, body, err = p.runOnce(s, req)
		if !errors.Is(err, errWorkerDied) || p.isClosed() {
			break
		}
	}

	switch {
	case err != nil && p.isClosed():
		return response{}, nil, ErrClosed
	case errors.Is(err, errTimeout):
		return response{}, nil, document.Refuse(document.CodeTimeout, "not done within %v", p.timeoutFor(req))
	case errors.Is(err, errMemoryLimitExceeded):
		return response{}, nil, document.Refuse(document.CodeNeedsTooMuchMemory, "the worker took more than %d MiB",
			(p.config.MemoryLimitBytes+workerMemoryOverheadBytes)>>20)
	case errors.Is(err, errWorkerDied):
		return response{}, nil, document.Refuse(document.CodeBroken, "%v", err)
	case err != nil:
		return response{}, nil, err
	case res.Code != "":
		return response{}, nil, &document.Refusal{Code: res.Code, Detail: res.Detail}
	case res.Failure != "":
		return response{}, nil, p.workerError(req, res.Failure)
	}

	return res, body, nil
}

// workerError converts a worker's error text to an error, for failures that the document did not cause. If the worker
// reported a missing file, the result matches fs.ErrNotExist.
func (p *Pool) workerError(req request, text string) error {
	if _, err := os.Stat(req.File); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("PDF worker: %w", err)
	}
	return fmt.Errorf("PDF worker: %s", text)
}

func (p *Pool) runOnce(s *workerSlot, req request) (response, []byte, error) {
	if s.process == nil {
		if err := p.startWorker(s); err != nil {
			return response{}, nil, err
		}
	}

	var res response
	body, err := s.process.sendAndReceive(req, &res, p.limitsWithTimeout(p.timeoutFor(req)))
	if err != nil {
		if last := s.process.stderr.String(); last != "" && errors.Is(err, errWorkerDied) {
			err = fmt.Errorf("%w: %s", err, last)
		}
		p.setProcess(s, nil)
		return response{}, nil, err
	}

	s.file = req.File
	return res, body, nil
}

// timeoutFor returns the timeout of a request. Requests that process every page get more time.
func (p *Pool) timeoutFor(req request) time.Duration {
	if req.Op == opFromImage || req.Op == opFragment {
		return 4 * p.config.Timeout
	}
	return p.config.Timeout
}

func (p *Pool) limitsWithTimeout(t time.Duration) processLimits {
	return processLimits{
		timeout:          t,
		maxResidentBytes: p.config.MemoryLimitBytes + workerMemoryOverheadBytes,
		pollInterval:     100 * time.Millisecond,
	}
}

func (p *Pool) startWorker(s *workerSlot) error {
	p.startMu.Lock()
	defer p.startMu.Unlock()

	if p.isClosed() {
		return ErrClosed
	}

	started, err := startWorkerProcess(p.config.WorkerCommand)
	if err != nil {
		return err
	}

	p.setProcess(s, started)
	set := workerSettings{CacheDir: p.config.CacheDir, MemoryLimitBytes: p.config.MemoryLimitBytes, MaxPages: p.config.MaxPages}
	if err := started.sendSettings(set, p.limitsWithTimeout(p.config.StartTimeout)); err != nil {
		p.setProcess(s, nil)
		// Do not wrap err. If callers found errWorkerDied or a similar error in the chain, they would blame the
		// document for this startup failure.
		return errors.New("start a PDF worker: " + err.Error() + ": " + started.stderr.String())
	}

	return nil
}

// setProcess assigns a process, or nil, to the slot.
func (p *Pool) setProcess(s *workerSlot, process *workerProcess) {
	s.process = process
	s.file = ""
	p.mu.Lock()
	s.processToKillOnClose = process
	kill := p.closed && process != nil
	p.mu.Unlock()

	if kill {
		_ = process.cmd.Process.Kill()
	}
}

func (p *Pool) isClosed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.closed
}
