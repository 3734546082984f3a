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

var errTimeout = errors.New("conversion timed out")

// findLibreOffice returns the path of LibreOffice, or "" if it is not installed.
func findLibreOffice() string {
	candidates := []string{"soffice", "libreoffice"}
	switch runtime.GOOS {
	case "windows":
		candidates = append(candidates, filepath.Join(os.Getenv("ProgramFiles"), "LibreOffice", "program", "soffice.com"))
	case "darwin":
		candidates = append(candidates, "/Applications/LibreOffice.app/Contents/MacOS/soffice")
	}
	for _, p := range candidates {
		if path, err := exec.LookPath(p); err == nil {
			return path
		}
	}
	return ""
}

// sandbox holds the command prefixes that confine LibreOffice and libheif.
type sandbox struct {
	bwrapPrefix   []string // bubblewrap command prefix; nil if unavailable
	prlimitPrefix []string // resource limit command prefix; nil if unavailable
	faketimePath  string   // path; empty if not installed
	dir           string
}

// addressSpaceLimit is the virtual memory limit of LibreOffice, in bytes. LibreOffice reserves about 2 GB for any file.
const addressSpaceLimit = "8589934592"

// newSandbox detects the isolation that this system supports.
func newSandbox(dir string, log *slog.Logger) sandbox {
	c := sandbox{dir: dir}
	if path, err := exec.LookPath("faketime"); err == nil {
		c.faketimePath = path
	}
	if path, err := exec.LookPath("prlimit"); err == nil {
		c.prlimitPrefix = []string{path, "--as=" + addressSpaceLimit, "--core=0", "--fsize=1073741824"}
	}
	for _, isolation := range isolationLevels {
		if bwrap := bwrapCommand(dir, isolation); canSandbox(bwrap) {
			c.bwrapPrefix = bwrap
			return c
		}
	}
	log.Warn("office conversion is running without a sandbox, so it can reach the network and read this server's files; " +
		"install bubblewrap and allow user namespaces")
	return c
}

// canSandbox reports whether the bubblewrap command works on this system.
func canSandbox(bwrap []string) bool {
	return len(bwrap) > 0 && exec.Command(bwrap[0], append(bwrap[1:], "true")...).Run() == nil //nolint:gosec,noctx // exits immediately
}

// isolationLevels lists the sets of bubblewrap namespace options to try, in order. The first set gives full isolation.
// The second is a fallback for a server that runs as a systemd service without access to kernel settings.
var isolationLevels = [][]string{
	{"--unshare-all", "--proc", "/proc"},
	{"--unshare-user", "--unshare-net", "--unshare-ipc", "--unshare-uts", "--ro-bind", "/proc", "/proc"},
}

// bwrapCommand returns a command prefix that exposes only system programs, fonts and dir, with no network. It returns
// nil if bubblewrap is not installed.
func bwrapCommand(dir string, isolation []string) []string {
	path, err := exec.LookPath("bwrap")
	if err != nil {
		return nil
	}
	bwrap := append([]string{path, "--die-with-parent", "--dev", "/dev", "--tmpfs", "/tmp"}, isolation...)
	for _, visible := range []string{
		"/usr", "/bin", "/lib", "/lib64", "/opt", "/etc/alternatives", "/etc/fonts", "/etc/ld.so.cache", "/etc/libreoffice", "/etc/passwd", "/var/lib/libreoffice",
		"/var/cache/fontconfig",
	} {
		bwrap = append(bwrap, "--ro-bind-try", visible, visible)
	}
	return append(bwrap, "--bind", dir, dir, "--chdir", dir)
}

// run runs one conversion step in LibreOffice and returns its output.
func (c sandbox) run(ctx context.Context, r *conversion, args []string) (output string, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, runTimeout, errTimeout)
	defer cancel()
	if !r.usesCurrentDate {
		if s := r.converter.prewarmer.takeIdleProcess(); s != nil {
			defer s.kill()
			r.usedWarmProcess = true
			return "", s.execute(ctx, args)
		}
	}
	cmd, err := c.buildLibreOfficeCommand(ctx, r.converter.libreOfficePath, r.dir, c.bwrapPrefix, r.savedAt, args)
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

// buildLibreOfficeCommand builds a sandboxed LibreOffice command with a fresh profile in dir. If savedAt is not zero,
// LibreOffice sees it as the current time.
func (c sandbox) buildLibreOfficeCommand(ctx context.Context, program, dir string, bwrap []string, savedAt time.Time, args []string) (*exec.Cmd, error) {
	profile := filepath.Join(dir, "profile")
	if err := os.RemoveAll(profile); err != nil {
		return nil, err
	}
	if err := os.CopyFS(profile, os.DirFS(filepath.Join(c.dir, "profile"))); err != nil {
		return nil, err
	}
	command := append(append([]string{}, bwrap...), c.prlimitPrefix...)
	if c.faketimePath != "" && !savedAt.IsZero() {
		command = append(command, c.faketimePath, "-f", savedAt.In(vietnamZone).Format("@2006-01-02 15:04:05"))
	}
	command = append(command, program, "-env:UserInstallation="+fileURL(profile), "--headless", "--norestore", "--nologo", "--nolockcheck")
	command = append(command, args...)
	return c.buildCommand(ctx, dir, command)
}

// buildCommand builds a command that runs in dir and is killed when ctx is done or the server exits.
func (c sandbox) buildCommand(ctx context.Context, dir string, command []string) (*exec.Cmd, error) {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...) //nolint:gosec // system programs and file names chosen by this package
	cmd.Dir, cmd.Env = dir, c.environment(dir)
	cmd.WaitDelay = 5 * time.Second
	return cmd, useProcessGroup(cmd)
}

// fileURL returns the file URL of a directory.
func fileURL(folder string) string {
	path := filepath.ToSlash(folder)
	if !strings.HasPrefix(path, "/") { // C:/...
		path = "/" + path
	}
	return (&url.URL{Scheme: "file", Path: path}).String()
}

// environment returns a minimal environment without secrets.
func (c sandbox) environment(dir string) []string {
	env := []string{"HOME=" + dir, "TMPDIR=" + dir, "LANG=C.UTF-8", "TZ=<+07>-7", "SAL_USE_VCLPLUGIN=svp", "FONTCONFIG_FILE=" + filepath.Join(c.dir, "fonts", "fonts.conf")}
	for _, name := range []string{"PATH", "SYSTEMROOT", "TEMP", "TMP"} {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return env
}
