//go:build !js

package controller

import (
	"reflect"
	"testing"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// finds looks in all meetings, and gives what was found when that is over.
func (d *tester) finds(in reading.Among, typed string) reading.MeetingsFound {
	d.t.Helper()
	d.ok(d.FindMeetings(in, typed))
	d.until("the search for "+typed, func() bool { return !d.MeetingsFound().Busy })
	return d.MeetingsFound()
}

// In all meetings, too, the device finds without the server what it found with it.
func TestFindingWithAndWithoutTheServer(t *testing.T) { // [H24a]
	r := servertest.New(t)
	desk := start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 12)
	desk.ok(desk.SetItem(m.id, m.item, preparing.ItemForm{Title: "Báo cáo kinh tế - xã hội", Kind: meeting.ItemReport, Unit: "Sở Tài chính"}))
	dir := t.TempDir()
	d := start(t, dir)
	d.enter(r, servertest.Delegate, false)
	d.OpenMeeting(m.id)
	d.until("the document", func() bool { v := d.Meeting(m.id); return len(v.Items) == 1 && len(v.Items[0].Documents) == 1 })
	row := d.Meeting(m.id).Items[0].Documents[0]
	d.until("its texts", func() bool { return d.texts(m, row) == row.Pages })
	title := d.Meeting(m.id).Title
	asked := []string{"bao cao 7", "báo cáo", "bao cao", title, "không có ở đâu"}
	online := map[string][]protocol.MeetingMatch{}
	for _, typed := range asked {
		v := d.finds(reading.Among{}, typed)
		if v.Kept || v.Code != "" || v.More || v.Typed != typed {
			t.Errorf("%q: %+v", typed, v)
		}
		online[typed] = v.Meetings
	}
	if got := online["bao cao 7"]; len(got) != 1 || got[0].Pages != 1 || got[0].Hits[0].Page != 7 || len(online[title]) != 1 || len(online["không có ở đâu"]) != 0 {
		t.Errorf("found %+v", online)
	}
	if v := d.finds(reading.Among{Year: 1999}, title); len(v.Meetings) != 0 {
		t.Errorf("in another year: %+v", v.Meetings)
	}
	units := func(when string) {
		for unit, want := range map[string]int{"Sở Tài chính": 1, "Sở Y tế": 0} {
			if v := d.finds(reading.Among{Unit: unit}, ""); len(v.Meetings) != want || !v.On() || v.Code != "" {
				t.Errorf("%s: of %s: %+v", when, unit, v)
			}
		}
	}
	units("online")
	if d.FindMeetings(reading.Among{}, "-") != protocol.CodeInvalid || d.FindMeetings(reading.Among{}, "") != "" || d.MeetingsFound().Typed != "" {
		t.Error("the search does not end")
	}
	d.Close()
	r.Stop()
	d = start(t, dir)
	d.until("offline", func() bool { return d.Meetings().Status.Link == session.Offline })
	units("offline")
	for _, typed := range asked {
		v := d.finds(reading.Among{}, typed)
		if !v.Kept || v.Code != "" || len(v.Meetings) != len(online[typed]) {
			t.Errorf("%q offline: %+v", typed, v)
			continue
		}
		for i, was := range online[typed] {
			if now := v.Meetings[i]; now.Pages != was.Pages || !reflect.DeepEqual(now.Hits, was.Hits) {
				t.Errorf("%q offline:\n%+v\nonline:\n%+v", typed, now, was)
			}
		}
	}
}

// What is closed to a person goes from what he has found, and so does a meeting he is taken off.
func TestWhatIsFoundStaysForItsPerson(t *testing.T) { // [H24a]
	r := servertest.New(t)
	desk, d := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 3)
	d.enter(r, servertest.Delegate, false)
	d.OpenMeeting(m.id)
	d.until("the document", func() bool { v := d.Meeting(m.id); return len(v.Items) == 1 && len(v.Items[0].Documents) == 1 })
	if v := d.finds(reading.Among{}, "báo cáo kinh tế"); len(v.Meetings) != 1 {
		t.Fatalf("found %+v", v)
	}
	desk.ok(desk.SetAudience(m.id, m.item, true, []meeting.PersonID{servertest.Chair}, false))
	d.until("the place is gone", func() bool { return len(d.MeetingsFound().Meetings) == 0 })
	if v := d.finds(reading.Among{}, d.Meeting(m.id).Title); len(v.Meetings) != 1 {
		t.Fatalf("by its title: %+v", v)
	}
	desk.ok(desk.RemoveParticipant(m.id, servertest.Delegate))
	d.until("the meeting is gone", func() bool { return len(d.MeetingsFound().Meetings) == 0 })
}
