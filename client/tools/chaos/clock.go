package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"time"
)

// skewedClock shifts the server's clock without touching the system clock. The server is built with a replacement for
// time.Now and is otherwise unchanged.
type skewedClock struct{ offsetFile string }

// clockFileEnv is the environment variable that names the file with the clock offset in seconds.
const clockFileEnv = "PHONGHOP_CHAOS_CLOCK_FILE"

// skewedClockSource is the source code of the replacement clock.
const skewedClockSource = `package roomclock

import (
	"os"
	"strconv"
	"time"
)

func skewed(now func() time.Time) func() time.Time {
	return func() time.Time {
		text, _ := os.ReadFile(os.Getenv("` + clockFileEnv + `"))
		seconds, _ := strconv.Atoi(string(text))
		return now().Round(0).Add(time.Duration(seconds) * time.Second)
	}
}
`

// systemClockUse matches the place in roomclock.Host where the server takes the system clock.
var systemClockUse = regexp.MustCompile(`System: +time\.Now,`)

// buildServer builds the server from the working directory, with an overlay that adds the skewed clock.
func buildServer(ctx context.Context, dir string) (binaryPath string, clock *skewedClock, err error) {
	const clockFile = "server/internal/roomclock/clock.go"
	from := filepath.Dir(clockFile)
	replace := map[string]string{}
	put := func(name string, data []byte) {
		at, failed := filepath.Abs(filepath.Join(from, name))
		replace[at] = filepath.Join(dir, name)
		err = errors.Join(err, failed, os.WriteFile(replace[at], data, 0o600)) //nolint:gosec // writes to its own temporary directory
	}

	source, err := os.ReadFile(clockFile)
	if err != nil {
		return "", nil, fmt.Errorf("cannot read the server's sources (run from the repository root, or pass -server): %w", err)
	}
	if !systemClockUse.Match(source) {
		return "", nil, errors.New("roomclock takes the system clock in another way: update systemClockUse")
	}

	put(filepath.Base(clockFile), systemClockUse.ReplaceAll(source, []byte("System: skewed(time.Now),")))
	put("skewedclock.go", []byte(skewedClockSource))
	overlay, failed := json.Marshal(map[string]any{"Replace": replace})

	list := filepath.Join(dir, "overlay.json")
	if err = errors.Join(err, failed, os.WriteFile(list, overlay, 0o600)); err != nil {
		return "", nil, err
	}

	binaryPath = filepath.Join(dir, "phonghop-server")
	build := exec.CommandContext(ctx, "go", "build", "-ldflags=-w", "-overlay", list, "-o", binaryPath, "./server") //nolint:gosec // paths in its own temporary directory
	build.Env = append(os.Environ(), "CGO_ENABLED=0")

	if out, err := build.CombinedOutput(); err != nil {
		return "", nil, fmt.Errorf("build the server: %w\n%s", err, out)
	}

	return binaryPath, &skewedClock{filepath.Join(dir, "clock")}, nil
}

// setOffset sets the offset from the system clock.
func (c *skewedClock) setOffset(offset time.Duration) error {
	seconds := strconv.Itoa(int(offset.Seconds()))
	if err := os.WriteFile(c.offsetFile+".new", []byte(seconds), 0o600); err != nil {
		return err
	}
	return os.Rename(c.offsetFile+".new", c.offsetFile)
}
