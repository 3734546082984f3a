package web_test

import (
	"net/http"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestExportOfARestrictedPollKeepsItsTitleOutOfTheAuditLog(t *testing.T) { // [Y9]
	r := servertest.New(t)
	r.AddOffice()
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	secretary.runCommand(testMeetingID, meeting.Create{Description: meeting.Description{Title: "Phiên họp"}})
	secretary.runCommand(testMeetingID, meeting.AddItem{
		ID:         "closed",
		Type:       meeting.ItemDecide,
		Details:    meeting.ItemDetails{Title: "Zebra"},
		Restricted: true,
	})
	secretary.runCommand("poll", meeting.Create{
		Description: meeting.Description{Purpose: meeting.ForOpinions},
		Subject:     meeting.Subject{Meeting: testMeetingID, Item: "closed"},
	})

	var export protocol.ExportStatus
	request := protocol.ExportRequest{Kind: protocol.ExportData, Meeting: "poll"}
	if status := secretary.callJSON("POST", protocol.CreateExport.At().Path, request, &export); status >= http.StatusBadRequest {
		t.Fatalf("status %d", status)
	}
	secretary.fetchBody(protocol.DownloadExport.At(export.ID).Path)

	log := addPersonWithRole(t, r, roster.Auditor).fetchBody("/v1/audit")
	if !strings.Contains(log, ".zip") || strings.Contains(strings.ToLower(log), "zebra") {
		t.Errorf("the audit log: %s", log)
	}
}
