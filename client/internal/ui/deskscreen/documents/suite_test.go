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

// suite shows the section on a page of its own, in place of the editor.
var suite = desktest.Suite[*Section](func(f *desktest.Fake) (*Section, *pane.Host) {
	m := meetingedit.New(pane.NewHost(f, nil), "m", f.MeetingEditor)
	m.Selected = "i1"
	d := New(m, Services{MeetingAdmin: f, Reader: f, RoomAdmin: f}, Options{Files: filepicker.New(m.Host, desktest.TwoFiles), OnSelect: func(id meeting.ItemID) { m.Selected = id; m.Host.Refresh() }})
	base := pane.NewFillComponent()
	m.Host.Stack = pane.NewStack(base.Object())
	m.Host.Refresh = func() {
		m.Reload()
		d.UpdateUploads()
		d.RefreshList()
		base.Show([]any{m.Selected, d.Model(m.Selected), d.TotalProgress() != nil}, func() fyne.CanvasObject {
			objects := d.UrgentCards()
			if i, ok := m.FindItem(m.Selected); ok {
				objects = append(objects, d.Objects(i)...)
			}
			return pane.FormLayout("", func() {}, d.TotalProgress(), objects...)
		})
		m.Host.Stack.Refresh()
	}
	m.Host.Refresh()
	return d, m.Host
})
