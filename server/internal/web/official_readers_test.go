package web_test

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/notify/distribution"
	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// pdfText returns the words and the metadata of a PDF, as Poppler reads them. If PHONGHOP_PAPERS names a folder, it
// also saves the file there.
func pdfText(t *testing.T, name string, pdf []byte) string {
	t.Helper()
	if dir := os.Getenv("PHONGHOP_PAPERS"); dir != "" {
		if err := os.WriteFile(filepath.Join(dir, name+".pdf"), pdf, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	cmd := exec.CommandContext(t.Context(), "pdftotext", "-raw", "-htmlmeta", "-", "-")
	cmd.Stdin = bytes.NewReader(pdf)

	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	return strings.Join(strings.Fields(string(out)), " ")
}

func TestFrozenFilesStateNothingFalseOrPrivate(t *testing.T) { // [O2] [O5]
	prereq.RequirePrograms(t, "pdftotext")
	f := newOfficialFixture(t, servertest.New(t))
	f.mustEdit("/BB", "99/BB-HĐND")
	f.mustEdit("Hải Lam, ngày", "Tân Minh, ngày 01 tháng 01 năm 2020")

	text := map[official.Kind]string{}
	for _, kind := range []official.Kind{official.Minutes, official.Notice, official.AttendanceList} {
		ref := meeting.OfficialRef{Type: kind}
		text[kind] = pdfText(t, string(kind), f.read(f.delegate, ref, f.issue(ref, 1).File.Hash))
		if found := regexp.MustCompile(`(?i)dự thảo|khám bệnh|nhân sự|99/BB|năm 2020`).FindString(text[kind]); found != "" {
			t.Errorf("%s contains %q", kind, found)
		}
		if kind.IsNumbered() && !strings.Contains(text[kind], ", ngày tháng năm") {
			t.Errorf("%s has no blank date: %s", kind, text[kind])
		}
	}

	if !strings.Contains(text[official.AttendanceList], "Vắng có lý do") ||
		!strings.Contains(text[official.Minutes], "Hải Lam, ngày tháng năm") {
		t.Errorf("the excuse or the recorded place is missing: %v", text)
	}

	f.secretary.runCommand(testMeetingID, meeting.CorrectOfficial{OfficialRef: minutesRef, Version: 1, Reason: "Ghi nhầm"})
	got := pdfText(t, "correction", f.read(f.delegate, minutesRef, f.issue(minutesRef, 2).File.Hash))
	if !strings.Contains(got, "(Thay thế Biên bản số 01/BB-UBND ngày ") {
		t.Errorf("the correction does not name the old version: %s", got)
	}

	old := f.status(f.delegate, minutesRef).Document.Versions[0]
	if old.State != official.Replaced {
		t.Errorf("the old version is %s", old.State)
	}

	f.wantReaders(minutesRef, old.Scan.Hash, "chair delegate secretary")
}

func TestInviteesReadTheInvitation(t *testing.T) { // [O9]
	f := newPublishedFixture(t)
	const path = "/v1/meetings/" + testMeetingID + "/reports/invitation.pdf"
	download := func(d *testDevice) []byte {
		resp := d.do("GET", path, nil, nil)
		defer func() { _ = resp.Body.Close() }()
		data, _ := io.ReadAll(resp.Body)
		return data
	}

	want := download(f.secretary)
	if !bytes.HasPrefix(want, []byte("%PDF")) || !bytes.Equal(download(f.guest), want) || !bytes.Equal(download(f.delegate), want) {
		t.Error("the invitees do not get the secretary's invitation")
	}

	newSignedInDevice(t, f.room, servertest.Screen).expectError("GET", path, nil, 403, "not_allowed")
	ref := meeting.OfficialRef{Type: official.Invitation}
	f.wantReaders(ref, f.issue(ref, 1).Scan.Hash, "chair delegate guest secretary")
}

func (f *officialFixture) setAddresses() {
	for _, id := range []string{servertest.Chair, servertest.Delegate, servertest.Guest} {
		code := f.secretary.callJSON("PUT", "/v1/people/"+id+"/contact", roster.Contact{Mail: id + "@hailam.gov.vn"}, nil)
		if code != http.StatusOK {
			f.t.Fatalf("contact of %s: %d", id, code)
		}
	}
}

// wantEmails waits until the mail queue is empty and compares all e-mails so far. A "+" marks an attached PDF.
func (f *officialFixture) wantEmails(want ...string) {
	f.t.Helper()
	for deadline := time.Now().Add(emailWaitTimeout); ; time.Sleep(5 * time.Millisecond) {
		pending, err := f.room.Services().Mail.ListPending(f.t.Context())
		if err != nil || time.Now().After(deadline) {
			f.t.Fatalf("e-mails are still queued: %d, %v", len(pending), err)
		}
		if len(pending) == 0 {
			break
		}
	}

	var got []string
	for _, m := range f.room.SMTPServer.Messages() {
		to, _, _ := strings.Cut(m.To, "@")
		got = append(got, to+map[bool]string{true: "+"}[bytes.Contains(m.Body, []byte("application/pdf"))])
	}

	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		f.t.Errorf("e-mails to %q, want %q", got, want)
	}
}

func TestIssuedDocumentsAreMailedOnce(t *testing.T) { // [O8]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	once := []string{servertest.Chair + "+", servertest.Delegate + "+"}
	f.issue(minutesRef, 1)
	f.wantEmails(once...)

	list := meeting.OfficialRef{Type: official.AttendanceList}
	f.step(f.secretary, list, "/issue", protocol.IssueOfficial{
		Version: 1,
		Hash:    f.scan(list, 1).Scan.Hash,
		Reason:  servertest.ScanReason,
		NoMail:  true,
	})

	// The server crashes after it has committed the event, and before it queues the e-mails.
	notice := meeting.OfficialRef{Type: official.Notice}
	issue := meeting.IssueOfficial{OfficialRef: notice, Version: 1, Hash: f.scan(notice, 1).Scan.Hash, Mail: true}
	if err := f.room.Services().Registry.ExecuteTrusted(t.Context(), testMeetingID, servertest.Secretary, issue); err != nil {
		t.Fatal(err)
	}

	f.wantEmails(once...)
	for range 2 {
		f.room.Stop()
		f.room.Start()
		f.wantEmails(slices.Concat(once, once)...)
	}
}

func TestEmailOfAnIssuedDocumentStatesItsSubject(t *testing.T) { // [O8]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	report := meeting.OfficialRef{Type: official.Report, Key: "figures"}
	today := org.DateOf(f.room.Now())
	f.configure(report, official.Settings{Subject: "Thống kê quý I", Statistics: org.Period{From: today, Until: today}})
	f.issue(report, 1)
	f.wantEmails(servertest.Chair+"+", servertest.Delegate+"+")
	f.wantLastEmail(": Thống kê quý I", "thay thế")
}

func TestEmailOfARestrictedDocumentWithholdsItsSubject(t *testing.T) { // [O8]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	report := meeting.OfficialRef{Type: official.Report, Item: "closed", Key: "figures"}
	today := org.DateOf(f.room.Now())
	f.configure(report, official.Settings{Subject: "Xem xét kỷ luật", Statistics: org.Period{From: today, Until: today}})
	f.issue(report, 1)
	f.wantEmails(servertest.Chair)
	f.wantLastEmail("Báo cáo", "kỷ luật")
}

// searchOfficial returns the official documents that a search finds. The fake renderer finds "paper" in every PDF that
// the server has generated.
func (d *testDevice) searchOfficial() (out []string) {
	for _, m := range d.searchAll("q=paper").Meetings {
		for _, hit := range m.Hits {
			out = append(out, fmt.Sprintf("%s%s%d", hit.Official, hit.Item, hit.Version))
		}
	}
	return out
}

func TestRestrictedMinutesReachOnlyTheirAudience(t *testing.T) { // [O8] [O9] [O10]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	v := f.issue(restrictedMinutesRef, 1)
	f.wantEmails(servertest.Chair)

	for _, hash := range []string{v.File.Hash, v.Scan.Hash} {
		f.wantReaders(restrictedMinutesRef, hash, "chair secretary")
		f.wantReaders(minutesRef, hash, "")
		f.delegate.expectError("GET", "/v1/meetings/"+testMeetingID+"/search?q=paper&hash="+hash, nil, 404, "not_found")
	}

	f.delegate.expectError("GET", f.path(restrictedMinutesRef, ""), nil, 404, "not_found")
	var view protocol.MeetingView
	var list protocol.Meetings
	f.delegate.callJSON("GET", "/v1/meetings/"+testMeetingID, nil, &view)
	f.delegate.callJSON("GET", "/v1/meetings", nil, &list)

	if slices.ContainsFunc(view.Streams, func(s protocol.StreamView) bool { return bytes.Contains(s.Snapshot, []byte(`"official"`)) }) ||
		!list.Meetings[0].OfficialAt.IsZero() {
		t.Error("the delegate learns of the minutes")
	}

	f.issue(minutesRef, 1)
	f.approve(meeting.OfficialRef{Type: official.Notice}, 1) // not issued, so not found
	f.delegate.callJSON("GET", "/v1/meetings", nil, &list)
	if list.Meetings[0].OfficialAt.IsZero() {
		t.Error("the delegate's device is not told to download the issued minutes")
	}

	for deadline := time.Now().Add(emailWaitTimeout); len(f.chair.searchOfficial()) < 2 && time.Now().Before(deadline); {
		time.Sleep(5 * time.Millisecond) // texts are extracted in the background
	}

	for d, want := range map[*testDevice]string{f.chair: "[minutes1 minutesclosed1]", f.delegate: "[minutes1]", f.guest: "[]"} {
		if got := d.searchOfficial(); fmt.Sprint(got) != want {
			t.Errorf("found %q, want %s", got, want)
		}
	}
}

func TestSecretarySeesWhoReceivesADocument(t *testing.T) { // [O8]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	wantAddressees := func(ref meeting.OfficialRef, withAddress, withoutAddress int, email string) {
		t.Helper()
		got := map[protocol.Addressee]int{}
		for _, a := range f.status(f.secretary, ref).Addressees {
			a.Name = ""
			got[a]++
		}
		if want := (map[protocol.Addressee]int{{HasAddress: true, Email: email}: withAddress, {}: withoutAddress}); !maps.Equal(got, want) {
			t.Errorf("addressees of %v: %v, want %v", ref, got, want)
		}
	}

	f.approve(restrictedMinutesRef, 1)
	wantAddressees(restrictedMinutesRef, 1, 1, "")
	scan := f.scan(minutesRef, 1).Scan
	wantAddressees(minutesRef, 2, 1, "")
	f.step(f.secretary, minutesRef, "/issue", protocol.IssueOfficial{Version: 1, Hash: scan.Hash, Reason: servertest.ScanReason})
	f.wantEmails(servertest.Chair+"+", servertest.Delegate+"+")
	wantAddressees(minutesRef, 2, 1, protocol.EmailSent)
	if got := f.status(f.delegate, minutesRef).Addressees; got != nil {
		t.Errorf("a member gets the addressees: %v", got)
	}
}

func TestIssuedInvitationIsTheOnlyEmailOfAnInvitee(t *testing.T) { // [O8]
	f := newPublishedFixture(t)
	f.setAddresses()
	f.issue(invitationRef, 1)
	f.wantEmails(servertest.Chair+"+", servertest.Delegate+"+", servertest.Guest+"+")
	var status protocol.Invitations
	f.secretary.callJSON("GET", invitationsPath, nil, &status)
	if status.Due != 0 {
		t.Errorf("%d invitations are still due", status.Due)
	}

	sent := slices.DeleteFunc(f.status(f.secretary, invitationRef).Addressees, func(a protocol.Addressee) bool {
		return a.Email != protocol.EmailSent
	})
	if len(sent) != 3 {
		t.Errorf("the document's status has the e-mails %v", sent)
	}
}

func TestCorrectedInvitationReplacesTheUnsentOne(t *testing.T) { // [O8]
	f := newPublishedFixture(t)
	f.setAddresses()
	f.room.SMTPServer.Set(func(s *smtptest.Server) { s.RefusesConnections = true })
	f.issue(invitationRef, 1)
	f.secretary.runCommand(testMeetingID, meeting.CorrectOfficial{OfficialRef: invitationRef, Version: 1, Reason: "Ghi nhầm"})
	f.issue(invitationRef, 2)

	pending, err := f.room.Services().Mail.ListPending(t.Context())
	if err != nil || len(pending) != 1 || pending[0].ID != distribution.InviteesMailingID(testMeetingID, 2) ||
		len(pending[0].Messages) != 3 {
		t.Errorf("%d mailings are queued, want only that of the second version; %v", len(pending), err)
	}
}
