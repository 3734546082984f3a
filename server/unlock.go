package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/app"
	"phonghop/shared/atomicfile"
)

type unlockCommand struct {
	Administrator string `arg:"" help:"The administrator's full name or ID."`
	DataDir       string `name:"data" help:"The data folder of the running server. In a cluster: DIR/rooms/NAME on the node that serves the room." required:"" type:"existingdir" placeholder:"DIR" env:"PHONGHOP_DATA"`
}

const unlockTimeout = 30 * time.Second

var errUnlockUnanswered = errors.New("no server answered in this data folder: start the server, and run the command again")

// Run asks the running server to unlock an administrator, and prints the temporary PIN.
func (c unlockCommand) Run(ctx context.Context, out io.Writer) error {
	request := filepath.Join(c.DataDir, app.UnlockRequestFile)
	answer := filepath.Join(c.DataDir, app.UnlockResultFile)
	if err := os.Remove(answer); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := writeForServer(request, c.Administrator); err != nil {
		return err
	}
	defer func() {
		_ = os.Remove(request)
		_ = os.Remove(answer)
	}()

	ctx, cancel := context.WithTimeout(ctx, unlockTimeout)
	defer cancel()

	var result app.UnlockResult
	for {
		if data, err := os.ReadFile(answer); err == nil && json.Unmarshal(data, &result) == nil { //nolint:gosec // in the data folder
			break
		}
		select {
		case <-ctx.Done():
			return errUnlockUnanswered
		case <-time.After(100 * time.Millisecond):
		}
	}

	if result.Error != "" {
		return errors.New(result.Error)
	}

	_, err := fmt.Fprintf(out, "%s is unlocked. The old password, authenticator and recovery codes no longer work.\nTemporary PIN: %s\n"+
		"Sign in with it within one hour, and choose a new password.\n", result.Name, result.PIN)
	return err
}

// writeForServer writes a file that the server can read, although it may run as another user, and never sees half
// written. That user can create links in the folder, so no existing name is opened.
func writeForServer(path, content string) error {
	return atomicfile.Write(path, "", func(f *os.File) error {
		_, err := f.WriteString(content)
		return errors.Join(err, f.Chmod(0o644))
	})
}
