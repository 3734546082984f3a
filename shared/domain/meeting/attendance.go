package meeting

import (
	"cmp"
	"maps"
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
	// It then does not record as present those who have declined the invitation.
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

var _ = declare(command[RecordPresence]{decide: (*decision).recordPresence, ignoresVoteBase: true})

// Quorum counts the members who are present now. If the rule lets stand-ins (substitutes) vote, a present stand-in
// counts in place of the member they represent. Members attending by telephone are not counted.
func (s State) Quorum(rule poll.Rule) attendance.Quorum {
	return s.QuorumOf(s.Attendance, rule)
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

	q.Present = len(seats)
	q.Needed = rule.Quorum.MinimumCountOutOf(q.Members)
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

func (d *decision) checkPresenceMayBeRecorded() error {
	if d.actor.IsClockInDoubt { // nobody can be known to be early
		return d.state.checkPresenceMayBeRecorded(d.state.Starts)
	}
	return d.state.checkPresenceMayBeRecorded(d.now)
}

func (d *decision) recordPresence(c RecordPresence) error {
	if len(c.People) == 0 {
		c.People = []PersonID{d.actor.Person}
	}

	isSelf := len(c.People) == 1 && c.People[0] == d.actor.Person
	if err := d.checkRecordPresence(c, isSelf); err != nil {
		return err
	}
	if err := d.checkPresenceMayBeRecorded(); err != nil {
		return err
	}

	sheet := d.state.Attendance
	sitting := c.Sitting
	hasEnded := sitting < len(d.state.Sittings) || !d.state.isSittingInProgress()
	if sitting > 0 && sitting <= len(d.state.Sittings) && hasEnded {
		sheet = d.state.Sittings[sitting-1].Attendance
	} else {
		sitting = 0
	}

	changed, err := d.filterPresenceChanges(sheet, sortedPeople(c.People), c)
	if err != nil || len(changed) == 0 {
		return err
	}
	if !isSelf && len(changed) == 1 {
		d.onBehalfOf = changed[0]
	}
	if c.As == attendance.Absent && (sitting > 0 || d.state.isSittingInProgress()) {
		return cmp.Or(d.markAbsent(changed, sitting), d.checkResultBasisStands(cmp.Or(sitting, len(d.state.Sittings)), changed))
	}

	d.emit("", PresenceRecorded{People: changed, As: c.As, Sitting: sitting})
	if sitting > 0 {
		return d.checkResultBasisStands(sitting, changed)
	}
	return nil
}

// checkResultBasisStands refuses a command whose events change the attendance on which an announced result rests. That takes
// CorrectAttendance.
func (d *decision) checkResultBasisStands(sitting int, people []PersonID) error {
	attended := d.stateAfterEvents().AttendanceAt(sitting)
	if slices.ContainsFunc(people, func(who PersonID) bool { return d.state.changesResultBasis(sitting, who, attended[who].Stay()) }) {
		return newRefusal(NeedsReason, "people")
	}
	return nil
}

// markAbsent marks people as absent from an ended sitting, or from the one in progress if sitting is 0. The mark cancels
// a check-in, so a person who has acted since checking in is recorded as having left instead. After the sitting, that
// is refused.
func (d *decision) markAbsent(people []PersonID, sitting int) error {
	number := cmp.Or(sitting, len(d.state.Sittings))
	actions := d.state.actionsIn(number)
	attended := d.state.AttendanceAt(number)
	marks := map[attendance.Presence][]PersonID{}
	for _, who := range people {
		switch {
		case len(actions[who]) == 0 || !attended[who].Attended:
			marks[attendance.Absent] = append(marks[attendance.Absent], who)
		case sitting > 0:
			return newRefusal(actions[who][0].refusal, "people")
		case d.state.Attendance.LatestEntry(who).As != attendance.Left:
			marks[attendance.Left] = append(marks[attendance.Left], who)
		}
	}

	for _, as := range slices.Sorted(maps.Keys(marks)) {
		d.emit("", PresenceRecorded{People: marks[as], As: as, Sitting: sitting})
	}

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
// the command's. An ineligible person is skipped, but causes an error if
// they are the only person in the command.
func (d *decision) filterPresenceChanges(register attendance.Register, people []PersonID, c RecordPresence) (out []PersonID, err error) {
	for _, who := range people {
		p, ok := d.state.People[who]
		why := error(nil)
		switch {
		case !ok:
			why = newRefusal(NotFound, "person")
		case p.HasRole(Projector):
			why = newRefusal(NotAllowed, "person")
		case register.LatestEntry(who).As == c.As || (c.OnlyUnrecorded && len(register[who]) > 0):
			continue
		case c.OnlyUnrecorded && c.As == attendance.Present && d.state.RSVPs[who].Declines():
			continue
		case !d.state.People[d.actor.Person].HasRole(Secretary) && register.IsMarkedAwayByOther(who):
			why = newRefusal(MarkedAway, "as")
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

// RollCall returns the register of a sitting. Sittings are numbered from 1; any other number means the current sitting
// or, if none is open, the next one.
func (s State) RollCall(sitting int) attendance.Register {
	if sitting >= 1 && sitting <= len(s.Sittings) && !s.Sittings[sitting-1].Ended.IsZero() {
		return s.Sittings[sitting-1].Attendance
	}
	return s.Attendance
}

// IsPresent reports whether the roll call has a participant in the room now. For a guest, entering and leaving the
// running item count too.
func (s State) IsPresent(who PersonID) bool {
	p, takesPart := s.People[who]
	last := s.Attendance.LatestEntry(who)
	visit := s.Items[s.Current].Guests.LatestEntry(who)
	if p.HasRole(Guest) && visit.As.ValidForSitting() && !visit.At.Before(last.At) {
		last = visit
	}
	return takesPart && !p.HasRole(Projector) && last.As == attendance.Present
}

// isMarkedAway reports whether the register says that the person is not in the room. Without an entry, a declined
// invitation says so.
func (s State) isMarkedAway(register attendance.Register, who PersonID) bool {
	if as := register.LatestEntry(who).As; as != "" {
		return as != attendance.Present
	}
	return s.RSVPs[who].Declines()
}

// checkInPresiding records the presence of the person who begins to preside. Only that person can overrule a mark that
// they are away.
func (d *decision) checkInPresiding(register attendance.Register, who PersonID) error {
	if register.LatestEntry(who).As == attendance.Present {
		return nil
	}
	if who != d.actor.Person && d.state.isMarkedAway(register, who) {
		return newRefusal(NotPresent, "presiding")
	}

	d.emit("", PresenceRecorded{People: []PersonID{who}, As: attendance.Present})
	return nil
}

var _ = declareEvent(StreamMeeting, State.applyPresence)

func (s State) applyPresence(b PresenceRecorded, e Event) State {
	people := slices.DeleteFunc(slices.Clone(b.People), func(who PersonID) bool {
		_, ok := s.People[who]
		return !ok
	})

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

	var members []PersonID
	for who, p := range s.People {
		if p.Member {
			members = append(members, who)
		}
	}

	return s.withLastSitting(func(x *Sitting) {
		x.Attendance = sheet
		x.Members = sortedPeople(members)
	})
}
