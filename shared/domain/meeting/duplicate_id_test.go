package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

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
		return meeting.Create{Description: meeting.Description{Title: title, Starts: w.state.Starts, Ends: w.state.Ends, Kind: w.state.Kind, Place: w.state.Place}}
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
