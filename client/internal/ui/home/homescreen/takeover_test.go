package homescreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestSecretaryTakesOverMeetingAndTheFormerOneIsTold(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: "colleague", Name: "Vũ Thu Hà", Roles: roster.RoleList(roster.Secretary)})
		w := r.Open("colleague")
		w.OpenPlace(shell.PlaceMeetings)
		if len(apptest.FindAll[*widget.IconButton](w)) > 0 {
			r.T.Error("the takeover is offered without candidates")
		}

		r.PublishMeeting()
		open := func() {
			w.OpenPlace(shell.PlaceMeetings)
			w.TapInMenu(i18n.T("takeover.title"))
		}
		w.CheckLayouts("takeover", open)
		w.ExpectText(i18n.T("takeover.kept_by", "Trần Thu Vân"))
		w.CheckLayouts("takeover-ask", func() {
			open()
			w.Tap(apptest.MeetingTitle)
		})

		w.Tap(i18n.T("takeover.yes"))
		expectPage(w, apptest.MeetingTitle)
		if !r.State().People["colleague"].HasRole(meeting.Secretary) {
			r.T.Error("the colleague has not become a secretary")
		}

		r.Open(apptest.Secretary).ExpectText(i18n.T("takeover.told", "Vũ Thu Hà", "23/11/2026"))
	})
}
