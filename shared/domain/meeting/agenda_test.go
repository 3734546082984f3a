package meeting_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestItemNumbersAfterPublication(t *testing.T) {
	w := newOpenMeeting(t)
	add := func(id, before meeting.ItemID) string {
		w.mustDo(t, secretary, meeting.AddItem{
			ID:      id,
			Before:  before,
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "Thêm"},
		})
		return w.state.ItemNumber(id)
	}

	for _, c := range []struct{ id, before, want string }{
		{"first", "alpha", "0a"}, {"second", "beta", "1a"}, {"third", "second", "1b"}, {"last", "", "4"},
	} {
		if got := add(meeting.ItemID(c.id), meeting.ItemID(c.before)); got != c.want {
			t.Errorf("%s before %q is number %s, want %s", c.id, c.before, got, c.want)
		}
	}

	w.mustDo(t, secretary, meeting.MoveItem{ID: "gamma", Before: "first"})
	if got := w.state.ItemNumber("gamma"); got != "3" {
		t.Errorf("a moved item became %s", got)
	}
	if got := w.state.Agenda[0]; got != "gamma" {
		t.Errorf("first is %s", got)
	}
}

func TestDraftItemNumbersFollowAgendaOrder(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.MoveItem{ID: "gamma", Before: "alpha"})
	w.mustDo(t, secretary, meeting.Publish{})
	for id, want := range map[meeting.ItemID]string{"gamma": "1", "alpha": "2", "beta": "3"} {
		if got := w.state.ItemNumber(id); got != want {
			t.Errorf("%s is number %s, want %s", id, got, want)
		}
	}
}

func TestReporterIsAddedToAudience(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.ChangeItem{
		ID:      "beta",
		Type:    meeting.ItemDecide,
		Details: meeting.ItemDetails{Title: "Beta", Reporter: delegate},
	})

	if !w.state.MaySeeItem(delegate, "beta") {
		t.Error("the reporter of a restricted item does not see it")
	}

	w.mustDo(t, secretary, meeting.ChangeItem{
		ID:      "gamma",
		Type:    meeting.ItemOther,
		Details: meeting.ItemDetails{Title: "Gamma", Reporter: guest},
	})

	if !w.state.MaySeeItem(guest, "gamma") || w.state.Items["gamma"].Details.Title != "Gamma" {
		t.Error("a guest who reports does not see his item, or the others lost its title")
	}
}

func TestTextLimits(t *testing.T) {
	w := newDraftMeeting(t)
	for _, c := range []meeting.Command{
		meeting.Describe{Description: meeting.Description{Title: strings.Repeat("ộ", meeting.MaxTitle+1)}},
		meeting.Describe{Description: meeting.Description{Title: "\u202e\u200b "}},
		meeting.Describe{Description: meeting.Description{Title: "x", Starts: meetingStartTime, Ends: meetingStartTime.Add(-time.Second)}},
		meeting.Describe{Description: meeting.Description{Title: "x", Starts: meetingStartTime.AddDate(500, 0, 0)}},
		meeting.AddItem{ID: "a/b", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "x"}},
		meeting.AddItem{ID: "delta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "x"}, Minutes: meeting.MaxMinutes + 1},
		meeting.AttachDocument{Item: "alpha", Document: "draft", Hash: strings.ToUpper(fakeHash("a")), Name: "x", Pages: 1, Bytes: 1},
		meeting.AttachDocument{Item: "alpha", Document: "draft", Hash: fakeHash("a"), Name: "x", Pages: meeting.MaxPages + 1, Bytes: 1},
		meeting.AttachDocument{Item: "alpha", Document: "draft", Hash: fakeHash("a"), Name: "x", Pages: 1, Bytes: meeting.MaxBytes + 1},
	} {
		if _, err := w.do(secretary, c); refusalCode(err) != meeting.Invalid {
			t.Errorf("%+v: %v", c, err)
		}
	}

	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "  Phie\u0302n   ho\u0323p\n"}})
	if w.state.Title != "Phiên họp" {
		t.Errorf("title %q", w.state.Title)
	}
}

func TestRemovedItemsIDIsNotUsedAgain(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "alpha"})
	if w.state.MaySeeItem(secretary, "alpha") {
		t.Error("a removed item is seen")
	}

	// The removed item's stream still exists, with its documents, so the ID cannot be reused.
	_, err := w.do(secretary, meeting.AddItem{ID: "alpha", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Khác"}})
	if refusalCode(err) != meeting.IDAlreadyUsed {
		t.Errorf("the id was taken again: %v", err)
	}
}

func TestRemovedReporterIsNotAddedToAudience(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: member}) // beta's reporter
	w.mustDo(t, secretary, meeting.SetAudience{ID: "beta", Restricted: true, Audience: []meeting.PersonID{chair}})
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: participants()[3]})
	if w.state.MaySeeItem(member, "beta") {
		t.Error("taking part again opened a restricted item")
	}
}

// The state records which changes were made after the meeting was published.
func TestChangesAfterPublication(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Describe{
		Description: meeting.Description{Title: "Phiên họp", Starts: meetingStartTime, Place: "Phòng A"},
	})
	w.mustDo(t, secretary, meeting.Publish{})
	if w.state.Rescheduled != (meeting.RescheduleRecord{}) || !w.state.Items["alpha"].AddedAt.IsZero() {
		t.Fatalf("a draft has changed: %+v", w.state.Rescheduled)
	}

	w.mustDo(t, secretary, meeting.AddItem{ID: "delta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Delta"}})
	if got := w.state.Items["delta"].AddedAt; !got.Equal(w.now) {
		t.Errorf("added at %v, want %v", got, w.now)
	}

	w.mustDo(t, secretary, meeting.Describe{
		Description: meeting.Description{Title: "Tên khác", Starts: meetingStartTime, Place: "Phòng A"},
	})
	if w.state.Rescheduled != (meeting.RescheduleRecord{}) {
		t.Errorf("another title is another time: %+v", w.state.Rescheduled)
	}

	w.mustDo(t, secretary, meeting.Describe{
		Description: meeting.Description{Title: "Tên khác", Starts: meetingStartTime.Add(time.Hour), Place: "Phòng A"},
	})
	if got := w.state.Rescheduled; !got.At.Equal(w.now) || !got.Starts.Equal(meetingStartTime) || got.Place != "Phòng A" {
		t.Errorf("another time: %+v", got)
	}

	w.mustDo(t, secretary, meeting.Describe{
		Description: meeting.Description{Title: "Tên khác", Starts: meetingStartTime.Add(time.Hour), Place: "Phòng B"},
	})
	if got := w.state.Rescheduled; !got.At.Equal(w.now) || !got.Starts.Equal(meetingStartTime.Add(time.Hour)) {
		t.Errorf("another place: %+v", got)
	}
}

// Sending an identical command twice has no further effect. A command that reuses an existing ID for different content
// must be refused; otherwise the new content would be lost without an error.
func TestReusedIDWithDifferentContentIsRefused(t *testing.T) { // [C11]
	w := newOpenMeeting(t)
	add := func(title string) meeting.Command {
		return meeting.AddItem{ID: "late", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: title}}
	}
	attach := func(content string) meeting.Command {
		return meeting.AttachDocument{Item: "late", Document: "paper", Hash: fakeHash(content), Name: "a.pdf", Pages: 1, Bytes: 9}
	}

	create := func(title string) meeting.Command {
		return meeting.Create{
			Description: meeting.Description{
				Title:  title,
				Starts: w.state.Starts,
				Ends:   w.state.Ends,
				Kind:   w.state.Kind,
				Place:  w.state.Place,
			},
		}
	}

	closed := meeting.AddItem{ID: "late", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Thêm"}, Restricted: true}
	w.mustDo(t, secretary, add("Thêm"))
	w.mustDo(t, secretary, attach("a"))

	for what, c := range map[string]struct{ same, other meeting.Command }{
		"item":            {add("Thêm"), add("Việc khác")},
		"restricted item": {add("Thêm"), closed},
		"document":        {attach("a"), attach("b")},
		"meeting":         {create(w.state.Title), create("Phiên khác")},
	} {
		if events, err := w.do(secretary, c.same); len(events) > 0 || err != nil {
			t.Errorf("the same %s again: %d events, %v", what, len(events), err)
		}
		if _, err := w.do(secretary, c.other); refusalCode(err) != meeting.IDAlreadyUsed {
			t.Errorf("another %s under a used id: %v", what, err)
		}
	}
}
