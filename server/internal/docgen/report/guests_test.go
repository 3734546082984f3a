package report

import (
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// The chair left the item by mistake and returned within seconds, so the guest never left.
func TestMistakenItemChangeDoesNotSplitVisit(t *testing.T) {
	a := sampleAttendance()
	at := func(m, s int) time.Time {
		return a.Sitting.Started.Add(time.Duration(m)*time.Minute + time.Duration(s)*time.Second)
	}
	mark := func(as attendance.Presence, t time.Time) attendance.Entry { return attendance.Entry{As: as, At: t} }
	first, second := a.Meeting.Items["a"], a.Meeting.Items["b"]
	first.Guests = attendance.Register{
		"moi": {mark(attendance.Called, at(1, 0)), mark(attendance.Present, at(3, 0)), mark(attendance.Left, at(20, 0)), mark(attendance.Present, at(20, 8)), mark(attendance.Left, at(40, 0)), mark(attendance.Present, at(50, 0))},
		"cho": {mark(attendance.Called, at(1, 0)), mark(attendance.Left, at(20, 0)), mark(attendance.Called, at(20, 8)), mark(attendance.Present, at(22, 0))},
	}
	second.Guests = attendance.Register{"moi": {mark(attendance.Present, at(20, 0)), mark(attendance.Left, at(20, 8))}}
	a.Meeting.Items = map[meeting.ItemID]meeting.AgendaItem{"a": first, "b": second}
	if got := a.visits("moi"); len(got) != 2 || !got[0].entered.Equal(at(3, 0)) || !got[0].left.Equal(at(40, 0)) || !got[1].entered.Equal(at(50, 0)) {
		t.Errorf("%+v", got)
	}
	if got := a.visits("cho"); len(got) != 1 || !got[0].called.Equal(at(1, 0)) || !got[0].entered.Equal(at(22, 0)) || !got[0].left.IsZero() {
		t.Errorf("%+v", got)
	}
}
