package pdf

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
)

func stubPool(t testing.TB, change func(*Config)) *Pool {
	t.Helper()
	return newPool(t, func(c *Config) {
		c.WorkerCommand = []string{os.Args[0], stubArg}
		c.CacheDir = ""
		c.Timeout = 20 * time.Second
		if change != nil {
			change(c)
		}
	})
}

// stubFile returns the path of an empty file. Its name selects the stub worker's behaviour. The file must exist, because
// the pool itself searches it for signatures.
func stubFile(t testing.TB, name string) string {
	t.Helper()
	path := filepath.Join(stubFileDir, name)
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Error(err)
	}
	return path
}

// workerPID returns the PID of the worker that handled the file.
func workerPID(t testing.TB, p *Pool, file string) int {
	t.Helper()
	info, err := p.Inspect(testContext(t), file)
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}

	pid, err := strconv.Atoi(info.Title)
	if err != nil {
		t.Fatal(err)
	}

	return pid
}

func wantCode(t testing.TB, err error, code document.Code) {
	t.Helper()
	if !errors.Is(err, &document.Refusal{Code: code}) {
		t.Fatalf("got error %v, want %s", err, code)
	}
}

func TestPoolHandlesFaultyWorkers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		file string
		code document.Code
	}{
		{"hang", document.CodeTimeout},
		{"die", document.CodeBroken},
		{"garbage", document.CodeBroken},
	} {
		t.Run(c.file, func(t *testing.T) {
			t.Parallel()
			p := stubPool(t, func(c *Config) { c.Workers = 1 })
			before := workerPID(t, p, stubFile(t, "good"))
			timeout := p.config.Timeout
			if c.code == document.CodeTimeout {
				p.config.Timeout = time.Millisecond // only for the call that never returns, so that speed does not matter
			}

			_, err := p.Inspect(testContext(t), "/"+c.file)
			p.config.Timeout = timeout
			wantCode(t, err, c.code)
			if after := workerPID(t, p, stubFile(t, "good")); after == before {
				t.Error("the worker was not replaced")
			}
		})
	}
}

func TestPoolEnforcesMemoryLimit(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the memory of another process is read on Linux only")
	}

	t.Parallel()
	p := stubPool(t, func(c *Config) {
		c.Workers = 1
		c.MemoryLimitBytes = 16 << 20
		c.Timeout = 2 * time.Minute
	})

	_, err := p.Inspect(testContext(t), "/eat")
	wantCode(t, err, document.CodeNeedsTooMuchMemory)
	workerPID(t, p, stubFile(t, "good"))
}

func TestPoolRetriesOnce(t *testing.T) {
	t.Parallel()
	p := stubPool(t, nil)
	file := stubFile(t, "die-once")
	t.Cleanup(func() { _ = os.Remove(file + ".mark") }) // so that the test can be repeated
	workerPID(t, p, file)
}

func TestPoolWorkerKilledDuringCall(t *testing.T) {
	t.Parallel()
	p := stubPool(t, func(c *Config) { c.Workers = 1 })
	before := workerPID(t, p, stubFile(t, "good"))
	var after int
	var wg sync.WaitGroup
	wg.Go(func() { after = workerPID(t, p, stubFile(t, "slow")) })

	for !hasBusySlot(p) {
		runtime.Gosched()
	}

	victim, err := os.FindProcess(before)
	if err != nil {
		t.Fatal(err)
	}
	if err := victim.Kill(); err != nil {
		t.Fatal(err)
	}

	wg.Wait()
	if after == before || after == 0 {
		t.Errorf("answered by %d, killed %d", after, before)
	}
}

func hasBusySlot(p *Pool) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.slots {
		if s.busy {
			return true
		}
	}
	return false
}

func TestPoolReusesWorkerForSameFile(t *testing.T) {
	t.Parallel()
	p := stubPool(t, nil)
	a := workerPID(t, p, stubFile(t, "a"))

	b := workerPID(t, p, stubFile(t, "b"))
	if a == b {
		t.Error("two files share a worker while another is free")
	}

	for range 5 {
		if workerPID(t, p, stubFile(t, "a")) != a || workerPID(t, p, stubFile(t, "b")) != b {
			t.Fatal("a file moved to another worker")
		}
	}
}

func TestPoolContextStopsTheWait(t *testing.T) {
	t.Parallel()
	p := stubPool(t, func(c *Config) { c.Workers = 1 })
	pid := workerPID(t, p, stubFile(t, "good"))
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()

	if _, err := p.Inspect(ctx, "/slow"); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("Inspect() error = %v, want context.DeadlineExceeded", err)
	}
	if _, err := p.Inspect(ctx, "/queued"); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("Inspect() error = %v, want context.DeadlineExceeded", err)
	}
	if workerPID(t, p, stubFile(t, "good")) != pid {
		t.Error("the worker was stopped before it finished")
	}
}

func TestPoolManyCallers(t *testing.T) {
	t.Parallel()
	p := stubPool(t, nil)
	var wg sync.WaitGroup
	for i := range 60 {
		wg.Go(func() { workerPID(t, p, stubFile(t, string(rune('a'+i%5)))) })
	}

	wg.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()

	if len(p.waiters) != 0 {
		t.Errorf("%d callers are still waiting, want 0", len(p.waiters))
	}
}

func TestPoolClose(t *testing.T) {
	t.Parallel()
	p := stubPool(t, func(c *Config) { c.Workers = 1 })
	workerPID(t, p, stubFile(t, "good"))

	errs := make(chan error, 3)
	for range cap(errs) { // one in a worker, two in the queue
		go func() {
			_, err := p.Inspect(context.Background(), "/hang")
			errs <- err
		}()
	}

	for !hasBusySlot(p) {
		runtime.Gosched()
	}

	if err := p.Close(); err != nil {
		t.Fatal(err)
	}

	for range cap(errs) {
		if err := <-errs; !errors.Is(err, ErrClosed) {
			t.Errorf("err = %v, want ErrClosed", err)
		}
	}

	if _, err := p.Inspect(testContext(t), "/good"); !errors.Is(err, ErrClosed) {
		t.Errorf("after Close: %v", err)
	}
}

func TestPoolStopsIdleWorkers(t *testing.T) {
	t.Parallel()
	p := stubPool(t, func(c *Config) { c.IdleTimeout = 50 * time.Millisecond })
	first := workerPID(t, p, stubFile(t, "good"))

	deadline := time.Now().Add(10 * time.Second)
	for hasRunningWorker(p) && time.Now().Before(deadline) {
		time.Sleep(10 * time.Millisecond)
	}

	if hasRunningWorker(p) {
		t.Fatal("the worker is still running")
	}
	if workerPID(t, p, stubFile(t, "good")) == first {
		t.Error("a dead worker process handled the request")
	}
}

func hasRunningWorker(p *Pool) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.slots {
		if s.busy || s.processToKillOnClose != nil {
			return true
		}
	}
	return false
}

func TestPoolStartFails(t *testing.T) {
	t.Parallel()
	p := newPool(t, func(c *Config) { c.WorkerCommand = []string{filepath.Join(t.TempDir(), "missing")} })
	_, err := p.Inspect(testContext(t), "/good")
	var refusal *document.Refusal
	if err == nil || errors.As(err, &refusal) {
		t.Errorf("got %v: the document is not at fault", err)
	}
}
