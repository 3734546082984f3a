package meeting_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/seating"
)

func TestPauseRecordsPlannedResumeTime(t *testing.T) {
	w := newOpenMeeting(t)
	at := func(minutes int) time.Time { return w.now.Add(time.Duration(minutes) * time.Minute) }
	until := at(15)
	w.mustDo(t, chair, meeting.PauseSitting{Until: until})
	if w.state.Phase != meeting.Paused || !w.state.ResumesAt.Equal(until) {
		t.Fatalf("%s until %v, want %v", w.state.Phase, w.state.ResumesAt, until)
	}

	for name, c := range map[string]struct {
		wish meeting.PauseSitting
		ends time.Time
		says meeting.Code
	}{
		"the same again":          {meeting.PauseSitting{Until: until}, until, ""},
		"a second tap without it": {meeting.PauseSitting{}, until, ""},
		"late":                    {meeting.PauseSitting{Until: at(-1)}, until, ""},
		"in three days":           {meeting.PauseSitting{Until: at(72 * 60)}, until, meeting.Invalid},
		"of another century":      {meeting.PauseSitting{Until: time.Unix(0, 0)}, until, meeting.Invalid},
	} {
		if events, err := w.do(chair, c.wish); refusalCode(err) != c.says || len(events) > 0 || !w.state.ResumesAt.Equal(c.ends) {
			t.Errorf("%s: %v, %v, until %v", name, events, err, w.state.ResumesAt)
		}
	}

	spent := w.state.Items["alpha"].TimeSpent
	longer := at(30)
	w.mustDo(t, chair, meeting.PauseSitting{Until: longer})
	if !w.state.ResumesAt.Equal(longer) || w.state.Items["alpha"].TimeSpent != spent {
		t.Errorf("longer: until %v, want %v; %v spent, want %v", w.state.ResumesAt, longer, w.state.Items["alpha"].TimeSpent, spent)
	}

	w.mustDo(t, chair, meeting.ResumeSitting{})
	if !w.state.ResumesAt.IsZero() {
		t.Errorf("after the break: until %v", w.state.ResumesAt)
	}

	w.mustDo(t, chair, meeting.PauseSitting{Until: at(-1)})
	if w.state.Phase != meeting.Paused || !w.state.ResumesAt.IsZero() {
		t.Errorf("a wish that was long under way: %s until %v", w.state.Phase, w.state.ResumesAt)
	}
}

func TestProjectorViewResetsAutomatically(t *testing.T) {
	for name, next := range map[string]func(w *meetingFixture){
		"an item":      func(w *meetingFixture) { w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running}) },
		"a vote":       func(w *meetingFixture) { w.mustDo(t, chair, meeting.PoseVote{Item: "alpha", Vote: liveResultsVoteID}) },
		"a break":      func(w *meetingFixture) { w.mustDo(t, chair, meeting.PauseSitting{}) },
		"the end":      func(w *meetingFixture) { w.mustDo(t, chair, meeting.EndSitting{}) },
		"by the chair": func(w *meetingFixture) { w.mustDo(t, chair, meeting.SetProjectorView{}) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newOpenMeeting(t)
			w.mustDo(t, chair, meeting.SetProjectorView{Show: meeting.ProjectorAgenda})
			w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: member})
			if w.state.ProjectorView != meeting.ProjectorAgenda {
				t.Fatalf("the wall shows %q", w.state.ProjectorView)
			}
			next(w)
			if w.state.ProjectorView != meeting.ProjectorAuto {
				t.Errorf("afterwards %q", w.state.ProjectorView)
			}
		})
	}

	if _, err := newOpenMeeting(t).do(chair, meeting.SetProjectorView{Show: "fireworks"}); refusalCode(err) != meeting.Invalid {
		t.Errorf("something else: %v", err)
	}
}

// Removing the seating plan resets the projector view. Otherwise the projector would show the next seating plan as soon
// as someone created it.
func TestRemovingSeatingPlanResetsProjectorView(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.ArrangeSeats{Shape: seating.UShape})
	w.mustDo(t, chair, meeting.SetProjectorView{Show: meeting.ProjectorSeats})
	w.mustDo(t, secretary, meeting.ArrangeSeats{Shape: seating.Round})
	if w.state.ProjectorView != meeting.ProjectorSeats {
		t.Errorf("with another plan the wall shows %q", w.state.ProjectorView)
	}

	w.mustDo(t, secretary, meeting.ArrangeSeats{})
	if w.state.ProjectorView != meeting.ProjectorAuto {
		t.Errorf("without a plan the wall shows %q", w.state.ProjectorView)
	}
}

// A selected projector view lasts only while the sitting is open. The planned end time of a break is kept only until
// that break ends.
func TestProjectorViewAndBreakEndWithSitting(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := runRandomCommands(rt, t, nil).state
		if s.Phase != meeting.Open && s.ProjectorView != meeting.ProjectorAuto {
			rt.Fatalf("%s: the wall shows %q", s.Phase, s.ProjectorView)
		}
		if s.Phase != meeting.Paused && !s.ResumesAt.IsZero() {
			rt.Fatalf("%s: a break until %v", s.Phase, s.ResumesAt)
		}
	})
}

func TestAdvanceVoteKeepsProjectorView(t *testing.T) {
	ahead := newVotePlan(poll.NamesShownAfterResult)
	ahead.InAdvance = true
	for _, item := range []meeting.ItemID{"alpha", "gamma"} {
		w := newOpenMeeting(t)
		w.mustDo(t, chair, meeting.SetProjectorView{Show: meeting.ProjectorTitle})
		w.mustDo(t, secretary, meeting.PrepareVote{Item: item, Vote: "opinion", Plan: ahead})
		w.mustDo(t, secretary, meeting.OpenVote{Item: item, Vote: "opinion"})
		if w.state.ProjectorView != meeting.ProjectorTitle {
			t.Errorf("while %s runs, an opinion on %s: the wall shows %q", w.state.Current, item, w.state.ProjectorView)
		}
	}
}

// When a participant is changed into a projector, they lose the presenter role. This applies to the running item and to
// an item that resumes later.
func TestPresenterLosesRoleAfterBecomingProjector(t *testing.T) { // [A1a]
	becomes := meeting.SetParticipant{
		Participant: meeting.Participant{Person: delegate, Name: "Màn hình", Roles: []meeting.Role{meeting.Projector}},
	}
	for name, before := range map[string]func(w *meetingFixture){
		"running": func(*meetingFixture) {},
		"later": func(w *meetingFixture) {
			w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running, Previous: meeting.Suspended})
		},
	} {
		w := newOpenMeeting(t)
		w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: delegate})
		before(w)
		w.mustDo(t, secretary, becomes)
		w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
		if got := w.state.Contents["alpha"].Presenter; got == delegate {
			t.Errorf("%s: the screen presents", name)
		}
	}
}

// Neither a projector of the meeting nor a projector of the room can become the presenter.
func TestProjectorCannotPresent(t *testing.T) { // [A1a]
	w := newOpenMeeting(t)
	w.state.RoomProjectors = []meeting.PersonID{"roomwall"}
	for _, to := range []meeting.PersonID{meetingProjector, "roomwall"} {
		wantRefusal(t, w, chair, meeting.GivePresenter{Item: "alpha", To: to}, meeting.NotFound)
		wantRefusal(t, w, chair, meeting.GiveFloor{Item: "alpha", To: to, Present: true}, meeting.NotFound)
	}
}
