package service

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/svc"
)

// Name is the Windows service name.
const Name = "phonghop"

// serviceRootDir returns the directory for data, settings and log. Only administrators and the service can access it.
func serviceRootDir() string {
	all, err := windows.KnownFolderPath(windows.FOLDERID_ProgramData, 0)
	if err != nil {
		all = `C:\ProgramData`
	}
	return filepath.Join(all, "phonghop")
}

// DefaultSettingsPath returns the default path of the settings file.
func DefaultSettingsPath() string { return filepath.Join(serviceRootDir(), "server.json") }

// DefaultDataDir returns the data directory of the installed service.
func DefaultDataDir() string { return filepath.Join(serviceRootDir(), "data") }

// maxLogBytes is the size at which the log is rotated.
const maxLogBytes = 10 << 20

// Run runs the given function as a Windows service. When the service is stopped, Run cancels the function's context.
// The function must not prompt for input. Run works only in a process that the Windows service manager started.
func Run(program func(ctx context.Context, out io.Writer) (code int)) error {
	var out io.Writer = io.Discard
	if l, err := openLog(filepath.Join(serviceRootDir(), "log", "server.log"), maxLogBytes); err == nil {
		defer func() { _ = l.Close() }()
		out = l
	}

	if err := svc.Run(Name, windowsServiceHandler{program, out}); err != nil {
		return fmt.Errorf("this command must be started by the Windows service manager: %w", err)
	}

	return nil
}

type windowsServiceHandler struct {
	program func(ctx context.Context, out io.Writer) (code int)
	out     io.Writer
}

// stopTimeout is how long Windows is asked to wait for requests in progress and for the last backup.
const stopTimeout = time.Minute

// Execute implements svc.Handler. If the program exits although nobody asked it to stop, Execute reports a failure, so
// that Windows restarts the service.
func (h windowsServiceHandler) Execute(
	_ []string,
	requests <-chan svc.ChangeRequest,
	status chan<- svc.Status,
) (serviceSpecific bool, code uint32) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	ended := make(chan int, 1)
	go func() { ended <- h.program(ctx, h.out) }()
	now := svc.Status{State: svc.Running, Accepts: svc.AcceptStop | svc.AcceptShutdown}
	status <- now

	for {
		select {
		case code := <-ended:
			if ctx.Err() != nil && code == 0 {
				return false, 0
			}
			return true, uint32(max(code, 1)) //nolint:gosec // an exit code is small
		case r := <-requests:
			switch r.Cmd {
			case svc.Stop, svc.Shutdown:
				now = svc.Status{State: svc.StopPending, WaitHint: uint32(stopTimeout.Milliseconds())}
				cancel()
				status <- now
			case svc.Interrogate:
				status <- now
			default:
			}
		}
	}
}
