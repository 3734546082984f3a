// Package sandbox confines the outside programs that read uploaded files: LibreOffice, libheif and Tesseract.
// [Confine] and [ResourceLimits] return prefixes for a command line, and [Command] prepares it to run.
package sandbox

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// Policy says whether the outside programs may run where the sandbox does not work.
type Policy int

const (
	// Optional runs them without a sandbox, and logs a warning.
	Optional Policy = iota
	// Required does not run them.
	Required
)

// ErrUnavailable reports that the sandbox is required and does not work.
var ErrUnavailable = errors.New("the sandbox is required and does not work")

// IsolationLevels lists the sets of bubblewrap namespace options to try, in order. The first set gives full isolation.
// The second is a fallback for a container or a service in which parts of /proc are hidden: the kernel then refuses to mount a new one.
var IsolationLevels = [][]string{
	{"--unshare-all", "--proc", "/proc"},
	{"--unshare-user", "--unshare-net", "--unshare-ipc", "--unshare-uts", "--ro-bind", "/proc", "/proc"},
}

// systemPaths are readable in the sandbox.
var systemPaths = []string{
	"/usr", "/bin", "/lib", "/lib64", "/opt", "/etc/alternatives", "/etc/fonts", "/etc/ld.so.cache", "/etc/libreoffice", "/etc/passwd",
	"/var/lib/libreoffice", "/var/cache/fontconfig",
}

// Confine returns the command prefix of BubblewrapWith for the strongest isolation level that works. If none works, it logs
// the cause and what that means for task, such as "office conversion". It then returns no prefix and, under the policy
// Required, ErrUnavailable: the caller must not run its program.
func Confine(dir, task string, policy Policy, log *slog.Logger) (prefix []string, err error) {
	for _, isolation := range IsolationLevels {
		prefix, err = BubblewrapWith(dir, isolation)
		if err == nil {
			return prefix, nil
		}
	}

	const advice = "install bubblewrap, allow user namespaces and restart the server"
	if policy == Required {
		log.Error(task+" is turned off because the sandbox does not work; "+advice, "err", err)
		return nil, ErrUnavailable
	}

	log.Warn(task+" is running without a sandbox, so it can reach the network and read this server's files; "+advice, "err", err)
	return nil, nil
}

// BubblewrapWith returns a command prefix that exposes only system programs, fonts and dir, with no network. It returns
// an error if bubblewrap is not installed, or if the isolation level does not work on this system.
//
// dir is an absolute path of the form DATA/cache/NAME. The rest of DATA is hidden even if it is below /opt or /usr.
func BubblewrapWith(dir string, isolation []string) ([]string, error) {
	path, err := exec.LookPath("bwrap")
	if err != nil {
		return nil, err
	}

	bwrap := slices.Concat(dropAmbientCapabilities(), []string{path, "--die-with-parent", "--dev", "/dev", "--tmpfs", "/tmp"}, isolation)
	dataDir, _ := filepath.EvalSymlinks(filepath.Dir(filepath.Dir(dir))) // "" if dir does not exist, which fails below
	for _, visible := range systemPaths {
		bwrap = append(bwrap, "--ro-bind-try", visible, visible)
		source, err := filepath.EvalSymlinks(visible)
		if rest, ok := strings.CutPrefix(dataDir, source+"/"); ok && err == nil {
			bwrap = append(bwrap, "--tmpfs", filepath.Join(visible, rest))
		}
	}

	bwrap = append(bwrap, "--bind", dir, dir, "--chdir", dir)

	output, err := exec.Command(bwrap[0], append(bwrap[1:], "true")...).CombinedOutput() //nolint:gosec,noctx // exits immediately
	if err != nil {
		return nil, fmt.Errorf("%w: %.300s", err, bytes.TrimSpace(output))
	}

	return bwrap, nil
}

// dropAmbientCapabilities returns a command prefix that drops the capabilities which a child would inherit, or nil if there are
// none. A service gets one to listen on port 443, and bubblewrap refuses to run with it.
func dropAmbientCapabilities() []string {
	status, err := os.ReadFile("/proc/self/status")
	if err != nil || bytes.Contains(status, []byte("CapAmb:\t0000000000000000")) {
		return nil
	}

	path, err := exec.LookPath("setpriv")
	if err != nil {
		return nil
	}

	return []string{path, "--ambient-caps=-all"}
}

// ResourceLimits returns a command prefix that applies options of prlimit, or nil if prlimit is not installed.
func ResourceLimits(options ...string) []string {
	path, err := exec.LookPath("prlimit")
	if err != nil {
		return nil
	}
	return append([]string{path}, options...)
}

// Command builds a command that runs in dir with Environment(dir, env...). It is killed when ctx is done or the server
// exits.
func Command(ctx context.Context, dir string, command []string, env ...string) (*exec.Cmd, error) {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...) //nolint:gosec // system programs and file names chosen by the server
	cmd.Dir = dir
	cmd.Env = Environment(dir, env...)
	cmd.WaitDelay = 5 * time.Second
	return cmd, useProcessGroup(cmd)
}

// Environment returns a minimal environment without secrets for a program that runs in dir, followed by extra.
func Environment(dir string, extra ...string) []string {
	env := []string{"HOME=" + dir, "TMPDIR=" + dir, "LANG=C.UTF-8"}
	for _, name := range []string{"PATH", "SYSTEMROOT", "TEMP", "TMP"} {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return append(env, extra...)
}
