package office

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// seat is a LibreOffice that was started before it was needed, to be asked once.
type seat struct {
	dir    string
	begun  time.Time
	idle   *time.Timer // ends the wait
	cancel context.CancelFunc
	ended  chan struct{}
}

// spare keeps one LibreOffice ready, as long as files come: starting takes most
// of the time that a letter needs.
type spare struct {
	c *Converter

	mu      sync.Mutex
	waiting *seat
	closed  bool
}

// keptFor is how long one waits that nobody needs; it takes 140 MB.
const keptFor = 5 * time.Minute

// LibreOffice takes orders from a later start of itself with the same profile,
// through a socket in what it takes for /tmp (its desktop/source/app/officeipcthread.cxx).
const (
	socket    = "OSL_PIPE_"
	mayAsk    = "InternalIPC::SendArguments\x00"
	order     = "InternalIPC::Arguments1"
	done      = "InternalIPC::ProcessingDone\x00"
	greetedIn = 3 * time.Second
	awake     = 2 * time.Second // it does not listen before
)

// start has one begin to wait, if none does. Only a cage gives it a /tmp of its own.
func (s *spare) start() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || s.waiting != nil || len(s.c.cage.bars) == 0 {
		return
	}
	dir, err := os.MkdirTemp(s.c.dir, "run-")
	if err != nil {
		return // the next file takes longer
	}
	ctx, cancel := context.WithCancel(context.Background())
	w := &seat{dir: dir, begun: time.Now(), idle: time.AfterFunc(keptFor, cancel), cancel: cancel, ended: make(chan struct{})}
	bars, own := slices.Clone(s.c.cage.bars), filepath.Join(dir, "tmp")
	at := slices.Index(bars, "--tmpfs") // in its place it has a folder that we see, too
	bars = slices.Replace(bars, at, at+2, "--bind", own, "/tmp")
	err = os.Mkdir(own, 0o700)
	var cmd *exec.Cmd
	if err == nil {
		cmd, err = s.c.cage.command(ctx, s.c.program, dir, bars, time.Time{}, nil)
	}
	if err == nil {
		cmd.Stdout = io.Discard // through a pipe: the wait is for all that hold it, not for the cage alone
		err = cmd.Start()
	}
	if err != nil {
		cancel()
		_ = os.RemoveAll(dir) // the next start removes what is left
		return
	}
	s.waiting = w
	go s.wait(w, cmd)
}

// wait removes what is left of one that has ended, whyever.
func (s *spare) wait(w *seat, cmd *exec.Cmd) {
	_ = cmd.Wait()          // it is killed
	_ = os.RemoveAll(w.dir) // the next start removes what is left
	s.mu.Lock()
	if s.waiting == w {
		s.waiting = nil
	}
	s.mu.Unlock()
	close(w.ended)
}

// take gives the one that waits; nil: there is none that can be asked.
func (s *spare) take() *seat {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := s.waiting
	if w == nil || time.Since(w.begun) < awake || w.socket() == "" || !w.idle.Stop() {
		return nil
	}
	s.waiting = nil
	return w
}

// socket is the name of the one at which it can be asked; "": it is not ready.
func (w *seat) socket() string {
	found, _ := os.ReadDir(filepath.Join(w.dir, "tmp")) // nothing is there
	for _, e := range found {
		if strings.HasPrefix(e.Name(), socket) {
			return e.Name()
		}
	}
	return ""
}

// greeted reaches it, and waits until it listens.
func (w *seat) greeted(ctx context.Context) (net.Conn, error) {
	folder, err := os.Open(filepath.Join(w.dir, "tmp"))
	if err != nil {
		return nil, err
	}
	defer func() { _ = folder.Close() }()                               // only looked into
	path := fmt.Sprintf("/proc/self/fd/%d/%s", folder.Fd(), w.socket()) // a socket's path has 107 bytes at most
	c, err := (&net.Dialer{}).DialContext(ctx, "unix", path)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(c.SetReadDeadline(time.Now().Add(greetedIn)), hear(c, mayAsk), c.SetReadDeadline(time.Time{})); err != nil {
		_ = c.Close() // it is not asked
		return nil, err
	}
	return c, nil
}

// ask has it carry out a command line, and waits until that is done.
func (w *seat) ask(ctx context.Context, args []string) error {
	c, err := w.greeted(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = c.Close() }() // it is killed
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	line := order + address(w.dir)
	for _, a := range args {
		line += "," + strings.NewReplacer(`\`, `\\`, ",", `\,`).Replace(a)
	}
	if _, err := io.WriteString(c, line+"\x00"); err != nil {
		return err
	}
	err = hear(c, done)
	if errors.Is(context.Cause(ctx), errTimeout) {
		return errTimeout
	}
	return err
}

var errHeard = errors.New("LibreOffice says something else")

func hear(r io.Reader, words string) error {
	heard := make([]byte, len(words))
	if _, err := io.ReadFull(r, heard); err != nil {
		return err
	}
	if string(heard) != words {
		return errHeard
	}
	return nil
}

// end kills the one that was taken, after its only file.
func (w *seat) end() {
	w.cancel()
	<-w.ended
}

// Close ends the LibreOffice that waits for a file.
func (c *Converter) Close() {
	c.spare.mu.Lock()
	c.spare.closed = true
	w := c.spare.waiting
	c.spare.mu.Unlock()
	if w != nil {
		w.end()
	}
}

// watched has the edits of a file tell whether it may ask for the day.
func (r *run) watched(edit func(string) func([]byte) []byte) func(string) func([]byte) []byte {
	r.dated = !slices.Contains([]kind{docx, xlsx, pptx}, r.kind)
	return func(name string) func([]byte) []byte {
		one := edit(name)
		if one == nil {
			return nil
		}
		return func(data []byte) []byte {
			data = one(data)
			r.dated = r.dated || asksForTheDay(data)
			return data
		}
	}
}
