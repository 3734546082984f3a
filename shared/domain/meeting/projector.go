package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/seating"
)

// ProjectorView is what the projectors show during a sitting.
type ProjectorView string

// Views that the chair can select. ProjectorAuto shows the running item's vote or presented page, and the agenda
// between items.
const (
	ProjectorAuto   ProjectorView = ""
	ProjectorAgenda ProjectorView = "agenda"
	ProjectorPage   ProjectorView = "page"  // the presented page, even during a vote
	ProjectorSeats  ProjectorView = "seats" // the seating plan, if there is one
	ProjectorTitle  ProjectorView = "title" // only the meeting's title
	// ProjectorConclusion shows the running item's conclusion, so that the room can read it before approval.
	ProjectorConclusion ProjectorView = "conclusion"
)

// MaxBreakDuration is the maximum planned length of a break.
const MaxBreakDuration = 48 * time.Hour

type (
	// SetProjectorView selects what the projectors show. The chair sends it during a sitting. The selection lasts until
	// the next item starts, a vote on the running item starts, or a break starts.
	SetProjectorView struct {
		Show ProjectorView `json:"show,omitempty"`
	}
	// ProjectorViewSet sets what the projectors show. Empty means ProjectorAuto.
	ProjectorViewSet struct {
		Show ProjectorView `json:"show,omitempty"`
	}
	// SetSpeakerClock sets whether the projectors show the speaker's time. It lasts for the whole meeting.
	SetSpeakerClock struct {
		On bool `json:"on"`
	}
	// SpeakerClockSet sets whether the projectors show the speaker's time.
	SpeakerClockSet struct {
		On bool `json:"on"`
	}
)

// Kind implements Command or Body.
func (SetSpeakerClock) Kind() string  { return "speaker_clock.set" }
func (SpeakerClockSet) Kind() string  { return "speaker_clock.set" }
func (SetProjectorView) Kind() string { return "projector.set_view" }
func (ProjectorViewSet) Kind() string { return "projector.view_set" }

var (
	_ = declare(command[SetSpeakerClock]{decide: (*decision).setSpeakerClock, by: (*decision).requireChair})
	_ = declare(command[SetProjectorView]{decide: (*decision).setProjectorView, by: (*decision).requireChair})
)

func (d *decision) setProjectorView(c SetProjectorView) error {
	if !slices.Contains(
		[]ProjectorView{ProjectorAuto, ProjectorAgenda, ProjectorPage, ProjectorSeats, ProjectorTitle, ProjectorConclusion},
		c.Show,
	) {
		return newRefusal(Invalid, "show")
	}

	if c.Show == ProjectorSeats && d.state.Seating.Shape == seating.NoSeatingPlan {
		return newRefusal(NotFound, "seats")
	}
	if _, written := d.state.Contents[d.state.Current].Conclusion(); c.Show == ProjectorConclusion && written == 0 {
		return newRefusal(NotFound, "conclusion")
	}
	if d.state.Phase != Open {
		return newRefusal(BadState, string(d.state.Phase))
	}
	if d.state.ProjectorView != c.Show {
		d.emit("", ProjectorViewSet(c))
	}

	return nil
}

// resetProjectorView switches back to ProjectorAuto when an item, vote or break starts. Otherwise a view that the chair
// selected earlier would hide the new content.
func (d *decision) resetProjectorView() {
	if d.state.ProjectorView != ProjectorAuto && slices.ContainsFunc(d.events, d.resetsProjectorView) {
		d.emit("", ProjectorViewSet{})
	}
}

// resetsProjectorView reports whether the event starts something that the projectors should switch to, such as an item,
// a vote or a break. It returns false for votes on items that are not running. For a vote held in advance, only the
// announcement of the result returns true.
func (d *decision) resetsProjectorView(e Event) bool {
	switch b := e.Body.(type) {
	case ItemStateSet:
		return b.State == Running
	case VotePosed:
		return e.Item == d.state.Current
	case VoteOpened:
		v, _ := d.state.Contents[e.Item].FindVote(b.Vote)
		return e.Item == d.state.Current && !v.Plan.InAdvance
	case VoteAnnounced:
		return e.Item == d.state.Current
	case SeatsArranged:
		return d.state.ProjectorView == ProjectorSeats && b.Shape == seating.NoSeatingPlan
	case SittingPaused, SittingEnded, MeetingClosed:
		return true
	}

	return false
}

var _ = declareEvent(StreamMeeting, State.applyProjectorView)

func (s State) applyProjectorView(b ProjectorViewSet, _ Event) State {
	s.ProjectorView = b.Show
	return s
}

var _ = declareEvent(StreamMeeting, State.applySpeakerClock)

func (s State) applySpeakerClock(b SpeakerClockSet, _ Event) State {
	s.ShowSpeakerClock = b.On
	return s
}
