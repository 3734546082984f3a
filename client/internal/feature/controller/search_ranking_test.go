//go:build !js

package controller

import (
	"fmt"
	"reflect"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// restartOffline closes the device, stops the room, and starts the device again.
func restartOffline(t *testing.T, d *testDevice, r *servertest.Room, dir string) *testDevice {
	t.Helper()
	d.Device.Close()
	r.Stop()
	d = startDevice(t, dir)
	d.waitFor("offline", func() bool { return d.Agenda.Meetings().Status.ConnState == session.ConnOffline })
	return d
}

// Both kinds of hits need more than one response. The near misses come earlier on the agenda and in a later meeting.
func TestExactMatchesComeBeforeNearMisses(t *testing.T) { // [H23] [H24a]
	const pages = protocol.MaxHits + 5
	r := servertest.New(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Secretary, false)

	meetings := []testMeeting{openTestMeeting(d, 1), openTestMeeting(d, 1), openTestMeeting(d, 1)}
	for _, m := range meetings {
		attachDocument(d, m, "Cấp 1.250 tỷ", pages)
	}

	m := meetings[1]
	attachDocument(d, m, "Cấp 1250 tỷ", pages)
	d.Device.OpenMeeting(m.id)

	for _, row := range d.Agenda.Meeting(m.id).Items[0].Documents {
		d.waitFor("the texts of "+row.Title, func() bool { return d.countPagesWithCachedText(m, row) == row.PageCount })
	}

	check := func(d *testDevice) []protocol.MeetingHit {
		v := d.searchAndWait(m.id, reader.SearchScope{}, "1250")
		if len(v.Groups) != 2 || v.HitCount != 2*pages {
			t.Fatalf("%d groups, %d hits", len(v.Groups), v.HitCount)
		}

		for i, h := range v.Hits() {
			want := fmt.Sprint(map[bool]string{false: "Cấp 1250 tỷ", true: "Cấp 1.250 tỷ"}[i >= pages], i >= pages, i%pages+1)
			if got := fmt.Sprint(h.Match, h.Fit == text.NearFit, h.Position.Place.Page); got != want || len(h.LineRectangles) != 1 {
				t.Fatalf("hit %d is %s, want %s", i, got, want)
			}
		}

		all := d.findMeetingsAndWait(reader.MeetingFilter{}, "1250").Meetings
		if len(all) != 3 ||
			all[0].Meeting.ID != m.id ||
			all[0].Hits[0].Fit != text.ExactFit ||
			all[0].Pages != 2*pages ||
			all[1].Hits[0].Fit != text.NearFit ||
			all[2].Hits[0].Fit != text.NearFit {
			t.Fatalf("meetings: %+v", all)
		}

		return all[0].Hits
	}

	if v := d.searchAndWait(m.id, reader.SearchScope{}, "ty cap"); v.HitCount != 2*pages {
		t.Errorf("%d hits of words in another order", v.HitCount)
	}

	online := check(d)
	d = restartOffline(t, d, r, dir)
	d.Device.OpenMeeting(m.id)
	if offline := check(d); !reflect.DeepEqual(offline, online) {
		t.Errorf("offline:\n%+v\nonline:\n%+v", offline, online)
	}
}

func TestOnlyTheAuthorFindsAPrivateNote(t *testing.T) { // [H23] [H24a]
	r := servertest.New(t)
	dir := t.TempDir()
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, dir)
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 3)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the document", func() bool {
		v := d.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 1
	})
	doc := d.Agenda.Meeting(m.id).Items[0].Documents[0]
	at, _ := ink.Box{MinX: 50, MinY: 50, MaxX: 200, MaxY: 80}.Pack()

	d.mustSucceed(
		d.Annotations.AddStroke(
			m.id,
			annotations.StrokeDestination{Layer: meeting.LayerID{Item: m.item, Document: doc.ID}, Page: 2, Version: 1},
			ink.Stroke{ID: annotations.NewStrokeID(), Tool: ink.Note, Ink: at, Text: "Hỏi lại ngân sách"},
		),
	)

	want := []protocol.MeetingHit{
		{
			In:       protocol.HitInNote,
			Item:     string(m.item),
			Number:   "1",
			Title:    doc.Title,
			Document: string(doc.ID),
			Version:  1,
			Page:     2,
			Excerpt:  protocol.Excerpt{Before: "Hỏi lại", Match: "ngân sách", Fit: text.NearFit},
		},
	}

	find := func(d *testDevice) (inMeeting, acrossMeetings []protocol.MeetingHit) {
		for _, found := range d.findMeetingsAndWait(reader.MeetingFilter{}, "ngân sach").Meetings {
			acrossMeetings = append(acrossMeetings, found.Hits...)
		}
		return d.searchAndWait(m.id, reader.SearchScope{}, "ngân sach").Own, acrossMeetings
	}

	d.waitFor("the note", func() bool {
		a, b := find(d)
		return reflect.DeepEqual(a, want) && reflect.DeepEqual(b, want)
	})
	if a, b := find(secretary); len(a)+len(b) > 0 {
		t.Errorf("the secretary finds %+v and %+v", a, b)
	}

	d.waitFor("the acknowledgement", func() bool { return d.Annotations.Ink(m.id).PendingCommandCount == 0 })
	d = restartOffline(t, d, r, dir)
	d.Device.OpenMeeting(m.id)
	if a, b := find(d); !reflect.DeepEqual(a, want) || !reflect.DeepEqual(b, want) {
		t.Errorf("offline: %+v and %+v", a, b)
	}
}
