package meeting_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/seating"
)

func TestBreakPlannedEnd(t *testing.T) {
	w := newOpenMeeting(t)
	at := func(minutes int) time.Time { return w.now.Add(time.Duration(minutes) * time.Minute) }
	until := at(15)
	w.must(t, chair, meeting.PauseSitting{Until: until})
	if w.s.Phase != meeting.Paused || !w.s.Resumes.Equal(until) {
		t.Fatalf("%s until %v, want %v", w.s.Phase, w.s.Resumes, until)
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
		if events, err := w.do(chair, c.wish); refusalCode(err) != c.says || len(events) > 0 || !w.s.Resumes.Equal(c.ends) {
			t.Errorf("%s: %v, %v, until %v", name, events, err, w.s.Resumes)
		}
	}
	spent := w.s.Items["alpha"].Spent
	longer := at(30)
	w.must(t, chair, meeting.PauseSitting{Until: longer})
	if !w.s.Resumes.Equal(longer) || w.s.Items["alpha"].Spent != spent {
		t.Errorf("longer: until %v, want %v; %v spent, want %v", w.s.Resumes, longer, w.s.Items["alpha"].Spent, spent)
	}
	w.must(t, chair, meeting.ResumeSitting{})
	if !w.s.Resumes.IsZero() {
		t.Errorf("after the break: until %v", w.s.Resumes)
	}
	w.must(t, chair, meeting.PauseSitting{Until: at(-1)})
	if w.s.Phase != meeting.Paused || !w.s.Resumes.IsZero() {
		t.Errorf("a wish that was long under way: %s until %v", w.s.Phase, w.s.Resumes)
	}
}

func TestProjectorViewResetsAutomatically(t *testing.T) {
	for name, next := range map[string]func(w *fixture){
		"an item":      func(w *fixture) { w.must(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running}) },
		"a vote":       func(w *fixture) { w.must(t, chair, meeting.PoseVote{Item: "alpha", Vote: live}) },
		"a break":      func(w *fixture) { w.must(t, chair, meeting.PauseSitting{}) },
		"the end":      func(w *fixture) { w.must(t, chair, meeting.EndSitting{}) },
		"by the chair": func(w *fixture) { w.must(t, chair, meeting.SetProjectorView{}) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newOpenMeeting(t)
			w.must(t, chair, meeting.SetProjectorView{Show: meeting.ProjectorAgenda})
			w.must(t, chair, meeting.GivePresenter{Item: "alpha", To: member})
			if w.s.ProjectorView != meeting.ProjectorAgenda {
				t.Fatalf("the wall shows %q", w.s.ProjectorView)
			}
			next(w)
			if w.s.ProjectorView != meeting.ProjectorAuto {
				t.Errorf("afterwards %q", w.s.ProjectorView)
			}
		})
	}
	if _, err := newOpenMeeting(t).do(chair, meeting.SetProjectorView{Show: "fireworks"}); refusalCode(err) != meeting.Invalid {
		t.Errorf("something else: %v", err)
	}
}

// Removing the seating plan resets the view, so that a later plan does not appear by itself.
func TestRemovingSeatingPlanResetsProjectorView(t *testing.T) {
	w := newOpenMeeting(t)
	w.must(t, secretary, meeting.ArrangeSeats{Shape: seating.U})
	w.must(t, chair, meeting.SetProjectorView{Show: meeting.ProjectorSeats})
	w.must(t, secretary, meeting.ArrangeSeats{Shape: seating.Round})
	if w.s.ProjectorView != meeting.ProjectorSeats {
		t.Errorf("with another plan the wall shows %q", w.s.ProjectorView)
	}
	w.must(t, secretary, meeting.ArrangeSeats{})
	if w.s.ProjectorView != meeting.ProjectorAuto {
		t.Errorf("without a plan the wall shows %q", w.s.ProjectorView)
	}
}

// The projector view is set only in an open sitting, and a planned end only during a break.
func TestProjectorViewAndBreakEndWithSitting(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := runRandomCommands(rt, t, nil).s
		if s.Phase != meeting.Open && s.ProjectorView != meeting.ProjectorAuto {
			rt.Fatalf("%s: the wall shows %q", s.Phase, s.ProjectorView)
		}
		if s.Phase != meeting.Paused && !s.Resumes.IsZero() {
			rt.Fatalf("%s: a break until %v", s.Phase, s.Resumes)
		}
	})
}

func TestAdvanceVoteKeepsProjectorView(t *testing.T) {
	ahead := plan(poll.NamedAfterResult)
	ahead.InAdvance = true
	for _, item := range []meeting.ItemID{"alpha", "gamma"} {
		w := newOpenMeeting(t)
		w.must(t, chair, meeting.SetProjectorView{Show: meeting.ProjectorTitle})
		w.must(t, secretary, meeting.PrepareVote{Item: item, Vote: "opinion", Plan: ahead})
		w.must(t, secretary, meeting.OpenVote{Item: item, Vote: "opinion"})
		if w.s.ProjectorView != meeting.ProjectorTitle {
			t.Errorf("while %s runs, an opinion on %s: the wall shows %q", w.s.Current, item, w.s.ProjectorView)
		}
	}
}

// This holds for the running item and for one that resumes later.
func TestBecomingProjectorRevokesPresenter(t *testing.T) { // [A1a]
	becomes := meeting.SetParticipant{Participant: meeting.Participant{Person: delegate, Name: "Màn hình", Roles: []meeting.Role{meeting.Projector}}}
	for name, before := range map[string]func(w *fixture){
		"running": func(*fixture) {},
		"later": func(w *fixture) {
			w.must(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running, Previous: meeting.Suspended})
		},
	} {
		w := newOpenMeeting(t)
		w.must(t, chair, meeting.GivePresenter{Item: "alpha", To: delegate})
		before(w)
		w.must(t, secretary, becomes)
		w.must(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
		if got := w.s.Contents["alpha"].Presenter; got == delegate {
			t.Errorf("%s: the screen presents", name)
		}
	}
}

// This holds for the projectors of both the meeting and the room.
func TestProjectorCannotPresent(t *testing.T) { // [A1a]
	w := newOpenMeeting(t)
	w.s.RoomProjectors = []meeting.PersonID{"roomwall"}
	for _, to := range []meeting.PersonID{screen, "roomwall"} {
		wantRefusal(t, w, chair, meeting.GivePresenter{Item: "alpha", To: to}, meeting.NotFound)
		wantRefusal(t, w, chair, meeting.GiveFloor{Item: "alpha", To: to, Present: true}, meeting.NotFound)
	}
}
