package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"text/tabwriter"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/app/sample"
	"phonghop/shared/domain/workday"
)

type demoCommand struct {
	Data     string    `help:"A data folder that has no room yet." required:"" type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	Database string    `help:"An empty PostgreSQL database for the room, see serve." placeholder:"URL" env:"PHONGHOP_DATABASE"`
	Files    string    `help:"An S3 store for the documents, see serve." placeholder:"URL" env:"PHONGHOP_FILES"`
	Day      time.Time `help:"The day of the sample meeting; today if not given." format:"2006-01-02" placeholder:"YYYY-MM-DD"`
	JSON     bool      `help:"Print the people as JSON."`
	Prepared bool      `help:"Extract the text and render the pages now, instead of in the background after the server starts."`
}

var errHasRoom = errors.New("this data folder has a room already: the sample needs a new one")

// Run implements the command.
func (c demoCommand) Run(ctx context.Context, out io.Writer, log *slog.Logger) (err error) {
	if c.Day.IsZero() {
		c.Day = time.Now().In(workday.Zone) // the time zone that clients use
	}
	f, err := app.Open(ctx, app.Location{Dir: c.Data, Database: c.Database, Files: c.Files}, log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if f.Registry.Roster().State().Name != "" {
		return errHasRoom
	}
	people, err := sample.Seed(ctx, f.Services, c.Day)
	if err == nil && c.Prepared {
		err = f.Documents.WaitIdle(ctx)
	}
	if err != nil {
		return err
	}
	if c.JSON {
		e := json.NewEncoder(out)
		e.SetIndent("", "  ")
		e.SetEscapeHTML(false)
		return e.Encode(people)
	}
	t := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	for _, p := range people {
		if _, err := fmt.Fprintf(t, "%s\t%s\t%s\tPIN %s\n", p.Role, p.Name, p.Position, p.PIN); err != nil {
			return err
		}
	}
	if err := t.Flush(); err != nil {
		return err
	}
	_, err = fmt.Fprintf(out, "\nphonghop-server serve --data %s\n", c.Data)
	return err
}
