package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"phonghop/server/internal/app"
	"phonghop/server/internal/export"
)

type verifyArchiveCommand struct {
	File string `name:"file" arg:"" help:"A data export or an archive package, as saved from the client." type:"existingfile"`

	DataDir       string `name:"data" help:"Also compare it with the log in this data folder, also of a running server." type:"path" placeholder:"DIR"`
	DatabaseURL   string `name:"database" help:"Also compare it with the log in this PostgreSQL database." placeholder:"URL"`
	RoomShortName string `name:"room" help:"The short name of a cluster room, as given to add-room." placeholder:"NAME"`
}

// Run checks an exported ZIP file. It needs no server and no network.
func (c verifyArchiveCommand) Run(ctx context.Context, out io.Writer) (err error) {
	var report export.Report
	if c.DataDir == "" && c.DatabaseURL == "" {
		report, err = export.Verify(c.File, export.Room{})
	} else {
		report, err = app.VerifyExport(ctx, app.RoomStorageLocation{Dir: c.DataDir, DatabaseURL: c.DatabaseURL}, c.RoomShortName, c.File)
	}

	if err != nil {
		return err
	}

	var text strings.Builder
	fmt.Fprintf(&text, "%s\nchecked: %d files\n", report.Format, report.Files)
	if report.Logs > 0 {
		fmt.Fprintf(&text, "checked: %d events in %d logs, and %d electronic secret votes\n",
			report.Events, report.Logs, report.BallotLists)
	}

	for _, line := range report.Unchecked {
		fmt.Fprintln(&text, "not checked:", line)
	}

	for _, line := range report.Problems {
		fmt.Fprintln(&text, "MISMATCH:", line)
	}

	if len(report.Problems) == 0 {
		fmt.Fprintf(
			&text,
			"Các phần của tệp khớp nhau. The file is consistent.\nSHA-256 %s\n"+
				"If the server's log has the same SHA-256 in a line \"export finished\", this is the file that the server wrote.\n",
			report.SHA256,
		)
	} else {
		fmt.Fprintln(&text, "Tệp có chỗ không khớp. The file has mismatches.")
	}

	if _, err := io.WriteString(out, text.String()); err != nil || len(report.Problems) == 0 {
		return err
	}

	return errChecksFailed
}
