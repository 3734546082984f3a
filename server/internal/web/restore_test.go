package web_test

import (
	"io"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestRestoredRoomAsksForTheLastNumber(t *testing.T) { // [E17]
	r := servertest.New(t)
	f := newOfficialFixture(t, r)
	second := f.withAnotherMeeting("m2")
	f.approve(minutesRef, 1)
	second.approve(minutesRef, 1)
	backup := r.Backup()
	f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{Version: 1})

	r.RestoreBackup(backup)
	f.secretary.token = r.SignIn(servertest.Secretary)
	f.chair.token = r.SignIn(servertest.Chair)

	year := f.status(f.secretary, minutesRef).UnknownSerialYear
	if year == 0 {
		t.Error("the status does not ask for the last number")
	}

	f.chair.expectError(
		"POST",
		f.path(minutesRef, "/number"),
		protocol.NumberOfficial{Version: 1, LastSerial: protocol.LastSerial{Year: year}},
		403,
		protocol.CodeNotAllowed,
	)

	for _, serial := range []int{0, 1} {
		f.secretary.expectError(
			"POST",
			second.path(minutesRef, "/number"),
			protocol.NumberOfficial{Version: 1, Serial: serial},
			422,
			protocol.CodeLastSerialUnknown,
		)
	}

	v := f.step(f.secretary, minutesRef, "/number", protocol.NumberOfficial{
		Version:    1,
		Serial:     1,
		LastSerial: protocol.LastSerial{Year: year, Serial: 3},
	})
	if v.Number.Serial != 1 {
		t.Errorf("the lost number, typed again: %+v", v.Number)
	}

	r.Stop()
	r.Start()

	got := second.status(f.secretary, minutesRef)
	if got.StatedSerial != (protocol.LastSerial{Year: year, Serial: 3}) || got.NextSerial != 4 {
		t.Errorf("stated %+v, next %d", got.StatedSerial, got.NextSerial)
	}

	correction := protocol.NumberOfficial{Version: 1, LastSerial: protocol.LastSerial{Year: year, Serial: 2}}
	if v := second.step(f.secretary, minutesRef, "/number", correction); v.Number.Serial != 3 {
		t.Errorf("the next number after a correction: %+v", v.Number)
	}

	own := second.status(f.secretary, minutesRef).StatedSerial
	other := f.status(f.secretary, minutesRef).StatedSerial
	if own.Serial != 2 || other.Year != 0 {
		t.Errorf("only the document that got its number from the answer offers it: %+v, %+v", own, other)
	}
}

func TestRestoredRoomRepeatsNoNumberOfAStateSecret(t *testing.T) { // [E17] [A27]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.callJSON("PUT", "/v1/independent-lan", protocol.LANDeclaration{Declared: true}, nil)

	register := func(id meeting.DocumentID, pages int) (numbers []string) {
		file := secretary.upload("a.pdf", servertest.PDF(servertest.TitleSecretStamp, pages))
		secretary.runCommand(testMeetingID, meeting.AttachDocument{
			Item:     "closed",
			Document: id,
			Title:    "Báo cáo",
			Hash:     file.Hash,
			Name:     "a.pdf",
			Handling: meeting.Handling{Grade: meeting.GradeSecret},
		})

		var register protocol.SecretRegister
		secretary.callJSON("GET", "/v1/secret-register", nil, &register)
		for _, e := range register.Entries {
			numbers = append(numbers, e.Number)
		}

		return numbers
	}

	register("kept", 1)
	backup := r.Backup()
	if got := register("lost", 2); !slices.Equal(got, []string{"1", "2"}) {
		t.Fatalf("before the restore: %q", got)
	}

	r.RestoreBackup(backup)
	secretary.token = r.SignIn(servertest.Secretary)
	if got := register("new", 3); len(got) != 2 || got[0] != "1" || !regexp.MustCompile(`^2/\d{6}-\d{4}$`).MatchString(got[1]) {
		t.Errorf("after the restore: %q", got)
	}
}

func TestRestoredRoomHoldsMailAndRaisesCalendarVersions(t *testing.T) { // [E17]
	for _, send := range []bool{true, false} {
		r := servertest.New(t)
		secretary := setUpInvitations(t, r)
		secretary.runCommand(testMeetingID, meeting.Publish{})
		sendInvitationsAndWait(t, secretary, protocol.SendInvitations{ID: "first"})
		backup := r.Backup()
		secretary.runCommand(testMeetingID, meeting.Describe{Description: descriptionWithStartHour(9)})

		sequence := func() int {
			resp := secretary.do("GET", protocol.GetMeetingCalendar.At(testMeetingID).Path, nil, nil)
			defer func() { _ = resp.Body.Close() }()
			calendar, _ := io.ReadAll(resp.Body)
			n, _ := strconv.Atoi(regexp.MustCompile(`SEQUENCE:(\d+)`).FindStringSubmatch(string(calendar))[1])
			return n
		}

		sendInvitationsAndWait(t, secretary, protocol.SendInvitations{ID: "lost"})
		lost := sequence()

		r.RestoreBackup(backup)
		secretary.token = r.SignIn(servertest.Secretary)
		again := protocol.SendInvitations{ID: "again", People: []meeting.PersonID{servertest.Chair, servertest.Delegate}}
		var list protocol.Meetings
		var status protocol.Invitations
		secretary.callJSON("POST", invitationsPath, again, &status)
		secretary.callJSON("GET", "/v1/meetings", nil, &list)
		if list.Maintenance == nil || list.Maintenance.HeldMail.Count != 2 || status.People[0].Code != protocol.MailHeld {
			t.Fatalf("alerts %+v, invitations %+v", list.Maintenance, status.People)
		}

		secretary.expectStatus("POST", "/v1/mail/release", protocol.MailRelease{Send: send}, http.StatusNoContent)
		first := sendInvitationsAndWait(t, secretary, again).People[0]
		if (first.State == protocol.EmailSent) != send || (first.Code == protocol.MailDiscarded) == send {
			t.Errorf("send=%t: %+v", send, first)
		}
		if got := sequence(); got <= lost {
			t.Errorf("SEQUENCE %d follows %d", got, lost)
		}
	}
}
