package pdf

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"time"
)

// These errors tell why a worker process ended. errWorkerDied means that the worker exited without being killed by the
// pool.
var (
	errTimeout             = errors.New("time limit exceeded")
	errMemoryLimitExceeded = errors.New("memory limit exceeded")
	errWorkerDied          = errors.New("the worker process died")
)

// workerProcess is one running worker. It serves one call at a time.
type workerProcess struct {
	cmd         *exec.Cmd
	stdin       io.WriteCloser
	stdout      *bufio.Reader
	stderr      tailBuffer
	baselineRSS int64 // resident memory after start-up, in bytes
}

// processLimits are the resource limits of one call.
type processLimits struct {
	timeout          time.Duration
	maxResidentBytes int64 // bytes of resident memory above the baseline
	pollInterval     time.Duration
}

// startWorkerProcess starts a worker process. The caller must call sendSettings before it sends any request.
func startWorkerProcess(command []string) (*workerProcess, error) {
	p := &workerProcess{cmd: exec.Command(command[0], command[1:]...)} //nolint:gosec,noctx // runs our own binary, which outlives the call
	p.cmd.Env = workerEnvironment()
	p.cmd.Stderr = &p.stderr
	dieWithParent(p.cmd)

	in, err := p.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}

	out, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}

	p.stdin = in
	p.stdout = bufio.NewReaderSize(out, 64<<10)
	if err := p.cmd.Start(); err != nil {
		return nil, fmt.Errorf("start a PDF worker: %w", err)
	}

	return p, nil
}

// sendSettings sends the settings and waits until the worker is ready. On error the process has been stopped.
func (p *workerProcess) sendSettings(set workerSettings, limit processLimits) error {
	var ready response
	if _, err := p.sendAndReceive(set, &ready, limit); err != nil {
		return err
	}

	if !ready.Ready {
		p.stop()
		return errors.New("worker did not report ready")
	}

	p.baselineRSS = residentBytes(p.cmd.Process.Pid)
	return nil
}

// workerEnvironment returns the worker's environment, which must not contain secrets.
func workerEnvironment() []string {
	env := []string{}
	for _, name := range []string{"SYSTEMROOT", "TEMP", "TMP", "TMPDIR", "GOCOVERDIR", "GODEBUG"} {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// sendAndReceive sends a frame and reads the reply. On error (errTimeout, errMemoryLimitExceeded or errWorkerDied) the
// process has been stopped.
func (p *workerProcess) sendAndReceive(message any, reply *response, limit processLimits) (body []byte, err error) {
	watch := p.startWatchdog(limit)
	body, err = p.roundTrip(message, reply)

	if killed := watch.stop(); killed != nil {
		err = killed
	} else if err != nil {
		err = fmt.Errorf("%w: %w", errWorkerDied, err)
	}

	if err != nil {
		p.stop()
		return nil, err
	}

	return body, nil
}

// roundTrip writes a message to the worker and reads its reply, without any limits.
func (p *workerProcess) roundTrip(message any, reply *response) (body []byte, err error) {
	if err := writeFrame(p.stdin, message, nil); err != nil {
		return nil, err
	}
	return readFrame(p.stdout, reply)
}

// stop kills the process and waits for it to exit.
func (p *workerProcess) stop() {
	_ = p.stdin.Close()
	_ = p.cmd.Process.Kill() // fails only if it has already exited
	_ = p.cmd.Wait()         // reports the kill
}

// startWatchdog monitors one call and kills the process if it exceeds a limit.
func (p *workerProcess) startWatchdog(limit processLimits) *watchdog {
	g := &watchdog{done: make(chan struct{})}
	g.wg.Go(func() {
		deadline := time.NewTimer(limit.timeout)
		defer deadline.Stop()

		ticker := time.NewTicker(limit.pollInterval)
		defer ticker.Stop()

		for {
			select {
			case <-g.done:
				return
			case <-deadline.C:
				g.killReason = errTimeout
			case <-ticker.C:
				// The memory limit does not apply during startup, when the worker has not yet opened an untrusted file.
				if p.baselineRSS == 0 || residentBytes(p.cmd.Process.Pid)-p.baselineRSS <= limit.maxResidentBytes {
					continue
				}
				g.killReason = errMemoryLimitExceeded
			}

			_ = p.cmd.Process.Kill()
			return
		}
	})

	return g
}

type watchdog struct {
	done       chan struct{}
	wg         sync.WaitGroup
	killReason error
}

// stop stops the watchdog. It returns the reason why the watchdog killed the worker process, or nil if the process was
// not killed.
func (g *watchdog) stop() error {
	close(g.done)
	g.wg.Wait()
	return g.killReason
}

// tailBuffer keeps the last bytes written to it.
type tailBuffer struct {
	mu   sync.Mutex
	data []byte
}

const stderrTailBytes = 2 << 10

// Write implements io.Writer.
func (t *tailBuffer) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.data = append(t.data, p...)
	if over := len(t.data) - stderrTailBytes; over > 0 {
		t.data = append(t.data[:0], t.data[over:]...)
	}
	return len(p), nil
}

// String returns the retained bytes.
func (t *tailBuffer) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return string(t.data)
}
