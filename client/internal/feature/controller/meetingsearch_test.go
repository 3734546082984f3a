//go:build !js

package controller

import (
	"reflect"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// findMeetingsAndWait searches all meetings and returns the final results.
func (d *testDevice) findMeetingsAndWait(filter reader.MeetingFilter, phrase string) reader.MeetingSearchView {
	d.t.Helper()
	d.mustSucceed(d.Reader.FindMeetings(filter, phrase))
	d.waitFor("the search for "+phrase, func() bool { return !d.Reader.MeetingSearchResults().IsSearching })
	return d.Reader.MeetingSearchResults()
}

func TestMeetingSearchMatchesOffline(t *testing.T) { // [H24a]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 12)
	secretary.mustSucceed(secretary.Device.Submit(
		m.id,
		meeting.ChangeItem{
			ID:      m.item,
			Type:    meeting.ItemReport,
			Details: meeting.ItemDetails{Title: "Báo cáo kinh tế - xã hội", Unit: "Sở Tài chính"},
		},
	))
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the document", func() bool {
		v := d.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 1
	})
	row := d.Agenda.Meeting(m.id).Items[0].Documents[0]
	d.waitFor("its texts", func() bool { return d.countPagesWithCachedText(m, row) == row.PageCount })
	title := d.Agenda.Meeting(m.id).Title

	asked := []string{"bao cao 7", "báo cáo", "bao cao", "báo cao 07", title, "không có ở đâu"}
	online := map[string][]protocol.MeetingMatch{}
	for _, typed := range asked {
		v := d.findMeetingsAndWait(reader.MeetingFilter{}, typed)
		if v.SearchedCacheOnly || v.ErrorCode != "" || v.HasMore || v.Phrase != typed {
			t.Errorf("%q: %+v", typed, v)
		}
		online[typed] = v.Meetings
	}

	got := online["bao cao 7"]
	if len(got) != 1 || got[0].Pages != 1 || got[0].Hits[0].Page != 7 || len(online[title]) != 1 || len(online["không có ở đâu"]) != 0 {
		t.Errorf("found %+v", online)
	}
	if v := d.findMeetingsAndWait(reader.MeetingFilter{Year: 1999}, title); len(v.Meetings) != 0 {
		t.Errorf("in another year: %+v", v.Meetings)
	}

	units := func(when string) {
		for unit, want := range map[string]int{"Sở Tài chính": 1, "Sở Y tế": 0} {
			v := d.findMeetingsAndWait(reader.MeetingFilter{Unit: unit}, "")
			if len(v.Meetings) != want || !v.IsActive() || v.ErrorCode != "" {
				t.Errorf("%s: of %s: %+v", when, unit, v)
			}
		}
	}

	units("online")
	if device.ErrorCode(d.Reader.FindMeetings(reader.MeetingFilter{}, "-")) != protocol.CodeInvalid ||
		d.Reader.FindMeetings(reader.MeetingFilter{}, "") != nil ||
		d.Reader.MeetingSearchResults().Phrase != "" {
		t.Error("the search does not end")
	}

	d.Device.Close()
	r.Stop()
	d = startDevice(t, dir)
	d.waitFor("offline", func() bool { return d.Agenda.Meetings().Status.ConnState == session.ConnOffline })
	units("offline")

	for _, typed := range asked {
		v := d.findMeetingsAndWait(reader.MeetingFilter{}, typed)
		if !v.SearchedCacheOnly || v.ErrorCode != "" || len(v.Meetings) != len(online[typed]) {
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

// Results disappear when an item is restricted or the user is removed from the meeting.
func TestMeetingSearchHidesResultsAfterAccessIsRevoked(t *testing.T) { // [H24a]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 3)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the document", func() bool {
		v := d.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 1
	})
	if v := d.findMeetingsAndWait(reader.MeetingFilter{}, "báo cáo kinh tế"); len(v.Meetings) != 1 {
		t.Fatalf("found %+v", v)
	}

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetAudience{
		ID:         m.item,
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Chair},
	}))

	d.waitFor("the place is gone", func() bool { return len(d.Reader.MeetingSearchResults().Meetings) == 0 })
	if v := d.findMeetingsAndWait(reader.MeetingFilter{}, d.Agenda.Meeting(m.id).Title); len(v.Meetings) != 1 {
		t.Fatalf("by its title: %+v", v)
	}

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.RemoveParticipant{Person: servertest.Delegate}))
	d.waitFor("the meeting is gone", func() bool { return len(d.Reader.MeetingSearchResults().Meetings) == 0 })
}

func TestSearchFindsPollsOnlineAndOffline(t *testing.T) { // [H24a]
	r := servertest.New(t)
	id, secretary, _, d := sendConsultation(t, r)
	d.waitForConsultation(id, "the document", func(v consultations.View) bool { return len(v.Documents) == 1 })
	doc := d.Device.SessionView().Meetings[id].Contents[meeting.ConsultationItem].Documents[0]
	d.waitFor("its text", func() bool {
		ref := session.DocumentRef{Meeting: id, Item: meeting.ConsultationItem, Hash: doc.LatestVersion().Hash}
		_, ok := d.Device.CurrentLogin().Session.Documents.CachedPageText(ref, 2)
		return ok
	})

	check := func(offline bool) {
		for phrase, in := range map[string]string{"thien tai": protocol.HitInMeeting, "350 triệu": protocol.HitInPoll,
			doc.Title: protocol.HitInDocument, "Tờ trình 2": protocol.HitInPage} {
			v := d.findMeetingsAndWait(reader.MeetingFilter{}, phrase)
			if v.SearchedCacheOnly != offline || len(v.Meetings) != 1 || !v.Meetings[0].IsPoll() || v.Meetings[0].Hits[0].In != in {
				t.Errorf("%q: %+v", phrase, v)
			}
		}
	}

	check(false)
	r.Stop()
	check(true)
	d.findMeetingsAndWait(reader.MeetingFilter{}, doc.Title)
	r.Start()
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.SetDocumentHandling{
		Item:     meeting.ConsultationItem,
		Document: doc.ID,
		Handling: meeting.Handling{Recall: meeting.RecallNow},
	}))

	d.waitFor("the recall to remove the result", func() bool { return len(d.Reader.MeetingSearchResults().Meetings) == 0 })
	r.Stop()
	if v := d.findMeetingsAndWait(reader.MeetingFilter{}, doc.Title); len(v.Meetings) != 0 {
		t.Errorf("the recalled document is found offline: %+v", v)
	}
}
