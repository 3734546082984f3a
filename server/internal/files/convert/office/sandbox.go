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

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/sandbox"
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

// runner holds the command prefixes that confine LibreOffice and libheif.
type runner struct {
	bwrapPrefix   []string // bubblewrap command prefix; nil if unavailable
	prlimitPrefix []string // resource limit command prefix; nil if unavailable
	faketimePath  string   // path; empty if not installed
	dir           string
	lacksSandbox  bool // the sandbox is required and does not work, so no program may run
}

// addressSpaceLimit is the virtual memory limit of LibreOffice, in bytes. LibreOffice reserves about 2 GB for any file.
const addressSpaceLimit = "8589934592"

// newRunner detects the isolation that this system supports.
func newRunner(dir string, policy sandbox.Policy, log *slog.Logger) runner {
	c := runner{dir: dir}
	if path, err := exec.LookPath("faketime"); err == nil {
		c.faketimePath = path
	}

	c.prlimitPrefix = sandbox.ResourceLimits("--as="+addressSpaceLimit, "--core=0", "--fsize=1073741824")

	prefix, err := sandbox.Confine(dir, "office conversion", policy, log)
	c.bwrapPrefix = prefix
	c.lacksSandbox = err != nil
	return c
}

// errNoSandbox refuses a file that needs LibreOffice or libheif while runner.lacksSandbox.
var errNoSandbox = document.Refuse(document.CodeSandboxUnavailable, "%v", sandbox.ErrUnavailable)

// run runs one conversion step in LibreOffice and returns its output.
func (c runner) run(ctx context.Context, r *conversion, args []string) (output string, err error) {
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
	cmd.Stdout = &out
	cmd.Stderr = &out

	err = cmd.Run()
	if errors.Is(context.Cause(ctx), errTimeout) {
		err = errTimeout
	}

	return strings.TrimSpace(out.String()), err
}

// buildLibreOfficeCommand builds a sandboxed LibreOffice command with a fresh profile in dir. If savedAt is not zero,
// LibreOffice sees it as the current time.
func (c runner) buildLibreOfficeCommand(
	ctx context.Context,
	program, dir string,
	bwrap []string,
	savedAt time.Time,
	args []string,
) (*exec.Cmd, error) {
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
func (c runner) buildCommand(ctx context.Context, dir string, command []string) (*exec.Cmd, error) {
	if c.lacksSandbox {
		return nil, errNoSandbox
	}
	return sandbox.Command(ctx, dir, command, c.environment()...)
}

// fileURL returns the file URL of a directory.
func fileURL(folder string) string {
	path := filepath.ToSlash(folder)
	if !strings.HasPrefix(path, "/") { // C:/...
		path = "/" + path
	}
	return (&url.URL{Scheme: "file", Path: path}).String()
}

// environment returns the environment variables that LibreOffice needs besides sandbox.Environment.
func (c runner) environment() []string {
	return []string{"TZ=<+07>-7", "SAL_USE_VCLPLUGIN=svp", FontEnvironment(c.dir)}
}

// FontEnvironment returns the environment variable that gives a program the fonts of the Converter that works in dir.
func FontEnvironment(dir string) string {
	return "FONTCONFIG_FILE=" + filepath.Join(dir, "fonts", "fonts.conf")
}
