package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/poll"
)

// CheckInWindow is how long before the planned start of a meeting people may check in.
const CheckInWindow = 3 * time.Hour

// RecordPresence is the command that records attendance. If People is empty, the command applies to its sender, who may
// only check in or leave. A secretary may record any attendance status for one or more people.
type RecordPresence struct {
	People []PersonID          `json:"people,omitempty"`
	As     attendance.Presence `json:"as"`
	// Sitting is the 1-based number of the sitting (session) that the command is for. It prevents a delayed command
	// from applying to a later sitting. 0 means the current sitting or, if none is open, the next one.
	Sitting int `json:"sitting,omitempty"`
	// If OnlyUnrecorded is true, the command skips people whose presence is already recorded when the command arrives.
	OnlyUnrecorded bool `json:"only_unrecorded,omitempty"`
}

// PresenceRecorded records the presence of one or more people, in the meeting stream.
type PresenceRecorded struct {
	People []PersonID          `json:"people"` // sorted
	As     attendance.Presence `json:"as"`
	// Sitting is the number of an ended sitting, or 0 for the current or next one.
	Sitting int `json:"sitting,omitempty"`
}

// Kind implements Command.
func (RecordPresence) Kind() string { return "presence.record" }

// Kind implements Body.
func (PresenceRecorded) Kind() string { return "presence.recorded" }

// Quorum counts the members who are present now. If the rule lets stand-ins (substitutes) vote, a present stand-in
// counts in place of the member they represent. Members attending by telephone are not counted.
func (s State) Quorum(rule poll.Rule) attendance.Quorum {
	return s.QuorumOf(s.EffectiveAttendance(0), rule)
}

// QuorumOf is like Quorum, but uses the given attendance register.
func (s State) QuorumOf(register attendance.Register, rule poll.Rule) attendance.Quorum {
	var q attendance.Quorum
	seats := map[PersonID]bool{}
	for id, p := range s.People {
		if p.Member {
			q.Members++
		}
		here := register.LatestEntry(id).As == attendance.Present
		switch {
		case here && p.Member:
			seats[id] = true
		case here && rule.StandIns && s.People[p.StandInFor].Member:
			seats[p.StandInFor] = true
		}
	}
	q.Present, q.Needed = len(seats), rule.Quorum.MinimumCountOutOf(q.Members)
	return q
}

// ArrivalDeadline returns the time after which an arrival at the latest sitting counts as late. It is the later of the
// sitting's opening and the time in the invitation. It is zero if no sitting was opened.
func (s State) ArrivalDeadline() time.Time {
	if len(s.Sittings) == 0 {
		return time.Time{}
	}
	opened := s.Sittings[len(s.Sittings)-1].Started
	if s.Starts.After(opened) {
		return s.Starts
	}
	return opened
}

// MayCheckIn reports whether the person can check in now.
func (s State) MayCheckIn(who PersonID, at time.Time) bool {
	p, ok := s.People[who]
	return ok && !p.HasRole(Projector) && s.checkPresenceMayBeRecorded(at) == nil
}

// checkPresenceMayBeRecorded returns an error if presence cannot be recorded at the given time.
func (s State) checkPresenceMayBeRecorded(at time.Time) error {
	if s.Phase == Draft || s.Phase == Closed {
		return newRefusal(BadState, string(s.Phase))
	}
	if s.Phase == Published && at.Before(s.Starts.Add(-CheckInWindow)) {
		return newRefusal(BadState, "early")
	}
	return nil
}

func (d *decision) recordPresence(c RecordPresence) error {
	if len(c.People) == 0 {
		c.People = []PersonID{d.actor.Person}
	}
	isSelf := len(c.People) == 1 && c.People[0] == d.actor.Person
	if err := d.checkRecordPresence(c, isSelf); err != nil {
		return err
	}
	if err := d.state.checkPresenceMayBeRecorded(d.now); err != nil {
		return err
	}
	sheet, sitting := d.state.Attendance, c.Sitting
	if sitting > 0 && sitting <= len(d.state.Sittings) && (sitting < len(d.state.Sittings) || !d.state.isSittingInProgress()) {
		sheet = d.state.Sittings[sitting-1].Attendance
	} else {
		sitting = 0
	}
	changed, err := d.filterPresenceChanges(sheet, d.state.EffectiveAttendance(sitting), sortedPeople(c.People), c)
	if err != nil || len(changed) == 0 {
		return err
	}
	if !isSelf && len(changed) == 1 {
		d.onBehalfOf = changed[0]
	}
	d.emit("", PresenceRecorded{changed, c.As, sitting})
	return nil
}

// checkRecordPresence checks the actor's permission: only a secretary may record for others, and anyone else may only
// check in or leave.
func (d *decision) checkRecordPresence(c RecordPresence, isSelf bool) error {
	secretary := d.state.People[d.actor.Person].HasRole(Secretary)
	switch {
	case !secretary && !isSelf:
		return newRefusal(NotAllowed, "people")
	case !c.As.ValidForSitting():
		return newRefusal(Invalid, "as")
	case !secretary && c.As != attendance.Present && c.As != attendance.Left:
		return newRefusal(NotAllowed, "as")
	case len(c.People) > MaxParticipants:
		return newRefusal(TooMany, "people")
	case c.Sitting < 0 || c.Sitting > len(d.state.Sittings)+1:
		return newRefusal(Invalid, "sitting")
	}
	return nil
}

// filterPresenceChanges returns the people who need a new attendance entry: people whose recorded presence differs from
// the command's, and people who voted after their last entry. An ineligible person is skipped, but causes an error if
// they are the only person in the command.
func (d *decision) filterPresenceChanges(register, effective attendance.Register, people []PersonID, c RecordPresence) (out []PersonID, err error) {
	for _, who := range people {
		p, ok := d.state.People[who]
		why := error(nil)
		switch {
		case !ok:
			why = newRefusal(NotFound, "person")
		case p.HasRole(Projector):
			why = newRefusal(NotAllowed, "person")
		case register.LatestEntry(who).As == c.As && effective.LatestEntry(who).As == c.As || c.OnlyUnrecorded && len(register[who]) > 0:
			continue
		case len(register[who]) >= attendance.MaxPresences:
			why = newRefusal(TooMany, "people")
		}
		if why == nil {
			out = append(out, who)
		} else if len(people) == 1 {
			return nil, why
		}
	}
	return out, nil
}

// EffectiveAttendance returns the attendance of a sitting. Sittings are numbered from 1; 0 means the current sitting
// or, if none is open, the next one. Everyone who chaired, spoke, asked or answered a question, took notes, voted in the
// room or was counted in an announced vote counts as present, as in the generated documents, and gets an entry without
// a time if needed. Only agenda items loaded in this State are considered.
func (s State) EffectiveAttendance(sitting int) attendance.Register {
	if sitting == 0 && s.isSittingInProgress() {
		sitting = len(s.Sittings)
	}
	if sitting < 1 || sitting > len(s.Sittings) {
		return s.Attendance
	}
	sat := s.Sittings[sitting-1]
	sheet := sat.Attendance
	if sat.Ended.IsZero() {
		sheet = s.Attendance
	}
	sheet = sheet.WithEntry(attendance.PresenceChange{As: attendance.Present}, s.unrecordedAttendees(sitting, sheet)...)
	for _, v := range s.votesInSitting(sat) {
		var missed []PersonID
		for who := range v.Voted.All() {
			last := sheet.LatestEntry(who)
			if last.As == "" || last.As == attendance.Absent && !last.At.After(v.Closed) || last.As == attendance.Left && !last.At.After(v.Opened) {
				missed = append(missed, who)
			}
		}
		sheet = sheet.WithEntry(attendance.PresenceChange{As: attendance.Present}, missed...)
	}
	return sheet
}

// unrecordedAttendees returns the sorted IDs of the people who acted in a sitting, or were counted in one of its
// announced votes, while the register did not have them as attending. It omits guests, because their presence is recorded
// per item.
func (s State) unrecordedAttendees(sitting int, sheet attendance.Register) (out []PersonID) {
	found := map[PersonID]bool{}
	add := func(who PersonID, at time.Time) {
		p, listed := s.People[who]
		last := sheet.LatestEntry(who)
		if listed && !found[who] && !p.HasRole(Guest) && last.As != attendance.Present && last.As != attendance.AttendsByPhone && last.At.Before(at) {
			found[who], out = true, append(out, who)
		}
	}
	for who, actions := range s.actionsIn(sitting) {
		for _, a := range actions {
			add(who, a.from)
		}
	}
	for _, v := range s.votesInSitting(s.Sittings[sitting-1]) {
		if v.State != Announced {
			continue
		}
		for _, who := range v.CountedAsPresent(s.People) {
			if !sheet.LatestEntry(who).Corrected { // a correction overrides the count
				add(who, v.Opened)
			}
		}
	}
	return sortedPeople(out)
}

// votesInSitting returns the closed in-room votes of a sitting, oldest first.
func (s State) votesInSitting(sitting Sitting) (out []Voting) {
	for _, c := range s.Contents {
		for _, v := range c.Votes {
			if !v.Plan.InAdvance && !v.Closed.IsZero() && !v.Opened.Before(sitting.Started) && (sitting.Ended.IsZero() || !v.Opened.After(sitting.Ended)) {
				out = append(out, v)
			}
		}
	}
	slices.SortFunc(out, func(a, b Voting) int { return a.Opened.Compare(b.Opened) })
	return out
}

func (s State) applyPresence(b PresenceRecorded, e Event) State {
	people := slices.DeleteFunc(slices.Clone(b.People), func(who PersonID) bool { _, ok := s.People[who]; return !ok })
	m := attendance.PresenceChange{As: b.As, At: e.At, By: e.By}
	if b.Sitting <= 0 || b.Sitting > len(s.Sittings) {
		s.Attendance = s.Attendance.WithEntry(m, people...)
		return s
	}
	s.Sittings = slices.Clone(s.Sittings)
	x := &s.Sittings[b.Sitting-1]
	if !x.Ended.IsZero() && m.At.After(x.Ended) {
		m.At = x.Ended // recorded after the sitting ended
	}
	x.Attendance = x.Attendance.WithEntry(m, people...)
	return s
}

// recentAttendance returns the attendance without entries that are too old to belong to a sitting that starts at the
// given time.
func (s State) recentAttendance(at time.Time) attendance.Register {
	return s.Attendance.WithoutEntriesBefore(at.Add(-CheckInWindow))
}

// archiveAttendance moves the current attendance register into the record of the sitting that is ending. The next
// sitting starts with an empty register.
func (s State) archiveAttendance() State {
	sheet := s.Attendance
	s.Attendance = nil
	if !s.isSittingInProgress() {
		return s // they checked in for a sitting that was never opened
	}
	return s.withLastSitting(func(x *Sitting) { x.Attendance = sheet })
}
