//go:build !no_desk

package agendascreen

import (
	"phonghop/client/internal/ui/desk/deskscreen"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/meeting/exportscreen"
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/sitting/minutesscreen"
)

func (v *Page) openDesk() {
	id := v.MeetingID
	d := &secretaryDesk{tabs: map[Tab]pane.Tab{}}
	show := func(wanted pane.Tab) {
		for name, tab := range d.tabs {
			if tab == wanted {
				v.ShowTab(name)
			}
		}
	}

	isOnTop := func() bool { return v.Shell.TopView() == pane.View(v) }
	editor := deskscreen.New(v.Env, id, show, isOnTop)
	d.meetingEditor = editor
	d.tabs[TabAgenda], d.tabs[TabPeople], d.tabs[TabInvitation] = editor.Tabs()
	d.tabs[TabProceedings] = minutesscreen.NewTab(v.Env, id, func() bool { return isOnTop() && v.tab == TabProceedings })
	showsDocuments := func() bool { return v.tab == TabDocuments }
	d.tabs[TabDocuments] = officialscreen.NewTab(v.Env, id, func() { v.ShowTab(TabDocuments) }, showsDocuments)
	d.tabs[TabDossier] = exportscreen.NewTab(v.Env, id, func() { v.ShowTab(TabDossier) })
	v.desk = d
}
