//go:build unix

package office

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// No child process outlives a killed server, whether the sandbox is fully running or only starting.
func TestNothingOutlivesTheServer(t *testing.T) {
	if command := os.Getenv("PHONGHOP_TEST_COMMAND"); command != "" { // child process acting as the server
		cmd, err := runner{dir: t.TempDir()}.buildCommand(t.Context(), ".", strings.Split(command, "\n"))
		if err != nil {
			t.Fatal(err)
		}
		cmd.Stderr = os.Stderr
		_ = cmd.Run() // killed before it returns
	}

	dir := t.TempDir()
	gate := filepath.Join(dir, "gate")
	if err := syscall.Mkfifo(gate, 0o600); err != nil {
		t.Fatal(err)
	}

	gateFile, err := os.OpenFile(gate, os.O_RDWR, 0) //nolint:gosec // test file
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = gateFile.Close() }()

	shell := func(script string, args ...string) []string {
		return append([]string{"/bin/sh", "-c", "echo here >&2; " + script, "/bin/sh"}, args...)
	}
	inside := shell("sleep 60; true")
	for _, bwrap := range availableSandboxes(&Converter{dir: dir}) {
		for when, command := range map[string][]string{
			"running":        append(bwrap, inside...),
			"still starting": shell("read _ <"+gate+` && exec "$@"`, append(bwrap, inside...)...),
		} {
			survived := killServerAndCheckForSurvivors(t, command, gateFile)
			if survived {
				t.Errorf("%s, %d sandbox arguments: a process outlived the server", when, len(bwrap))
			}
		}
	}
}

// killServerAndCheckForSurvivors starts a server process that runs command, and kills the server when the first output
// arrives. It then uses gate to let the blocked command continue. It reports whether any process outlived the server.
func killServerAndCheckForSurvivors(t *testing.T, command []string, gate *os.File) (survived bool) {
	t.Helper()
	output, stderr, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = output.Close() }()

	server := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestNothingOutlivesTheServer$") //nolint:gosec // the test binary
	server.Env = append(os.Environ(), "TMPDIR="+t.TempDir(), "PHONGHOP_TEST_COMMAND="+strings.Join(command, "\n"))
	server.Stderr = stderr
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}

	_ = stderr.Close() // the child has its own copy
	lines := bufio.NewReader(output)
	if _, err := lines.ReadString('\n'); err != nil {
		t.Fatal(err)
	}

	_ = server.Process.Kill()
	_ = server.Wait() // it was killed
	if _, err := gate.WriteString("\n"); err != nil {
		t.Fatal(err)
	}

	_ = output.SetReadDeadline(time.Now().Add(10 * time.Second)) // the pipe stays open while any process lives
	for err == nil {
		_, err = lines.ReadString('\n')
	}

	return os.IsTimeout(err)
}
