package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/alecthomas/kong"
	"golang.org/x/term"

	"phonghop/server/internal/app/service"
	"phonghop/server/internal/ops/doctor"
)

type doctorCommand struct {
	DataDir    string   `name:"data" help:"The data folder. This and the following flags default to the installed service's settings." type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	BackupDir  string   `name:"backups" help:"The server's backup folder." type:"path" placeholder:"DIR" env:"PHONGHOP_BACKUPS"`
	ListenAddr string   `name:"listen" help:"The server's listen address." default:":8443" placeholder:"ADDR" env:"PHONGHOP_LISTEN"`
	MDNS       bool     `name:"mdns" help:"Whether the server uses mDNS." default:"true" negatable:"" env:"PHONGHOP_MDNS"`
	HostNames  []string `name:"name" help:"A host name by which devices reach the server; may be repeated." placeholder:"HOST" env:"PHONGHOP_NAME"`
	CertFile   string   `name:"cert" help:"The institution's own certificate." type:"path" placeholder:"FILE" env:"PHONGHOP_CERT"`

	Lang      string `help:"Output language: vi or en. The default is vi, or en if the system locale is English." placeholder:"LANGUAGE" enum:"vi,en," default:""`
	PrintJSON bool   `name:"json" help:"Print JSON, in the format of GET /v1/health-report."`
}

// errChecksFailed is returned after the failed checks have been printed, so that the program exits with a failure
// status.
var errChecksFailed = errors.New("a check failed")

// Run checks the server and its host, and prints the results.
func (c doctorCommand) Run(ctx context.Context, out io.Writer) error {
	if c.DataDir == "" {
		c.DataDir = service.DefaultDataDir()
		if err := checkDataDirFormat(c.DataDir); err != nil {
			return err
		}
	}

	language := doctor.SystemLanguage()
	if c.Lang != "" {
		language = doctor.LanguageFor(c.Lang)
	}

	report, err := doctor.Diagnose(ctx, doctor.Config{
		DataDir:        c.DataDir,
		BackupDir:      backupDir(c.BackupDir, c.DataDir),
		ListenAddr:     c.ListenAddr,
		HostNames:      c.HostNames,
		CertFile:       c.CertFile,
		AnnounceMDNS:   c.MDNS,
		ProgramVersion: programVersion(),
		Now:            time.Now,
	}, language)
	if err != nil {
		return err
	}

	if c.PrintJSON {
		lines := json.NewEncoder(out)
		lines.SetEscapeHTML(false)
		lines.SetIndent("", "  ")
		err = lines.Encode(report)
	} else {
		_, err = io.WriteString(out, language.FormatTable(report, terminalWidth(out)))
	}

	if err == nil && doctor.HasFailures(report) {
		return errChecksFailed
	}

	return err
}

// terminalWidth returns the width of the terminal in columns, or a default.
func terminalWidth(out io.Writer) int {
	const defaultWidth, minWidth = 100, 40
	if f, ok := out.(*os.File); ok {
		if width, _, err := term.GetSize(int(f.Fd())); err == nil { //nolint:gosec // a descriptor is a small number
			return max(width, minWidth)
		}
	}
	return defaultWidth
}

// flagValueFromServiceEnvFile supplies a value for a flag that the user did not set. It reads the value from the
// environment file of the installed systemd service. It applies to the doctor and backup-key commands.
func flagValueFromServiceEnvFile(c *kong.Context, _ *kong.Path, f *kong.Flag) (any, error) {
	if c.Selected() == nil {
		return nil, nil
	}

	usesServiceSettings := c.Selected().Name == "doctor" || strings.HasPrefix(c.Command(), "backup-key")
	isSetInEnvironment := slices.ContainsFunc(f.Envs, func(name string) bool { return os.Getenv(name) != "" })
	if !usesServiceSettings || isSetInEnvironment {
		return nil, nil
	}

	settingsDir := filepath.Dir(service.DefaultSettingsPath())
	file, err := os.Open(filepath.Join(settingsDir, "server.env"))
	if err != nil {
		return nil, nil //nolint:nilerr // missing, or readable only by root
	}
	defer func() { _ = file.Close() }()

	return findValueInEnvFile(file, f.Envs), nil
}

// findValueInEnvFile searches an environment file for assignments to any of the given variable names. It returns the
// value of the last such assignment, or nil if there is none.
func findValueInEnvFile(file io.Reader, names []string) (value any) {
	for lines := bufio.NewScanner(file); lines.Scan(); {
		name, v, ok := strings.Cut(strings.TrimSpace(lines.Text()), "=")
		if ok && slices.Contains(names, name) {
			value = strings.Trim(v, `"'`)
		}
	}
	return value
}
