package documents

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

type harness = desktest.Harness[*Section]

// suite shows the documents Section alone on a page, without the meeting editor that normally contains it.
var suite = desktest.Suite[*Section](func(f *desktest.Fake) (*Section, *pane.Host) {
	m := meetingedit.New(pane.NewHost(f, f, nil), "m", f, f.MeetingEditorView)
	m.SelectedItemID = "i1"
	d := New(
		m,
		Services{MeetingAdmin: f, Reader: f, RoomAdmin: f, Library: &f.Library},
		Options{FilePicker: filepicker.New(m.Host, desktest.DialogWithTwoFiles), OnSelectItem: func(id meeting.ItemID) {
			m.SelectedItemID = id
			m.Host.Refresh()
		}},
	)

	base := pane.NewSpaceFillingComponent()
	m.Host.Stack = pane.NewStack(base.Object())
	m.Host.Refresh = func() {
		m.Reload()
		d.UpdateUploads()
		i, _ := m.FindItem(m.SelectedItemID)
		rows := d.Rows(i)

		base.RebuildIfChanged([]any{rows, d.ItemModel(i.ID), d.TotalProgressRow() != nil}, func() fyne.CanvasObject {
			list := table.New(table.Column{Width: 200, Stretch: 1}, table.Column{Width: 200}, table.Column{Width: 100})
			list.SetRows(rows)
			return pane.FormLayout(
				"",
				func() {},
				d.TotalProgressRow(),
				slices.Concat(d.BuildItemNotices(i.ID), buttonsFor(d.AddMenu(i)), []fyne.CanvasObject{list})...,
			)
		})

		m.Host.Stack.Refresh()
	}

	m.Host.Refresh()
	return d, m.Host
})

// firstVersionOfB returns the command that brings back the first version of the sample document "b".
func firstVersionOfB() meeting.ReplaceDocument {
	doc, _ := desktest.FakeWithDraftMeeting().FindDocument("m", "i2", "b")
	v := doc.Versions[0]
	return meeting.ReplaceDocument{Item: "i2", Document: "b", Hash: v.Hash, Name: v.Name, Pages: v.Pages}
}

func buttonsFor(menu []widget.MenuItem) (out []fyne.CanvasObject) {
	for _, item := range menu {
		out = append(out, widget.NewButton(item.Label, widget.ButtonTinted, item.Run))
	}
	return out
}

// openDocument shows the details of a document, and its whole menu as buttons.
func (d *Section) openDocument(item meeting.ItemID, id meeting.DocumentID) {
	d.host.Push(func() (any, bool) { return d.DocumentModel(item, id) }, func() fyne.CanvasObject {
		return pane.FormLayout("", d.host.Back, nil, append(d.BuildDocument(item, id), buttonsFor(d.Menu(item, id)[2:])...)...)
	})
}
