package documents

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// maxListedLibraryDocuments limits the documents that the picker lists at once. The others are found by searching.
const maxListedLibraryDocuments = 50

// libraryChoice is a document in the library picker.
type libraryChoice struct {
	Source          library.Source
	Title, Location string
	IsLimited       bool // not everyone may read it
}

// openLibraryPicker lets the user add a document of the library to an item.
func (d *Section) openLibraryPicker(item agenda.ItemRow) {
	d.env.Library.Open()
	var choices []libraryChoice
	query := input.NewSearchField("library.find_document")
	query.OnChanged = func(string) { d.host.Refresh() }

	d.host.Push(&pane.Page{
		IsPanel: true,
		Load: func() (any, bool) {
			choices = d.libraryChoices(query.Text())
			return choices, true
		},
		Build: func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{query}
			for _, c := range choices[:min(len(choices), maxListedLibraryDocuments)] {
				badge := widget.Badge{Icon: icons.FileText}
				if c.IsLimited {
					badge.Icon = icons.Lock
				}
				objects = append(objects, widget.NewCard(widget.CardData{
					Badge:    badge,
					Title:    c.Title,
					Subtitle: c.Location,
					Compact:  true,
				}, func() { d.attachFromLibrary(c, item.ID) }))
			}

			if len(choices) == 0 {
				objects = append(objects, widget.NewText(i18n.T("agenda.no_documents"), widget.StyleSecondary))
			} else if len(choices) > maxListedLibraryDocuments {
				objects = append(objects, widget.NewText(i18n.T("library.more_documents"), widget.StyleSecondary))
			}

			return pane.FormLayout(i18n.T("library.attach"), d.host.Back, nil, objects...)
		},
	})
}

// libraryChoices lists the documents whose title or folder contains the phrase.
func (d *Section) libraryChoices(phrase string) (out []libraryChoice) {
	phrase = text.FoldedForm(phrase)
	shared, private := d.env.Library.Shelves()
	for _, s := range []library.Shelf{shared, private} {
		for _, f := range s.Folders {
			for _, doc := range f.Documents {
				if strings.Contains(text.FoldedForm(doc.Title+" "+s.Path(f)), phrase) {
					out = append(out, libraryChoice{
						Source:    library.Source{Place: library.Place{MeetingID: s.ID, Item: f.ID}, Document: doc.ID},
						Title:     doc.Title,
						Location:  i18n.JoinWithDots(display.ShelfTitle(s.IsPrivate), s.Path(f)),
						IsLimited: s.IsPrivate || f.Audience.Restricted,
					})
				}
			}
		}
	}

	return out
}

func (d *Section) attachFromLibrary(c libraryChoice, item meeting.ItemID) {
	to := library.Place{MeetingID: d.meeting.ID, Item: item}
	var id meeting.DocumentID
	attach := func() (err error) {
		id, err = d.env.Library.Copy(c.Source, to)
		return err
	}

	display.ConfirmExposure(d.env.Library.Exposure(c.Source, to), d.host.Confirm, func() {
		err := attach()
		if err == nil {
			d.meeting.RecordUndoStep(meetingedit.UndoStep{
				Description: i18n.N("desk.did_documents", 1),
				Redo:        attach,
				Undo:        func() error { return d.meeting.Submit(meeting.RemoveDocument{Item: item, Document: id}) },
			})
		}
		d.host.Back()
		d.meeting.ShowCommandResult(err)
	})
}
