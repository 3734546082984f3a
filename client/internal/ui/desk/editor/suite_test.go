package editor

import (
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/desk/meetingform"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/shared/domain/meeting"
)

type harness = desktest.Harness[*Editor]

var suite = desktest.Suite[*Editor](func(f *desktest.Fake) (*Editor, *pane.Host) {
	page := desktest.NewMeetingPage()
	host := pane.NewHost(f, f, page.Refresh)
	services := Services{
		Agenda:       f,
		Commands:     f,
		MeetingAdmin: f,
		RoomAdmin:    f,
		Documents:    documents.Services{MeetingAdmin: f, Reader: f, RoomAdmin: f, Library: &f.Library},
		Participants: participants.Services{Agenda: f, MeetingAdmin: f, RoomAdmin: f},
		Invitations:  invitations.Services{Agenda: f, Official: f},
	}

	forms := meetingform.New(host, meetingform.Services{Device: f, MeetingAdmin: f, RoomAdmin: f}, nil)
	ed := New(host, "m", services, Options{
		MeetingForms: forms,
		FilePicker:   filepicker.New(host, desktest.DialogWithTwoFiles),
		ShowTab:      page.Show,
		OnOpenOfficial: func(_ string, ref meeting.OfficialRef) {
			f.RecordedCalls = append(f.RecordedCalls, "open "+string(ref.Type))
		},
	})

	host.Stack = page.Stack
	page.Desk = ed
	host.Refresh()
	return ed, host
})

// itemChange returns the command that edits an item for discussion that has no reporter.
func itemChange(id meeting.ItemID, title, unit string, minutes int) meeting.ChangeItem {
	return meeting.ChangeItem{ID: id, Type: meeting.ItemDiscuss, Minutes: minutes, Details: meeting.ItemDetails{Title: title, Unit: unit}}
}

// description returns the command that changes the title and place of the sample meeting.
func description(title, place string) meeting.Describe {
	d := desktest.DraftMeetingView().Form.Description()
	d.Title, d.Place = title, place
	return meeting.Describe{Description: d}
}

const pageMenu = "common.more_actions"

func (ed *Editor) selectItem(id meeting.ItemID) { ed.agenda.selectRow(string(id)) }

func (ed *Editor) moveItemOneStep(id meeting.ItemID, direction sortable.Direction) {
	to, _ := sortable.TargetOneStepAway(ed.agenda.list.Nodes(), string(id), direction, false)
	ed.moveItem(id, to)
}

func addDocuments(b harness, key string) {
	b.PressButton(i18n.T("desk.documents"))
	b.TapCard(i18n.T(key))
}
