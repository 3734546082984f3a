package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// server is the real server, run as a child process at a fixed address.
type server struct {
	binaryPath, dir, name, dataDir, address string
	args, env                               []string          // additional arguments and environment
	disk                                    fullDiskSimulator // nil if a full disk cannot be simulated
	clock                                   *skewedClock      // nil if the clock cannot be shifted

	mu      sync.Mutex
	process *os.Process
	exited  chan struct{}
	killed  bool
}

const (
	roomName      = "Phòng họp thử"
	secretaryName = "Thư Ký" //nolint:gosec // a person's name, not a secret
	testPIN       = "205814"
)

// newServer picks a free port and, if program is empty, builds the server. It does not start it.
func newServer(ctx context.Context, program, dir string) (*server, error) {
	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}

	s := &server{binaryPath: program, dir: dir, name: "server", address: l.Addr().String()}
	s.args = []string{"--listen", s.address, "--backups", "-"}
	if err := l.Close(); err != nil {
		return nil, err
	}

	if program == "" {
		if s.binaryPath, s.clock, err = buildServer(ctx, dir); err != nil {
			return nil, err
		}
	}

	room := filepath.Join(dir, "disk")
	if err := os.Mkdir(room, 0o700); err != nil {
		return nil, err
	}

	s.dataDir = filepath.Join(room, "data")
	s.disk = newFullDiskSimulator(room, s)
	return s, nil
}

// fullDiskSimulator simulates a full disk under the room's data directory.
type fullDiskSimulator interface {
	fillFreeSpace() error // makes further writes fail
	restoreFreeSpace() error
	close() error
}

func (s *server) logPath() string { return filepath.Join(s.dir, s.name+".log") }

// start starts the process without waiting until it is ready.
func (s *server) start() error {
	out, err := os.OpenFile(s.logPath(), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}

	//nolint:gosec // the program under test
	cmd := exec.CommandContext(
		context.Background(),
		s.binaryPath,
		append([]string{"serve", "--data", s.dataDir, "--no-mdns"}, s.args...)...,
	)

	cmd.Env = s.environment()
	cmd.Stdout = out
	cmd.Stderr = out

	err = cmd.Start()
	if err = errors.Join(err, out.Close()); err != nil {
		return fmt.Errorf("start %s: %w", s.binaryPath, err)
	}

	ended := make(chan struct{})
	s.mu.Lock()
	s.process = cmd.Process
	s.exited = ended
	s.killed = false
	s.mu.Unlock()
	go func() {
		_ = cmd.Wait()
		close(ended)
	}()

	return nil
}

func (s *server) environment() []string {
	env := append(os.Environ(), "PHONGHOP_ROOM="+roomName, "PHONGHOP_SECRETARY="+secretaryName, "PHONGHOP_PIN="+testPIN)
	if s.clock != nil {
		env = append(env, clockFileEnv+"="+s.clock.offsetFile)
	}
	return append(env, s.env...)
}

// kill kills the process, as a power cut would, and waits for the exit.
func (s *server) kill() {
	s.mu.Lock()
	s.killed = true
	process := s.process
	ended := s.exited
	s.mu.Unlock()

	if process != nil {
		_ = process.Kill()
		<-ended
	}
}

// describeAvailableFaults describes which disk and clock faults are available on this machine.
func (s *server) describeAvailableFaults() string {
	disk := "none (Linux only)"
	clock := "enabled"
	if s.disk != nil {
		disk = fmt.Sprint(s.disk)
	}
	if s.clock == nil {
		clock = "none (not available with -server)"
	}
	return "full-disk faults: " + disk + "; clock faults: " + clock
}

// close kills the server and, unless keepFiles is set, removes its files.
func (s *server) close(keepFiles bool) (err error) {
	s.kill()
	if s.disk != nil && !keepFiles {
		err = s.disk.close()
	}

	if keepFiles {
		fmt.Println("files kept in", s.dir)
		return err
	}

	return errors.Join(err, os.RemoveAll(s.dir))
}

// nextServerAddress implements backend.
func (s *server) nextServerAddress() string { return s.address }

// checkExited implements backend.
func (s *server) checkExited() error {
	s.mu.Lock()
	defer s.mu.Unlock()

	select {
	case <-s.exited:
		if !s.killed {
			return fmt.Errorf("the server exited unexpectedly:\n%s", s.logTail())
		}
	default:
	}

	return nil
}

// logTail implements backend.
func (s *server) logTail() string {
	const limit = 4 << 10
	f, err := os.Open(s.logPath()) //nolint:gosec // a log of the test
	if err != nil {
		return err.Error()
	}
	defer func() { _ = f.Close() }()

	if info, err := f.Stat(); err == nil && info.Size() > limit {
		_, _ = f.Seek(-limit, io.SeekEnd)
	}

	text, _ := io.ReadAll(f)
	return string(text)
}

// runSubcommand runs a subcommand of the server binary to completion.
func (s *server) runSubcommand(args ...string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	cmd := exec.CommandContext(ctx, s.binaryPath, args...) //nolint:gosec // the program under test
	cmd.Env = s.environment()

	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w: %s", args[0], err, strings.TrimSpace(string(out)))
	}

	return nil
}
