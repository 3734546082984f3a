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

// server is the real program as a process of its own, always at one address.
type server struct {
	program, dir, name, data, address string
	args, env                         []string // of its own
	disk                              disk     // nil where it cannot be filled
	clock                             *clock   // nil where it stays right

	mu      sync.Mutex
	process *os.Process
	ended   chan struct{}
	killed  bool
}

const (
	roomName   = "Phòng họp thử"
	officeName = "Thư Ký"
	secret     = "205814"
)

// newServer builds the server where no program is named, and finds a free port;
// nothing runs yet.
func newServer(ctx context.Context, program, dir string) (*server, error) {
	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	s := &server{program: program, dir: dir, name: "server", address: l.Addr().String()}
	s.args = []string{"--listen", s.address, "--backups", "-"}
	if err := l.Close(); err != nil {
		return nil, err
	}
	if program == "" {
		if s.program, s.clock, err = buildServer(ctx, dir); err != nil {
			return nil, err
		}
	}
	room := filepath.Join(dir, "disk")
	if err := os.Mkdir(room, 0o700); err != nil {
		return nil, err
	}
	s.data, s.disk = filepath.Join(room, "data"), newDisk(room, s)
	return s, nil
}

// disk is where the room's data lies.
type disk interface {
	fill() error // until nothing more can be written
	free() error
	close() error
}

func (s *server) log() string { return filepath.Join(s.dir, s.name+".log") }

// start starts the program; it is ready soon after.
func (s *server) start() error {
	out, err := os.OpenFile(s.log(), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(context.Background(), s.program, append([]string{"serve", "--data", s.data, "--no-mdns"}, s.args...)...) //nolint:gosec // the program under test
	cmd.Env = s.environment()
	cmd.Stdout, cmd.Stderr = out, out
	err = cmd.Start()
	if err = errors.Join(err, out.Close()); err != nil {
		return fmt.Errorf("start %s: %w", s.program, err)
	}
	ended := make(chan struct{})
	s.mu.Lock()
	s.process, s.ended, s.killed = cmd.Process, ended, false
	s.mu.Unlock()
	go func() { _ = cmd.Wait(); close(ended) }()
	return nil
}

func (s *server) environment() []string {
	env := append(os.Environ(), "PHONGHOP_ROOM="+roomName, "PHONGHOP_SECRETARY="+officeName, "PHONGHOP_PIN="+secret)
	if s.clock != nil {
		env = append(env, clockFile+"="+s.clock.file)
	}
	return append(env, s.env...)
}

// kill ends the program as a power cut does.
func (s *server) kill() {
	s.mu.Lock()
	s.killed = true
	process, ended := s.process, s.ended
	s.mu.Unlock()
	if process != nil {
		_ = process.Kill()
		<-ended
	}
}

// weak says which faults this machine can make only in part, or not at all.
func (s *server) weak() string {
	disk, clock := "no full disk (only on Linux)", "a clock that jumps"
	if s.disk != nil {
		disk = fmt.Sprint(s.disk)
	}
	if s.clock == nil {
		clock = "a clock that is right (only the sources have another one)"
	}
	return "the server has " + disk + ", and " + clock
}

// end ends everything and leaves nothing, but what is to be kept.
func (s *server) end(keep bool) (err error) {
	s.kill()
	if s.disk != nil && !keep {
		err = s.disk.close()
	}
	if keep {
		fmt.Println("left in", s.dir)
		return err
	}
	return errors.Join(err, os.RemoveAll(s.dir))
}

// at implements place.
func (s *server) at() string { return s.address }

// alone implements place.
func (s *server) alone() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-s.ended:
		if !s.killed {
			return fmt.Errorf("the server ended by itself:\n%s", s.tail())
		}
	default:
	}
	return nil
}

// tail implements place.
func (s *server) tail() string {
	const most = 4 << 10
	f, err := os.Open(s.log()) //nolint:gosec // a log of the test
	if err != nil {
		return err.Error()
	}
	defer func() { _ = f.Close() }()
	if info, err := f.Stat(); err == nil && info.Size() > most {
		_, _ = f.Seek(-most, io.SeekEnd)
	}
	text, _ := io.ReadAll(f)
	return string(text)
}

// run runs another command of the program to its end.
func (s *server) run(args ...string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, s.program, args...) //nolint:gosec // the program under test
	cmd.Env = s.environment()
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w: %s", args[0], err, strings.TrimSpace(string(out)))
	}
	return nil
}
