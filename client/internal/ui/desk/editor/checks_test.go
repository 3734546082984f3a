package editor_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var addChair = meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Chair, Roles: []meeting.Role{meeting.Chair}}}

var addReport = meeting.AddItem{ID: apptest.ReportItem, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: report}}

func TestNextStepLeadsFromAnEmptyDraftToSending(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		emptyMeeting(r)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		w.Tap(apptest.NextStep(i18n.T("desk.step_people")))
		apptest.ExpectEqual(r, "the tab", w.MeetingPage().Tab(), agendascreen.TabPeople)

		r.Do(apptest.Secretary, addChair)
		w.Tap(apptest.NextStep(i18n.T("desk.step_agenda")))
		w.ExpectText(i18n.T("desk.paste_agenda_help"))
		w.Back()

		r.Do(apptest.Secretary, addReport)
		r.Disconnect()
		w.Drop(apptest.File{Name: "Báo cáo.pdf", Data: servertest.PDF("Báo cáo", 1)})
		w.Tap(apptest.NextStep(i18n.T("desk.step_send")))
		w.Tap(apptest.NextStep(i18n.N("desk.step_send_to", 2)))
		w.ExpectText(i18n.T("desk.send_not_ready"), i18n.N("desk.lacking_uploads", 1))

		r.Reconnect()
		w.ExpectNoText(i18n.T("desk.send_not_ready"))
		apptest.ExpectEqual(r, "the phase", r.State().Phase, meeting.Draft)

		w.Tap(i18n.T("desk.lacking_time"))
		w.Field(i18n.T("desk.date"))
	})
}

func TestEveryCheckLeadsToItsCure(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		fillAgenda(r, 5)
		r.Do(apptest.Secretary, meeting.SetAudience{ID: apptest.RestrictedItem, Restricted: true})
		w := r.OpenDesk(agendascreen.TabInvitation, apptest.Mouse)

		w.Tap(i18n.N("desk.lacking_audience", 1))
		w.Tap("Đỗ Khắc Tường")
		w.Tap(i18n.T("common.done"))
		audience := itemOf(r, apptest.RestrictedItem).Audience
		apptest.ExpectEqual(r, "the audience", audience, []meeting.PersonID{apptest.Chair, apptest.Secretary})

		for _, number := range []string{"4", "5", "4"} {
			w.Tap(i18n.N("desk.lacking", 2))
			apptest.ExpectEqual(r, "the tab", w.MeetingPage().Tab(), agendascreen.TabAgenda)
			w.ExpectText(i18n.T("agenda.item", number))
			w.ShowTab(agendascreen.TabInvitation)
		}
	})
}

func TestGuestWithoutFormOfAddressLeadsToTheStaffList(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		guest := r.Roster().People[apptest.Guest]
		guest.Sector = roster.PrivateSector
		r.ChangeRoster(roster.SetPerson{Person: guest})
		r.DraftMeeting()
		second := meeting.Participant{Person: apptest.Reporter, Roles: []meeting.Role{meeting.Secretary}, Member: true}
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: second})
		help := i18n.T("desk.honorific_help", "Châu Bảo Toàn")

		w := r.OpenDesk(agendascreen.TabInvitation, apptest.Mouse)
		w.Tap(i18n.N("desk.lacking_honorific", 1))
		w.ExpectText("Châu Bảo Toàn", i18n.T("renaming.title"))
		w.ExpectNoText(help)

		w = r.Open(apptest.Reporter, apptest.Mouse) // she may not edit the staff list
		w.GoToTab(agendascreen.TabInvitation)
		w.Tap(i18n.N("desk.lacking_honorific", 1))
		w.ExpectText(help)
	})
}

func TestUnitDraftIsPassedToTheOffice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		unit := org.Unit{ID: "economy", Name: "Phòng Kinh tế", Admins: []org.PersonID{apptest.Member}}
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{unit}}})
		r.Do(apptest.Member, meeting.Create{Description: meeting.Description{Title: "Giao ban", HostUnit: unit.ID}}, addChair, addReport)

		w := r.Open(apptest.Member, apptest.Mouse)
		w.GoToTab(agendascreen.TabAgenda)
		w.Tap(apptest.NextStep(i18n.T("desk.step_hand_over")))
		w.ExpectNoText("Lê Thu Hà") // only the room's secretaries are offered
		w.Tap("Trần Thu Vân")
		w.Tap(i18n.T("common.done"))
		w.ExpectText(i18n.T("desk.awaits_office", "Trần Thu Vân"))
		w.ExpectNoText(apptest.NextStep(""))

		w = r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		w.Tap(apptest.NextStep(i18n.T("desk.step_accept")))
		if r.State().IsUnitDraft {
			r.T.Error("the office has not taken the draft over")
		}
	})
}

func TestInvitationTabCountsDevicesWithAllDocuments(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: "other", Name: "Vũ Thị Chi"})
		r.PublishMeeting()
		r.Device(apptest.Member)
		r.Device("other")
		r.Device(apptest.ViceChair).Device.Close()
		slow := r.Device(apptest.Reporter)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse, apptest.Size(1280, 768))
		r.Wait(15 * time.Second) // until each device has reported

		report := protocol.DeviceReport{Documents: 3, Ready: 1, SecondsLeft: 130}
		slow.Device.Send(protocol.SendDeviceReport.With(report).Call, nil, func(error) {})
		r.Wait(0)

		w.ShowTab(agendascreen.TabInvitation)
		w.ExpectText(i18n.T("desk.devices_ready", 2, 3), i18n.N("desk.devices_left", 3))
		isOnFirstScreen := slices.ContainsFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool {
			return e.Text == i18n.T("desk.devices_ready", 2, 3)
		})
		if !isOnFirstScreen {
			r.T.Error("the count is not on the first screen")
		}
	})
}
