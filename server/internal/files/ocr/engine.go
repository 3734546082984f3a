package ocr

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
)

// workerArg is the hidden first argument that makes the binary a worker. The second is a workerRequest in JSON.
const workerArg = "ocr-worker"

// exitIllegible is the worker's exit status for document.ErrIllegible. It still prints the lines.
const exitIllegible = 65

// pageTimeout limits the work on one page. It is long, because a busy server leaves the worker little CPU time.
const pageTimeout = 20 * time.Minute

// workerRequest asks a worker to read one page. The worker prints a JSON array of document.Line.
type workerRequest struct {
	Tesseract tesseract
	ImageFile string
	PageSize  document.Size
}

// Engine implements document.Recognizer. It is safe for concurrent use, and reads one page at a time, each in a new
// process. A thread of the server with a low priority would not do: garbage collection waits for every thread.
type Engine struct {
	tesseract     tesseract
	workerCommand []string
	runWorker     func(*exec.Cmd) error
	turn          chan struct{} // semaphore
}

// Open creates an Engine that works in dir. It deletes any previous contents of dir. Check IsAvailable before use.
func Open(dir string, policy sandbox.Policy, log *slog.Logger) (*Engine, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("locate executable: %w", err)
	}
	if dir, err = filepath.Abs(dir); err != nil { // the worker has another working directory
		return nil, err
	}
	if err := os.RemoveAll(dir); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}

	e := &Engine{
		tesseract:     findTesseract(dir, policy, log),
		workerCommand: []string{self, workerArg},
		runWorker:     sandbox.RunAtLowPriority,
		turn:          make(chan struct{}, 1),
	}
	if !e.IsAvailable() && !e.tesseract.LacksSandbox {
		log.Warn("Tesseract with Vietnamese is not installed: scanned pages cannot be searched. On Debian: " + InstallCommand)
	}

	return e, nil
}

// UseNormalPriority is for benchmarks and tests, which would hardly advance on a busy machine. Call it before Recognize.
func (e *Engine) UseNormalPriority() { e.runWorker = (*exec.Cmd).Run }

// IsAvailable reports whether Tesseract and its Vietnamese data are installed, and the sandbox policy lets it run.
func (e *Engine) IsAvailable() bool { return e.tesseract.HasVietnamese }

// Capabilities returns what the engine found when it was opened.
func (e *Engine) Capabilities() Capabilities { return e.tesseract.Capabilities }

// DetectCapabilities returns what an engine would find on this machine.
func DetectCapabilities() Capabilities {
	return findTesseract(os.TempDir(), sandbox.Optional, slog.New(slog.DiscardHandler)).Capabilities
}

// Recognize implements document.Recognizer.
func (e *Engine) Recognize(
	ctx context.Context,
	size document.Size,
	render func(width int) (document.Image, error),
) ([]document.Line, error) {
	select {
	case e.turn <- struct{}{}:
		defer func() { <-e.turn }()
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}

	rendered, err := render(ImageWidth(size))
	if err != nil {
		return nil, err
	}

	config, _, err := image.DecodeConfig(bytes.NewReader(rendered.Data))
	if err != nil {
		return nil, fmt.Errorf("decode page image: %w", err)
	}
	if max(config.Width, config.Height) > maxSidePixels*5/4 { // the width was rounded
		return nil, document.Refuse(document.CodeBadRequest, "an image of %dx%d pixels", config.Width, config.Height)
	}

	request := workerRequest{Tesseract: e.tesseract, ImageFile: filepath.Join(e.tesseract.Dir, "page"), PageSize: size}
	defer func() { _ = os.Remove(request.ImageFile) }() // the next startup removes a leftover

	if err := os.WriteFile(request.ImageFile, rendered.Data, 0o600); err != nil {
		return nil, err
	}

	return e.callWorker(ctx, request)
}

func (e *Engine) callWorker(ctx context.Context, request workerRequest) (lines []document.Line, err error) {
	ctx, cancel := context.WithTimeout(ctx, pageTimeout)
	defer cancel()

	argument, err := json.Marshal(request)
	if err != nil {
		return nil, err
	}

	cmd, err := sandbox.Command(ctx, e.tesseract.Dir, slices.Concat(e.workerCommand, []string{string(argument)}), "GOMAXPROCS=1")
	if err != nil {
		return nil, err
	}

	var stdout, stderr bytes.Buffer
	cmd.Stdout = &stdout
	cmd.Stderr = &stderr
	if err := e.runWorker(cmd); cmd.ProcessState.ExitCode() == exitIllegible {
		err = cmp.Or(json.Unmarshal(stdout.Bytes(), &lines), document.ErrIllegible)
		return lines, err
	} else if err != nil {
		return nil, fmt.Errorf("run the recognition worker: %w: %.1000s", err, stderr.Bytes())
	}

	err = json.Unmarshal(stdout.Bytes(), &lines)
	return lines, err
}

// IsWorker reports whether args, which include the program name, select worker mode.
func IsWorker(args []string) bool { return len(args) == 3 && args[1] == workerArg }

// WorkerMain reads the page that os.Args names, and returns the exit status. Tesseract inherits the worker's priority.
func WorkerMain() int {
	if err := serveRequest(os.Args[2]); errors.Is(err, document.ErrIllegible) {
		return exitIllegible
	} else if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return 0
}

func serveRequest(argument string) error {
	var request workerRequest
	if err := json.Unmarshal([]byte(argument), &request); err != nil {
		return err
	}

	data, err := os.ReadFile(request.ImageFile)
	if err != nil {
		return err
	}

	img, _, err := image.Decode(bytes.NewReader(data))
	if err != nil {
		return fmt.Errorf("decode page image: %w", err)
	}

	lines, err := request.Tesseract.readPage(context.Background(), toGray(img), request.PageSize)
	return cmp.Or(json.NewEncoder(os.Stdout).Encode(lines), err)
}
