package documents

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
)

type harness = desktest.Harness[*Section]

// suite shows the documents Section alone on a page, without the meeting editor that normally contains it.
var suite = desktest.Suite[*Section](func(f *desktest.Fake) (*Section, *pane.Host) {
	m := meetingedit.New(pane.NewHost(f, f, nil), "m", f, f.MeetingEditorView)
	m.SelectedItemID = "i1"
	d := New(m, Services{MeetingAdmin: f, Reader: f, RoomAdmin: f, Library: &f.Library}, Options{FilePicker: filepicker.New(m.Host, desktest.DialogWithTwoFiles), OnSelectItem: func(id meeting.ItemID) { m.SelectedItemID = id; m.Host.Refresh() }})
	base := pane.NewSpaceFillingComponent()
	m.Host.Stack = pane.NewStack(base.Object())
	m.Host.Refresh = func() {
		m.Reload()
		d.UpdateUploads()
		d.RefreshList()
		base.RebuildIfChanged([]any{m.SelectedItemID, d.Model(m.SelectedItemID), d.TotalProgressRow() != nil}, func() fyne.CanvasObject {
			objects := d.BuildUrgentSubmissionCards()
			if i, ok := m.FindItem(m.SelectedItemID); ok {
				objects = append(objects, d.BuildItemDocumentWidgets(i)...)
			}
			return pane.FormLayout("", func() {}, d.TotalProgressRow(), objects...)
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
