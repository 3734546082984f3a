package agendascreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
)

func TestSecretaryReopensMeetingAndAdmitsGuest(t *testing.T) { // [C58]
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		guest := r.State().People[apptest.Guest]
		guest.Roles = []meeting.Role{meeting.Guest}
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: guest}, meeting.Cancel{Reason: "Bão"})

		w := r.Open(apptest.Secretary, apptest.Mouse)
		goToMeeting(w)
		w.TapInPageMenu(i18n.T("reopen.title"))
		w.ExpectText(i18n.T("reopen.stays"))
		w.Tap(i18n.T("reopen.submit"))
		apptest.ExpectEqual(r, "the phase", r.State().Phase, meeting.Published)

		w.GoToTab(agendascreen.TabPeople)
		w.ExpectRow(guest.Name, guest.Position+"\n"+i18n.T("reopen.guest_excluded"))
		w.TapInRowMenu(guest.Name, i18n.T("reopen.readmit"))
		apptest.ExpectEqual(r, "the guest is excluded", r.State().IsGuestExcluded(apptest.Guest), false)
	})
}

func TestReopeningAtOnceAsksWhetherTheSittingGoesOn(t *testing.T) { // [C58]
	for option, want := range map[string]meeting.Phase{"reopen.same_sitting": meeting.Open, "reopen.next_sitting": meeting.Adjourned} {
		apptest.Run(t, func(r *apptest.Room) {
			invite(r)
			r.Do(apptest.Chair, meeting.OpenSitting{}, meeting.Close{})

			w := r.Open(apptest.Secretary, apptest.Mouse)
			goToMeeting(w)
			w.TapInPageMenu(i18n.T("reopen.title"))
			w.Tap(i18n.T(option))
			w.Tap(i18n.T("reopen.submit"))
			apptest.ExpectEqual(r, "the phase", r.State().Phase, want)
		})
	}
}
