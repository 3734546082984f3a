package main

import (
	"bytes"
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

// clock is the server's, which is set forward and back. The machine's own stays
// as it is: the server is built with another one, and otherwise as it stands.
type clock struct{ file string }

// clockFile names the file that says by how many seconds the clock is wrong.
const clockFile = "PHONGHOP_FAULTS_CLOCK"

// wrongClock replaces the clock that the server's parts are given.
const wrongClock = `package serve

import (
	"os"
	"strconv"
	"time"
)

func wrong(now func() time.Time) func() time.Time {
	return func() time.Time {
		text, _ := os.ReadFile(os.Getenv("` + clockFile + `"))
		seconds, _ := strconv.Atoi(string(text))
		return now().Round(0).Add(time.Duration(seconds) * time.Second)
	}
}
`

// given is where the server's parts get their clock.
var given = regexp.MustCompile(`(Now: |, )time\.Now(,)`)

// buildServer builds the server of the sources around, with such a clock.
func buildServer(ctx context.Context, dir string) (program string, c *clock, err error) {
	const from = "server/internal/serve"
	replace := map[string]string{}
	put := func(name string, data []byte) {
		at, failed := filepath.Abs(filepath.Join(from, name))
		replace[at] = filepath.Join(dir, name)
		err = errors.Join(err, failed, os.WriteFile(replace[at], data, 0o600)) //nolint:gosec // into a folder of its own
	}
	for _, name := range []string{"serve.go", "folder.go"} {
		data, err := os.ReadFile(filepath.Join(from, name))
		if err != nil {
			return "", nil, fmt.Errorf("the server's sources (start this in the project's folder, or name a -server): %w", err)
		}
		wrong := given.ReplaceAll(data, []byte("${1}wrong(time.Now)$2"))
		if bytes.Equal(wrong, data) {
			return "", nil, fmt.Errorf("%s gives nobody a clock any more: see where the server has it now", name)
		}
		put(name, wrong)
	}
	put("wrongclock.go", []byte(wrongClock))
	overlay, failed := json.Marshal(map[string]any{"Replace": replace})
	list := filepath.Join(dir, "overlay.json")
	if err = errors.Join(err, failed, os.WriteFile(list, overlay, 0o600)); err != nil {
		return "", nil, err
	}
	program = filepath.Join(dir, "phonghop-server")
	build := exec.CommandContext(ctx, "go", "build", "-ldflags=-w", "-overlay", list, "-o", program, "./server") //nolint:gosec // a folder of its own
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		return "", nil, fmt.Errorf("build the server: %w\n%s", err, out)
	}
	return program, &clock{filepath.Join(dir, "clock")}, nil
}

// set makes the clock wrong from now on.
func (c *clock) set(by time.Duration) error {
	if err := os.WriteFile(c.file+".new", []byte(strconv.Itoa(int(by.Seconds()))), 0o600); err != nil {
		return err
	}
	return os.Rename(c.file+".new", c.file)
}
