package record

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// mark is an entry in the attendance register, or other evidence that a person attended.
type mark struct {
	presence attendance.Presence
	at       time.Time
	// isTimeExact is true if the mark's time is the actual time of arrival or departure. If it is false, the person
	// arrived or left at that time or earlier.
	isTimeExact bool
}

// attendanceAccumulator accumulates one person's attendance while their attendance records (see mark) are processed in
// time order.
type attendanceAccumulator struct {
	Attendee
	wasPresentAtOpening bool // in the room when the sitting opened
	hasActed            bool
	isAttendingByPhone  bool
	markedAbsent        bool
}

// deriveAttendance derives a person's attendance at a sitting from their marks.
func deriveAttendance(s Sitting, marks []mark) (t attendanceAccumulator) {
	for _, m := range marks {
		beforeOpening := !m.at.After(s.Started)
		switch m.presence {
		case presentByAction, counted:
			t.hasActed = t.hasActed || m.presence == presentByAction
			if !t.isAttendingByPhone {
				t.enter(m, beforeOpening)
			}
		case attendance.Present:
			t.isAttendingByPhone = false
			t.enter(m, beforeOpening)
		case attendance.AttendsByPhone:
			t.joinByPhone(m, beforeOpening)
		case attendance.Left, attendance.Absent:
			// An "absent" entry means that the person's earlier entries were mistakes, so they are discarded. But a
			// person who has acted in the meeting, for example by speaking, was certainly present. For that person,
			// "absent" means that they left.
			if beforeOpening || m.presence == attendance.Absent && !t.hasActed {
				t = attendanceAccumulator{markedAbsent: true}
				continue
			}
			t.leave(m)
		}
	}
	return t
}

func (t *attendanceAccumulator) enter(m mark, beforeOpening bool) {
	var at time.Time
	if m.isTimeExact {
		at = m.at
	}
	if !t.Left.IsZero() {
		t.Away, t.Left = append(t.Away, Period{t.Left, at}), time.Time{}
	} else if !t.InRoom {
		t.Arrived, t.wasPresentAtOpening = at, beforeOpening
	}
	t.Attended, t.InRoom = true, true
}

func (t *attendanceAccumulator) leave(m mark) {
	if !t.Attended { // leaving implies having been there
		t.Attended, t.InRoom = true, true
	}
	if t.Left.IsZero() && m.isTimeExact {
		t.Left = m.at
	}
	t.isAttendingByPhone = false
}

func (t *attendanceAccumulator) joinByPhone(m mark, beforeOpening bool) {
	switch {
	case beforeOpening:
		*t = attendanceAccumulator{}
	case !t.Left.IsZero():
		t.Away, t.Left = append(t.Away, Period{t.Left, m.at}), time.Time{}
	}
	t.Attended, t.ByPhone, t.isAttendingByPhone = true, true, true
}

// withVisits adds the periods in which a guest attended agenda items. If the guest did not check in, the start of the
// first visit is the arrival and the end of the last visit is the departure.
func (t attendanceAccumulator) withVisits(visits []Visit) attendanceAccumulator {
	t.Visits = visits
	checkedIn := !t.Arrived.IsZero()
	for _, v := range visits {
		if v.Entered.IsZero() {
			continue
		}
		t.Attended, t.InRoom = true, true
		if !checkedIn {
			if t.Arrived.IsZero() {
				t.Arrived = v.Entered
			}
			t.Left = v.Left
		}
	}
	return t
}

// timeToCorrectWrongAgendaItem is the time that the chair has to correct the selection of a wrong agenda item.
// Selecting an item has automatic effects, such as recording that its guests enter and leave. Effects that last less
// than this time are treated as not having happened.
const timeToCorrectWrongAgendaItem = time.Minute

func (v Visit) start() time.Time {
	if v.Called.IsZero() {
		return v.Entered
	}
	return v.Called
}

func (v Visit) isShort() bool {
	return !v.Left.IsZero() && v.Left.Sub(v.start()) < timeToCorrectWrongAgendaItem
}

// visitsByGuestInSitting returns a map from each guest to the guest's visits to agenda items in a sitting, oldest
// first. A guest's very short visits are dropped if that guest also has a longer visit.
func visitsByGuestInSitting(state meeting.State, s Sitting) map[meeting.PersonID][]Visit {
	out := map[meeting.PersonID][]Visit{}
	for _, id := range state.Agenda {
		for who, entries := range state.Items[id].Guests {
			out[who] = append(out[who], mergeVisits(visitsToAgendaItem(state.ItemNumber(id), entries, s.Started))...)
		}
	}
	for who, visits := range out {
		slices.SortStableFunc(visits, func(a, b Visit) int { return a.start().Compare(b.start()) })
		if slices.ContainsFunc(visits, func(v Visit) bool { return !v.isShort() }) {
			out[who] = slices.DeleteFunc(visits, Visit.isShort)
		}
	}
	return out
}

// visitsToAgendaItem converts a guest's attendance entries for one agenda item into visits. It ignores entries that
// are older than the since argument.
func visitsToAgendaItem(number string, entries []attendance.PresenceChange, since time.Time) (out []Visit) {
	visit := Visit{ItemNumber: number}
	for _, e := range entries {
		if e.At.Before(since) {
			continue
		}
		switch e.As {
		case attendance.CalledIntoRoom:
			visit.Called = e.At
		case attendance.Present:
			visit.Entered = e.At
		case attendance.Left:
			if visit.Left = e.At; !visit.start().IsZero() {
				out = append(out, visit)
			}
			visit = Visit{ItemNumber: number}
		}
	}
	if !visit.start().IsZero() {
		out = append(out, visit)
	}
	return out
}

// mergeVisits merges visits to one item that are less than timeToCorrectWrongAgendaItem apart.
func mergeVisits(visits []Visit) (out []Visit) {
	for _, v := range visits {
		if n := len(out) - 1; n >= 0 && !out[n].Left.IsZero() && v.start().Sub(out[n].Left) < timeToCorrectWrongAgendaItem {
			if out[n].Entered.IsZero() {
				out[n].Entered = v.Entered
			}
			out[n].Left = v.Left
			continue
		}
		out = append(out, v)
	}
	return out
}
