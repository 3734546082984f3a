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
	DataDir          string    `name:"data" help:"A data folder that has no room yet." required:"" type:"path" placeholder:"DIR" env:"PHONGHOP_DATA"`
	DatabaseURL      string    `name:"database" help:"An empty PostgreSQL database for the room, see serve." placeholder:"URL" env:"PHONGHOP_DATABASE"`
	DocumentStoreURL string    `name:"files" help:"An S3 store for the documents, see serve." placeholder:"URL" env:"PHONGHOP_FILES"`
	MeetingDay       time.Time `name:"day" help:"The day of the sample meeting; today if not given." format:"2006-01-02" placeholder:"YYYY-MM-DD"`
	PrintJSON        bool      `name:"json" help:"Print the people as JSON."`
	WithHistory      bool      `name:"history" help:"Add eleven months of closed meetings and their tasks, recent minutes, a library and a written poll."`
	Prerender        bool      `name:"prepared" help:"Extract the text and render the pages now, instead of in the background after the server starts."`
}

var (
	errRoomExists    = errors.New("this data folder has a room already: the sample needs a new one")
	errFutureHistory = errors.New("--history records the meetings before --day, so that day cannot be in the future")
)

// Run creates a room with the sample meeting.
func (c demoCommand) Run(ctx context.Context, out io.Writer, log *slog.Logger) (err error) {
	if c.MeetingDay.IsZero() {
		c.MeetingDay = time.Now().In(workday.VietnamTimeZone) // the time zone that clients use
	}

	location := app.RoomStorageLocation{Dir: c.DataDir, DatabaseURL: c.DatabaseURL, DocumentStoreURL: c.DocumentStoreURL}
	location.Now = time.Now // a new room has no last good time to remember

	var past *sample.Past
	if c.WithHistory {
		if c.MeetingDay.After(time.Now().AddDate(0, 0, 1)) {
			return errFutureHistory
		}
		past = &sample.Past{Clock: &sample.Clock{}}
		location.Now = past.Clock.Now
	}

	f, err := app.Open(ctx, location, log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	if f.Registry.Roster().State().Name != "" {
		return errRoomExists
	}

	if past != nil {
		if past.Documents, err = f.NewOfflineOfficialDocs(programVersion(), log); err != nil {
			return err
		}
	}

	people, err := sample.Seed(ctx, f.Services, c.MeetingDay, past)
	if err == nil && c.Prerender {
		err = f.Documents.WaitIdle(ctx)
	}
	if err != nil {
		return err
	}

	if c.PrintJSON {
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

	_, err = fmt.Fprintf(out, "\nphonghop-server serve --data %s\n", c.DataDir)
	return err
}
