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

	"phonghop/server/internal/doctor"
	"phonghop/server/internal/service"
)

type doctorCommand struct {
	Data    string   `help:"The data folder. This and the following flags default to the installed service's settings." type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	Backups string   `help:"The server's backup folder." type:"path" placeholder:"DIR" env:"PHONGHOP_BACKUPS"`
	Listen  string   `help:"The server's listen address." default:":8443" placeholder:"ADDR" env:"PHONGHOP_LISTEN"`
	MDNS    bool     `name:"mdns" help:"Whether the server uses mDNS." default:"true" negatable:"" env:"PHONGHOP_MDNS"`
	Name    []string `help:"A host name by which devices reach the server; may be repeated." placeholder:"HOST" env:"PHONGHOP_NAME"`
	Cert    string   `help:"The institution's own certificate." type:"path" placeholder:"FILE" env:"PHONGHOP_CERT"`

	Lang string `help:"Output language: vi or en. The default is vi, or en if the system locale is English." placeholder:"LANGUAGE" enum:"vi,en," default:""`
	JSON bool   `name:"json" help:"Print JSON, in the format of GET /v1/health-report."`
}

// errUnwell says that something is bad, which was told already.
var errUnwell = errors.New("something is bad")

// Run implements the command.
func (c doctorCommand) Run(ctx context.Context, out io.Writer) error {
	if c.Data == "" {
		c.Data = service.Data()
	}
	language := doctor.Here()
	if c.Lang != "" {
		language = doctor.Speaks(c.Lang)
	}
	report, err := doctor.Visit(ctx, doctor.Config{
		Data: c.Data, Backups: backupsIn(c.Backups, c.Data), Listen: c.Listen, Names: c.Name, Cert: c.Cert, Announce: c.MDNS, Program: program(), Now: time.Now,
	}, language)
	if err != nil {
		return err
	}
	if c.JSON {
		lines := json.NewEncoder(out)
		lines.SetEscapeHTML(false)
		lines.SetIndent("", "  ")
		err = lines.Encode(report)
	} else {
		_, err = io.WriteString(out, language.Table(report, widthOf(out)))
	}
	if err == nil && doctor.Bad(report) {
		return errUnwell
	}
	return err
}

// widthOf is how many letters a line may have.
func widthOf(out io.Writer) int {
	const usual, least = 100, 40
	if f, ok := out.(*os.File); ok {
		if width, _, err := term.GetSize(int(f.Fd())); err == nil { //nolint:gosec // a descriptor is a small number
			return max(width, least)
		}
	}
	return usual
}

// asTheService resolves the settings of the doctor's that nobody gave as the installed
// service has them: systemd reads them from a file of variables.
func asTheService(c *kong.Context, _ *kong.Path, f *kong.Flag) (any, error) {
	if c.Selected() == nil || c.Selected().Name != "doctor" && !strings.HasPrefix(c.Command(), "backup-key") || slices.ContainsFunc(f.Envs, func(name string) bool { return os.Getenv(name) != "" }) {
		return nil, nil
	}
	file, err := os.Open(filepath.Join(filepath.Dir(service.Settings()), "server.env"))
	if err != nil {
		return nil, nil //nolint:nilerr // there is none, or it is for root alone
	}
	defer func() { _ = file.Close() }()
	return variable(file, f.Envs), nil
}

// variable is the value that a file of variables has for one of some names; nil: none.
func variable(file io.Reader, names []string) (value any) {
	for lines := bufio.NewScanner(file); lines.Scan(); {
		name, v, ok := strings.Cut(strings.TrimSpace(lines.Text()), "=")
		if ok && slices.Contains(names, name) {
			value = strings.Trim(v, `"'`)
		}
	}
	return value
}
