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
	DataDir          string   `name:"data" help:"The data folder, also of a running server." type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	DatabaseURL      string   `name:"database" help:"The room's PostgreSQL database, see serve." placeholder:"URL" env:"PHONGHOP_DATABASE"`
	DocumentStoreURL string   `name:"files" help:"Where the room's documents are, see serve." placeholder:"URL" env:"PHONGHOP_FILES"`
	RoomShortName    string   `name:"room" help:"The short name of a cluster room, as given to add-room." placeholder:"NAME"`
	KnownHeads       []string `name:"seen" help:"Check that the log still contains this head, recorded from an earlier run or an exported sign-in log." placeholder:"HEAD"`
	BackupPath       string   `name:"file" arg:"" optional:"" help:"A backup, instead of the data folder." type:"path"`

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

	p := verifyLogPrinter{out: out}
	p.printHashChainReport("meetings", found.Events)
	p.printHashChainReport("sign-ins", found.AuditLog)
	broken := found.Events.FirstBreak != nil || found.AuditLog.FirstBreak != nil

	if found.Events.FirstBreak == nil {
		p.printReport(found.Report)
	}

	for _, head := range c.KnownHeads {
		p.printKnownHeadHash(head, found.HashChainReports)
	}

	switch {
	case p.err != nil:
		return p.err
	case broken || p.isKnownHeadMissing:
		return errLogChanged
	case len(found.Problems) > 0:
		return errDataChanged
	}

	p.printLine("\nAnyone who can write to the server's disk can rewrite a whole chain. Record the heads elsewhere, and check them later with --seen.\n")
	return p.err
}

func (c verifyLogCommand) verify(ctx context.Context, out io.Writer) (result app.VerifyResult, err error) {
	switch {
	case c.BackupPath != "":
		err = c.withExtractedBackup(ctx, c.BackupPath, out, func(dir string) (err error) {
			result, err = app.Verify(ctx, app.RoomStorageLocation{Dir: dir}, "", c.KnownHeads)
			return err
		})
		return result, err
	case c.DatabaseURL == "" && c.DataDir == "":
		return result, errors.New("specify --data DIR or a backup file")
	}

	return app.Verify(
		ctx,
		app.RoomStorageLocation{Dir: c.DataDir, DatabaseURL: c.DatabaseURL, DocumentStoreURL: c.DocumentStoreURL},
		c.RoomShortName,
		c.KnownHeads,
	)
}

// verifyLogPrinter writes formatted output and remembers the first write error.
type verifyLogPrinter struct {
	out                io.Writer
	isKnownHeadMissing bool // a --seen head was not found
	err                error
}

func (p *verifyLogPrinter) printLine(format string, args ...any) {
	if p.err == nil {
		_, p.err = fmt.Fprintf(p.out, format, args...)
	}
}

func (p *verifyLogPrinter) printHashChainReport(name string, c codec.HashChainReport) {
	if b := c.FirstBreak; b != nil {
		p.printLine(
			"%s: line %d was modified, or an earlier line is missing: %s, %s\n",
			name,
			b.Index,
			b.Description,
			b.At.Format("2006-01-02 15:04:05 MST"),
		)
		return
	}

	if c.EntryCount == 0 {
		p.printLine("%s: empty\n", name)
		return
	}

	p.printLine("%s: %d lines, unmodified\n", name, c.EntryCount)
	p.printLine("          head %s\n", c.HeadHash)
}

// maxPrintedProblems is the maximum number of problems that verify-log prints. It keeps the output short even if every
// row of a table was altered.
const maxPrintedProblems = 50

func (p *verifyLogPrinter) printReport(r verifylog.Report) {
	p.printLine(
		"compared with the log: %d snapshots, %d list rows, %d records, %d ballot lists, %d files\n",
		r.Snapshots,
		r.ListRows,
		r.Records,
		r.BallotLists,
		r.Files,
	)

	for _, what := range r.Unchecked {
		p.printLine("not checked: %s\n", what)
	}

	for _, problem := range r.Problems[:min(len(r.Problems), maxPrintedProblems)] {
		p.printLine("MISMATCH: %s\n", problem)
	}

	if more := len(r.Problems) - maxPrintedProblems; more > 0 {
		p.printLine("MISMATCH: and %d more\n", more)
	}
}

func (p *verifyLogPrinter) printKnownHeadHash(head string, reports codec.HashChainReports) {
	for name, c := range map[string]codec.HashChainReport{"meetings": reports.Events, "sign-ins": reports.AuditLog} {
		if n, ok := c.EntryCountByFoundHead[head]; ok {
			p.printLine("%s: the log of the %s still begins with the %d lines that this head covers\n", head, name, n)
			return
		}
	}
	p.isKnownHeadMissing = true
	p.printLine("%s: NO log here has this head: its lines were changed or removed, or are sign-ins past their retention period\n", head)
}
