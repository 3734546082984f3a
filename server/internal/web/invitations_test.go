package web_test

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// setUpInvitations publishes a meeting in which only some participants have an e-mail address. It returns the
// secretary's device.
func setUpInvitations(t *testing.T, r *servertest.Room) *testDevice {
	t.Helper()
	d := newSignedInDevice(t, r, servertest.Secretary)
	d.runCommand(testMeetingID, meeting.Create{Description: descriptionWithStartHour(8)})

	for _, id := range []meeting.PersonID{servertest.Chair, servertest.Delegate, servertest.Guest} {
		f := map[meeting.PersonID][]meeting.Role{servertest.Chair: {meeting.Chair}, servertest.Guest: {meeting.Guest}}[id]
		d.runCommand(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: id, Roles: f}})
	}

	d.runCommand(testMeetingID, meeting.AddItem{ID: "a", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	for id, c := range map[string]roster.Contact{
		servertest.Chair:    {Mail: "tuong@hailam.gov.vn"},
		servertest.Delegate: {Mail: "ngan@hailam.gov.vn", Phone: "0912 345 678"},
	} {
		if status := d.callJSON("PUT", "/v1/people/"+id+"/contact", c, nil); status != http.StatusOK {
			t.Fatalf("contact of %s: %d", id, status)
		}
	}

	return d
}

func descriptionWithStartHour(hour int) meeting.Description {
	return meeting.Description{
		Title:  "Phiên họp thường kỳ",
		Place:  "Phòng họp số 1",
		Starts: time.Date(2099, 11, 24, hour-7, 0, 0, 0, time.UTC),
	}
}

const invitationsPath = "/v1/meetings/" + testMeetingID + "/invitations"

// emailWaitTimeout limits the wait for an e-mail. It elapses only when a test fails.
const emailWaitTimeout = 90 * time.Second

// sendInvitationsAndWait requests invitation e-mails and waits until each is sent or rejected.
func sendInvitationsAndWait(t *testing.T, d *testDevice, body protocol.SendInvitations) (out protocol.Invitations) {
	t.Helper()
	if status := d.callJSON("POST", invitationsPath, body, &out); status != http.StatusOK {
		t.Fatalf("%+v: %d", body, status)
	}

	for deadline := time.Now().Add(emailWaitTimeout); time.Now().Before(deadline); time.Sleep(5 * time.Millisecond) {
		if !slices.ContainsFunc(out.People, func(p protocol.Invitee) bool { return p.State == protocol.EmailWaiting }) {
			return out
		}
		out = protocol.Invitations{}
		if status := d.callJSON("GET", invitationsPath, nil, &out); status != http.StatusOK {
			t.Fatal(status)
		}
	}

	t.Fatalf("emails are still queued: %+v", out)
	return out
}

// formatDeliveryStates formats the delivery state of each person's e-mail.
func formatDeliveryStates(i protocol.Invitations) string {
	var out []string
	for _, p := range i.People {
		out = append(out, string(p.Person)+":"+p.State+p.Code)
	}
	return strings.Join(out, " ")
}

// The test covers the first invitation, a wrong address, a change of time and the cancellation. Each person gets each
// e-mail once.
func TestInvitationEmailLifecycle(t *testing.T) { // [H33] [H34]
	r := servertest.New(t)
	r.SMTPServer.RcptReplies = map[string]string{"ngan@hailam.gov.vn": "550 5.1.1 no such user"}
	d := setUpInvitations(t, r)
	d.expectError("POST", invitationsPath, protocol.SendInvitations{ID: "s0"}, http.StatusConflict, string(meeting.BadState))
	d.runCommand(testMeetingID, meeting.Publish{})
	var before protocol.Invitations
	d.callJSON("GET", invitationsPath, nil, &before)

	if !before.Mail ||
		before.Due != 2 ||
		len(before.People) != 3 ||
		!strings.Contains(before.Text, "08 giờ 00, thứ Ba, ngày 24 tháng 11 năm 2099") {
		t.Errorf("%+v", before)
	}

	got := sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s1"})
	if formatDeliveryStates(got) != "chair:sent delegate:refusedno_mailbox guest:" ||
		got.Due != 0 ||
		got.People[1].ServerReply != "550 5.1.1 no such user" {
		t.Errorf("%s, %d due", formatDeliveryStates(got), got.Due)
	}

	sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s1"}) // the answer was lost
	sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s2"}) // a second request sends nothing new
	if n := len(r.SMTPServer.Messages()); n != 1 {
		t.Errorf("unexpected number of emails: %d", n)
	}

	d.callJSON("PUT", "/v1/people/delegate/contact", roster.Contact{Mail: "ngan.luu@hailam.gov.vn"}, nil)
	got = sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s3"})
	if formatDeliveryStates(got) != "chair:sent delegate:sent guest:" || len(r.SMTPServer.Messages()) != 2 {
		t.Errorf("with the right address: %s", formatDeliveryStates(got))
	}

	d.runCommand(testMeetingID, meeting.Describe{Description: descriptionWithStartHour(14)})
	d.runCommand(testMeetingID, meeting.RemoveParticipant{Person: servertest.Delegate})
	d.callJSON("GET", invitationsPath, nil, &before)
	if before.Due != 2 || !before.People[0].Outdated {
		t.Errorf("after a change: %+v", before)
	}

	got = sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s4"})
	if formatDeliveryStates(got) != "chair:sent guest: delegate:withdrawn" || got.Due != 0 {
		t.Errorf("after a change: %s, %d due", formatDeliveryStates(got), got.Due)
	}

	// The cancellation e-mail goes to the address that received the invitation, even if the mail server rejected the
	// last e-mail to that person.
	r.SMTPServer.Set(func(s *smtptest.Server) {
		s.RcptReplies = map[string]string{"tuong@hailam.gov.vn": "552 5.2.2 mailbox full"}
	})
	d.runCommand(testMeetingID, meeting.Describe{Description: descriptionWithStartHour(15)})

	got = sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s4a"})
	if formatDeliveryStates(got) != "chair:refusedmailbox_full guest: delegate:withdrawn" {
		t.Errorf("to a full mailbox: %s", formatDeliveryStates(got))
	}

	r.SMTPServer.Set(func(s *smtptest.Server) { s.RcptReplies = nil })
	d.callJSON("PUT", "/v1/people/chair/contact", roster.Contact{}, nil)

	got = sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s5", Withdraw: true})
	if formatDeliveryStates(got) != "chair:withdrawn guest: delegate:withdrawn" ||
		!got.Withdrawn ||
		!strings.Contains(got.Text, "thu hồi giấy mời") {
		t.Errorf("withdrawn: %s, %+v", formatDeliveryStates(got), got)
	}

	if n := len(r.SMTPServer.Messages()); n != 5 {
		t.Errorf("unexpected number of emails: %d", n)
	}

	d.expectError(
		"POST",
		invitationsPath,
		protocol.SendInvitations{ID: "s6", People: []roster.PersonID{servertest.Guest}},
		http.StatusBadRequest,
		protocol.CodeInvalid,
	)
}

// Without a mail server, the invitation text, the list and the calendar entry are still available.
func TestInvitationsWithoutMail(t *testing.T) { // [H34] [H35]
	r := servertest.New(t)
	r.Stop()
	r.WithoutMail = true
	r.Start()
	d := setUpInvitations(t, r)
	d.runCommand(testMeetingID, meeting.Publish{})
	d.expectError("POST", invitationsPath, protocol.SendInvitations{ID: "s1"}, http.StatusConflict, string(meeting.BadState))

	var got protocol.Invitations
	if status := d.callJSON("GET", invitationsPath, nil, &got); status != http.StatusOK || got.Mail || got.Text == "" {
		t.Errorf("%d, %+v", status, got)
	}

	for path, begins := range map[string]string{"phones": "PK", "calendar": "BEGIN:VCALENDAR\r\n"} {
		resp := d.do("GET", "/v1/meetings/"+testMeetingID+"/"+path, nil, nil)
		data, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil || resp.StatusCode != http.StatusOK || !bytes.HasPrefix(data, []byte(begins)) {
			t.Errorf("%s: %d %v %.40q", path, resp.StatusCode, err, data)
		}
	}
}

// Contact details are not in the public people list, and are deleted with the person.
func TestContactsAreForSecretaries(t *testing.T) { // [H33]
	r := servertest.New(t)
	d := setUpInvitations(t, r)
	resp := d.do("GET", "/v1/room", nil, nil)
	data, err := io.ReadAll(resp.Body)
	_ = resp.Body.Close()
	if err != nil || bytes.Contains(data, []byte("hailam.gov.vn")) || bytes.Contains(data, []byte("0912345678")) {
		t.Errorf("%v %s", err, data)
	}

	added := protocol.CreatePersonRequest{
		Person:  roster.Person{ID: "binh", Kind: roster.KindPerson, Name: "Lê Văn Bình"},
		PIN:     "618203",
		Contact: roster.Contact{Mail: "binh@"},
	}

	d.expectError("POST", "/v1/people", added, http.StatusBadRequest, protocol.CodeInvalid)
	added.Contact = roster.Contact{Phone: "0912 345 678"}
	if status := d.callJSON("POST", "/v1/people", added, nil); status != http.StatusCreated {
		t.Errorf("a person with a telephone: %d", status)
	}

	d.expectError("PUT", "/v1/people/guest/contact", roster.Contact{Mail: "toàn"}, http.StatusBadRequest, protocol.CodeInvalid)
	d.callJSON("DELETE", "/v1/people/"+servertest.Delegate, nil, nil)
	var got protocol.Contacts
	d.callJSON("GET", "/v1/contacts", nil, &got)
	if len(got.Contacts) != 2 || got.Contacts[servertest.Chair].Mail == "" || got.Contacts["binh"].Phone != "0912345678" {
		t.Errorf("%v", got)
	}
}

func TestCancelledMeetingNotifiesInvitees(t *testing.T) { // [C38] [H34]
	r := servertest.New(t)
	d := setUpInvitations(t, r)
	d.runCommand(testMeetingID, meeting.Publish{})
	sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s1", People: []roster.PersonID{servertest.Chair}})
	d.runCommand(testMeetingID, meeting.Cancel{Reason: "Bão số 9"})

	got := sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s2"})
	if formatDeliveryStates(got) != "chair:withdrawn delegate:withdrawn guest:" ||
		got.Due != 0 ||
		!strings.Contains(got.Text, "Lý do: Bão số 9.") {
		t.Errorf("%s: %+v", formatDeliveryStates(got), got)
	}

	var list protocol.Meetings
	newSignedInDevice(t, r, servertest.Guest).callJSON("GET", "/v1/meetings", nil, &list)
	if m := list.Meetings[0]; m.Cancelled != "Bão số 9" || m.Phase != string(meeting.Closed) || m.RSVP != "" {
		t.Errorf("%+v", m)
	}
	if page := newNoScriptBrowser(t, r).signIn(servertest.Delegate); !strings.Contains(page, "Phiên họp đã hủy</strong>: Bão số 9") {
		t.Errorf("the plain list of meetings does not show the cancellation: %s", page)
	}
}

// Texts and calendar files are versioned also if no e-mail is ever sent, and across a restart.
func TestCopiesOfInvitationsBecomeOutdated(t *testing.T) { // [H34a] [H35]
	r := servertest.New(t)
	r.Stop()
	r.WithoutMail = true
	r.Start()
	d := setUpInvitations(t, r)
	d.runCommand(testMeetingID, meeting.Publish{})

	wantCalendar := func(lines ...string) {
		t.Helper()
		resp := d.do("GET", "/v1/meetings/"+testMeetingID+"/calendar", nil, nil)
		data, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		for _, line := range lines {
			if err != nil || !bytes.Contains(data, []byte("\r\n"+line+"\r\n")) {
				t.Errorf("%v: no %s in\n%s", err, line, data)
			}
		}
	}

	wantOutdated := func(want string) {
		t.Helper()
		var got protocol.Invitations
		d.callJSON("GET", invitationsPath, nil, &got)

		var parts []string
		for _, c := range got.Copies {
			parts = append(parts, c.Form+":"+strings.Join(c.Changes, ","))
		}

		for _, p := range got.People {
			parts = append(parts, string(p.Person)+"/"+p.Copy+":"+strings.Join(p.Changes, ","))
		}

		if s := strings.Join(parts, " "); s != want {
			t.Errorf("got  %s\nwant %s", s, want)
		}
	}

	wantCalendar("SEQUENCE:1", "METHOD:PUBLISH")
	d.callJSON("POST", invitationsPath+"/copies", protocol.RecordInvitationCopy{Form: protocol.InvitationAsText}, nil)
	d.callJSON(
		"POST",
		invitationsPath+"/copies",
		protocol.RecordInvitationCopy{Form: protocol.InvitationAsText, Person: servertest.Guest},
		nil,
	)

	d.expectError(
		"POST",
		invitationsPath+"/copies",
		protocol.RecordInvitationCopy{Form: protocol.InvitationAsText, Person: "nobody"},
		http.StatusBadRequest,
		protocol.CodeInvalid,
	)

	wantOutdated("calendar: text: chair/text: delegate/text: guest/text:")
	d.runCommand(testMeetingID, meeting.AddItem{
		ID:       "b",
		Type:     meeting.ItemReport,
		Details:  meeting.ItemDetails{Title: "Kế hoạch"},
		Audience: []meeting.PersonID{servertest.Guest},
	})

	wantOutdated("calendar:agenda text: chair/text: delegate/text: guest/text:items")
	wantCalendar("SEQUENCE:2")
	wantCalendar("SEQUENCE:2")
	r.Stop()
	r.Start()
	d.runCommand(testMeetingID, meeting.Reschedule{
		Place:  "Phòng họp số 1",
		Starts: descriptionWithStartHour(14).Starts,
		Reason: "Trùng lịch",
	})

	wantOutdated("text:time calendar:time chair/calendar:time delegate/calendar:time guest/calendar:time")
	wantCalendar("SEQUENCE:3")
	d.runCommand(testMeetingID, meeting.Cancel{Reason: "Bão"})
	wantCalendar("SEQUENCE:4", "METHOD:CANCEL", "STATUS:CANCELLED")
}

func TestBookingsAreForThoseWhoPrepareMeetings(t *testing.T) { // [H14b]
	r := servertest.New(t)
	d := setUpInvitations(t, r)

	bookingsOf := func(who string) []protocol.Booking {
		var list protocol.Meetings
		newSignedInDevice(t, r, who).callJSON("GET", "/v1/meetings", nil, &list)
		return list.Bookings
	}
	if got := bookingsOf(servertest.Delegate); got != nil {
		t.Errorf("a delegate gets %+v", got)
	}

	d.runCommand("other", meeting.Create{Description: meeting.Description{Title: "Không có giờ"}})
	d.runCommand("other", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate, Roles: []meeting.Role{meeting.Secretary}},
	})

	for who, title := range map[string]string{servertest.Secretary: "Phiên họp thường kỳ", servertest.Delegate: ""} {
		got := bookingsOf(who)
		if len(got) != 1 || got[0].Title != title || !slices.Equal(got[0].Chairs, []roster.PersonID{servertest.Chair}) {
			t.Errorf("%s gets %+v", who, got)
		}
	}

	d.runCommand(testMeetingID, meeting.Publish{})
	d.runCommand(testMeetingID, meeting.Cancel{Reason: "Bão"})
	if got := bookingsOf(servertest.Secretary); got != nil {
		t.Errorf("after cancelling: %+v", got)
	}
}

func TestInvitationToCancelledMeetingIsNotGenerated(t *testing.T) { // [C38]
	f := newPublishedFixture(t)
	f.secretary.runCommand(testMeetingID, meeting.Cancel{Reason: "Bão"})
	path := "/v1/meetings/" + testMeetingID + "/reports/invitation"
	f.secretary.expectError("GET", path+".docx", nil, http.StatusConflict, string(meeting.BadState))
	f.delegate.expectError("GET", path+".pdf", nil, http.StatusConflict, string(meeting.BadState))
}

func TestQueuedIssuedInvitationIsDroppedWhenTheScheduleChanges(t *testing.T) { // [O8]
	for _, change := range []meeting.Command{meeting.Cancel{Reason: "Bão"}, meeting.Reschedule{Reason: "Bão"}} {
		f := newPublishedFixture(t)
		f.setAddresses()
		f.room.SMTPServer.Set(func(s *smtptest.Server) { s.RefusesConnections = true })
		f.issue(invitationRef, 1)
		f.secretary.runCommand(testMeetingID, change)
		f.secretary.callJSON("POST", invitationsPath, protocol.SendInvitations{ID: "s1"}, nil)
		pending, err := f.room.Services().Mail.ListPending(t.Context())
		if err != nil || len(pending) != 1 || pending[0].MeetingID != testMeetingID {
			t.Errorf("%s: %d mailings are queued, want only the notice; %v", change.Kind(), len(pending), err)
		}
	}
}

// No request follows the command. In a crash, the server stops between the command and its e-mails.
func TestServerAnnouncesScheduleChangesByItself(t *testing.T) { // [C38] [C39] [H34]
	for subject, change := range map[string]meeting.Command{
		"Hủy cuộc họp": meeting.Cancel{Reason: "Bão"},
		"Giấy mời":     meeting.Reschedule{Starts: descriptionWithStartHour(14).Starts, Reason: "Bão"},
	} {
		for _, crashes := range []bool{false, true} {
			r := servertest.New(t)
			d := setUpInvitations(t, r)
			d.runCommand(testMeetingID, meeting.Publish{})
			r.SMTPServer.Set(func(s *smtptest.Server) { s.RefusesConnections = true })
			d.callJSON("POST", invitationsPath, protocol.SendInvitations{ID: "s1"}, nil)
			d.callJSON("PUT", "/v1/people/"+servertest.Delegate+"/contact", roster.Contact{}, nil)
			if crashes {
				r.StopBackgroundJobs()
			}

			d.runCommand(testMeetingID, change)
			if crashes {
				r.Stop()
				r.Start()
			}

			for deadline := time.Now().Add(emailWaitTimeout); ; time.Sleep(5 * time.Millisecond) {
				pending, err := r.Services().Mail.ListPending(t.Context())
				if len(pending) == 1 && pending[0].ID != "s1" {
					break
				}
				if err != nil || time.Now().After(deadline) {
					t.Fatalf("%s: the notices did not replace the invitations; %v", change.Kind(), err)
				}
			}

			r.Stop()
			r.Start()
			newSignedInDevice(t, r, servertest.Secretary).callJSON("GET", invitationsPath, nil, nil)

			pending, err := r.Services().Mail.ListPending(t.Context())
			if err != nil || len(pending) != 1 {
				t.Fatalf("%s: %d mailings after a restart; %v", change.Kind(), len(pending), err)
			}

			for _, email := range pending[0].Messages {
				if !strings.HasPrefix(email.Subject, subject) || !strings.Contains(email.Text, "Lý do: Bão.") {
					t.Errorf("%s: %s\n%s", change.Kind(), email.Subject, email.Text)
				}
			}
		}
	}
}

func TestRestoredMeetingGetsNewCalendarEntry(t *testing.T) { // [C58] [H34]
	r := servertest.New(t)
	d := setUpInvitations(t, r)
	d.runCommand(testMeetingID, meeting.Publish{})
	sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s1"})
	d.runCommand(testMeetingID, meeting.Cancel{Reason: "Bão"})
	sendInvitationsAndWait(t, d, protocol.SendInvitations{ID: "s2"})
	r.SMTPServer.Set(func(s *smtptest.Server) { s.RefusesConnections = true })
	d.runCommand(testMeetingID, meeting.Reopen{})

	for deadline := time.Now().Add(emailWaitTimeout); time.Now().Before(deadline); time.Sleep(5 * time.Millisecond) {
		pending, _ := r.Services().Mail.ListPending(t.Context())
		if len(pending) != 1 || !strings.HasPrefix(pending[0].Messages[0].Subject, "Giấy mời") {
			continue
		}

		for _, email := range pending[0].Messages {
			hasNewUID := strings.Contains(string(email.Calendar), "UID:"+testMeetingID+".1.2@")
			if !hasNewUID || !strings.Contains(email.Text, "thay thông báo hủy") {
				t.Errorf("%s\n%s", email.Text, email.Calendar)
			}
		}
		return
	}

	t.Fatal("the invitees were not told")
}

func TestSendingAWaitingInvitationAgainOnlyRetriesIt(t *testing.T) { // [H34]
	r := servertest.New(t)
	d := setUpInvitations(t, r)
	d.runCommand(testMeetingID, meeting.Publish{})
	r.SMTPServer.Set(func(s *smtptest.Server) { s.RefusesConnections = true })
	d.callJSON("POST", invitationsPath, protocol.SendInvitations{ID: "first"}, nil)
	again := protocol.SendInvitations{ID: "again", People: []meeting.PersonID{servertest.Chair, servertest.Delegate}}
	d.callJSON("POST", invitationsPath, again, nil)
	if pending, err := r.Services().Mail.ListPending(t.Context()); err != nil || len(pending) != 1 || pending[0].ID == again.ID {
		t.Errorf("%d mailings are queued, want only the first; %v", len(pending), err)
	}
}
