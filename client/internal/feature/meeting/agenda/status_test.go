package agenda

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
)

// The device may still try to download the same file for another place, such as the library.
func TestDownloadCounterOmitsABlockedFile(t *testing.T) { // [A23]
	recalled := meeting.Handling{Watermark: true, Recall: meeting.RecallNow}
	state := meeting.State{Contents: map[meeting.ItemID]meeting.Content{"i": {Documents: []meeting.Document{
		{Versions: []meeting.Version{{Number: 1, Hash: "blocked"}}, Handling: recalled},
		{Versions: []meeting.Version{{Number: 1, Hash: "plain"}}},
	}}}}
	c := MeetingContext{ID: "m", State: state, View: session.View{
		Meetings:               map[string]meeting.State{"m": state},
		DownloadProgressByHash: map[string]session.DownloadProgress{"blocked": {TotalPages: 2}},
	}}
	if got := c.Status().TotalDocuments; got != 1 {
		t.Errorf("%d documents are counted, want 1", got)
	}
}
