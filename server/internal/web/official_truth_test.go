package web_test

import (
	"bytes"
	"encoding/base64"
	"net/http"
	"slices"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

var invitationRef = meeting.OfficialRef{Type: official.Invitation}

// newPublishedFixture returns a meeting that has not been opened.
func newPublishedFixture(t *testing.T) *officialFixture {
	r := servertest.New(t)
	r.AddOffice()
	f := &officialFixture{t: t, room: r, meetingID: testMeetingID}
	f.secretary, _, _ = prepareMeeting(t, r)
	f.chair = newSignedInDevice(t, r, servertest.Chair)
	f.delegate = newSignedInDevice(t, r, servertest.Delegate)
	f.guest = newSignedInDevice(t, r, servertest.Guest)
	f.secretary.runCommand(testMeetingID, meeting.Describe{Description: descriptionWithStartHour(8)}) // fixes the date in the metadata

	return f
}

func TestVersionThatChangedAfterApprovalIsIssuedOnlyOnRequest(t *testing.T) { // [O8]
	f := newOfficialFixture(t, servertest.New(t))
	ref := meeting.OfficialRef{Type: official.Notice}
	issue := protocol.IssueOfficial{Version: 1, Hash: f.scan(ref, 1).Scan.Hash, Reason: servertest.ScanReason}
	f.secretary.runCommand(testMeetingID, correctConclusion(approvedConclusion, "Không thống nhất phương án 1"))
	f.chair.runCommand(testMeetingID, meeting.ApproveConclusion{Item: "open", Number: 2})
	f.secretary.expectError("POST", f.path(ref, "/issue"), issue, 422, "changed_since_read")
	f.step(f.secretary, ref, "/issue", protocol.IssueOfficial{
		Version:        1,
		Hash:           issue.Hash,
		Reason:         servertest.ScanReason,
		AcceptOutdated: true,
	})
	if v := f.step(f.secretary, ref, "/issue", issue); v.State != official.Issued || !f.status(f.secretary, ref).Outdated {
		t.Errorf("want an issued version that is reported as outdated: %+v", v)
	}
}

func TestOnlyAConfirmedCertificateSigns(t *testing.T) { // [O11] [U13]
	f := newApprovedMinutes(t, servertest.New(t))
	const path = "/v1/signing-certificates"
	proposal := func(d *testDevice) roster.SetCertificate {
		var all protocol.Bindings
		d.callJSON("GET", path, nil, &all)
		if len(all.Bindings) == 0 || !all.Bindings[0].Own {
			t.Fatalf("%+v", all)
		}
		return roster.SetCertificate(all.Bindings[0].Certificate)
	}

	renewed := signtest.New("Đỗ Khắc Tường", signtest.ECDSA())
	f.wantSigned("the office as the chair", f.signWithKey(f.chair, official.ChairSigner, officeKey), protocol.CodeCertificateReused, "")
	f.wantSigned("only the name", f.signWithKey(f.chair, official.ChairSigner, renewed), protocol.CodeCertificateUnbound, "")
	f.delegate.expectStatus("PUT", path, proposal(f.chair), http.StatusForbidden)
	f.chair.expectStatus("PUT", path, proposal(f.chair), http.StatusOK)

	f.chair.expectStatus(
		"PUT",
		path,
		roster.SetCertificate{Fingerprint: roster.FingerprintOf(chairKey.Certificate.Raw), Person: servertest.Chair, Revoked: true},
		http.StatusOK,
	)

	f.wantSigned("revoked", f.signWithKey(f.chair, official.ChairSigner, chairKey), protocol.CodeCertificateWithdrawn, "")
	f.wantSigned("confirmed", f.signWithKey(f.chair, official.ChairSigner, renewed), "", "chair")
	f.wantSigned("secretary", f.signWithKey(f.secretary, official.SecretarySigner, secretaryKey), "", "chair secretary")
	f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{Version: 1})
	seal := signtest.New("HĐND", signtest.ECDSA())
	f.wantSigned("a new seal", f.signWithKey(f.secretary, official.Seal, seal), protocol.CodeCertificateUnbound, "chair secretary")
	ofCouncil := proposal(f.secretary)
	ofCouncil.Unit = official.CouncilUnit
	f.secretary.expectStatus("PUT", path, ofCouncil, http.StatusOK)
	f.wantSigned("the council's seal", f.signWithKey(f.secretary, official.Seal, seal), protocol.CodeCertificateReused, "chair secretary")
}

func TestChairIsNotAskedToSignForAnotherPerson(t *testing.T) { // [O7]
	f := newOfficialFixture(t, servertest.New(t))
	key := signtest.New("Lưu Thị Hoài Ngân", signtest.ECDSA())
	f.room.BindCertificate(key.Certificate, servertest.Delegate)
	f.configure(minutesRef, official.Settings{Issuing: signedBy(servertest.Delegate)})
	f.approve(minutesRef, 1)
	if step := f.status(f.chair, minutesRef).Step; step != official.StepWait {
		t.Errorf("the chair's step is %q", step)
	}

	f.wantSigned("the chair", f.signWithKey(f.chair, official.ChairSigner, chairKey), string(meeting.NotAllowed), "")
	f.wantSigned("the named person", f.signWithKey(f.delegate, official.ChairSigner, key), "", "chair")
}

func TestScanOfAnotherVersionOrDocumentIsRefused(t *testing.T) { // [O7]
	f := newOfficialFixture(t, servertest.New(t))
	old := f.issue(minutesRef, 1).Scan.Hash
	f.secretary.runCommand(testMeetingID, meeting.CorrectOfficial{OfficialRef: minutesRef, Version: 1, Reason: "Ghi nhầm"})
	for ref, version := range map[meeting.OfficialRef]int{minutesRef: 2, {Type: official.Notice}: 1} {
		f.scan(ref, version)
		f.secretary.expectError("POST", f.path(ref, "/scan"), protocol.OfficialFile{Version: version, Hash: old}, 400, "invalid")
	}
}

func TestUnfinishedInvitationNeedsNothingAfterTheMeeting(t *testing.T) { // [O2] [O8]
	f := newPublishedFixture(t)
	v := f.scan(invitationRef, 1)
	f.chair.runCommand(testMeetingID, meeting.OpenSitting{})
	f.chair.runCommand(testMeetingID, meeting.Close{})
	if s := f.status(f.secretary, invitationRef); s.Step != official.StepNone || s.Mail {
		t.Errorf("step %q, mail %t", s.Step, s.Mail)
	}
	issue := protocol.IssueOfficial{Version: 1, Hash: v.Scan.Hash, Reason: servertest.ScanReason}
	if f.step(f.secretary, invitationRef, "/issue", issue).Mail {
		t.Error("an invitation to a closed meeting is mailed")
	}
}

func TestInvitationEmailsCarryTheIssuedFileWhileItIsCurrent(t *testing.T) { // [O9]
	f := newPublishedFixture(t)
	f.setAddresses()
	scan := f.scan(invitationRef, 1).Scan.Hash
	f.step(f.secretary, invitationRef, "/issue", protocol.IssueOfficial{
		Version: 1,
		Hash:    scan,
		Reason:  servertest.ScanReason,
		NoMail:  true,
	})
	encodedScan := []byte(base64.StdEncoding.EncodeToString(f.read(f.secretary, invitationRef, scan)))
	var sent []string

	sendAndCountScans := func(id string) (scans int) {
		request := protocol.SendInvitations{ID: id, People: []meeting.PersonID{servertest.Delegate}, AttachUnsigned: true}
		if code := f.secretary.callJSON("POST", "/v1/meetings/"+testMeetingID+"/invitations", request, nil); code != http.StatusOK {
			t.Fatal(code)
		}
		sent = append(sent, servertest.Delegate+"+")
		f.wantEmails(slices.Clone(sent)...)
		for _, m := range f.room.SMTPServer.Messages() {
			scans += bytes.Count(bytes.Join(bytes.Fields(m.Body), nil), encodedScan)
		}
		return scans
	}
	if sendAndCountScans("first") != 1 {
		t.Fatal("the issued invitation is not attached")
	}

	f.secretary.runCommand(testMeetingID, meeting.Describe{Description: descriptionWithStartHour(14)})
	if sendAndCountScans("second") != 1 {
		t.Error("the issued invitation is attached, although it has the old time")
	}

	var status protocol.Invitations
	f.secretary.callJSON("GET", invitationsPath, nil, &status)
	if len(status.Copies) != 1 || !slices.Contains(status.Copies[0].Changes, protocol.ChangedTime) {
		t.Errorf("the issued invitation is not reported as outdated: %+v", status.Copies)
	}
	if slices.ContainsFunc(status.People, func(p protocol.Invitee) bool { return p.Copy != "" }) {
		t.Errorf("issuing counts as a message or file that was passed on: %+v", status.People)
	}
}

func TestMinutesAreIssuedAfterTheOnlyChairLeftTheRoster(t *testing.T) { // [O2]
	f := newOfficialFixture(t, servertest.New(t))
	submitted := f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1})
	if code := f.secretary.callJSON("DELETE", "/v1/people/"+servertest.Chair, nil, nil); code != http.StatusNoContent {
		t.Fatal(code)
	}

	f.secretary.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Chair}},
	})
	f.chair = f.delegate

	issuing := submitted.Issuing
	issuing.Signer = servertest.Delegate
	issuing.Capacity = []org.CapacityLine{{Title: "Phó Chủ tịch"}}
	f.secretary.callJSON("PUT", f.path(minutesRef, "/settings"),
		protocol.ConfigureOfficial{Version: 1, Settings: official.Settings{Issuing: issuing}}, nil)
	if v := f.issue(minutesRef, 1); v.Approved.By != servertest.Delegate || v.Signers.Chair.Person != servertest.Delegate {
		t.Errorf("want minutes that the delegate approves and signs: %+v", v)
	}

	f.delegate.expectError("GET", f.path(restrictedMinutesRef, ""), nil, 404, "not_found")
}
