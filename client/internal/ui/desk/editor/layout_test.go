package editor_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestSnapshots(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		w.Tap(budget)
		w.ExpectSnapshot("desk")

		r.OpenDesk(agendascreen.TabAgenda, apptest.LargeText).ExpectSnapshot("desk-200")

		r.Do(apptest.Secretary, meeting.Publish{})
		r.OpenDesk(agendascreen.TabAgenda, apptest.English).ExpectSnapshot("desk-sent-en")
	})
}

// useLongestTexts gives the first item, its presenter and a new sub-item the longest texts.
func useLongestTexts(r *apptest.Room) {
	r.T.Helper()
	r.AddPerson(roster.Person{ID: "long", Name: apptest.LongestName, Position: string([]rune(apptest.LongestWord)[:roster.MaxPosition])})
	description := r.State().Description
	description.Title = apptest.LongestWord
	description.Place = string([]rune(apptest.LongestWord)[:meeting.MaxPlace])

	r.Do(apptest.Secretary,
		meeting.Describe{Description: description},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "long"}},
		meeting.ChangeItem{
			ID:      apptest.ReportItem,
			Type:    meeting.ItemReport,
			Details: meeting.ItemDetails{Title: apptest.LongestWord, Reporter: "long"},
		},
		meeting.AddItem{
			ID:      "sub",
			Parent:  apptest.RestrictedItem,
			Type:    meeting.ItemDiscuss,
			Details: meeting.ItemDetails{Title: apptest.LongestTitle},
		},
	)
}

// runLayouts checks the pages that the functions open from an agenda with the longest texts, which has at least itemCount items.
func runLayouts(t *testing.T, itemCount int, pages map[string]func(w *apptest.Window)) {
	t.Helper()
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		useLongestTexts(r)
		fillAgenda(r, itemCount)

		w := r.Open(apptest.Secretary)
		for name, open := range pages {
			w.CheckLayouts(name, func() {
				w.GoToTab(agendascreen.TabAgenda)
				open(w)
			})
		}
	})
}

func TestLayoutsOfALongAgenda(t *testing.T) {
	runLayouts(t, hugeItemCount, map[string]func(w *apptest.Window){"agenda": func(*apptest.Window) {}})
}

func TestLayoutsOfAnItem(t *testing.T) {
	runLayouts(t, 0, map[string]func(w *apptest.Window){
		"item": func(w *apptest.Window) { w.PressCell(apptest.LongestWord, 0) },
		"audience": func(w *apptest.Window) {
			w.PressCell(personnel, 0)
			w.Choose(i18n.T("desk.people"), i18n.T("desk.audience_choose"))
		},
	})
}

func TestLayoutsOfTheForms(t *testing.T) {
	runLayouts(t, 0, map[string]func(w *apptest.Window){
		"item-form":     func(w *apptest.Window) { editItem(w, apptest.LongestWord) },
		"new-item-form": func(w *apptest.Window) { w.Tap(i18n.T("desk.add_item_short")) },
		"sub-item-form": func(w *apptest.Window) { w.TapInRowMenu(personnel, i18n.T("desk.add_sub_item")) },
		"paste":         pasteAgenda,
	})
}

func TestLayoutOfAnEmptyAgenda(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		emptyMeeting(r)
		w := r.Open(apptest.Secretary)
		offerTaskReview(r)
		w.CheckLayouts("agenda-empty", func() { w.GoToTab(agendascreen.TabAgenda) })
	})
}
