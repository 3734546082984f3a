package report

import (
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// guestVisit is one period that a guest attended an item. entered is zero if the guest was called but no entry was
// recorded.
type guestVisit struct {
	item                  meeting.ItemID
	called, entered, left time.Time
}

// mistakeWindow is how long a wrongly selected item may last before it is corrected. Guest entries and exits within it
// did not really happen.
const mistakeWindow = time.Minute

func (v guestVisit) start() time.Time {
	if v.called.IsZero() {
		return v.entered
	}
	return v.called
}

func (v guestVisit) isShort() bool { return !v.left.IsZero() && v.left.Sub(v.start()) < mistakeWindow }

// mergeVisits merges visits to one item that are less than mistakeWindow apart.
func mergeVisits(stays []guestVisit) (out []guestVisit) {
	for _, v := range stays {
		if n := len(out) - 1; n >= 0 && !out[n].left.IsZero() && v.start().Sub(out[n].left) < mistakeWindow {
			if out[n].entered.IsZero() {
				out[n].entered = v.entered
			}
			out[n].left = v.left
			continue
		}
		out = append(out, v)
	}
	return out
}

// visits returns a guest's visits in this sitting, in agenda order. Short visits are dropped if there is a longer one.
func (a Attendance) visits(who meeting.PersonID) (out []guestVisit) {
	for _, id := range a.Meeting.Agenda {
		out = append(out, mergeVisits(a.itemVisits(id, who))...)
	}
	if slices.ContainsFunc(out, func(v guestVisit) bool { return !v.isShort() }) {
		out = slices.DeleteFunc(out, guestVisit.isShort)
	}
	return out
}

func (a Attendance) itemVisits(id meeting.ItemID, who meeting.PersonID) (out []guestVisit) {
	now := guestVisit{item: id}
	for _, m := range a.Meeting.Items[id].Guests[who] {
		if m.At.Before(a.Sitting.Started) || !a.Sitting.Ended.IsZero() && m.At.After(a.Sitting.Ended) {
			continue
		}
		switch m.As {
		case attendance.Called:
			now.called = m.At
		case attendance.Present:
			now.entered = m.At
		case attendance.Left:
			now.left = m.At
			out, now = append(out, now), guestVisit{item: id}
		}
	}
	if !now.called.IsZero() || !now.entered.IsZero() {
		out = append(out, now)
	}
	return out
}

// visitNote describes when a guest entered and left an item, as far as known.
func (a Attendance) visitNote(v guestVisit) string {
	item := "Nội dung " + a.Meeting.Number(v.item)
	switch {
	case v.entered.IsZero():
		return fmt.Sprintf("%s: được mời lúc %s", item, a.formatTime(v.called))
	case v.left.IsZero():
		return fmt.Sprintf("%s: vào %s", item, a.formatTime(v.entered))
	}
	return fmt.Sprintf("%s: vào %s, ra %s", item, a.formatTime(v.entered), a.formatTime(v.left))
}

// withVisits adds a guest's visits to a row. Without a check-in, arrival and departure come from the first and last
// visit.
func (a Attendance) withVisits(line attendanceRow, notes []string, who meeting.PersonID) (attendanceRow, []string) {
	alone := line.arrived == ""
	for _, v := range a.visits(who) {
		notes = append(notes, a.visitNote(v))
		if !alone || v.entered.IsZero() {
			continue
		}
		if line.arrived == "" {
			line.arrived = a.formatTime(v.entered)
		}
		line.left = ""
		if !v.left.IsZero() {
			line.left = a.formatTime(v.left)
		}
	}
	return line, notes
}
