package chair

import (
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/protocol"
)

// When two meetings are scheduled, the projector shows the correct meeting for each time of day, even if the projector
// was just switched on.
func TestPickMeetingForProjector(t *testing.T) {
	noon := time.Date(2026, 11, 23, 12, 0, 0, 0, time.Local)
	at := func(id string, p meeting.Phase, starts, since time.Duration, functions ...string) protocol.MeetingSummary {
		return protocol.MeetingSummary{
			ID:      id,
			Phase:   string(p),
			Starts:  noon.Add(starts),
			Ends:    noon.Add(starts + 2*time.Hour),
			Since:   noon.Add(since),
			Changed: noon,
			Roles:   functions,
		}
	}

	type list = []protocol.MeetingSummary
	const day = 24 * time.Hour
	for name, c := range map[string]struct {
		list    list
		want    string
		awaited bool
	}{
		"nothing today": {
			list{at("a", meeting.Published, day, -day), at("b", meeting.Closed, -day, -day), at("c", meeting.Published, -day, -3*day)},
			"",
			false,
		},
		"today's next": {
			list{at("late", meeting.Published, 6*time.Hour, -day), at("next", meeting.Published, 2*time.Hour, -day)},
			"next",
			true,
		},
		"it runs": {
			list{at("next", meeting.Published, time.Minute, -day), at("runs", meeting.Open, -3*time.Hour, -time.Hour)},
			"runs",
			false,
		},
		"in a break": {list{at("runs", meeting.Paused, -3*time.Hour, -time.Hour)}, "runs", false},
		"two halls": {
			list{at("there", meeting.Open, -3*time.Hour, -time.Hour), at("here", meeting.Open, -time.Hour, -time.Hour, "projector")},
			"here",
			false,
		},
		"just ended": {
			list{at("over", meeting.Closed, -3*time.Hour, -10*time.Minute), at("next", meeting.Published, 2*time.Hour, -day)},
			"over",
			false,
		},
		"long ended": {
			list{at("over", meeting.Closed, -3*time.Hour, -20*time.Minute), at("next", meeting.Published, 2*time.Hour, -day)},
			"next",
			true,
		},
		"ended, the next is near": {
			list{at("over", meeting.Closed, -3*time.Hour, -10*time.Minute), at("next", meeting.Published, 10*time.Minute, -day)},
			"next",
			true,
		},
		"the morning's sitting":  {list{at("both", meeting.Adjourned, -4*time.Hour, -10*time.Minute)}, "both", false},
		"before the afternoon's": {list{at("both", meeting.Adjourned, -4*time.Hour, -time.Hour)}, "both", true},
		"the second day of several": {
			list{
				{
					ID:      "long",
					Phase:   string(meeting.Adjourned),
					Starts:  noon.Add(-day),
					Ends:    noon.Add(day),
					Since:   noon.Add(-20 * time.Hour),
					Changed: noon,
				},
			},
			"long",
			true,
		},
		"yesterday's was not ended": {
			list{
				at("forgotten", meeting.Open, -27*time.Hour, -27*time.Hour, "projector"),
				at("runs", meeting.Open, -time.Hour, -time.Hour),
			},
			"runs",
			false,
		},
		"before today's first": {
			list{at("forgotten", meeting.Open, -27*time.Hour, -27*time.Hour), at("next", meeting.Published, time.Hour, 0)},
			"next",
			true,
		},
		"the morning's not ended": {
			list{at("forgotten", meeting.Paused, -4*time.Hour, -4*time.Hour), at("runs", meeting.Open, -time.Hour, -time.Hour)},
			"runs",
			false,
		},
		"without a planned time": {
			list{
				at("forgotten", meeting.Open, -27*time.Hour, -27*time.Hour),
				{ID: "runs", Phase: string(meeting.Open), Since: noon.Add(-time.Hour)},
			},
			"runs",
			false,
		},
		"nothing else is on": {list{at("forgotten", meeting.Open, -27*time.Hour, -27*time.Hour)}, "forgotten", false},
		"closed the day after": {
			list{at("over", meeting.Closed, -27*time.Hour, -24*time.Hour), at("next", meeting.Published, 2*time.Hour, 0)},
			"next",
			true,
		},
	} {
		m, awaited, ok := pickMeetingForProjector(c.list, noon)
		if m.ID != c.want || awaited != c.awaited || ok != (c.want != "") {
			t.Errorf("%s: %q, awaited: %t; want %q, %t", name, m.ID, awaited, c.want, c.awaited)
		}
	}
}

func TestProjectorListsExpectedAttendees(t *testing.T) {
	m := agendatest.New(t)
	add := func(id meeting.PersonID, order int, f ...meeting.Role) {
		m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: id, Name: string(id), Order: order, Roles: f}})
	}
	add("ill", 3)
	add("away", 4)
	add("busy", 5)
	add("one", 6, meeting.Guest)
	add("two", 7, meeting.Guest)
	add("screen", 8, meeting.Projector)
	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "deputy", Name: "deputy", Order: 9, StandInFor: "busy"},
	})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("van", meeting.GiveRSVP{Person: "ill", Reply: meeting.Absent, Reason: "ốm"})
	m.MustExecute("van", meeting.GiveRSVP{Person: "away", Reply: meeting.SendsSubstitute, Name: "Chi"})
	m.MustExecute("van", meeting.GiveRSVP{Person: "two", Reply: meeting.Absent, Reason: "bận"})
	v := projectorView(m.View("screen"), "m", agendatest.CommandTime)

	want := []ExpectedAttendee{{Name: "Tường"}, {Name: "Ngân"}, {Name: "Chi", StandInFor: "away"}, {Name: "deputy", StandInFor: "busy"}}
	if len(v.ExpectedAttendees) != len(want) || v.GuestCount != 1 {
		t.Fatalf("expected %+v and %d guests", v.ExpectedAttendees, v.GuestCount)
	}

	for i, e := range v.ExpectedAttendees {
		if e != want[i] {
			t.Errorf("%+v, want %+v", e, want[i])
		}
	}
}

// A projector shows the same content whether or not it is a participant of the meeting. It shows no restricted content.
func TestProjectorNeedNotBeParticipant(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.AddItem("2", 3)
	m.AddItem("3", 0)
	m.MustExecute("van", meeting.SetAudience{ID: "2", Restricted: true, Audience: []meeting.PersonID{"tuong"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})

	see := func() ProjectorView {
		v := m.View("van")
		v.Me = roster.Person{ID: "screen", Kind: roster.KindProjector}
		s := m.State
		s.RoomProjectors = []meeting.PersonID{"screen"}
		if !s.MaySeeItem("screen", "2") { // the server does not send a hidden item's stream
			s = s.Without(meeting.ItemStream("2"))
		}
		v.Meetings = map[string]meeting.State{"m": s}
		return projectorView(v, "m", agendatest.CommandTime)
	}
	if v := see(); len(v.Items) != 3 || v.Items[0].Title != "Mục 1" || v.Items[1].Title != "" {
		t.Errorf("before the first item: %+v", v.Items)
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	if v := see(); v.Page != 1 || v.Item.Title != "Mục 1" || v.Items != nil || v.CurrentItemHidden {
		t.Errorf("the first item: %+v", v)
	}

	m.MustExecute("tuong", meeting.SetProjectorView{Show: meeting.ProjectorAgenda})
	if v := see(); v.Mode != meeting.ProjectorAgenda || len(v.Items) != 3 {
		t.Errorf("the agenda: %+v", v)
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Running})
	if v := see(); !v.CurrentItemHidden || v.Item.ID != "" || v.Page != 0 || v.PresenterName != "" || v.Vote != nil || v.Items != nil {
		t.Errorf("the restricted item: %+v", v)
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Done})
	if v := see(); len(v.Items) != 1 || v.Items[0].ID != "3" {
		t.Errorf("between two items: %+v", v.Items)
	}

	until := agendatest.CommandTime.Add(15 * time.Minute)
	m.MustExecute("tuong", meeting.PauseSitting{Until: until})
	if v := see(); v.Phase != meeting.Paused || !v.BreakEndsAt.Equal(until) {
		t.Errorf("the break: %+v", v)
	}
}

// Seats are shown at the chair's request, but not during an item that is hidden from the projector.
func TestProjectorShowsSeatingPlan(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.MustExecute("van", meeting.AddItem{ID: "2", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Nhân sự"}})
	m.MustExecute("van", meeting.SetAudience{ID: "2", Restricted: true, Audience: []meeting.PersonID{"tuong", "van"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("van", meeting.ArrangeSeats{Shape: seating.UShape, ByPrecedence: true})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("tuong", meeting.GiveFloor{Item: "1", To: "ngan"})

	see := func() ProjectorView { return projectorView(m.View("ngan"), "m", agendatest.CommandTime) }
	if v := see(); len(v.Seats.Seats) > 0 {
		t.Errorf("in automatic mode the projector shows %+v", v.Seats)
	}

	m.MustExecute("tuong", meeting.SetProjectorView{Show: meeting.ProjectorSeats})
	if v := see(); len(v.Seats.Seats) != 3 || v.Seats.Seats[0].Person.ID != "tuong" || !v.Seats.Seats[1].IsSpeaking {
		t.Errorf("seats: %+v", v.Seats)
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Running})
	m.MustExecute("tuong", meeting.SetProjectorView{Show: meeting.ProjectorSeats})
	if v := see(); !v.CurrentItemHidden || len(v.Seats.Seats) > 0 {
		t.Errorf("while an item is restricted: %+v", v.Seats)
	}
}

// The speaker and the presenter can be different people.
func TestProjectorShowsSpeaker(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("tuong", meeting.GiveFloor{Item: "1", To: "ngan"})
	if v := projectorView(m.View("ngan"), "m", agendatest.CommandTime); v.SpeakerName != "Ngân" || v.PresenterName != "Tường" {
		t.Errorf("speaks %q, turns %q", v.SpeakerName, v.PresenterName)
	}

	m.MustExecute("tuong", meeting.EndSpeech{Item: "1", Person: "ngan"})
	if v := projectorView(m.View("ngan"), "m", agendatest.CommandTime); v.SpeakerName != "" {
		t.Errorf("%q speaks on", v.SpeakerName)
	}
}

func TestProjectorRedactsRestrictedItemsUntilRunning(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.MustExecute("van", meeting.AddItem{
		ID:      "2",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Nhân sự", Unit: "Sở Nội vụ", Reporter: "ngan"},
	})

	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "screen", Name: "screen", Roles: []meeting.Role{meeting.Projector}},
	})
	m.MustExecute("van", meeting.SetAudience{ID: "2", Restricted: true, Audience: []meeting.PersonID{"screen", "tuong", "van"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})

	withheld := func(when string, at int) {
		t.Helper()
		v := projectorView(m.View("screen"), "m", agendatest.CommandTime)
		if len(v.Items) <= at {
			t.Fatalf("%s: the agenda is %+v", when, v.Items)
		}
		if i := v.Items[at]; i.ID != "2" || i.Title != "" || i.Unit != "" || i.ReporterName != "" || i.TitleTranslationKey == "" {
			t.Errorf("%s the projector shows %+v", when, i)
		}
	}

	withheld("before the first item", 1)
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("tuong", meeting.SetProjectorView{Show: meeting.ProjectorAgenda})
	withheld("while another one runs", 1)
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Done})
	withheld("between two items", 0)
	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Running})
	m.MustExecute("tuong", meeting.SetProjectorView{Show: meeting.ProjectorAgenda})

	v := projectorView(m.View("screen"), "m", agendatest.CommandTime)
	if v.Item.Title != "Nhân sự" || len(v.Items) == 0 || v.Items[0].Title != "Nhân sự" {
		t.Errorf("while the item runs: %q, %+v", v.Item.Title, v.Items)
	}
}

func TestSecondSittingWithoutTheReporter(t *testing.T) { // [C13]
	m := agendatest.New(t)
	m.MustExecute("van", meeting.AddItem{
		ID:      "1",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Báo cáo", Reporter: "ngan"},
	})

	m.MustExecute("van", meeting.Publish{})
	start := func() ProjectorView {
		m.MustExecute("tuong", meeting.OpenSitting{})
		m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
		return projectorView(m.View("van"), "m", m.Now)
	}
	if start().PresenterIsReporter {
		t.Error("a reporter who has not arrived is said to present")
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Done})
	m.MustExecute("tuong", meeting.EndSitting{})
	if at := projectorView(m.View("van"), "m", m.Now).Starts; !at.IsZero() {
		t.Errorf("the next sitting is announced for %v", at)
	}
	if v := consoleView(m.View("tuong"), "m", m.Now); v.Alternative.Kind != StepOpenSitting || !v.Alternative.Enabled {
		t.Errorf("the chair cannot open the next sitting: %+v", v.Alternative)
	}

	m.MustExecute("van", meeting.RecordPresence{People: []meeting.PersonID{"ngan"}, As: attendance.Absent})
	if got := start().PresenterName; got != "Tường" {
		t.Errorf("%s presents in the afternoon", got)
	}
}
