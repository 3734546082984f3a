package meeting_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
)

// officeRoster is the roster of every test actor. The person "head" administers the finance department.
var officeRoster = func() roster.State {
	s := roster.State{People: map[roster.PersonID]roster.Person{}, Halls: map[roster.HallID]roster.Hall{
		"main": {
			ID:   "main",
			Name: "Hội trường",
			Plan: seating.Plan{Shape: seating.Rows, Seats: 12, People: []meeting.PersonID{"absent", "", "", "", member}},
		}}}

	for _, id := range []meeting.PersonID{secretary, chair, viceChair, member, delegate, "head", "clerk", "auditor", "retired"} {
		s.People[id] = roster.Person{ID: id, Kind: roster.KindPerson, Name: string(id)}
	}

	past := org.Period{Until: "2020-12-31"}
	s.Org = org.Apply(org.State{}, org.Change{
		Units: []org.Unit{
			{ID: "finance", Name: "Tài chính", Admins: []org.PersonID{"head"}},
			{ID: "audit", Parent: "finance", Name: "Thanh tra"},
			{ID: "health", Name: "Y tế"},
		},
		Positions: []org.Position{{Person: "clerk", Unit: "finance", Title: "Chuyên viên"}, {Person: "auditor", Unit: "audit"},
			{Person: delegate, Unit: "finance"}, {Person: "retired", Unit: "finance", Period: past}},
		Bodies: []org.Body{
			{ID: "board", Name: "Thường trực", Unit: "health", Members: []org.Membership{
				{Person: "retired", Role: org.Chairman, Period: past},
				{Person: chair, Role: org.Chairman, Period: org.Period{From: "2021-01-01"}},
				{Person: secretary, Role: org.ViceChairman},
				{Person: member},
				{Person: "removed"},
			}},
		},
	})

	return s
}()

func TestMeetingStartsWithTheMembersOfItsBody(t *testing.T) { // [U5]
	w := &meetingFixture{now: meetingStartTime}
	create := meeting.Create{
		Description: meeting.Description{Title: "Giao ban", Body: "board"},
		Creator:     meeting.Participant{Name: "Thư ký"},
	}
	w.mustDo(t, secretary, create)

	want := map[meeting.PersonID]meeting.Participant{
		chair:     {Person: chair, Name: string(chair), Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true},
		secretary: {Person: secretary, Name: "Thư ký", Roles: []meeting.Role{meeting.Chair, meeting.Secretary}, Member: true},
		member:    {Person: member, Name: string(member), Member: true},
	}
	if diff := cmp.Diff(want, w.state.People); diff != "" {
		t.Error(diff)
	}
	if got := commandPermissionOutcome(w.state, secretary, create); got != "=" {
		t.Errorf("repeated creation: %s", got)
	}

	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "Sent without a body"}})
	if w.state.Body != "board" || w.state.HostUnit != "health" {
		t.Errorf("body %q, host %q", w.state.Body, w.state.HostUnit)
	}

	for _, unknown := range []meeting.Description{{Title: "x", Body: "none"}, {Title: "x", HostUnit: "none"}} {
		if got := commandPermissionOutcome(w.state, secretary, meeting.Describe{Description: unknown}); got != "not_found" {
			t.Errorf("%+v: %s", unknown, got)
		}
	}
}

func TestInvitedUnitNamesWhoAttends(t *testing.T) { // [U6]
	w := newDraftMeeting(t)
	name := func(unit org.UnitID, people ...meeting.PersonID) meeting.NameAttendees {
		return meeting.NameAttendees{Unit: unit, People: people}
	}

	refused := func(c meeting.Command) {
		t.Helper()
		if got := commandPermissionOutcome(w.state, "head", c); got != "not_found" {
			t.Errorf("%+v: %s", c, got)
		}
	}

	w.mustDo(t, secretary, meeting.InviteUnit{Unit: "finance"})
	w.mustDo(t, secretary, meeting.InviteUnit{Unit: "health"})
	refused(name("finance", "clerk")) // a draft
	w.mustDo(t, secretary, meeting.Publish{})
	refused(name("health"))
	refused(name("finance", "retired"))
	refused(name("finance", member))
	refused(meeting.InviteUnit{Unit: "audit"})

	w.mustDo(t, "head", name("finance", "clerk", "auditor", delegate))
	if p := w.state.People["clerk"]; !p.WholeMeetingGuest || p.Position != "Chuyên viên" || w.state.People[delegate].WholeMeetingGuest {
		t.Errorf("named: %+v", w.state.People)
	}

	w.now = w.state.Starts
	w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{"auditor"}, As: attendance.Present})
	w.mustDo(t, "head", name("finance"))

	for who, stays := range map[meeting.PersonID]bool{"clerk": false, "auditor": true, delegate: true} {
		if _, ok := w.state.People[who]; ok != stays {
			t.Errorf("%s takes part: %t", who, ok)
		}
	}

	w.mustDo(t, "head", name("finance", "clerk"))
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: "clerk"})
	if got := w.state.InvitedUnits["finance"]; got.Name == "" || got.Attendees != nil {
		t.Errorf("after removal: %+v", got)
	}
}

func TestPublishingAppliesTheSeatMapOfTheHall(t *testing.T) { // [U7]
	w := newDraftMeeting(t)
	if got := commandPermissionOutcome(w.state, secretary, meeting.ArrangeSeats{FromHall: true}); got != "not_found" {
		t.Errorf("without a seat map: %s", got)
	}

	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "x", Place: "Hội trường"}})
	w.mustDo(t, secretary, meeting.Publish{})

	want := w.state.Seating
	if want.Seats != 12 || want.Occupant(1) != chair || want.Occupant(5) != member || slices.Contains(want.People, "") {
		t.Errorf("%+v", want)
	}

	w.mustDo(t, secretary, meeting.ArrangeSeats{Shape: seating.Round, ByPrecedence: true})
	w.mustDo(t, secretary, meeting.ArrangeSeats{FromHall: true})
	if !w.state.Seating.Equal(want) {
		t.Errorf("%+v", w.state.Seating)
	}
}

func TestUnitAdministratorDraftsAndTheOfficeSends(t *testing.T) { // [U14]
	create := func(host org.UnitID, body org.BodyID, purpose meeting.Purpose) meeting.Create {
		return meeting.Create{
			Description: meeting.Description{Title: "Giao ban", HostUnit: host, Body: body, Purpose: purpose},
			Creator:     meeting.Participant{Name: "Trưởng phòng"},
		}
	}

	w := &meetingFixture{now: meetingStartTime}
	expect := func(who meeting.PersonID, c meeting.Command, want string) {
		t.Helper()
		if got := commandPermissionOutcome(w.state, who, c); got != want {
			t.Errorf("%s, %+v: %s, want %s", who, c, got, want)
		}
	}

	expect("clerk", create("finance", "", meeting.ForMeeting), "not_allowed")
	for _, c := range []meeting.Create{create("", "", meeting.ForMeeting), create("health", "", meeting.ForMeeting),
		create("finance", "board", meeting.ForMeeting), create("finance", "", meeting.ForOpinions)} {
		expect("head", c, "not_allowed")
	}

	w.mustDo(t, "head", create("audit", "", meeting.ForMeeting))
	w.mustDo(t, "head", meeting.SetParticipant{
		Participant: meeting.Participant{Person: chair, Name: "Chủ tịch", Roles: []meeting.Role{meeting.Chair}},
	})
	w.mustDo(t, "head", meeting.SetParticipant{
		Participant: meeting.Participant{Person: secretary, Name: "Thư ký", Roles: []meeting.Role{meeting.Secretary}},
	})
	expect("head", meeting.Describe{Description: meeting.Description{Title: "x", HostUnit: "finance"}}, "ok1")
	expect("head", meeting.Describe{Description: meeting.Description{Title: "x", HostUnit: "health"}}, "not_allowed")
	expect("head", meeting.Describe{Description: meeting.Description{Title: "x", Body: "board"}}, "not_allowed")
	expect("head", meeting.TakeOver{}, "not_allowed")
	expect("head", meeting.Publish{}, "bad_state")
	expect(secretary, meeting.Publish{}, "bad_state")

	w.mustDo(t, "head", meeting.AddItem{
		ID:         "staff",
		Type:       meeting.ItemReport,
		Details:    meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true,
	})

	w.mustDo(t, secretary, meeting.TakeOver{})
	if !w.state.MaySeeItem(secretary, "staff") {
		t.Error("no secretary can change the author's restricted item")
	}

	expect(secretary, meeting.TakeOver{}, "=")
	expect(secretary, meeting.Publish{}, "ok1")
	if p, takesPart := w.state.People["head"]; !takesPart || p.HasRole(meeting.Secretary) {
		t.Errorf("after the takeover the author is %+v, want a participant who is no secretary", p)
	}
}
