package attendancescreen_test

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// A guest who is called into the meeting room sees a prompt on every screen, and can confirm or postpone entering.
func TestGuestCallPrompt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		setAddress := func(form meeting.FormOfAddress) {
			description := r.State().Description
			description.Address = form
			r.Do(apptest.Secretary, meeting.Describe{Description: description})
		}
		setGuest := func(as attendance.Presence) {
			r.Do(apptest.Chair, meeting.SetGuestPresence{Item: apptest.BudgetItem, As: as})
		}

		r.Do(apptest.Secretary,
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Guest, Roles: []meeting.Role{meeting.Guest}}},
			meeting.SetAudience{ID: apptest.BudgetItem, Audience: []meeting.PersonID{apptest.Guest}},
		)
		setAddress(meeting.SirMadam)
		setGuest(attendance.CalledIntoRoom)

		tablet := r.NewDevice(nil)
		r.SignInOn(tablet, apptest.Guest, true)
		w := r.Show(tablet)
		const call = "Mời ông, bà vào phòng họp: nội dung 2"
		w.ExpectText(call)
		w.CheckCurrentLayout("called")

		postpone(w)
		w.ExpectNoText(call)

		w.Act(tablet.Device.SignOut)
		tablet.Device.SignInAs(apptest.Guest, servertest.PIN, true)
		w.Wait(apptest.ActionTime)
		w.ExpectText(call) // the next user of the device has postponed nothing

		postpone(w)
		setGuest(attendance.Left)
		setAddress(meeting.Comrade)
		setGuest(attendance.CalledIntoRoom)
		w.ExpectText("Mời đại biểu vào phòng họp: nội dung 2") // a guest is no đồng chí

		tap(w, "guests.i_am_in")
		w.ExpectNoText("vào phòng họp")
		if got := r.State().Items[apptest.BudgetItem].Guests.LatestEntry(apptest.Guest).As; got != attendance.Present {
			r.T.Errorf("the guest is %q", got)
		}
	})
}

// postpone expands the prompt if it is collapsed into the summary of notices, and postpones it.
func postpone(w *apptest.Window) {
	w.T.Helper()
	if w.Button(i18n.T("alone.later")) == nil {
		test.Tap(apptest.FindAll[*widget.ShortMessage](w)[0])
	}
	tap(w, "alone.later")
}
