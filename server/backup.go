package main

import (
	"context"
	"errors"
	"fmt"
	"io"

	"phonghop/server/internal/backup"
	"phonghop/server/internal/postgres"
)

type backupCommand struct {
	Data string `help:"The data folder." required:"" type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	File string `arg:"" help:"The file to write, e.g. on another disk. It holds the room's keys and all documents: keep it as safe as the room." type:"path"`
}

var errOwnTools = errors.New("this room's database is PostgreSQL: back that up with pg_dump, and then copy the data folder. " +
	"How: docs/admin/postgresql.md")

// Run implements the command.
func (c backupCommand) Run(ctx context.Context, out io.Writer) error {
	if id, err := postgres.RoomOf(c.Data); err != nil || id != "" {
		return errors.Join(err, errOwnTools)
	}
	r, err := backup.Write(ctx, c.Data, c.File)
	if err != nil {
		return err
	}
	if r.Voting {
		if _, err := fmt.Fprintln(out, "A secret vote is under way: its ballots are not in this backup. Make another one after the vote."); err != nil {
			return err
		}
	}
	for _, d := range r.Damaged {
		if _, err := fmt.Fprintf(out, "A document is damaged on this disk: %s. Upload it again.\n", d); err != nil {
			return err
		}
	}
	_, err = fmt.Fprintf(out, "%s: %d documents, %d MB, read back and whole\n", c.File, r.Documents, r.Bytes>>20)
	return err
}

type restoreCommand struct {
	Data  string `help:"The data folder: a new one, or one without a room." type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	Check bool   `help:"Only read the backup through, and say whether it is whole."`
	File  string `arg:"" help:"The backup." type:"existingfile"`
}

// Run implements the command.
func (c restoreCommand) Run(ctx context.Context, out io.Writer) error {
	if c.Check {
		if err := backup.Check(ctx, c.File); err != nil {
			return err
		}
		_, err := fmt.Fprintf(out, "%s is whole\n", c.File)
		return err
	}
	if c.Data == "" {
		return fmt.Errorf("say where to: --data DIR")
	}
	if err := backup.Restore(ctx, c.File, c.Data); err != nil {
		return err
	}
	_, err := fmt.Fprintf(out, "the room is back in %s: start the server\n", c.Data)
	return err
}
