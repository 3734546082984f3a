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

// warmProcess is a LibreOffice process started in advance. It handles one request.
type warmProcess struct {
	dir       string
	startedAt time.Time
	idleTimer *time.Timer // kills the process if it stays unused
	cancel    context.CancelFunc
	exited    chan struct{}
}

// prewarmer keeps one idle LibreOffice process ready for the next conversion, as long as uploads keep arriving. This
// saves time, because starting LibreOffice takes longer than converting a short document.
type prewarmer struct {
	converter *Converter

	mu          sync.Mutex
	idleProcess *warmProcess
	closed      bool
}

// warmIdleTimeout is how long an idle LibreOffice process is kept running. An idle process uses 140 MB of memory.
const warmIdleTimeout = 5 * time.Minute

// A running LibreOffice process listens on a socket in its /tmp directory. A later instance with the same user profile
// sends its command line to this socket, and the running process executes it (see
// desktop/source/app/officeipcthread.cxx in LibreOffice).
const (
	socketPrefix      = "OSL_PIPE_"
	ipcSendArguments  = "InternalIPC::SendArguments\x00"
	ipcArguments      = "InternalIPC::Arguments1"
	ipcProcessingDone = "InternalIPC::ProcessingDone\x00"
	handshakeTimeout  = 3 * time.Second
	minStartupTime    = 2 * time.Second // it does not listen earlier
)

// start launches an idle LibreOffice process, unless one is already waiting. It works only with the sandbox, which
// gives the process a private /tmp.
func (s *prewarmer) start() {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.closed || s.idleProcess != nil || len(s.converter.sandbox.bwrapPrefix) == 0 {
		return
	}

	dir, err := os.MkdirTemp(s.converter.dir, "run-")
	if err != nil {
		return // the next conversion is only slower
	}

	ctx, cancel := context.WithCancel(context.Background())
	w := &warmProcess{
		dir:       dir,
		startedAt: time.Now(),
		idleTimer: time.AfterFunc(warmIdleTimeout, cancel),
		cancel:    cancel,
		exited:    make(chan struct{}),
	}

	cmd, err := s.startLibreOffice(ctx, dir)
	if err != nil {
		cancel()
		_ = os.RemoveAll(dir) // the next startup removes leftovers
		return
	}

	s.idleProcess = w
	go s.waitAndCleanUp(w, cmd)
}

// startLibreOffice starts a sandboxed LibreOffice without a document, which keeps its files in dir.
func (s *prewarmer) startLibreOffice(ctx context.Context, dir string) (*exec.Cmd, error) {
	bwrap := slices.Clone(s.converter.sandbox.bwrapPrefix)
	tmpDir := filepath.Join(dir, "tmp")
	at := slices.Index(bwrap, "--tmpfs") // replace the tmpfs with a directory that the server can see
	bwrap = slices.Replace(bwrap, at, at+2, "--bind", tmpDir, "/tmp")
	if err := os.Mkdir(tmpDir, 0o700); err != nil {
		return nil, err
	}

	cmd, err := s.converter.sandbox.buildLibreOfficeCommand(ctx, s.converter.libreOfficePath, dir, bwrap, time.Time{}, nil)
	if err != nil {
		return nil, err
	}

	cmd.Stdout = io.Discard // uses a pipe, so Wait waits for all child processes, not only bubblewrap
	return cmd, cmd.Start()
}

// waitAndCleanUp waits for the process to exit and cleans up after it.
func (s *prewarmer) waitAndCleanUp(w *warmProcess, cmd *exec.Cmd) {
	_ = cmd.Wait()          // the process is killed anyway
	_ = os.RemoveAll(w.dir) // the next startup removes leftovers
	s.mu.Lock()
	if s.idleProcess == w {
		s.idleProcess = nil
	}
	s.mu.Unlock()
	close(w.exited)
}

// takeIdleProcess removes and returns the waiting process, or nil if none is ready.
func (s *prewarmer) takeIdleProcess() *warmProcess {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := s.idleProcess
	if w == nil || time.Since(w.startedAt) < minStartupTime || w.socketName() == "" || !w.idleTimer.Stop() {
		return nil
	}
	s.idleProcess = nil
	return w
}

// socketName returns the name of the IPC socket, or "" if it does not exist yet.
func (w *warmProcess) socketName() string {
	found, _ := os.ReadDir(filepath.Join(w.dir, "tmp")) // treat as empty
	for _, e := range found {
		if strings.HasPrefix(e.Name(), socketPrefix) {
			return e.Name()
		}
	}
	return ""
}

// connect dials the IPC socket and waits for the handshake.
func (w *warmProcess) connect(ctx context.Context) (net.Conn, error) {
	folder, err := os.Open(filepath.Join(w.dir, "tmp"))
	if err != nil {
		return nil, err
	}
	defer func() { _ = folder.Close() }() // read-only

	path := fmt.Sprintf("/proc/self/fd/%d/%s", folder.Fd(), w.socketName()) // a socket path is limited to 107 bytes
	c, err := (&net.Dialer{}).DialContext(ctx, "unix", path)
	if err != nil {
		return nil, err
	}

	err = errors.Join(c.SetReadDeadline(time.Now().Add(handshakeTimeout)), expectReply(c, ipcSendArguments), c.SetReadDeadline(time.Time{}))
	if err != nil {
		_ = c.Close() // nothing was sent
		return nil, err
	}

	return c, nil
}

// execute sends a command line to the process and waits for completion.
func (w *warmProcess) execute(ctx context.Context, args []string) error {
	c, err := w.connect(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = c.Close() }() // the process is killed anyway
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()

	message := ipcArguments + fileURL(w.dir)
	for _, a := range args {
		message += "," + strings.NewReplacer(`\`, `\\`, ",", `\,`).Replace(a)
	}

	if _, err := io.WriteString(c, message+"\x00"); err != nil {
		return err
	}

	err = expectReply(c, ipcProcessingDone)
	if errors.Is(context.Cause(ctx), errTimeout) {
		return errTimeout
	}

	return err
}

var errUnexpectedReply = errors.New("unexpected LibreOffice output")

func expectReply(r io.Reader, want string) error {
	got := make([]byte, len(want))
	if _, err := io.ReadFull(r, got); err != nil {
		return err
	}
	if string(got) != want {
		return errUnexpectedReply
	}
	return nil
}

// kill kills the process and waits for it to exit.
func (w *warmProcess) kill() {
	w.cancel()
	<-w.exited
}

// Close stops the pre-warmed LibreOffice process.
func (c *Converter) Close() {
	c.prewarmer.mu.Lock()
	c.prewarmer.closed = true
	w := c.prewarmer.idleProcess
	c.prewarmer.mu.Unlock()
	if w != nil {
		w.kill()
	}
}

// withDateDetection wraps edit so that it also records whether the file may use the current date.
func (r *conversion) withDateDetection(edit func(string) func([]byte) []byte) func(string) func([]byte) []byte {
	r.usesCurrentDate = !slices.Contains([]fileFormat{docx, xlsx, pptx}, r.format)
	return func(name string) func([]byte) []byte {
		editPart := edit(name)
		if editPart == nil {
			return nil
		}
		return func(data []byte) []byte {
			data = editPart(data)
			r.usesCurrentDate = r.usesCurrentDate || mayUseCurrentDate(data)
			return data
		}
	}
}
