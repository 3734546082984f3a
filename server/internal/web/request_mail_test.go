package web_test

import (
	"bytes"
	"io"
	"mime"
	"mime/quotedprintable"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// restart restarts the test server, which then looks for e-mails to send.
func (f *officialFixture) restart(mailServerIsUp bool) {
	f.room.Stop()
	f.room.SMTPServer.Set(func(s *smtptest.Server) { s.RefusesConnections = !mailServerIsUp })
	f.room.AdvanceClock(time.Second)
	f.room.Start()
}

// queueDuringOutage leaves one mailing in the queue.
func (f *officialFixture) queueDuringOutage() {
	f.t.Helper()
	f.restart(false)
	if pending, err := f.room.Services().Mail.ListPending(f.t.Context()); err != nil || len(pending) != 1 {
		f.t.Fatalf("%d mailings are queued, %v", len(pending), err)
	}
}

// wantLastEmail checks the subject and text of the last e-mail. hidden must be in lower case.
func (f *officialFixture) wantLastEmail(want, hidden string) {
	f.t.Helper()
	all := f.room.SMTPServer.Messages()
	subject, _ := new(mime.WordDecoder).DecodeHeader(all[len(all)-1].Header.Get("Subject"))
	body, _ := io.ReadAll(quotedprintable.NewReader(bytes.NewReader(all[len(all)-1].Body)))
	got := subject + "\n" + string(body)
	f.t.Log(got)
	if !strings.Contains(got, want) || strings.Contains(strings.ToLower(got), hidden) {
		f.t.Errorf("want an e-mail with %q and without %q", want, hidden)
	}
}

// submitConsultation submits the consultation "plan" to the chair. It has the document "d1", and asks only the delegate.
func (f *officialFixture) submitConsultation() (hash string) {
	file := f.secretary.upload("de-an.pdf", servertest.PDF("Lộ trình", 1))
	for _, cmd := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Sáp nhập thôn", Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: "Sáp nhập thôn", Questions: []string{"Bố trí kinh phí"}, Workdays: 2},
		meeting.AttachDocument{Item: meeting.ConsultationItem, Document: "d1", Title: "Đề án", Hash: file.Hash, Name: "de-an.pdf"},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}},
		meeting.SubmitConsultation{},
	} {
		f.secretary.runCommand("plan", cmd)
	}

	return file.Hash
}

func (f *officialFixture) markErased(hash string) {
	f.t.Helper()
	owner := roster.Actor{Person: servertest.Secretary, IsOwner: true}
	if err := f.room.Services().Registry.Roster().Do(f.t.Context(), owner, roster.EraseFile{Hash: hash}); err != nil {
		f.t.Fatal(err)
	}
}

func TestApproverAndSignerAreMailedOnce(t *testing.T) { // [O17]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	f.configure(minutesRef, official.Settings{Issuing: signedBy(servertest.Delegate, org.Recipient{Person: servertest.Guest})})
	v := f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	f.queueDuringOutage()

	for range 2 {
		f.restart(true)
		f.wantEmails("chair")
	}

	f.step(f.chair, minutesRef, "/approve", protocol.OfficialFile{Version: 1, Hash: v.File.Hash})
	for range 2 {
		f.restart(true)
		f.wantEmails("chair", "delegate")
	}

	f.wantLastEmail("Trình ký Biên bản", "phương án")
	f.wantLastEmail("Cuộc họp: Phiên họp thường kỳ, ngày ", "phương án")
	f.step(f.secretary, restrictedMinutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	f.restart(true)
	f.wantEmails("chair", "delegate", "chair")
	f.wantLastEmail("Trình duyệt Biên bản nội dung 2", "nhân sự")
}

func TestRequestForApprovalNamesOnlyAVotesSubject(t *testing.T) { // [O17]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	f, _ = f.withSession(official.CommitteeBody, f.chair)
	report := meeting.OfficialRef{Type: official.Report, Key: "figures"}
	today := org.DateOf(f.room.Now())
	f.configure(report, official.Settings{Subject: "Xem xét kỷ luật", Statistics: org.Period{From: today, Until: today}})

	var mailed []string
	for _, c := range []struct {
		ref          meeting.OfficialRef
		draft        meeting.Handling
		want, hidden string
	}{
		{
			meeting.OfficialRef{Type: official.Resolution, Key: "i1.v"},
			meeting.Handling{},
			"Trình duyệt Nghị quyết: Thông qua dự toán",
			"đầu tư",
		},
		{
			meeting.OfficialRef{Type: official.Resolution, Key: "i2.v"},
			meeting.Handling{Watermark: true},
			"Trình duyệt Nghị quyết: Kỳ họp",
			"đầu tư",
		},
		{meeting.OfficialRef{Type: official.VoteProtocol, Key: "i1.v"}, meeting.Handling{Watermark: true}, ": Thông qua dự toán", "đầu tư"},
		{meeting.OfficialRef{Type: official.VoteProtocol, Key: "i2.v"}, meeting.Handling{Watermark: true}, ": Kỳ họp", "thông qua dự thảo"},
		{report, meeting.Handling{}, "Trình duyệt Báo cáo: Kỳ họp", "kỷ luật"},
	} {
		f.step(f.secretary, c.ref, "/submit", protocol.SubmitOfficial{Version: 1})
		f.secretary.runCommand(f.meetingID, meeting.SetDocumentHandling{Item: "i2", Document: "d", Handling: c.draft})
		f.restart(true)
		mailed = append(mailed, servertest.Chair)
		f.wantEmails(mailed...)
		f.wantLastEmail(c.want, c.hidden)
	}
}

func TestMembersAreMailedOnceWhenAskedForComments(t *testing.T) { // [O17]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	f.restart(true)
	f.wantEmails("chair")
	until := f.room.Services().Registry.Now().Add(72 * time.Hour)
	f.secretary.runCommand(testMeetingID, meeting.RequestOfficialComments{OfficialRef: minutesRef, Version: 1, Until: until})

	for range 2 {
		f.restart(true)
		f.wantEmails("chair", "delegate")
	}

	f.wantLastEmail("Hạn góp ý: ", "phương án")
}

func TestRequestForApprovalIsDroppedWhenNothingWaits(t *testing.T) { // [O17]
	for name, change := range map[string]func(f *officialFixture, hash string){
		"approved": func(f *officialFixture, hash string) {
			f.step(f.chair, minutesRef, "/approve", protocol.OfficialFile{Version: 1, Hash: hash})
		},
		"returned": func(f *officialFixture, hash string) {
			f.chair.runCommand(testMeetingID, meeting.ReturnOfficial{OfficialRef: minutesRef, Version: 1, Hash: hash, Reason: "Ghi thiếu"})
		},
		"erased": (*officialFixture).markErased,
	} {
		t.Run(name, func(t *testing.T) {
			f := newOfficialFixture(t, servertest.New(t))
			f.setAddresses()
			v := f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
			f.queueDuringOutage()
			change(f, v.File.Hash)
			f.restart(true)
			f.wantEmails()
		})
	}
}

func TestQueuedRequestForOpinionFollowsTheConsultation(t *testing.T) { // [O17] [Y2]
	for _, change := range []meeting.Command{
		meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}}},
		meeting.Cancel{Reason: "Gửi nhầm"},
		meeting.RemoveParticipant{Person: servertest.Delegate},
		meeting.SetDocumentHandling{Item: meeting.ConsultationItem, Document: "d1", Handling: meeting.Handling{Watermark: true}},
	} {
		t.Run(change.Kind(), func(t *testing.T) {
			f := newOfficialFixture(t, servertest.New(t))
			f.setAddresses()
			f.submitConsultation()
			f.restart(true)
			f.wantEmails("chair")
			f.wantLastEmail("Trình duyệt phiếu lấy ý kiến: Sáp nhập thôn", "kinh phí")
			f.chair.runCommand("plan", meeting.SendConsultation{Submission: 1})
			f.queueDuringOutage()

			sender := f.secretary
			if _, ok := change.(meeting.AnswerConsultation); ok {
				sender = f.delegate
			}

			sender.runCommand("plan", change)
			f.restart(true)
			if _, ok := change.(meeting.SetDocumentHandling); !ok {
				f.wantEmails("chair")
				return
			}

			f.wantEmails("chair", "delegate")
			f.wantLastEmail("Hạn trả lời", "sáp nhập")
			f.wantLastEmail("Lấy ý kiến bằng văn bản: nội dung xem trong ứng dụng\nKính gửi", "sáp nhập")
		})
	}
}
