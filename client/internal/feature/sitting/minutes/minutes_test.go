//go:build !js

package minutes

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// meetingInSitting returns a meeting in which the member "ngan" has the floor on the first of two items.
func meetingInSitting(t *testing.T) *agendatest.Meeting {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.AddItem("2", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("tuong", meeting.GiveFloor{Item: "1", To: "ngan"})
	return m
}

func TestNoteUsesTimeOfFirstKeystroke(t *testing.T) {
	m := meetingInSitting(t)
	d := devicetest.New(t, m.View("van"), agendatest.CommandTime.Add(time.Minute))
	c := New(d)

	v := c.NotesView("m", "", 10)
	if !v.CanTakeNotes || v.Target.ID != "1" || !v.Target.Running || v.Speaker != "Ngân" || !v.TypingSince.IsZero() {
		t.Errorf("before anything is written: %+v", v)
	}

	c.UpdateNoteDraft("m", "", "Đ")
	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Running})
	later := New(devicetest.New(t, m.View("van"), agendatest.CommandTime.Add(time.Hour)))
	later.draftsByMeeting = c.draftsByMeeting
	if v := later.NotesView("m", "", 10); v.Target.ID != "1" || !v.TypingSince.Equal(agendatest.CommandTime.Add(time.Minute)) {
		t.Errorf("while the next item runs: %+v", v)
	}
	if err := later.TakeNote("m", "", "Đồng ý"); err != nil {
		t.Fatal(err)
	}
	if v := later.NotesView("m", "", 10); v.Target.ID != "2" || !v.TypingSince.IsZero() {
		t.Errorf("the next one: %+v", v)
	}

	if v := later.NotesView("m", "1", 10); v.Target.ID != "1" || v.Target.Running {
		t.Errorf("on the one that has ended: %+v", v)
	}
}

func TestOnlySecretariesHaveNotes(t *testing.T) {
	m := meetingInSitting(t)
	for n, item := range []meeting.ItemID{"", "1", "2", "1"} {
		m.MustExecute("van", meeting.TakeNote{
			Item: item,
			Note: []meeting.TakeNote{{Note: "a"}, {Note: "b"}, {Note: "c"}, {Note: "d"}}[n].Note,
			At:   agendatest.CommandTime.Add(time.Duration(n-9) * time.Minute),
			Text: "Ghi",
		})
	}

	order := func(who meeting.PersonID, of meeting.ItemID, limit int) (out string, total int) {
		v := buildView(meetingContext{agenda.NewMeetingContext(m.View(who), "m", agendatest.CommandTime)}, of, limit, noteDraft{})
		for _, r := range v.Rows {
			out += string(r.ID)
		}
		return out, v.Total
	}

	for _, c := range []struct {
		who  meeting.PersonID
		of   meeting.ItemID
		most int
		want string
		all  int
	}{{"van", "", 10, "dcba", 4}, {"van", "", 2, "dc", 4}, {"van", "1", 10, "db", 2}, {"tuong", "", 10, "", 0}} {
		if got, all := order(c.who, c.of, c.most); got != c.want || all != c.all {
			t.Errorf("%s, of %q: %s of %d", c.who, c.of, got, all)
		}
	}
}

func TestCorrectionsShowAttendanceAndSpeakers(t *testing.T) {
	m := meetingInSitting(t)
	m.MustExecute("van", meeting.TakeNote{Item: "1", Note: "n1", Text: "Đồng ý"})
	m.MustExecute("van", meeting.CorrectSpeaker{Item: "1", Note: "n1", Speaker: "tuong", Reason: "Ghi nhầm"})
	m.MustExecute("van", meeting.CorrectAttendance{Sitting: 1, Person: "ngan", As: attendance.AttendsByPhone, Reason: "Dự từ xa"})

	v := New(devicetest.New(t, m.View("van"), agendatest.CommandTime)).Corrections("m", 1)
	if len(v.Notes) != 1 || v.Notes[0].SpeakerID != "tuong" || v.Notes[0].Correction.Reason != "Ghi nhầm" {
		t.Errorf("notes = %+v", v.Notes)
	}

	got := map[meeting.PersonID]Attendee{}
	for _, a := range v.Attendees {
		got[a.ID] = a
	}

	if got["tuong"].As != attendance.Present || got["ngan"].As != attendance.AttendsByPhone || got["ngan"].Correction.Reason != "Dự từ xa" {
		t.Errorf("attendees = %+v", v.Attendees)
	}
	if v := New(devicetest.New(t, m.View("ngan"), agendatest.CommandTime)).Corrections("m", 1); len(v.Attendees)+len(v.Notes) > 0 {
		t.Errorf("a member sees %+v", v)
	}
}
