package web_test

import (
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

func TestExportsStatisticsAndAPIInPostgreSQL(t *testing.T) {
	r := servertest.NewWithPostgreSQL(t, pgtest.Start(t).Database(t))
	h := newVotedFixture(t, r)
	h.secretary.connect().sendCommand(protocol.PrivateStream(testMeetingID), "n1", privateStrokeCommand(t, "open", "d1", "mine", 1))
	h.chair.runCommand(testMeetingID, meeting.Close{})
	system := newOtherSystem(h.secretary, "a")

	for _, request := range []protocol.ExportRequest{dataRequest, archiveRequest, packRequest} {
		r.Stop() // a node that takes over the room has no copy of the documents
		copies, _ := filepath.Glob(filepath.Join(r.Dir(), servertest.DocumentCacheDir, "??", "*"))
		for _, name := range copies {
			if err := os.Remove(name); err != nil {
				t.Fatal(err)
			}
		}

		r.Start()
		if len(copies) == 0 {
			t.Fatal("found no local copies")
		}

		data, status := h.secretary.export(request)
		for _, warning := range status.Warnings {
			if warning.Code == protocol.WarningFileOmitted {
				t.Errorf("the %s export lacks %s", request.Kind, warning.What)
			}
		}

		if request.Kind != protocol.ExportPack {
			report := verifyExport(t, data)
			if len(report.Problems) > 0 || (len(report.Unchecked) > 0 && request.Kind != protocol.ExportArchive) {
				t.Errorf("the %s export: %+v", request.Kind, report)
			}
		}
	}

	wantTexts(t, h.secretary.exportData(t), "%PDF-test 3 personnel", "ballots/open.v1.json", "bí mật mine")

	var figures protocol.Statistics
	today := org.DateOf(r.Now())
	h.secretary.callJSON("GET", "/v1/statistics?from="+string(org.DateOf(r.Now().AddDate(0, 0, -1)))+"&until="+string(today), nil, &figures)
	if figures.Total.Meetings != 1 || figures.Votes.Secret != 1 {
		t.Errorf("statistics: %+v", figures)
	}
	if got := system.meetingIDs("status=closed"); got != testMeetingID {
		t.Errorf("the API lists %q", got)
	}

	for _, query := range []string{"assignee=%00", "meeting=%ff"} { // PostgreSQL refuses such text
		if status := system.callJSON("GET", "/api/v1/tasks?"+query, nil, nil); status != 200 {
			t.Errorf("tasks for %s: status %d", query, status)
		}
	}
}
