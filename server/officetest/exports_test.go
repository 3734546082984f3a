package officetest

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/export"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// exportTheQuarter takes out a pack, an archive package, and all data as the secretary and as a member.
func exportTheQuarter(o *office) (check func()) {
	o.setTime(date(time.March, 31, 15, 0))
	pack := o.export(deputy, protocol.ExportRequest{Kind: protocol.ExportPack, Meeting: "march"})
	if !bytes.HasSuffix(pack, []byte("%%EOF\n")) {
		o.t.Errorf("the pack has %d bytes and no end", len(pack))
	}

	o.verifyExport(secretary, protocol.ExportRequest{
		Kind:    protocol.ExportArchive,
		Meeting: "january",
		Dossier: protocol.Dossier{Office: "H26.12", Number: "01.VP", Retention: 1},
	})

	everything := protocol.ExportRequest{Kind: protocol.ExportData}
	before := o.verifyExport(secretary, everything)
	if own := o.verifyExport(finance, everything); own.Logs <= len(regularMeetings) {
		o.t.Errorf("a member's export lacks a meeting or the tasks: %+v", own)
	}

	return func() {
		after := o.verifyExport(secretary, everything)
		if after.Files != before.Files || after.Events != before.Events || after.Logs < len(regularMeetings) {
			o.t.Errorf("exported %+v before the restart, and %+v after it", before, after)
		}
	}
}

func (o *office) export(person meeting.PersonID, request protocol.ExportRequest) (file []byte) {
	o.t.Helper()
	var status protocol.ExportStatus
	o.call(person, http.MethodPost, "/v1/exports", request, &status)
	o.call(person, http.MethodGet, "/v1/exports/"+status.ID+"/file", nil, &file)
	return file
}

func (o *office) verifyExport(person meeting.PersonID, request protocol.ExportRequest) export.Report {
	o.t.Helper()
	path := filepath.Join(o.t.TempDir(), "export.zip")
	o.must(os.WriteFile(path, o.export(person, request), 0o600))
	report, err := export.Verify(path, export.Room{})
	o.must(err)
	if len(report.Problems) > 0 {
		o.t.Errorf("the %s export of %s: %q", request.Kind, person, report.Problems)
	}

	return report
}
