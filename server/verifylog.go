package main

import (
	"context"
	"errors"
	"fmt"
	"io"

	"phonghop/server/internal/app"
	"phonghop/server/internal/ops/verifylog"
	"phonghop/server/internal/store/codec"
)

type verifyLogCommand struct {
	Data     string   `help:"The data folder, also of a running server." type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	Database string   `help:"The room's PostgreSQL database, see serve." placeholder:"URL" env:"PHONGHOP_DATABASE"`
	Files    string   `help:"Where the room's documents are, see serve." placeholder:"URL" env:"PHONGHOP_FILES"`
	Room     string   `help:"The short name of a cluster room, as given to add-room." placeholder:"NAME"`
	Seen     []string `help:"Check that the log still contains this head, recorded from an earlier run or an exported sign-in log." placeholder:"HEAD"`
	File     string   `arg:"" optional:"" help:"A backup, instead of the data folder." type:"path"`

	recoveryKeyFlag `embed:""`
}

var (
	errLogChanged  = errors.New("the log was MODIFIED")
	errDataChanged = errors.New("stored data does NOT match the log; see docs/admin/verify-log.md for what to do")
)

// Run verifies the hash chains and the stored data. It is read-only and needs no running server.
func (c verifyLogCommand) Run(ctx context.Context, out io.Writer) error {
	found, err := c.verify(ctx, out)
	if err != nil {
		return err
	}
	p := printer{out: out}
	p.chain("meetings", found.Events)
	p.chain("sign-ins", found.SignIns)
	broken := found.Events.Broken != nil || found.SignIns.Broken != nil
	if found.Events.Broken == nil {
		p.audit(found.Report)
	}
	for _, head := range c.Seen {
		p.seen(head, found.ChainReports)
	}
	switch {
	case p.err != nil:
		return p.err
	case broken || p.missing:
		return errLogChanged
	case len(found.Problems) > 0:
		return errDataChanged
	}
	p.line("\nAnyone who can write to the server's disk can rewrite a whole chain. Record the heads elsewhere, and check them later with --seen.\n")
	return p.err
}

func (c verifyLogCommand) verify(ctx context.Context, out io.Writer) (found app.Verified, err error) {
	switch {
	case c.File != "":
		err = c.withFolder(ctx, c.File, out, func(dir string) (err error) {
			found, err = app.Verify(ctx, app.Location{Dir: dir}, "", c.Seen)
			return err
		})
		return found, err
	case c.Database == "" && c.Data == "":
		return found, errors.New("specify --data DIR or a backup file")
	}
	return app.Verify(ctx, app.Location{Dir: c.Data, Database: c.Database, Files: c.Files}, c.Room, c.Seen)
}

// printer writes formatted output and remembers the first write error.
type printer struct {
	out     io.Writer
	missing bool // a --seen head was not found
	err     error
}

func (p *printer) line(format string, args ...any) {
	if p.err == nil {
		_, p.err = fmt.Fprintf(p.out, format, args...)
	}
}

func (p *printer) chain(name string, c codec.ChainReport) {
	if b := c.Broken; b != nil {
		p.line("%s: line %d was modified, or an earlier line is missing: %s, %s\n", name, b.Index, b.Description, b.At.Format("2006-01-02 15:04:05 MST"))
		if c.LegacyEntries == b.Index {
			p.line("          an earlier version wrote the lines up to this one, and one of them has changed since the upgrade\n")
		}
		return
	}
	if c.Entries == 0 {
		p.line("%s: empty\n", name)
		return
	}
	p.line("%s: %d lines, unmodified\n", name, c.Entries)
	if c.LegacyEntries > 0 {
		p.line("          the first %d are from an earlier version, and unchanged since the upgrade\n", c.LegacyEntries)
	}
	p.line("          head %s\n", c.Head)
}

// maxProblems limits the output when a whole table was changed.
const maxProblems = 50

func (p *printer) audit(r verifylog.Report) {
	p.line("compared with the log: %d snapshots, %d list rows, %d records, %d ballot lists, %d files\n", r.Snapshots, r.ListRows, r.Records, r.BallotLists, r.Files)
	for _, what := range r.Unchecked {
		p.line("not checked: %s\n", what)
	}
	for _, problem := range r.Problems[:min(len(r.Problems), maxProblems)] {
		p.line("MISMATCH: %s\n", problem)
	}
	if more := len(r.Problems) - maxProblems; more > 0 {
		p.line("MISMATCH: and %d more\n", more)
	}
}

func (p *printer) seen(head string, found codec.ChainReports) {
	for name, c := range map[string]codec.ChainReport{"meetings": found.Events, "sign-ins": found.SignIns} {
		if n, ok := c.FoundHeads[head]; ok {
			p.line("%s: the log of the %s still begins with the %d lines that this head covers\n", head, name, n)
			return
		}
	}
	p.missing = true
	p.line("%s: NO log here has this head: its lines were changed or removed, or are sign-ins past their retention period\n", head)
}
