package web_test

import (
	"bytes"
	"net/http"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/protocol"
)

func (f *officialFixture) noticeOf(d *testDevice, kind official.Kind) (out protocol.OfficialNotice) {
	var list protocol.Meetings
	d.callJSON("GET", "/v1/meetings", nil, &list)
	for _, m := range append(list.Meetings, list.Received...) {
		for _, n := range m.Official {
			if m.ID == f.meetingID && n.Kind == kind {
				out = n
			}
		}
	}
	return out
}

func TestWrongScanIsWithdrawnAndReplacedUnderTheSameNumber(t *testing.T) { // [O21]
	f := newOfficialFixture(t, servertest.New(t))
	f.setAddresses()
	wrong := f.scan(minutesRef, 1).Scan.Hash
	f.secretary.expectError("POST", f.path(minutesRef, "/issue"), protocol.IssueOfficial{Version: 1, Hash: wrong}, 422, "needs_reason")
	issued := f.step(f.secretary, minutesRef, "/issue", protocol.IssueOfficial{Version: 1, Hash: wrong, Reason: servertest.ScanReason})
	f.wantEmails("chair+", "delegate+")

	withdrawal := protocol.ScanReplacement{OfficialFile: protocol.OfficialFile{Version: 1}}
	f.secretary.expectError("POST", f.path(minutesRef, "/replace-scan"), withdrawal, 422, "needs_reason")
	withdrawal.Reason = "Chọn nhầm tệp"
	f.chair.expectError("POST", f.path(minutesRef, "/replace-scan"), withdrawal, 403, "not_allowed")
	f.step(f.secretary, minutesRef, "/replace-scan", withdrawal)
	f.wantReaders(minutesRef, wrong, "chair secretary")
	f.wantEmails("chair+", "delegate+", "chair", "delegate")
	if n := f.noticeOf(f.delegate, official.Minutes); n.Scan != protocol.ScanWithdrawn || n.Hash != issued.File.Hash {
		t.Errorf("after the withdrawal, a member has %+v", n)
	}
	if step := f.status(f.secretary, minutesRef).Step; step != official.StepScan {
		t.Errorf("the secretary's step is %q", step)
	}

	right := protocol.OfficialFile{Version: 1, Hash: f.secretary.upload("scan.pdf", servertest.PDF("right", 2)).Hash}
	f.step(f.secretary, minutesRef, "/scan", right)
	f.wantReaders(minutesRef, right.Hash, "chair secretary")

	v := f.step(f.secretary, minutesRef, "/replace-scan", protocol.ScanReplacement{OfficialFile: right, Reason: "Bản đúng"})
	f.wantReaders(minutesRef, right.Hash, "chair delegate secretary")
	f.wantEmails("chair+", "delegate+", "chair", "delegate", "chair+", "delegate+")
	if v.Number != issued.Number || v.State != official.Issued || len(v.ScanChanges) != 2 || v.ScanChanges[0].Old.Hash != wrong {
		t.Errorf("after the replacement: %+v", v)
	}
	if n := f.noticeOf(f.delegate, official.Minutes); n.Scan != protocol.ScanReplaced || n.Hash != right.Hash {
		t.Errorf("after the replacement, a member has %+v", n)
	}
}

// newDraftMeeting returns a fixture for a meeting that is not published, and whose invitation the delegate signs without taking part.
func newDraftMeeting(t *testing.T) *officialFixture {
	f := newPublishedFixture(t)
	f.meetingID = "m2"
	f.secretary.runCommand("m2", meeting.Create{Description: descriptionWithStartHour(8)})
	f.secretary.runCommand("m2", meeting.AddItem{ID: "a", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	f.secretary.runCommand("m2", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}},
	})
	f.secretary.runCommand("m2", meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Guest}})
	f.configure(invitationRef, official.Settings{Issuing: signedBy(servertest.Delegate, org.Recipient{Participants: true})})
	return f
}

func TestInvitationIsApprovedByItsSignerWhileTheMeetingStaysADraft(t *testing.T) { // [O23]
	f := newDraftMeeting(t)
	submit := func() protocol.OfficialFile {
		v := f.step(f.secretary, invitationRef, "/submit", protocol.SubmitOfficial{Version: 1})
		return protocol.OfficialFile{Version: 1, Hash: v.File.Hash}
	}

	file := submit()
	if n := f.noticeOf(f.delegate, official.Invitation); n.Step != official.StepApprove {
		t.Errorf("the signer has %+v", n)
	}

	f.wantReaders(invitationRef, file.Hash, "delegate secretary")
	f.chair.expectError("POST", f.path(invitationRef, "/approve"), file, 404, "not_found")
	f.secretary.expectError("POST", f.path(invitationRef, "/approve"), file, 403, "not_allowed")

	f.delegate.expectStatus("POST", f.path(invitationRef, "/return"), protocol.ReturnOfficial{OfficialFile: file, Reason: "Sai giờ"}, 204)
	if s := f.status(f.secretary, invitationRef); s.Step != official.StepSubmit || len(s.Remarks) != 1 {
		t.Errorf("after the return: %+v", s)
	}

	f.step(f.delegate, invitationRef, "/approve", submit())
	f.step(f.secretary, invitationRef, "/number", protocol.NumberOfficial{Version: 1})
	scan := f.secretary.upload("scan.pdf", servertest.PDF("scan", 1)).Hash
	f.step(f.secretary, invitationRef, "/scan", protocol.OfficialFile{Version: 1, Hash: scan})

	issue := protocol.IssueOfficial{Version: 1, Hash: scan, Reason: servertest.ScanReason}
	f.chair.expectError("GET", "/v1/meetings/m2", nil, 404, "not_found")
	f.step(f.secretary, invitationRef, "/issue", issue)
	f.chair.expectStatus("GET", "/v1/meetings/m2", nil, http.StatusOK)
}

func TestOnlyTheSignerApprovesAnInvitationOnPaper(t *testing.T) { // [O23]
	f := newDraftMeeting(t)
	f.secretary.runCommand("m2", meeting.Publish{})
	v := f.step(f.secretary, invitationRef, "/submit", protocol.SubmitOfficial{Version: 1})

	approval := protocol.PaperApproval{Approver: servertest.Chair, Entry: entry.Source{Evidence: entry.Paper}}
	approval.OfficialFile = protocol.OfficialFile{Version: 1, Hash: v.File.Hash}
	f.chair.expectError("POST", f.path(invitationRef, "/approve"), approval.Approval, 422, "may_not_approve")
	f.secretary.expectError("POST", f.path(invitationRef, "/paper-approval"), approval, 422, "may_not_approve")

	approval.Approver = servertest.Delegate
	if v = f.step(f.secretary, invitationRef, "/paper-approval", approval); v.OnPaper.By != servertest.Delegate {
		t.Errorf("approved by %+v", v.OnPaper)
	}
}

func TestWithdrawalReachesThoseWhoGotTheScanWithTheirInvitation(t *testing.T) { // [O21]
	f := newPublishedFixture(t)
	f.setAddresses()
	issue := protocol.IssueOfficial{Version: 1, Hash: f.scan(invitationRef, 1).Scan.Hash, Reason: servertest.ScanReason, NoMail: true}
	f.step(f.secretary, invitationRef, "/issue", issue)
	f.secretary.expectStatus("POST", invitationsPath, protocol.SendInvitations{ID: "later"}, http.StatusOK)
	f.wantEmails("chair+", "delegate+", "guest+")

	withdrawal := protocol.ScanReplacement{OfficialFile: protocol.OfficialFile{Version: 1}, Reason: "Chọn nhầm tệp"}
	if v := f.step(f.secretary, invitationRef, "/replace-scan", withdrawal); !v.Mail {
		t.Error("the withdrawal is not mailed")
	}
}

func TestChangeOfTimeSendsNoUnsignedInvitationUnasked(t *testing.T) { // [O23]
	f := newPublishedFixture(t)
	f.setAddresses()
	f.issue(invitationRef, 1)
	sent := []string{"chair+", "delegate+", "guest+"}
	f.wantEmails(sent...)

	f.secretary.runCommand(testMeetingID, meeting.Reschedule{Starts: f.room.Now().Add(9 * oneDay), Reason: "Chủ tịch bận"})
	var status protocol.Invitations
	f.secretary.callJSON("GET", invitationsPath, nil, &status)
	sent = append(sent, "chair", "delegate", "guest")
	f.wantEmails(sent...)

	last := f.room.SMTPServer.Messages()[len(sent)-1]
	if !status.IsSignedOutdated || !bytes.Contains(last.Body, []byte("method=PUBLISH")) {
		t.Errorf("outdated: %t; the notice must move the calendar entry:\n%s", status.IsSignedOutdated, last.Body)
	}

	request := protocol.SendInvitations{ID: "asked", People: []meeting.PersonID{servertest.Delegate}, AttachUnsigned: true}
	f.secretary.expectStatus("POST", invitationsPath, request, http.StatusOK)
	f.wantEmails(append(sent, "delegate+")...)
}
