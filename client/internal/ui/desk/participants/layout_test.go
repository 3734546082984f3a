package participants_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestRosterHasAPageOfItsOwnInPortrait(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addStaff(r)
		r.DraftMeeting()
		w := r.OpenDesk(agendascreen.TabPeople, apptest.Portrait)
		w.Tap(i18n.T("desk.add_person"))
		w.ExpectSnapshot("add-people")
	})
}

func TestLayoutsOfTheParticipants(t *testing.T) {
	for name, open := range map[string]func(w *apptest.Window){
		"people":        func(*apptest.Window) {},
		"role-menu":     func(w *apptest.Window) { w.PressCell(chairName, roleColumn) },
		"participant":   func(w *apptest.Window) { w.PressCell(apptest.LongestName, 0) },
		"invited-units": func(w *apptest.Window) { w.Tap(i18n.T("units.invited_count", 1)) },
		"add-people": func(w *apptest.Window) {
			if w.Button(i18n.T("desk.add_person")) != nil { // a wide window has the roster beside the table
				w.Tap(i18n.T("desk.add_person"))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				longWord := string([]rune(apptest.LongestWord)[:roster.MaxPosition])
				r.AddPerson(roster.Person{ID: "long", Name: apptest.LongestName, Position: longWord, Unit: longWord, Order: 1})
				addStaff(r)
				r.DraftMeeting()
				r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: "long"}})
				inviteUnit(r)

				w := r.Open(apptest.Secretary)
				w.CheckLayouts(name, func() {
					w.GoToTab(agendascreen.TabPeople)
					open(w)
				})
			})
		})
	}
}

func TestLayoutsOfAReply(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		collectReplies(r)
		w := r.Open(apptest.Secretary)
		open := func() {
			w.GoToTab(agendascreen.TabInvitation)
			openReply(w, memberName)
		}

		w.CheckLayouts("answer", open)
		w.CheckLayouts("answer-account", func() {
			open()
			w.Tap(i18n.T("rsvp.make_account"))
		})
	})
}

func TestLayoutsOfTheLongestReply(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		collectReplies(r)
		r.Do(apptest.Member, meeting.GiveRSVP{
			Reply:  meeting.SendsSubstitute,
			Name:   apptest.LongestName,
			Reason: string([]rune(apptest.LongestWord)[:meeting.MaxRSVPReasonLen]),
		})

		w := r.Open(apptest.Secretary)
		w.CheckLayouts("replies", func() { w.GoToTab(agendascreen.TabInvitation) })
	})
}

func TestLongListOfParticipantsScrollsToItsEnd(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		names := apptest.NumberedNames("Nguyễn Hoàng Phương Thảo", 60)
		r.AddMembers(names...)

		w := r.OpenDesk(agendascreen.TabPeople, apptest.Mouse)
		people, _ := w.TableRow(names[len(names)-1])
		w.Act(func() { people.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd}) })
		w.ExpectText(people.Rows()[len(people.Rows())-1].Cells[0].Text)
	})
}
