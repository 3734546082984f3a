package readerscreen

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// documentMenu lists the documents to which the user can switch.
type documentMenu struct {
	*readerCore
	env    shell.Env
	recent *recentDocuments
}

// items lists the documents of an item, and those of other items that the user has read recently.
func (m *documentMenu) items(item meeting.ItemID) (items []widget.MenuItem) {
	for _, i := range m.env.Agenda.Meeting(m.meetingID).Items {
		for _, d := range i.Documents {
			_, isRecent := m.recent.viewport(m.meetingID, meeting.LayerID{Item: i.ID, Document: d.ID})
			if !d.File.Allows(meeting.FormEntry) || (i.ID != item && !isRecent) {
				continue
			}

			open := func() { m.env.Shell.Go(route.Document{Meeting: m.meetingID, Row: d}) }
			entry := widget.MenuItem{Icon: icons.FileText, Label: d.Title, Run: open}
			if i.ID != item {
				entry.Label = display.JoinWithDots(display.ItemLabel(i.Number), d.Title)
			}

			if d.ID == m.position.current().Document.ID {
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
