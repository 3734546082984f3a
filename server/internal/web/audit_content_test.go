package web_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestSearchExcerptsAreAudited(t *testing.T) { // [H72]
	r := servertest.New(t)
	secretary, hash, _ := prepareMeeting(t, r)
	secretary.extractText("open", hash, 20)

	delegate := newSignedInDevice(t, r, servertest.Delegate)
	log := watchAuditLog(t, r)
	for _, path := range []string{"/v1/meetings/" + testMeetingID + "/search", "/v1/search"} {
		delegate.fetchBody(path + "?q=absent")
		log.expect(path + " without a hit")
		delegate.fetchBody(path + "?q=report")
		delegate.fetchBody(path + "?q=report+7")
		log.expect(path, "excerpt_shown delegate bao-cao.pdf|Phiên họp thường kỳ")
		r.AdvanceClock(time.Hour)
	}
}

func TestAuditorDoesNotSeeNamesOfSecretFiles(t *testing.T) { // [H71]
	const name = "xyzzy.pdf"
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.callJSON("PUT", "/v1/independent-lan", protocol.LANDeclaration{Declared: true}, nil)
	hash := secretary.upload(name, markedPDF()).Hash // recorded before the file has a grade

	secretary.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "closed",
		Document: "d3",
		Hash:     hash,
		Name:     name,
		Handling: meeting.Handling{Grade: meeting.GradeSecret},
	})

	secretary.runCommand(testMeetingID, meeting.RemoveDocument{Item: "closed", Document: "d3"})
	auditor := addPersonWithRole(t, r, roster.Auditor)
	for _, form := range []string{"json", "csv"} {
		body := auditor.fetchBody("/v1/audit?format=" + form)
		if strings.Contains(body, name) || !strings.Contains(body, hash) || !strings.Contains(body, "nhan-su.pdf") {
			t.Errorf("the log must have the hash of the secret file, and the names of the others only: %s", body)
		}
	}

	for words, want := range map[string]int{"xyzzy": 0, hash: 3} {
		var page protocol.AuditLog
		auditor.callJSON("GET", "/v1/audit?category=document&text="+words, nil, &page)
		if len(page.Records) != want {
			t.Errorf("a search for %s finds %+v", words, page.Records)
		}
	}
}
