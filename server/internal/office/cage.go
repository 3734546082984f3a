package office

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

var errTimeout = errors.New("took too long")

// find looks for LibreOffice; "" where it is not installed.
func find() string {
	places := []string{"soffice", "libreoffice"}
	switch runtime.GOOS {
	case "windows":
		places = append(places, filepath.Join(os.Getenv("ProgramFiles"), "LibreOffice", "program", "soffice.com"))
	case "darwin":
		places = append(places, "/Applications/LibreOffice.app/Contents/MacOS/soffice")
	}
	for _, p := range places {
		if path, err := exec.LookPath(p); err == nil {
			return path
		}
	}
	return ""
}

// cage is what LibreOffice is started in.
type cage struct {
	bars  []string // a command before its own: bubblewrap
	bound []string // likewise: a limit on memory
	clock string   // faketime, where it is installed
	dir   string
}

// memory is what LibreOffice may use, in bytes of addresses: it takes about two
// gigabytes of them for any file.
const memory = "8589934592"

// newCage finds out what this system can do.
func newCage(dir string, log *slog.Logger) cage {
	c := cage{dir: dir}
	if path, err := exec.LookPath("faketime"); err == nil {
		c.clock = path
	}
	if path, err := exec.LookPath("prlimit"); err == nil {
		c.bound = []string{path, "--as=" + memory, "--core=0", "--fsize=1073741824"}
	}
	for _, alone := range walls {
		if bars := barsOf(dir, alone); holds(bars) {
			c.bars = bars
			return c
		}
	}
	log.Warn("LibreOffice and libheif work without a cage: they can reach the network and read what this server can. Where bubblewrap is installed and " +
		"the system allows namespaces, they cannot")
	return c
}

// holds reports whether this system can build such a cage.
func holds(bars []string) bool {
	return len(bars) > 0 && exec.Command(bars[0], append(bars[1:], "true")...).Run() == nil //nolint:gosec,noctx // ends at once
}

// walls are between the cage and other processes: complete ones, and those that a
// service may build that systemd itself keeps from the kernel's settings.
var walls = [][]string{
	{"--unshare-all", "--proc", "/proc"},
	{"--unshare-user", "--unshare-net", "--unshare-ipc", "--unshare-uts", "--ro-bind", "/proc", "/proc"},
}

// barsOf is the command of a process that sees the system's programs, the fonts
// and its own folder, and no network.
func barsOf(dir string, walls []string) []string {
	path, err := exec.LookPath("bwrap")
	if err != nil {
		return nil
	}
	bars := append([]string{path, "--die-with-parent", "--dev", "/dev", "--tmpfs", "/tmp"}, walls...)
	for _, seen := range []string{
		"/usr", "/bin", "/lib", "/lib64", "/opt", "/etc/alternatives", "/etc/fonts", "/etc/ld.so.cache", "/etc/libreoffice", "/etc/passwd", "/var/lib/libreoffice",
		"/var/cache/fontconfig",
	} {
		bars = append(bars, "--ro-bind-try", seen, seen)
	}
	return append(bars, "--bind", dir, dir, "--chdir", dir)
}

// run has LibreOffice do one step of a conversion, and returns what it said.
func (c cage) run(ctx context.Context, r *run, args []string) (said string, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, within, errTimeout)
	defer cancel()
	if !r.dated {
		if s := r.c.spare.take(); s != nil {
			defer s.end()
			r.early = true
			return "", s.ask(ctx, args)
		}
	}
	cmd, err := c.command(ctx, r.c.program, r.dir, c.bars, r.saved, args)
	if err != nil {
		return "", err
	}
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	err = cmd.Run()
	if errors.Is(context.Cause(ctx), errTimeout) {
		err = errTimeout
	}
	return strings.TrimSpace(out.String()), err
}

// command is LibreOffice behind bars, in a folder with a new profile. saved is
// what it takes for now; zero: the time that it is.
func (c cage) command(ctx context.Context, program, dir string, bars []string, saved time.Time, args []string) (*exec.Cmd, error) {
	profile := filepath.Join(dir, "profile")
	if err := os.RemoveAll(profile); err != nil {
		return nil, err
	}
	if err := os.CopyFS(profile, os.DirFS(filepath.Join(c.dir, "profile"))); err != nil {
		return nil, err
	}
	command := append(append([]string{}, bars...), c.bound...)
	if c.clock != "" && !saved.IsZero() {
		command = append(command, c.clock, "-f", saved.In(vietnam).Format("@2006-01-02 15:04:05"))
	}
	command = append(command, program, "-env:UserInstallation="+address(profile), "--headless", "--norestore", "--nologo", "--nolockcheck")
	command = append(command, args...)
	return c.process(ctx, dir, command)
}

// process is a program in a folder, which ends with ctx and with this server.
func (c cage) process(ctx context.Context, dir string, command []string) (*exec.Cmd, error) {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...) //nolint:gosec // programs of the system, and files of our own names
	cmd.Dir, cmd.Env = dir, c.environment(dir)
	cmd.WaitDelay = 5 * time.Second
	return cmd, together(cmd)
}

// address is a folder as LibreOffice wants to be told of it.
func address(folder string) string {
	path := filepath.ToSlash(folder)
	if !strings.HasPrefix(path, "/") { // C:/...
		path = "/" + path
	}
	return (&url.URL{Scheme: "file", Path: path}).String()
}

// environment is what LibreOffice sees of ours: nothing that could be secret.
func (c cage) environment(dir string) []string {
	env := []string{"HOME=" + dir, "TMPDIR=" + dir, "LANG=C.UTF-8", "TZ=<+07>-7", "SAL_USE_VCLPLUGIN=svp", "FONTCONFIG_FILE=" + filepath.Join(c.dir, "fonts", "fonts.conf")}
	for _, name := range []string{"PATH", "SYSTEMROOT", "TEMP", "TMP"} {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return env
}
