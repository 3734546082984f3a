package harness

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// stopTimeout is how long a process may take to exit after an interrupt.
const stopTimeout = 20 * time.Second

// Process is a child process.
type Process struct {
	Name    string
	LogPath string        // path of the file with its output
	Done    chan struct{} // closed when it has exited
	Err     error         // exit error; read it only after Done

	cmd    *exec.Cmd
	killed bool // by Kill or Quit
}

// command returns a command for a project binary or an X11 tool.
func command(ctx context.Context, path string, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, path, args...) //nolint:gosec // a fixed set of programs
}

// Start starts a program and writes its output to a log file.
func (h *Env) Start(name, path string, args, env []string) (*Process, error) {
	p := &Process{Name: name, LogPath: filepath.Join(h.Dir, name+".log"), Done: make(chan struct{})}
	out, err := os.Create(p.LogPath)
	if err != nil {
		return nil, err
	}

	// Use a context that is never cancelled, because StopAll must stop the processes in a fixed order.
	p.cmd = command(context.Background(), path, args...)
	p.cmd.Env = env
	p.cmd.Stdout = out
	p.cmd.Stderr = out

	err = p.cmd.Start()
	if err = errors.Join(err, out.Close()); err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}

	go func() {
		p.Err = p.cmd.Wait()
		close(p.Done)
	}()
	h.processes = append(h.processes, p)

	return p, nil
}

// FirstExitedProcess returns a process that exited without being killed on purpose, or nil.
func (h *Env) FirstExitedProcess() *Process {
	for _, p := range h.processes {
		if p.killed {
			continue
		}

		select {
		case <-p.Done:
			if p.Err == nil {
				p.Err = errors.New("exit status 0")
			}
			return p
		default:
		}
	}

	return nil
}

// dumpGoroutines sends SIGQUIT to all processes, which makes Go programs log their goroutine stacks. It returns the
// last part of each log. It does nothing unless DumpOnTimeout is set.
func (h *Env) dumpGoroutines() string {
	if !h.DumpOnTimeout {
		return ""
	}

	for _, p := range h.processes {
		_ = p.cmd.Process.Signal(syscall.SIGQUIT) // a Go program prints its goroutines and exits
	}

	var b strings.Builder
	b.WriteByte('\n')
	for _, p := range h.processes {
		select {
		case <-p.Done:
		case <-time.After(2 * time.Second):
		}
		fmt.Fprintf(&b, "  %s:\n%s\n", p.Name, p.LogTail())
	}

	return b.String()
}

// CrashedProcesses returns the processes that panicked, including during shutdown.
func (h *Env) CrashedProcesses() (out []*Process) {
	const panicStatus = 2 // exit status of a Go panic
	for _, p := range h.processes {
		var exit *exec.ExitError
		if !p.killed && errors.As(p.Err, &exit) && exit.ExitCode() == panicStatus {
			out = append(out, p)
		}
	}
	return out
}

// StopAll stops all processes, in reverse order of starting.
func (h *Env) StopAll() {
	for _, p := range slices.Backward(h.processes) {
		p.Stop()
	}
}

// PID returns the process ID.
func (p *Process) PID() int { return p.cmd.Process.Pid }

// Stop interrupts the process, and kills it if it has not exited after stopTimeout.
func (p *Process) Stop() {
	_ = p.cmd.Process.Signal(os.Interrupt)
	select {
	case <-p.Done:
		return
	case <-time.After(stopTimeout):
	}
	_ = p.cmd.Process.Kill()
	<-p.Done
}

// Quit is like Stop in the middle of a test: WaitFor does not take a clean exit for a failure.
func (p *Process) Quit() {
	p.Stop()
	p.killed = p.Err == nil
}

// LogTail returns the last 16 KiB of the process's output, indented.
func (p *Process) LogTail() string {
	const maxBytes = 16 << 10
	f, err := os.Open(p.LogPath)
	if err != nil {
		return err.Error()
	}
	defer func() { _ = f.Close() }()

	if info, err := f.Stat(); err == nil && info.Size() > maxBytes {
		_, _ = f.Seek(-maxBytes, io.SeekEnd)
	}

	text, _ := io.ReadAll(f)
	return "    " + strings.ReplaceAll(strings.TrimSpace(string(text)), "\n", "\n    ")
}

// Kill kills the process, as a power cut would, and waits for the exit.
func (p *Process) Kill() {
	p.killed = true
	_ = p.cmd.Process.Kill()
	<-p.Done
}
