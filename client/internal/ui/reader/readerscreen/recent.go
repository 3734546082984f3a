package readerscreen

import (
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/meeting"
)

// maxRecentDocuments is how many documents of a meeting keep their zoom and their entry in the title's menu.
const maxRecentDocuments = 6

type recentDocument struct {
	layer    meeting.LayerID
	viewport pageview.ViewportState
}

// recentDocuments remembers the zoom and scroll position of the documents that were read last. The zero value is empty.
type recentDocuments struct {
	byMeeting map[string][]recentDocument
}

// save makes a document the most recent one of its meeting.
func (r *recentDocuments) save(meetingID string, layer meeting.LayerID, viewport pageview.ViewportState) {
	if r.byMeeting == nil {
		r.byMeeting = map[string][]recentDocument{}
	}

	all := []recentDocument{{layer, viewport}}
	for _, d := range r.byMeeting[meetingID] {
		if d.layer != layer && len(all) < maxRecentDocuments {
			all = append(all, d)
		}
	}

	r.byMeeting[meetingID] = all
}

// viewport returns the saved viewport of a document, or false if it is not a recent one.
func (r *recentDocuments) viewport(meetingID string, layer meeting.LayerID) (pageview.ViewportState, bool) {
	for _, d := range r.byMeeting[meetingID] {
		if d.layer == layer {
			return d.viewport, true
		}
	}
	return pageview.ViewportState{}, false
}
