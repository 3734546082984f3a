package readerscreen

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/meeting"
)

// maxRecentDocuments is how many documents of a meeting keep their zoom and their entry in the title's menu.
const maxRecentDocuments = 6

type recentDocument struct {
	layer    meeting.LayerID
	viewport pageview.ViewportState
}

// saveViewport remembers the zoom and scroll position of the document in the page view.
func (r *Page) saveViewport() {
	if r.shownLayer.Document == "" {
		return
	}
	if r.recentByMeeting == nil {
		r.recentByMeeting = map[string][]recentDocument{}
	}

	all := []recentDocument{{r.shownLayer, r.pageView.Viewport()}}
	for _, d := range r.recentByMeeting[r.meetingID] {
		if d.layer != r.shownLayer && len(all) < maxRecentDocuments {
			all = append(all, d)
		}
	}

	r.recentByMeeting[r.meetingID] = all
	r.shownLayer = meeting.LayerID{}
}

func (r *Page) savedViewport(layer meeting.LayerID) (pageview.ViewportState, bool) {
	for _, d := range r.recentByMeeting[r.meetingID] {
		if d.layer == layer {
			return d.viewport, true
		}
	}
	return pageview.ViewportState{}, false
}

// documentsMenu lists the documents of an item, and those of other items that the user has read recently.
func (r *Page) documentsMenu(item meeting.ItemID) (items []widget.MenuItem) {
	for _, i := range r.Agenda.Meeting(r.meetingID).Items {
		for _, d := range i.Documents {
			if _, isRecent := r.savedViewport(meeting.LayerID{Item: i.ID, Document: d.ID}); d.IsWithdrawn() || i.ID != item && !isRecent {
				continue
			}

			entry := widget.MenuItem{Icon: icons.FileText, Label: d.Title, Run: func() { r.OpenDocument(r.meetingID, d) }}
			if i.ID != item {
				entry.Label = display.JoinWithDots(display.ItemLabel(i.Number), d.Title)
			}

			if d.ID == r.readerView.Document.ID {
				entry.Icon = icons.Check
				entry.Run = func() {}
			} else if d.PresentedPage > 0 {
				entry.Icon = icons.Presentation
			}

			items = append(items, entry)
		}
	}

	return items
}

// nextDocument returns the item's document to which the last page leads. Its ID is "" on other pages, and if there is none.
func (r *Page) nextDocument() agenda.DocumentRow {
	v := r.readerView
	isAfter := false
	if _, last := r.pageView.FacingPages(); v.HasNextPage && (r.pageView.Page() != v.Page || last < v.PageCount) {
		return agenda.DocumentRow{}
	}

	for _, d := range v.ItemRow.Documents {
		if isAfter && !d.IsWithdrawn() {
			return d
		}
		isAfter = isAfter || d.ID == v.Document.ID
	}

	return agenda.DocumentRow{}
}

// openNextDocument opens the first page of nextDocument, for everybody if the user presents.
func (r *Page) openNextDocument() {
	d := r.nextDocument()
	presents := r.readerView.CanTurnPageForAll
	err := r.Reader.OpenDocument(r.meetingID, d.Item, d.ID, 0, 1)
	if err == nil && presents {
		err = r.Reader.PresentCurrentPage(r.meetingID)
	}
	r.Shell.ShowCommandResult(err)
}
