package meeting

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat/entry"
)

// MaxChairs limits the turns of the people who preside over one sitting, as a secretary records them.
const MaxChairs = 20

// RecordSitting states when a sitting opened and ended, and who presided (SPEC [C53]). A secretary may send it until the minutes
// are approved, whatever the chair has tapped. It adds the sitting if Sitting is one more than the last, and publishes a draft.
type RecordSitting struct {
	Entered
	SittingRecorded
	// Closes also closes the meeting. The sitting must be the last, and have an end.
	Closes bool `json:"closes,omitempty"`
}

// SittingRecorded replaces the times and the chairs of a sitting. It belongs to the meeting stream.
type SittingRecorded struct {
	Sitting int       `json:"sitting"` // 1-based
	Started time.Time `json:"started"`
	// Ended is zero while the sitting is in progress. In a command, zero leaves the end as it is.
	Ended time.Time `json:"ended,omitzero"`
	// The other fields are as in Sitting, where Chairs is Presided. Unnamed is at most poll.MaxMembers.
	IsTimeUnknown bool        `json:"is_time_unknown,omitempty"`
	Chairs        []PersonID  `json:"chairs"`
	Handovers     []time.Time `json:"handovers,omitempty"`
	Unnamed       int         `json:"unnamed,omitempty"`
}

// Kind implements Command or Body.
func (RecordSitting) Kind() string   { return "sitting.record" }
func (SittingRecorded) Kind() string { return "sitting.recorded" }

var (
	_ = declare(command[RecordSitting]{decide: (*decision).recordSitting, by: (*decision).requireSecretary, evenIf: closed})
	_ = declareEvent(StreamMeeting, State.applySittingRecorded)
)

// RecordOfSitting returns what is recorded about the sitting with a 1-based number, which must exist.
func (s State) RecordOfSitting(number int) SittingRecorded {
	x := s.Sittings[number-1]
	return SittingRecorded{
		Sitting:       number,
		Started:       x.Started,
		Ended:         x.Ended,
		IsTimeUnknown: x.IsTimeUnknown,
		Chairs:        x.Presided,
		Handovers:     x.Handovers,
		Unnamed:       x.Unnamed,
	}
}

// ChairAt returns who presided over the sitting at a time, which is clamped to the sitting.
func (x Sitting) ChairAt(t time.Time) (who PersonID) {
	for i, chair := range x.Presided {
		if i == 0 || (i <= len(x.Handovers) && !t.Before(x.Handovers[i-1])) {
			who = chair
		}
	}
	return who
}

func (s State) applySittingRecorded(b SittingRecorded, _ Event) State {
	if b.Sitting < 1 || b.Sitting > len(s.Sittings) || len(b.Chairs) == 0 {
		return s
	}

	s.Sittings = slices.Clone(s.Sittings)
	x := &s.Sittings[b.Sitting-1]
	x.Started = b.Started
	x.IsTimeUnknown = b.IsTimeUnknown
	x.Presided = b.Chairs
	x.Handovers = b.Handovers
	x.Unnamed = b.Unnamed
	if !x.Ended.IsZero() {
		x.Ended = cmp.Or(b.Ended, x.Ended)
	}

	if b.Sitting == len(s.Sittings) {
		s.Presiding = b.Chairs[len(b.Chairs)-1]
	}
	return s
}

func (b SittingRecorded) equal(o SittingRecorded) bool {
	return b.Started.Equal(o.Started) &&
		b.Ended.Equal(o.Ended) &&
		b.IsTimeUnknown == o.IsTimeUnknown &&
		b.Unnamed == o.Unnamed &&
		slices.Equal(b.Chairs, o.Chairs) &&
		slices.EqualFunc(b.Handovers, o.Handovers, time.Time.Equal)
}

func (d *decision) recordSitting(c RecordSitting) error {
	want, err := d.normalizeSitting(c.SittingRecorded)
	if err != nil {
		return err
	}

	isNew := want.Sitting > len(d.state.Sittings)
	isRecorded := !isNew && want.equal(d.state.RecordOfSitting(want.Sitting))
	closes := c.Closes && d.state.Phase != Closed
	switch {
	case c.Closes && (want.Ended.IsZero() || want.Sitting < len(d.state.Sittings)):
		return newRefusal(Invalid, "closes")
	case isRecorded && !closes:
		return nil
	case d.state.areAnyMinutesApproved():
		return newRefusal(MinutesApproved, "minutes")
	case isNew && (d.state.Phase == Closed || d.state.isSittingInProgress()):
		return newRefusal(BadState, string(d.state.Phase))
	}

	d.source.At = cmp.Or(d.source.At, want.Ended, want.Started)
	return d.inSteps(
		func() error { return d.followTermsOfRecord(want) },
		func() error { return d.appointChairs(want.Chairs) },
		func() error { return d.publishMeeting(Publish{}) },
		func() error { return d.openRecordedSitting(want) },
		func() error { return d.endRecordedSitting(want, closes) },
		func() error { return d.correctSitting(want) },
		d.dismissChairs,
	)
}

// followTermsOfRecord makes the participants what they were on the day of a new sitting, and refuses a chair who had left by then.
func (d *decision) followTermsOfRecord(want SittingRecorded) error {
	day := org.DateOf(want.Started)
	isNew := want.Sitting > len(d.state.Sittings)
	for _, who := range want.Chairs {
		if d.actor.Roster.StandingOn(who, day).HasLeft && (isNew || !d.state.hasPresided(who)) {
			return newRefusal(OutOfOffice, "chairs")
		}
	}

	if !isNew {
		return nil
	}
	return d.followTerms(day)
}

// inSteps runs the steps of a command that consists of several. Each step sees the state that the earlier ones have made.
func (d *decision) inSteps(steps ...func() error) error {
	before := d.state
	defer func() { d.state = before }()

	for _, step := range steps {
		first := len(d.events)
		if err := step(); err != nil {
			return err
		}
		for _, e := range d.events[first:] {
			d.state = Apply(d.state, e)
		}
	}

	return nil
}

// normalizeSitting checks that the times are in the past and in order, also with those of the neighbouring sittings.
func (d *decision) normalizeSitting(c SittingRecorded) (SittingRecorded, error) {
	all := d.state.Sittings
	switch {
	case c.Sitting < 1 || c.Sitting > len(all)+1:
		return c, newRefusal(NotFound, "sitting")
	case len(c.Chairs) == 0 || len(c.Chairs) > MaxChairs || len(c.Handovers) != len(c.Chairs)-1:
		return c, newRefusal(Invalid, "chairs")
	case c.Unnamed < 0 || c.Unnamed > poll.MaxMembers:
		return c, newRefusal(Invalid, "unnamed")
	case d.state.hasVote(func(v Voting) bool {
		return v.State == Announced && d.state.SittingOfVote(v) == c.Sitting && v.Roll.Unnamed > c.Unnamed+d.state.countNamedSince(v)
	}):
		return c, newRefusal(MoreVotersThanAttendees, "unnamed")
	case c.Sitting <= len(all):
		c.Ended = cmp.Or(c.Ended, all[c.Sitting-1].Ended)
	}

	times := slices.Concat([]time.Time{c.Started}, c.Handovers)
	if !c.Ended.IsZero() {
		times = append(times, c.Ended)
	}

	for i, t := range times {
		past, invalidField := entry.Source{At: t}.Normalize(d.now)
		if t.IsZero() || invalidField != "" {
			return c, newRefusal(Invalid, "started, ended")
		}
		times[i] = past.At
	}

	c.Started = times[0]
	c.Handovers = append([]time.Time(nil), times[1:len(c.Chairs)]...)
	if !c.Ended.IsZero() {
		c.Ended = times[len(times)-1]
	}

	if c.Sitting > 1 {
		times = slices.Insert(times, 0, all[c.Sitting-2].Ended)
	}
	if c.Sitting < len(all) {
		times = append(times, all[c.Sitting].Started)
	}
	if !slices.IsSortedFunc(times, time.Time.Compare) {
		return c, newRefusal(OutsideSitting, "started, ended")
	}

	return c, nil
}

// countNamedSince returns how many guests of a vote's sitting are not on its roll. They may have voted before they were named.
func (s State) countNamedSince(v Voting) (n int) {
	for who, a := range s.AttendanceAt(s.SittingOfVote(v)) {
		if a.InRoom && s.People[who].WholeMeetingGuest && !slices.Contains(v.Roll.People(), who) {
			n++
		}
	}
	return n
}

// appointChairs gives the Chair role to those who presided. A secretary cannot get it in this way.
func (d *decision) appointChairs(chairs []PersonID) error {
	for _, who := range sortedPeople(chairs) {
		p, takesPart := d.state.People[who]
		_, wasParticipant := d.state.FormerParticipants[who]
		switch {
		case p.HasRole(Chair), wasParticipant && d.state.hasPresided(who) && !d.state.isSittingInProgress():
			continue
		case !takesPart || p.HasRole(Secretary) || p.IsGuest() || p.HasRole(Projector):
			return newRefusal(NoChair, "chairs")
		}

		p.IsChairByRecord = true
		d.emit("", ParticipantSet{p.WithRole(Chair)})
	}

	return nil
}

func (s State) hasPresided(who PersonID) bool {
	return slices.ContainsFunc(s.Sittings, func(x Sitting) bool { return slices.Contains(x.Presided, who) })
}

// dismissChairs takes the Chair role from those who had it only because they were recorded as presiding, and no longer are.
func (d *decision) dismissChairs() error {
	for _, who := range slices.Sorted(maps.Keys(d.state.People)) {
		if p := d.state.People[who]; p.IsChairByRecord && !d.state.hasPresided(who) {
			p.IsChairByRecord = false
			p.Roles = append([]Role(nil), slices.DeleteFunc(slices.Clone(p.Roles), func(r Role) bool { return r == Chair })...)
			d.emit("", ParticipantSet{p})
		}
	}
	return nil
}

func (d *decision) openRecordedSitting(want SittingRecorded) error {
	if want.Sitting <= len(d.state.Sittings) {
		return nil
	}

	rule := poll.SittingQuorumRule(d.actor.Roster.SortedRulesFor(d.state.Body))
	register := d.state.recentAttendance(want.Started).WithEntry(attendance.PresenceChange{As: attendance.Present}, want.Chairs[0])
	d.emit("", SittingStarted{Presiding: want.Chairs[0], Quorum: d.state.QuorumOf(register, rule), Rule: rule, At: want.Started})
	return nil
}

func (d *decision) endRecordedSitting(want SittingRecorded, closes bool) error {
	switch {
	case closes:
		return d.closeMeeting(Close{})
	case !want.Ended.IsZero() && d.state.Sittings[want.Sitting-1].Ended.IsZero():
		return d.adjourn(false)
	}
	return nil
}

// correctSitting records the times and the chairs, and that the chairs were present while they presided.
func (d *decision) correctSitting(want SittingRecorded) error {
	x := Sitting{Started: want.Started, Ended: want.Ended}
	if d.state.hasVote(func(v Voting) bool {
		return v.Voted.Len() > 0 && d.state.SittingOfVote(v) == want.Sitting && !x.includes(v.Opened)
	}) {
		return newRefusal(OutsideSitting, "vote") // ballots were cast at that time
	}

	if !want.equal(d.state.RecordOfSitting(want.Sitting)) {
		d.emit("", want)
	}

	after := d.state.applySittingRecorded(want, Event{})
	attended := after.AttendanceAt(want.Sitting)
	actions := after.actionsIn(want.Sitting)
	for _, who := range sortedPeople(want.Chairs) {
		stay, isChanged := x.stayOfChair(attended[who].Stay(), actions[who])
		if !isChanged {
			continue
		}
		if attended[who].MarkedAbsent || after.changesResultBasis(want.Sitting, who, stay) { // that takes CorrectAttendance
			return newRefusal(NotPresent, "chairs")
		}
		d.setAttendance(AttendanceCorrected{Sitting: want.Sitting, Person: who, As: stay.As, Spans: stay.Spans}, "", "")
	}

	return nil
}

// stayOfChair extends a person's stay by the periods in which they presided. Somebody who is not recorded as in the room at all gets
// the whole sitting.
func (x Sitting) stayOfChair(stay attendance.Stay, actions []action) (_ attendance.Stay, isChanged bool) {
	for _, a := range actions {
		if a.refusal != PersonPresided || a.isPossibleDuring(stay) {
			continue
		}
		if stay.As != attendance.Present {
			return attendance.Stay{As: attendance.Present, Spans: []attendance.Span{{}}}, true
		}

		var presided attendance.Span
		if a.from.After(x.Started) {
			presided.From = a.from
		}
		if a.to.Before(x.endOr(x.Started.AddDate(1, 0, 0))) {
			presided.To = a.to.Add(time.Millisecond) // the chair is there at the handover
		}

		stay = stay.With(presided)
		isChanged = true
	}

	return stay, isChanged
}
