package app_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// longText returns nearly n characters of words, and longWord exactly n without a space.
func longText(n int) string {
	const words = "Nghị quyết hỗ trợ số " // 21 characters
	return strings.TrimSpace(strings.Repeat(words, n/21))
}

func longWord(n int) string { return strings.Repeat("ượng", n/4) }

// openExtremeSitting opens the sample meeting with the longest texts that the domain allows.
func openExtremeSitting(r *apptest.Room) {
	r.ChangeRoster(roster.SetRoomName{Name: longText(roster.MaxName)})
	for _, id := range []meeting.PersonID{apptest.Member, apptest.Reporter} {
		person := r.Roster().People[id]
		person.Name = longText(roster.MaxName)
		person.Position = longText(roster.MaxPosition)
		person.Unit = longWord(roster.MaxUnit)
		r.ChangeRoster(roster.SetPerson{Person: person})
	}

	r.OpenSitting()
	d := r.State().Description
	d.Title = longText(meeting.MaxTitle)
	d.Place = longWord(meeting.MaxPlace)
	details := meeting.ItemDetails{Title: longText(meeting.MaxTitle), Unit: longText(roster.MaxUnit), Reporter: apptest.Reporter}
	r.Do(apptest.Secretary,
		meeting.Describe{Description: d},
		meeting.ChangeItem{ID: apptest.BudgetItem, Type: meeting.ItemReport, Minutes: meeting.MaxMinutes, Details: details},
		meeting.RetitleDocument{Item: apptest.BudgetItem, Document: apptest.Budget, Title: longText(meeting.MaxTitle)},
		meeting.RetitleDocument{Item: apptest.BudgetItem, Document: apptest.BudgetAnnex, Title: longWord(meeting.MaxTitle)},
	)

	r.PublishOtherMeeting("next", meeting.Description{
		Title:  longWord(meeting.MaxTitle),
		Place:  longText(meeting.MaxPlace),
		Starts: apptest.StartTime.AddDate(0, 0, 3),
	})
}

// addLongAgenda brings the agenda to 200 items, each with five documents that have the most pages.
func addLongAgenda(r *apptest.Room) {
	hash := r.UploadLongDocument(meeting.MaxPages)
	titles := []string{longText(meeting.MaxTitle), longWord(meeting.MaxTitle), "Báo cáo"}

	var items []meeting.ItemID
	for i := len(r.State().Agenda); i < 200; i++ {
		item := meeting.ItemID(fmt.Sprint("long", i))
		items = append(items, item)
		details := meeting.ItemDetails{Title: titles[i%3], Unit: longText(roster.MaxUnit), Reporter: apptest.Reporter}
		r.Do(apptest.Secretary, meeting.AddItem{ID: item, Type: meeting.ItemReport, Details: details})
	}

	// The server commits concurrent commands together, which is much faster.
	var group sync.WaitGroup
	for part := range slices.Chunk(items, 5) {
		group.Go(func() {
			for i := range 5 * len(part) {
				id := meeting.DocumentID(fmt.Sprint(part[i/5], "-", i%5))
				attach := meeting.AttachDocument{Item: part[i/5], Document: id, Title: titles[i%3], Hash: hash, Name: "long.pdf"}
				if err := r.Execute(apptest.MeetingID, apptest.Secretary, attach); err != nil {
					r.T.Error(err)
				}
			}
		})
	}
	group.Wait()

	r.Do(apptest.Chair, meeting.SetItemState{Item: "long3", To: meeting.Postponed, Reason: longWord(meeting.MaxReason)})
}

func TestExtremeAgendaIsNotClippedAndScrollsToItsEnd(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openExtremeSitting(r)
		addLongAgenda(r)
		w := r.Open(apptest.Member)
		w.CheckLayouts("extreme-agenda", func() {})

		w.Go(route.Meeting{ID: apptest.MeetingID, Item: "long199"})
		apptest.ExpectEqual(r, "the selected item", w.MeetingPage().SelectedItem().Number, "200")
		r.Disconnect()
		w.CheckCurrentLayout("extreme-last-item")
	})
}

func TestExtremeDataIsNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openExtremeSitting(r)
		w := r.Open(apptest.Member)

		w.CheckLayouts("extreme-home", func() { w.OpenPlace(shell.PlaceHome) })
		w.CheckLayouts("extreme-item", func() { w.Go(route.Meeting{ID: apptest.MeetingID, Item: apptest.BudgetItem}) })
		w.CheckLayouts("extreme-reader", func() {
			w.LowerResolution()
			w.Go(presentedPage)
		})
		w.CheckLayouts("extreme-search", func() { w.Go(route.SearchResults{Meeting: apptest.MeetingID, Phrase: "ngân sách"}) })
		w.CheckLayouts("extreme-settings", func() { w.Go(route.Settings{}) })
	})
}

func TestNothingFitsWidthASmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, scale := range []float32{1, 2} {
		t.Run(fmt.Sprint(scale), func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSitting()
				w := r.Show(r.NewDevice(nil), apptest.Phone, func(s *apptest.Setup) { s.Preferences.Scale = scale })
				check := func(name string) {
					r.T.Helper()
					for _, problem := range uitest.HorizontalOverflows(w.Canvas) {
						r.T.Errorf("%s: %s", name, problem)
					}
				}

				w.Fill(i18n.T("join.address"), r.URL)
				w.Tap(i18n.T("join.enter"))
				check("code")
				w.Tap(i18n.T("join.fingerprint_same"))
				check("names")
				w.Tap("Phạm Văn Bình")
				w.Tap(i18n.T("signin.own"))
				check("PIN")

				r.SignInOn(w.Controller, apptest.Member, false)
				check("agenda")
				for _, page := range []route.Route{
					route.Meeting{ID: apptest.MeetingID, Item: apptest.BudgetItem},
					route.SearchResults{Meeting: apptest.MeetingID, Phrase: "ngân sách"},
					route.Settings{},
					route.Help{},
				} {
					w.Go(page)
					check(fmt.Sprintf("%T", page))
				}

				w.OpenPlace(shell.PlaceHome)
				check("home")
				w.Tap(i18n.T("common.more"))
				w.Tap("Phạm Văn Bình")
				w.Tap(i18n.T("signin.change_pin"))
				check("own PIN")

				w.Act(w.Controller.Device.LeaveRoom)
				check("rooms")
				r.ReplaceServerKey()
				r.Wait(5 * time.Second)
				check("other key")
				w.Tap("Phòng họp số 1")
				check("refused")
			})
		})
	}
}
