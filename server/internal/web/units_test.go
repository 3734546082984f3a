package web_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// newUnits creates the unit "finance" with its unit "audit" and the person "auditor", and the unit "health". It returns
// the devices of the room's administrator and of the administrator of "finance".
func newUnits(t *testing.T, r *servertest.Room) (admin, head *testDevice) {
	admin = newSignedInDevice(t, r, servertest.Secretary)
	head = newSignedInDevice(t, r, servertest.Guest)
	admin.expectStatus(
		"POST",
		"/v1/organization/changes",
		org.Change{
			Units: []org.Unit{
				{ID: "finance", Name: "Phòng Tài chính", Admins: []org.PersonID{servertest.Guest}},
				{ID: "health", Name: "Trạm Y tế"},
			}},
		http.StatusNoContent,
	)

	head.expectStatus(
		"POST",
		"/v1/organization/changes",
		org.Change{Units: []org.Unit{{ID: "audit", Parent: "finance", Name: "Thanh tra"}}},
		http.StatusNoContent,
	)

	head.expectStatus("POST", "/v1/people", protocol.CreatePersonRequest{
		Person:    roster.Person{ID: "auditor", Name: "Vũ Thị Chi"},
		PIN:       servertest.PIN,
		Positions: []org.Position{{Unit: "audit"}},
	}, http.StatusCreated)

	return admin, head
}

func (d *testDevice) expectStatus(method, path string, body any, want int) {
	d.t.Helper()
	if got := d.callJSON(method, path, body, nil); got != want {
		d.t.Fatalf("%s %s: status %d, want %d", method, path, got, want)
	}
}

func TestUnitAdministratorManagesOnlyOwnAccounts(t *testing.T) { // [U3] [U4]
	r := servertest.New(t)
	admin, head := newUnits(t, r)
	head.expectStatus(
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: roster.Person{ID: "x", Name: "X"}, PIN: servertest.PIN},
		http.StatusForbidden,
	)

	head.expectStatus("PUT", "/v1/people/"+servertest.Chair+"/pin", protocol.ChangePINRequest{New: servertest.PIN}, http.StatusForbidden)
	head.expectStatus("PUT", "/v1/people/"+servertest.Chair+"/lock", protocol.AccountLock{On: true}, http.StatusForbidden)
	head.expectStatus("PUT", "/v1/people/auditor/pin", protocol.ChangePINRequest{New: servertest.PIN}, http.StatusNoContent)

	auditor := newSignedInDevice(t, r, "auditor")
	head.expectError(
		"PUT",
		"/v1/people/auditor/pin",
		protocol.ChangePINRequest{New: "830571"},
		http.StatusForbidden,
		protocol.CodeAccountProtected,
	)

	socket := auditor.connect()
	head.expectStatus("PUT", "/v1/people/auditor/lock", protocol.AccountLock{On: true}, http.StatusNoContent)
	if code := socket.waitForClose(); code != protocol.CloseSignInRequired {
		t.Errorf("close code %d", code)
	}

	auditor.expectError("GET", "/v1/me", nil, http.StatusUnauthorized, protocol.CodeSignInRequired)
	signIn := protocol.SignInRequest{Person: "auditor", PIN: servertest.PIN, Device: protocol.Device{ID: "locked-device", Name: "Tablet"}}
	auditor.expectError("POST", "/v1/sessions", signIn, http.StatusUnauthorized, protocol.CodeAccountLocked)
	var log protocol.AuditLog
	admin.callJSON("GET", "/v1/audit?category=sign_in,guessing&person=auditor", nil, &log)
	if len(log.Records) < 2 || log.Records[0].Code != protocol.CodeAccountLocked || log.Records[1].What != protocol.AccountLocked {
		t.Errorf("sign-in log: %+v", log.Records)
	}

	admin.expectStatus("PUT", "/v1/people/auditor/lock", protocol.AccountLock{}, http.StatusNoContent)
	auditor.expectStatus("POST", "/v1/sessions", signIn, http.StatusCreated)
}

func TestUnitAdministratorCannotAddADouble(t *testing.T) { // [U3]
	r := servertest.New(t)
	r.AddOffice()
	admin, head := newUnits(t, r)

	request := func(id roster.PersonID, name string) protocol.CreatePersonRequest {
		return protocol.CreatePersonRequest{
			Person:    roster.Person{ID: id, Name: name},
			PIN:       servertest.PIN,
			Positions: []org.Position{{Unit: "audit", Title: "Chủ tịch"}},
		}
	}

	for _, name := range []string{"Đỗ Khắc Tường", "ĐỖ KHẮC TƯỜNG.", "Do Khac Tuong", "Ông Đỗ Khắc Tường (Chủ tịch)", "Đỗ Khắc-Tường 2",
		"Đỗ Khắc Tường Chủ tịch", "Đỗ Khắc Tườn\u0261", "Ðỗ Khắc Tường", "Đỗ \u041ahắc Tường"} {
		if head.callJSON("POST", "/v1/people", request("double", name), nil) < 400 ||
			head.callJSON("PUT", "/v1/people/auditor", roster.Person{Name: name}, nil) < 400 {
			t.Fatalf("%q was accepted", name)
		}
	}

	head.expectError("POST", "/v1/people", request("double", "Đỗ Khắc Tường"), http.StatusUnprocessableEntity, protocol.CodeNameReserved)
	head.expectStatus("POST", "/v1/people", request("in-the-unit", "Vũ Thị Chi"), http.StatusUnprocessableEntity)
	head.expectStatus("POST", "/v1/people", request("longer", "Vũ Thị Chi Mai"), http.StatusCreated)
	admin.expectStatus("POST", "/v1/people", request("namesake", "Đỗ Khắc Tường"), http.StatusCreated)
}

func TestUnitAdministratorCannotRedirectMail(t *testing.T) { // [U3]
	r := servertest.New(t)
	admin, head := newUnits(t, r)
	own := roster.Contact{Mail: "chi@example.org"}
	admin.expectStatus("PUT", "/v1/people/auditor/contact", own, http.StatusOK)
	person := r.Services().Registry.Roster().State().People["auditor"]

	head.callJSON(
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: person, Contact: roster.Contact{Mail: "head@example.org"}},
		nil,
	)

	if contacts, err := r.Services().Mail.Contacts(t.Context()); contacts["auditor"] != own {
		t.Errorf("contact %+v, %v", contacts["auditor"], err)
	}
}

func TestUnitMeetingsByRoleAndViewer(t *testing.T) { // [U10] [U6] [U1]
	r := servertest.New(t)
	admin, head := newUnits(t, r)
	create := func(id string, host org.UnitID, commands ...meeting.Command) {
		admin.runCommand(id, meeting.Create{Description: meeting.Description{Title: id, HostUnit: host}})
		admin.runCommand(id, meeting.SetParticipant{
			Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}},
		})
		for _, c := range commands {
			admin.runCommand(id, c)
		}
	}

	item := meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo", Unit: "thanh tra"}}
	restricted := item
	restricted.Restricted = true
	create("draft", "finance")
	create("hosted", "audit", meeting.Publish{})
	create("invited", "health", meeting.InviteUnit{Unit: "finance"}, meeting.InviteUnit{Unit: "health"}, meeting.Publish{})
	create("joined", "", meeting.SetParticipant{Participant: meeting.Participant{Person: "auditor"}}, meeting.Publish{})
	create("prepared", "", item, meeting.Publish{})
	create("restricted", "", restricted, meeting.Publish{})

	expect := func(d *testDevice, query, want string) {
		t.Helper()
		var list protocol.UnitMeetings
		d.callJSON("GET", "/v1/units/finance/meetings"+query, nil, &list)

		got := ""
		for _, m := range list.Meetings {
			got += " " + m.ID
			for unit := range m.Invitations {
				got += "(" + string(unit) + ")"
			}
		}

		if got != want {
			t.Errorf("%q: got %q, want %q", query, got, want)
		}
	}

	expect(admin, "?role=hosts", " draft hosted")
	expect(head, "", " hosted invited(finance) joined prepared")
	expect(head, "?role=attends", " invited(finance) joined")
	expect(head, "?role=prepares", " prepared")
	expect(head, "?from=2026-01-01", "")
	expect(newSignedInDevice(t, r, "auditor"), "", " joined")

	unanswered := func() int {
		var list protocol.Meetings
		head.callJSON("GET", "/v1/meetings", nil, &list)
		return list.UnitInvitations
	}

	before := unanswered()
	head.runCommand("invited", meeting.NameAttendees{Unit: "finance", People: []meeting.PersonID{"auditor"}})
	if before != 1 || unanswered() != 0 {
		t.Errorf("unanswered invitations: %d, then %d", before, unanswered())
	}

	head.expectStatus("GET", "/v1/meetings/invited", nil, http.StatusNotFound)
	newSignedInDevice(t, r, "auditor").expectStatus("GET", "/v1/meetings/invited", nil, http.StatusOK)
	admin.expectError("POST", "/v1/organization/changes", org.Change{RemovedUnits: []org.UnitID{"health"}}, http.StatusConflict, "in_use")
}

func TestUnitAdministratorCannotTakeOverPrivilegedAccounts(t *testing.T) { // [U3]
	auditorAs := func(p meeting.Participant) meeting.Command {
		p.Person = "auditor"
		return meeting.SetParticipant{Participant: p}
	}
	named := meeting.NameAttendees{Unit: "finance", People: []meeting.PersonID{"auditor"}}

	restricted := meeting.AddItem{
		ID:         "i",
		Type:       meeting.ItemReport,
		Details:    meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true,
		Audience:   named.People,
	}

	for name, test := range map[string]struct {
		inMeeting, inLibrary []meeting.Command
		isManageable         bool
	}{
		"named by the unit":         {inMeeting: []meeting.Command{named}, isManageable: true},
		"chair":                     {inMeeting: []meeting.Command{auditorAs(meeting.Participant{Roles: []meeting.Role{meeting.Chair}})}},
		"member":                    {inMeeting: []meeting.Command{auditorAs(meeting.Participant{Member: true})}},
		"member who is named":       {inMeeting: []meeting.Command{auditorAs(meeting.Participant{Member: true}), named}},
		"reads a restricted item":   {inMeeting: []meeting.Command{named, restricted}},
		"reads a restricted folder": {inLibrary: []meeting.Command{createShelfCommand(meeting.ForLibrary), restricted}},
	} {
		t.Run(name, func(t *testing.T) {
			r := servertest.New(t)
			admin, head := newUnits(t, r)
			for _, c := range append([]meeting.Command{
				meeting.Create{Description: meeting.Description{Title: "Họp"}},
				meeting.InviteUnit{Unit: "finance"},
			}, test.inMeeting...) {
				admin.runCommand("m", c)
			}

			for _, c := range test.inLibrary {
				admin.runCommand(meeting.SharedShelfID, c)
			}

			auditor := r.Services().Registry.Roster().State().People["auditor"]
			for _, request := range []struct {
				method, path string
				body         any
			}{
				{"POST", "/v1/people", protocol.CreatePersonRequest{Person: auditor, Contact: roster.Contact{Mail: "head@example.org"}}},
				{"PUT", "/v1/people/auditor/pin", protocol.ChangePINRequest{New: servertest.PIN}},
				{"PUT", "/v1/people/auditor/lock", protocol.AccountLock{On: true}},
				{"PUT", "/v1/people/auditor", roster.Person{Name: "Tên khác"}},
			} {
				status := head.callJSON(request.method, request.path, request.body, nil)
				if (status != http.StatusForbidden) != test.isManageable {
					t.Errorf("%s %s: status %d", request.method, request.path, status)
				}
			}
		})
	}
}

// The test server looks for e-mails to send when it starts.
func TestInvitedUnitIsMailedOnce(t *testing.T) { // [U6]
	r := servertest.New(t)
	admin, _ := newUnits(t, r)
	f := &officialFixture{t: t, room: r, secretary: admin}
	f.setAddresses()

	restartAfter := func(commands ...meeting.Command) {
		for _, c := range commands {
			admin.runCommand("m", c)
		}
		r.Stop()
		r.Start()
	}

	restartAfter(
		meeting.Create{Description: meeting.Description{Title: "Họp"}},
		meeting.InviteUnit{Unit: "audit"},
		meeting.InviteUnit{Unit: "health"},
		meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}}},
	)

	f.wantEmails()
	restartAfter(meeting.Publish{})
	f.wantEmails(servertest.Guest)
	restartAfter()
	f.wantEmails(servertest.Guest)
}

func TestOnlyMeetingsStillToBeHeldFollowTheOffice(t *testing.T) { // [U2] [U7]
	r := servertest.New(t)
	admin, _ := newUnits(t, r)
	admin.expectStatus("PUT", "/v1/halls", roster.SetHall{ID: "a", Name: "Phòng A"}, http.StatusNoContent)

	for id, days := range map[string]int{"past": -3, "next": 3} {
		admin.runCommand(id, meeting.Create{
			Description: meeting.Description{Title: id, Place: "phòng a", Starts: r.Now().AddDate(0, 0, days)},
		})
		admin.runCommand(id, meeting.SetParticipant{
			Participant: meeting.Participant{Person: "auditor", Roles: []meeting.Role{meeting.Chair}},
		})
		admin.runCommand(id, meeting.AddItem{
			ID:      "i",
			Type:    meeting.ItemReport,
			Details: meeting.ItemDetails{Title: "Báo cáo", UnitID: "audit"},
		})

		admin.runCommand(id, meeting.Publish{})
	}

	admin.expectStatus("PUT", "/v1/halls", roster.SetHall{ID: "a", Name: "Phòng B"}, http.StatusNoContent)
	admin.expectStatus(
		"POST",
		"/v1/organization/changes",
		org.Change{Units: []org.Unit{{ID: "audit", Parent: "finance", Name: "Kiểm tra"}}},
		http.StatusNoContent,
	)

	admin.expectStatus(
		"PUT",
		"/v1/people/auditor",
		roster.Person{Name: "Vũ Thị Chi", Honorific: roster.Madam, Position: "Giám đốc", Unit: "Sở Mới"},
		http.StatusOK,
	)

	admin.expectStatus(
		"PUT",
		"/v1/people/auditor",
		roster.Person{Name: "Vũ Thị Chí", Honorific: roster.Madam, Position: "Giám đốc", Unit: "Sở Mới"},
		http.StatusOK,
	)

	for id, want := range map[string]string{"past": "Phòng A|Thanh tra||Thanh tra", "next": "Phòng B|Kiểm tra|bà|Giám đốc Sở Mới"} {
		s, err := r.Services().Registry.SearchIndex().UnfilteredOutline(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		p := s.People["auditor"]
		got := strings.Join([]string{s.Place, s.ItemDetails("i").Unit, p.Honorific.Word(), p.FullPosition()}, "|")
		if got != want || (p.Name == "Vũ Thị Chí") != (id == "next") || s.Hall != "a" || !s.Rescheduled.At.IsZero() {
			t.Errorf("%s: %s in %q, %+v", id, got, s.Hall, s.Rescheduled)
		}
	}
}

// The administrator chooses the roles of their own draft, so those must not let them act in a leader's name.
func TestUnitDraftGivesNoRightsOutsideIt(t *testing.T) { // [U14]
	r := servertest.New(t)
	admin, head := newUnits(t, r)
	head.runCommand("own", meeting.Create{Description: meeting.Description{Title: "Giao ban", HostUnit: "audit"}})
	head.runCommand("own", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}},
	})
	file := head.upload("bao-cao.pdf", servertest.PDF("report", 1))
	head.runCommand("own", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	head.runCommand("own", meeting.AttachDocument{Item: "i", Document: "d", Hash: file.Hash, Name: "bao-cao.pdf"})
	head.runCommand("own", meeting.RequestSubmission{
		Item: "i",
		From: servertest.Chair,
		Due:  time.Now().AddDate(0, 0, 7).Format(time.DateOnly),
	})

	admin.expectStatus("PUT", "/v1/people/"+servertest.Chair+"/contact", roster.Contact{Mail: "chutich@hailam.gov.vn"}, http.StatusOK)
	knowsAddress := func(d *testDevice) bool {
		var status protocol.Invitations
		d.callJSON("GET", "/v1/meetings/own/invitations", nil, &status)
		return slices.ContainsFunc(status.People, func(p protocol.Invitee) bool { return p.Mail != "" })
	}

	isAsked := func() bool { return len(r.Services().Registry.Catalog().SubmissionRequests(servertest.Chair)) > 0 }
	if knowsAddress(head) || isAsked() {
		t.Errorf("the draft reveals an address: %t, or asks for a document: %t", knowsAddress(head), isAsked())
	}

	restrict := meeting.SetDocumentHandling{Item: "i", Document: "d", Handling: meeting.Handling{NoDownload: true}}
	head.expectCommandRefused("own", restrict, http.StatusConflict, meeting.BadState)
	if r.Services().Registry.FileRecords().IsConfidential(file.Hash) {
		t.Error("the draft restricts a file in all meetings")
	}

	socket := head.connect()
	assign := func(id string) bool {
		c := task.Assign{
			Ref:         task.Ref{Task: task.ID(id)},
			Description: "Báo cáo",
			Assigner:    task.Party{Person: servertest.Chair},
			Assignee:    task.Party{Person: "auditor"},
		}
		return socket.taskCommand(servertest.Guest, id, c).Type == protocol.TypeCommandDone
	}
	if assign("before") {
		t.Error("a task was assigned in the chair's name")
	}

	head.expectStatus("GET", "/v1/register", nil, http.StatusForbidden)
	admin.runCommand("own", meeting.TakeOver{})
	head.expectStatus("GET", "/v1/register", nil, http.StatusForbidden)
	if !knowsAddress(admin) || !isAsked() {
		t.Error("the takeover does not lift the limits")
	}

	admin.runCommand("own", meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Guest, Roles: []meeting.Role{meeting.Secretary}},
	})
	if !assign("after") {
		t.Error("the meeting's secretary cannot assign a task for its chair")
	}
}
