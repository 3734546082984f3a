package documents

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func (d *Section) mayTransfer(doc agenda.DocumentRow) bool {
	v := d.meeting.View
	return v.CanEdit && v.Phase == meeting.Draft && doc.File.Allows(meeting.FormExact) && len(v.Items) > 1
}

// chooseOtherItem opens the list of the items to which a document can be moved.
func (d *Section) chooseOtherItem(from meeting.ItemID, doc agenda.DocumentRow) {
	source, _ := d.meeting.FindItem(from)
	before := meeting.DocumentID(sortable.PositionOf(documentListNodes(source.Documents), string(doc.ID)).BeforeID)
	move := func(from, to meeting.ItemID, before meeting.DocumentID) func() error {
		return func() error {
			return d.meeting.Submit(meeting.MoveDocument{Item: from, Document: doc.ID, To: to, Before: before})
		}
	}

	objects := []fyne.CanvasObject{widget.NewText(doc.Title, widget.StyleStrong)}
	for _, i := range d.meeting.View.Items {
		if i.ID == from || !i.CanReadDocuments {
			continue
		}

		data := widget.CardData{Badge: widget.Badge{Text: i.Number}, Title: display.ItemTitle(i), ClampsTitle: true}
		if source.Restricted {
			data.Subtitle = i18n.T("desk.move_widens")
		}

		objects = append(objects, widget.NewCard(data, func() {
			d.host.Back()
			d.meeting.ShowCommandResult(d.meeting.Do(meetingedit.UndoStep{
				Description: i18n.T("desk.did_document_transfer", doc.Title, i.Number),
				Undo:        move(i.ID, from, before),
				Redo:        move(from, i.ID, ""),
			}))
		}))
	}

	d.host.Push(&pane.Page{IsPanel: true, Object: pane.FormLayout(i18n.T("desk.move_document"), d.host.Back, nil, objects...)})
}
