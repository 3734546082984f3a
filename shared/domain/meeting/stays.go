package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
)

// Attendance is one person's attendance at one sitting. The zero value means that nothing is recorded.
type Attendance struct {
	// Attended is true if the person attended at least part of the sitting. InRoom and ByPhone say how.
	Attended, InRoom, ByPhone bool
	// AtOpening is true if the person was in the room when the sitting opened.
	AtOpening bool
	// MarkedAbsent is true if the person did not attend and the roll call says so.
	MarkedAbsent bool
	// Arrived is when the person first entered the room. It is zero if the time is unknown, for example after a roll
	// call of many people at once.
	Arrived time.Time
	// Away lists the periods between leaving and returning. To is zero if the time of return is unknown.
	Away []attendance.Span
	// Left is when the person left for good, or zero if they stayed.
	Left time.Time
	// Visits are the items that a guest was called to or attended.
	Visits []Visit

	spans []attendance.Span
}

// Visit is one period that a guest spent at an item. Each time is zero if it was not recorded.
type Visit struct {
	ItemNumber            string
	Called, Entered, Left time.Time
}

// Stay returns the attendance in the form that CorrectAttendance takes.
func (a Attendance) Stay() attendance.Stay {
	out := attendance.Stay{Spans: a.spans}
	switch {
	case a.InRoom:
		out.As = attendance.Present
	case a.ByPhone:
		out.As = attendance.AttendsByPhone
	case a.MarkedAbsent:
		out.As = attendance.Absent
	}

	return out
}

// AttendanceAt returns each person's attendance at the sitting with the given 1-based number, which must exist. It uses
// only what people recorded: check-ins, the secretaries' marks and corrections, and the guests' visits. See rule [C20]
// of the specification.
func (s State) AttendanceAt(number int) map[PersonID]Attendance {
	x := s.Sittings[number-1]
	out := x.AttendanceFrom(s.RollCall(number))
	for who, visits := range visitsByGuestInSitting(s, x) {
		correction, _ := s.Secretariat[""].AttendanceCorrection(number, who)
		out[who] = out[who].withVisits(visits, correction.At)
	}
	return out
}

// AttendanceFrom is like State.AttendanceAt, for the given roll call and without the guests' visits.
func (x Sitting) AttendanceFrom(register attendance.Register) map[PersonID]Attendance {
	markedTogether := map[attendance.PresenceChange]int{}
	for _, entries := range register {
		for _, e := range entries {
			markedTogether[e]++
		}
	}

	out := make(map[PersonID]Attendance, len(register))
	for who, entries := range register {
		var a Attendance
		for _, e := range entries {
			beforeOpening := !e.At.After(x.Started)
			afterEnd := !x.Ended.IsZero() && !e.At.Before(x.Ended)
			isRollCall := e.As == attendance.Present && !beforeOpening && markedTogether[e] > 1
			a.add(e, beforeOpening, e.Corrected || (!afterEnd && !isRollCall))
		}
		out[who] = a
	}

	return out
}

// add applies the next entry of the register. Unless isExact, the change happened at an unknown time before the entry.
func (a *Attendance) add(e attendance.PresenceChange, beforeOpening, isExact bool) {
	var at time.Time
	if isExact {
		at = e.At
	}

	if e.As == attendance.Absent || (beforeOpening && e.As != attendance.Present) { // cancels the earlier entries
		*a = Attendance{MarkedAbsent: true}
		if e.As != attendance.AttendsByPhone {
			return
		}
	}

	if e.As == attendance.Left {
		a.leave(at)
		return
	}

	if e.As == attendance.Present && !a.InRoom && a.Left.IsZero() {
		a.Arrived = at
		a.AtOpening = beforeOpening
	}

	if !a.Attended {
		a.spans = []attendance.Span{{From: at}}
	} else if !a.Left.IsZero() {
		a.Away = append(a.Away, attendance.Span{From: a.Left, To: at})
		a.spans = append(a.spans, attendance.Span{From: e.At})
	}

	a.Attended = true
	a.MarkedAbsent = false
	a.Left = time.Time{}
	a.InRoom = a.InRoom || e.As == attendance.Present
	a.ByPhone = a.ByPhone || e.As == attendance.AttendsByPhone
}

func (a *Attendance) leave(at time.Time) {
	if !a.Attended { // the mark says that the person has been there
		*a = Attendance{Attended: true, InRoom: true, spans: []attendance.Span{{}}}
	}
	if a.Left.IsZero() {
		a.Left, a.spans[len(a.spans)-1].To = at, at
	}
}

// withVisits adds a guest's visits. For a guest who did not check in, they are the periods of attendance. correctedAt is
// when the attendance was last corrected, or zero; earlier visits are limited to the corrected stay.
func (a Attendance) withVisits(visits []Visit, correctedAt time.Time) Attendance {
	for _, v := range visits {
		if v.Entered.IsZero() || !v.Entered.Before(correctedAt) {
			a.Visits = append(a.Visits, v)
		} else if a.InRoom {
			a.Visits = append(a.Visits, v.within(a.spans)...)
		}
	}

	if !a.Arrived.IsZero() || (a.Attended && !correctedAt.IsZero()) {
		return a
	}

	var spans []attendance.Span
	for _, v := range a.Visits {
		if v.Entered.IsZero() {
			continue
		}

		if n := len(spans); n > 0 && !v.Entered.After(spans[n-1].To) {
			spans[n-1].To = v.Left
		} else {
			spans = append(spans, attendance.Span{From: v.Entered, To: v.Left})
		}

		a.Attended = true
		a.InRoom = true
		a.MarkedAbsent = false
		a.Arrived = spans[0].From
		a.Left = v.Left
		a.spans = spans
	}

	return a
}

// TimeToCorrectWrongAgendaItem is the time that the chair has to correct the selection of a wrong agenda item.
// Selecting an item has automatic effects, such as recording that its guests enter and leave. Effects that last less
// than this time are treated as not having happened.
const TimeToCorrectWrongAgendaItem = time.Minute

func (v Visit) start() time.Time {
	if v.Called.IsZero() {
		return v.Entered
	}
	return v.Called
}

func (v Visit) isShort() bool {
	return !v.Left.IsZero() && v.Left.Sub(v.start()) < TimeToCorrectWrongAgendaItem
}

// visitsByGuestInSitting returns a map from each guest to the guest's visits to agenda items in a sitting, oldest
// first. A guest's very short visits are dropped if that guest also has a longer visit.
func visitsByGuestInSitting(state State, s Sitting) map[PersonID][]Visit {
	out := map[PersonID][]Visit{}
	for _, id := range state.Agenda {
		for who, entries := range state.Items[id].Guests {
			visits := visitsToAgendaItem(state.ItemNumber(id), entries, s)
			out[who] = append(out[who], mergeVisits(visits)...)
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
// are outside the sitting.
func visitsToAgendaItem(number string, entries []attendance.PresenceChange, s Sitting) (out []Visit) {
	visit := Visit{ItemNumber: number}
	for _, e := range entries {
		if !s.includes(e.At) {
			continue
		}

		switch e.As {
		case attendance.CalledIntoRoom:
			visit.Called = e.At
		case attendance.Present:
			visit.Entered = e.At
		case attendance.Left:
			visit.Left = e.At
			if !visit.start().IsZero() {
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

// mergeVisits merges visits to one item that are less than TimeToCorrectWrongAgendaItem apart.
func mergeVisits(visits []Visit) (out []Visit) {
	for _, v := range visits {
		if n := len(out) - 1; n >= 0 && !out[n].Left.IsZero() && v.start().Sub(out[n].Left) < TimeToCorrectWrongAgendaItem {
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

// within returns the parts of the visit that fall within the spans.
func (v Visit) within(spans []attendance.Span) (out []Visit) {
	for _, span := range spans {
		part := v
		if span.From.After(v.Entered) {
			part.Entered = span.From
		}
		if !span.To.IsZero() && (v.Left.IsZero() || span.To.Before(v.Left)) {
			part.Left = span.To
		}
		if part.Left.IsZero() || part.Left.After(part.Entered) || part == v {
			out = append(out, part)
		}
	}

	return out
}
