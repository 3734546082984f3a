package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/poll"
)

// Sitting is one session of a meeting (buổi).
type Sitting struct {
	Started time.Time `json:"started"`
	Ended   time.Time `json:"ended,omitzero"`
	// IsTimeUnknown is true if a secretary has recorded only the day. Started and Ended then only order the sittings.
	IsTimeUnknown bool `json:"is_time_unknown,omitempty"`
	// Presided lists the people who chaired the sitting, in order.
	Presided []PersonID `json:"presided"`
	// Handovers holds the time at which each person in Presided, except the first, took the chair.
	Handovers []time.Time `json:"handovers,omitempty"`
	// Unnamed counts the people who attended and are not on the list, such as the residents of a hamlet.
	Unnamed int `json:"unnamed,omitempty"`
	// Quorum holds the numbers of members present and required when the sitting started. Rule is the quorum rule that
	// applied.
	Quorum attendance.Quorum `json:"quorum,omitzero"`
	Rule   poll.Rule         `json:"rule,omitzero"`
	// Attendance is the sitting's attendance register. It is set when the sitting ends.
	Attendance attendance.Register `json:"attendance,omitempty"`
	// Members lists the participants who were members when the sitting ended, sorted by ID.
	Members []PersonID `json:"members,omitempty"`
}

// Commands that open and end sittings. The presiding chair, or a secretary acting for the chair, may send them.
type (
	// OpenSitting starts a sitting (one session of the meeting). If Presiding is empty, the actor presides if they are
	// a chair; otherwise the highest-ranking chair presides. The server sets Rule to the committee's quorum rule. A
	// sitting opens even without a quorum, and the record shows that the quorum was missing.
	OpenSitting struct {
		Presiding PersonID  `json:"presiding,omitempty"`
		Rule      poll.Rule `json:"rule,omitzero"`
	}
	// PauseSitting starts a break. Until is the planned end of the break, at most MaxBreakDuration from now, or zero if
	// unknown. If a break is already in progress, the command only changes its planned end.
	PauseSitting struct {
		Until time.Time `json:"until,omitzero"`
		// Sitting is the 1-based number of the sitting (session) that the command is for; 0 means the current sitting.
		// It prevents a command that was queued offline from applying to a later sitting. EndSitting and Close have an
		// equivalent field.
		Sitting int `json:"sitting,omitempty"`
	}
	// ResumeSitting ends the break.
	ResumeSitting struct{}
	// EndSitting ends the current sitting (session) and adjourns the meeting. If Undo is true, it instead cancels the
	// opening of the sitting, which is allowed only if nothing has started in it.
	EndSitting struct {
		Undo    bool `json:"undo,omitempty"`
		Sitting int  `json:"sitting,omitempty"`
	}
	// Close ends the meeting.
	Close struct {
		Sitting int `json:"sitting,omitempty"`
	}
)

// Events of the meeting stream.
type (
	// SittingStarted opens a sitting. It records the quorum and the rule from which the quorum was computed.
	SittingStarted struct {
		Presiding PersonID          `json:"presiding"`
		Quorum    attendance.Quorum `json:"quorum,omitzero"`
		Rule      poll.Rule         `json:"rule,omitzero"`
		// At is when the sitting opened, if a secretary has entered that. Zero means the time of the event.
		At time.Time `json:"at,omitzero"`
	}
	// SittingPaused starts a break. Until is its planned end, if any.
	SittingPaused struct {
		Until time.Time `json:"until,omitzero"`
	}
	// SittingResumed ends the break.
	SittingResumed struct{}
	// SittingEnded ends a sitting and adjourns the meeting. Undone means that the sitting was opened by mistake and
	// does not count.
	SittingEnded struct {
		Undone bool `json:"undone,omitempty"`
	}
	// MeetingClosed records that the meeting was closed.
	MeetingClosed struct{}
)

// Kind implements Command or Body.
func (OpenSitting) Kind() string    { return "sitting.open" }
func (PauseSitting) Kind() string   { return "sitting.pause" }
func (ResumeSitting) Kind() string  { return "sitting.resume" }
func (EndSitting) Kind() string     { return "sitting.end" }
func (Close) Kind() string          { return "meeting.close" }
func (SittingStarted) Kind() string { return "sitting.started" }
func (SittingPaused) Kind() string  { return "sitting.paused" }
func (SittingResumed) Kind() string { return "sitting.resumed" }
func (SittingEnded) Kind() string   { return "sitting.ended" }
func (MeetingClosed) Kind() string  { return "meeting.closed" }

var (
	_ = declare(command[OpenSitting]{decide: (*decision).openSitting})
	_ = declare(command[PauseSitting]{decide: (*decision).pauseSitting, by: (*decision).requireChair})
	_ = declare(command[ResumeSitting]{decide: (*decision).resumeSitting, by: (*decision).requireChair})
	_ = declare(command[EndSitting]{decide: (*decision).endSitting})
	_ = declare(command[Close]{
		decide:     (*decision).closeMeeting,
		by:         (*decision).requireChair,
		whenClosed: func(*decision, Close) error { return nil },
	})
)

func (s State) isSittingInProgress() bool { return s.Phase == Open || s.Phase == Paused }

func (d *decision) resumeSitting(ResumeSitting) error {
	return d.changePhase(Paused, Open, SittingResumed{})
}

func (d *decision) setSpeakerClock(c SetSpeakerClock) error {
	if d.state.ShowSpeakerClock != c.On {
		d.emit("", SpeakerClockSet(c))
	}
	return nil
}

func (d *decision) changePhase(from, to Phase, b Body) error {
	switch d.state.Phase {
	case to:
		return nil
	case from:
		d.emit("", b)
		return nil
	}
	return newRefusal(BadState, string(d.state.Phase))
}

// openSitting starts a sitting. Anyone with the Chair role, or a secretary acting for the chair, may do so.
func (d *decision) openSitting(c OpenSitting) error {
	if d.state.isSittingInProgress() || d.actor.IsClockInDoubt {
		return d.startSitting(c)
	}
	return d.inSteps(func() error { return d.followTerms(d.today()) }, func() error { return d.startSitting(c) })
}

func (d *decision) startSitting(c OpenSitting) error {
	me := d.state.People[d.actor.Person]
	instructed, acting := d.state.mayActAsChair(d.actor.Person)
	if !me.HasRole(Chair) && !acting {
		return newRefusal(NotAllowed, c.Kind())
	}
	if d.state.isSittingInProgress() {
		return nil
	}
	if d.state.Phase == Draft {
		return newRefusal(BadState, string(Draft))
	}

	to := c.Presiding
	if to == "" && me.HasRole(Chair) {
		to = d.actor.Person
	}

	register := d.state.recentAttendance(d.now)
	if to == "" {
		to = d.state.nextPresiding(register)
	}
	if to == "" || !d.state.People[to].HasRole(Chair) {
		return newRefusal(NoChair, "presiding")
	}

	opensFirstSittingWithConsent := acting && len(d.state.Sittings) == 0 && !slices.Contains(d.state.ActingWithoutConsent, d.actor.Person)
	if to != d.actor.Person && (instructed != "" || opensFirstSittingWithConsent) {
		d.onBehalfOf = to
	}

	e := SittingStarted{Presiding: to, Rule: c.Rule}
	if c.Rule.Set != "" {
		e.Quorum = d.state.QuorumOf(register.WithEntry(attendance.PresenceChange{As: attendance.Present}, to), c.Rule)
	}

	d.emit("", e)
	return d.checkInPresiding(register, to)
}

// nextPresiding returns who presides if a secretary opens a sitting: the chair who presided last, or else the first by
// precedence. It prefers chairs who are not marked as away.
func (s State) nextPresiding(register attendance.Register) PersonID {
	isAvailable := func(p Participant) bool { return p.HasRole(Chair) && !s.isMarkedAway(register, p.Person) }
	if isAvailable(s.People[s.Presiding]) {
		return s.Presiding
	}
	return cmp.Or(s.firstByPrecedence(isAvailable), s.defaultChair())
}

// isDifferentSittingNumber reports whether the given sitting number refers to a sitting other than the latest one.
func (d *decision) isDifferentSittingNumber(sitting int) bool {
	return sitting != 0 && sitting != len(d.state.Sittings)
}

func (d *decision) endSitting(c EndSitting) error {
	isChair := d.state.People[d.actor.Person].HasRole(Chair)
	if c.Undo && isChair && !d.state.isSittingInProgress() && d.state.Phase != Draft {
		return nil // a retry by the chair who presided until the opening was undone
	}
	if err := d.requireChair(c); err != nil {
		return err
	}

	switch {
	case d.state.Phase == Adjourned, d.state.Phase == Published && c.Undo, d.isDifferentSittingNumber(c.Sitting):
		return nil
	case !d.state.isSittingInProgress():
		return newRefusal(BadState, string(d.state.Phase))
	case c.Undo && !d.state.canUndoSittingOpening(d.now):
		return newRefusal(BadState, "the sitting has begun")
	}

	return d.adjourn(c.Undo)
}

// adjourn ends the sitting in progress.
func (d *decision) adjourn(isUndo bool) error {
	if err := d.checkVotesFinished(d.state.Current, false); err != nil {
		return err
	}
	if item, _ := d.state.ItemBeingCounted(); item != "" { // the counts must be checked against this sitting's attendance
		return newRefusal(TallyMissing, "vote")
	}

	d.suspendRunningItem()
	d.emit("", SittingEnded{isUndo})
	return nil
}

func (d *decision) closeMeeting(c Close) error {
	if d.isDifferentSittingNumber(c.Sitting) {
		return newRefusal(BadState, "another sitting is under way")
	}

	if d.state.Phase == Draft || d.state.Phase == Published {
		return newRefusal(BadState, string(d.state.Phase))
	}

	for _, id := range d.state.Agenda {
		if err := cmp.Or(d.checkVotesFinished(id, false), d.checkVotesFinished(id, true)); err != nil {
			return err
		}
	}

	if d.state.Current != "" {
		d.emit("", ItemStateSet{d.state.Current, Done})
		d.finishParentItem(d.state.Current, "")
	}

	d.emit("", MeetingClosed{})
	return nil
}

// pauseSitting starts a break or changes its planned end. A planned end that has already passed, because the command
// was delayed, is ignored.
func (d *decision) pauseSitting(c PauseSitting) error {
	if d.isDifferentSittingNumber(c.Sitting) {
		return nil
	}

	if !isPlausibleTime(c.Until) || c.Until.Sub(d.now) > MaxBreakDuration {
		return newRefusal(Invalid, "until")
	}

	paused := SittingPaused{}
	if c.Until.After(d.now) {
		paused.Until = c.Until.UTC()
	}

	if d.state.Phase == Paused && !paused.Until.IsZero() && !paused.Until.Equal(d.state.ResumesAt) {
		d.emit("", paused)
		return nil
	}

	return d.changePhase(Open, Paused, paused)
}

var _ = declareEvents(StreamMeeting, State.applyPhaseEvent,
	MeetingPublished{},
	SittingStarted{},
	SittingPaused{},
	SittingResumed{},
	SittingEnded{},
	MeetingClosed{},
	ChairPassed{},
)

func (s State) applyPhaseEvent(e Event) State {
	s.ChairAwaySince = time.Time{} // reported again if the chair is still disconnected
	switch b := e.Body.(type) {
	case MeetingPublished:
		s.Phase = Published
		s.RemovedItems = nil
		for id, n := range b.Numbers {
			if i, ok := s.Items[id]; ok {
				i.Number = n
				s = s.withItem(i)
			}
		}
	case SittingStarted:
		s.Phase = Open
		s.Attendance = s.recentAttendance(cmp.Or(b.At, e.At))
		s.Presiding = b.Presiding
		s.Sittings = append(slices.Clip(s.Sittings), Sitting{
			Started:  cmp.Or(b.At, e.At),
			Presided: []PersonID{b.Presiding},
			Quorum:   b.Quorum,
			Rule:     b.Rule,
		})
	case ChairPassed:
		s.Presiding = b.To
		s = s.withLastSitting(func(x *Sitting) {
			x.Presided = append(slices.Clip(x.Presided), b.To)
			x.Handovers = append(slices.Clip(x.Handovers), e.At)
		})
	case SittingPaused:
		s.Phase = Paused
		s.ResumesAt = b.Until
		s = s.setItemTimer(s.Current, e.At, false)
	case SittingResumed:
		s.Phase = Open
		s.ResumesAt = time.Time{}
		s = s.setItemTimer(s.Current, e.At, true)
	case SittingEnded:
		if b.Undone {
			return s.withoutLastSitting()
		}
		s = s.archiveAttendance()
		s.Phase = Adjourned
		s.ResumesAt = time.Time{}
		s = s.withLastSitting(func(x *Sitting) { x.Ended = e.At })
	case MeetingClosed:
		s = s.withItemsEndedAutomatically(e.At)
		s = s.archiveAttendance()
		s.Phase = Closed
		s.ClosedAt = e.At
		s.ResumesAt = time.Time{}
		s = s.withLastSitting(func(x *Sitting) {
			if x.Ended.IsZero() {
				x.Ended = e.At
			}
		})
	}

	return s
}

func (s State) withLastSitting(change func(*Sitting)) State {
	if len(s.Sittings) == 0 {
		return s
	}
	s.Sittings = slices.Clone(s.Sittings)
	change(&s.Sittings[len(s.Sittings)-1])
	return s
}

// UndoOpeningWindow is how long the opening of a sitting can be undone.
const UndoOpeningWindow = 5 * time.Minute

// canUndoSittingOpening reports whether the current sitting opened recently and nothing has started in it.
func (s State) canUndoSittingOpening(at time.Time) bool {
	n := len(s.Sittings)
	if n == 0 || s.Current != "" || at.Sub(s.Sittings[n-1].Started) >= UndoOpeningWindow {
		return false
	}
	begun := func(id ItemID) bool { return s.Items[id].State == Done || s.Items[id].State == Suspended }
	wasHeld := func(v Voting) bool { return s.SittingOfVote(v) == n }
	return !s.hasVote(wasHeld) && (n > 1 || !slices.ContainsFunc(s.Agenda, begun))
}

// withoutLastSitting returns the state with the last sitting removed, as if it had never been opened. The recorded
// attendance is kept and applies to the next sitting that is opened.
func (s State) withoutLastSitting() State {
	s.Sittings = slices.Clip(s.Sittings[:max(0, len(s.Sittings)-1)])
	s.Phase = Published
	s.ResumesAt = time.Time{}

	s.Presiding = ""
	if n := len(s.Sittings); n > 0 {
		s.Phase = Adjourned
		if presided := s.Sittings[n-1].Presided; len(presided) > 0 {
			s.Presiding = presided[len(presided)-1]
		}
	} else {
		s.Sittings = nil
	}

	return s
}
