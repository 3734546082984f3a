//go:build unix && !android && !ios && !mobile

package osfile

import (
	"context"
	"os/exec"
	"runtime"
	"time"
)

const (
	// openFailureWait is how long Open waits for a failure. On some desktops, xdg-open runs until the viewer is closed.
	openFailureWait = 2 * time.Second
	printTimeout    = 15 * time.Second
)

// Open opens a file or folder, given by its absolute path, in the default program. It blocks for up to two seconds.
func Open(path string) error {
	program := "xdg-open"
	if runtime.GOOS == "darwin" {
		program = "open"
	}

	cmd := exec.CommandContext(context.Background(), program, path) //nolint:gosec // an absolute path cannot be an option
	if err := cmd.Start(); err != nil {
		return err
	}

	exited := make(chan error, 1)
	go func() { exited <- cmd.Wait() }()
	select {
	case err := <-exited:
		return err
	case <-time.After(openFailureWait):
		return nil
	}
}

// printFile queues a file on the default CUPS printer.
func printFile(path string) error {
	ctx, cancel := context.WithTimeout(context.Background(), printTimeout)
	defer cancel()
	// One-sided, because slips are cut apart.
	return exec.CommandContext(ctx, "lp", "-o", "sides=one-sided", path).Run() //nolint:gosec // the path is our own temporary file
}
