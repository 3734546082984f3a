package chairscreen_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

const busyQueueLength = 20

// makeBusy adds a speaker, a long queue, and every other kind of thing that can wait for the chair. Each kind has a different count.
// It returns the members in the queue.
func makeBusy(r *apptest.Room) []meeting.PersonID {
	r.T.Helper()
	waiting := r.AddMembers(slices.Repeat([]string{"Phạm Thị Ngọc Ánh"}, busyQueueLength)...)
	r.Do(apptest.Secretary, meeting.RecordPresence{People: waiting, As: attendance.Present})
	r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.ViceChair, Seconds: 300})
	askToSpeak(r, waiting...)

	for _, asker := range waiting[:3] {
		askReporter(r, asker, "Vì sao giải ngân chậm?")
	}
	for _, person := range waiting[:2] {
		r.Do(person, meeting.RequestPresenter{Item: item})
	}

	inviteGuests(r, "Vũ Thị Mời", "Đỗ Văn Chờ", "Nguyễn Hoàng Phương Thảo", "Lê Văn Trọng")
	prepareVote(r, false)
	r.Do(apptest.Secretary,
		meeting.RecordConclusion{Item: apptest.ReportItem, Text: "Thống nhất."},
		meeting.SetScript{Item: item, Text: "Mời Sở Tài chính trình bày trong 10 phút."},
		meeting.Announce{Notice: "n", To: apptest.Chair, Text: "Khách đã đến."},
	)
	return waiting
}

// expectWaitingBar checks that a bar in view has the counts of makeBusy, and any further ones.
func expectWaitingBar(w *apptest.Window, more ...string) {
	w.T.Helper()
	for _, e := range uitest.VisibleElements(w.Canvas) {
		if e.Kind != "chairscreen.WaitingBar" {
			continue
		}

		for _, count := range append(more, "20", "4", "3", "2", "1") {
			if !slices.Contains(strings.Fields(e.Text), count) {
				w.T.Errorf("%v: the count %s is missing from %q", w.Canvas.Size(), count, e.Text)
			}
		}
		return
	}

	w.T.Errorf("%v: what waits for the chair is not in view", w.Canvas.Size())
}

func TestWhateverWaitsIsInViewAndOpensItsDetails(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		makeBusy(r)
		w := r.Open(apptest.Chair)
		details := map[string]string{
			i18n.T("floor.waiting", busyQueueLength): i18n.T("floor.extend", 2),
			i18n.T("question.waiting", 3):            "giải ngân",
			i18n.T("waiting.guests", 4):              "Vũ Thị Mời",
			i18n.T("waiting.notices", 1):             "Khách đã đến.",
			"Thông qua kế hoạch vốn?":                i18n.T("vote.state.prepared"),
		}

		for _, size := range uitest.ReferenceSizes {
			w.Restart(apptest.Size(size.Width, size.Height))
			uitest.AssertAccessible(r.T, w.Canvas)
			if size.Width < size.Height {
				expectWaitingBar(w)
				openPanel(w)
			}

			expectInView(w, slices.Collect(maps.Keys(details))...)
			expectInView(w, "Lưu Thị Hoài Ngân", "4:", "Ngọc Ánh")
			expectInView(w, i18n.T("chair.draft_of", 1), i18n.T("chair.wishes", 2), i18n.T("script.title"))

			w.Tap(i18n.T("chair.wishes", 2))
			expectWaitingBar(w)
			w.Back()
		}

		for row, detail := range details {
			openPanel(w)
			w.Tap(row)
			expectInView(w, detail)
			w.Back()
		}
	})
}

func TestLiveUpdatesMoveNeitherThePageNorTheBigButtonNorARow(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				openSittingWithPage(r)
				w := r.Open(apptest.Chair, apptest.Size(size.Width, size.Height))
				positionOf := fyne.CurrentApp().Driver().AbsolutePositionForObject

				big := w.Button(i18n.T("chair.next_item", 3))
				layout := func() []any {
					page := apptest.FindAll[*pageview.PageView](w)[0]
					return []any{page, page.Size(), big.Size(), positionOf(big)}
				}
				quiet := layout()

				r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Reporter, Seconds: 300})
				askToSpeak(r, apptest.Member)
				r.Do(apptest.Secretary, meeting.SetScript{Item: item, Text: "Mời Sở Tài chính trình bày."})
				if !slices.Equal(quiet, layout()) {
					r.T.Errorf("the layout changes from %v to %v", quiet, layout())
				}

				controls := apptest.FindAll[fyne.Widget](w)
				waitUntilSpoken(r, 11*time.Second)
				expectInView(w, "4:49")
				if !slices.Equal(controls, apptest.FindAll[fyne.Widget](w)) {
					r.T.Error("the clock is not updated in place")
				}

				openPanel(w)
				rows := func() (out []string) {
					for _, card := range apptest.FindAll[*widget.Card](w) {
						isHeading := strings.HasPrefix(card.Data().Title, i18n.T("floor.waiting", "")) // it counts the arrivals
						if !isHeading {
							out = append(out, fmt.Sprintf("%s %.0f", card.Data().Title, positionOf(card).Y))
						}
					}
					return out
				}
				before := rows()
				askToSpeak(r, apptest.ViceChair)
				askReporter(r, apptest.Member, "Vì sao giải ngân chậm?")

				after := rows()
				hasMoved := func(row string) bool { return !slices.Contains(after, row) }
				if len(after) != len(before)+2 || slices.ContainsFunc(before, hasMoved) {
					r.T.Errorf("the rows change from %q to %q", before, after)
				}
			})
		})
	}
}

func TestSnapshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithPage(r)
		w := r.Open(apptest.Chair)
		w.ExpectSnapshot("sitting")
		w.Restart(apptest.Size(360, 640))
		w.ExpectSnapshot("sitting-phone")
		w.Restart(apptest.Size(1280, 800), apptest.English, apptest.Dark)
		w.ExpectSnapshot("sitting-en-dark")

		inviteFourGuests(r)
		w.Restart(apptest.Size(360, 640))
		tap(w, "common.more")
		w.Tap(i18n.T("guests.title", 2))
		w.ExpectSnapshot("guests-phone-en-dark")

		startDiscussion(r)
		w.Restart(apptest.Size(360, 800))
		openPanel(w)
		w.Tap(i18n.T("floor.waiting", 3))
		waitUntilSpoken(r, 20*time.Second)
		w.ExpectSnapshot("speaking-en-dark")

		askReporter(r, apptest.Member, "Đề nghị cho biết vì sao tiến độ giải ngân vốn đầu tư công của thành phố đến nay mới đạt 52% "+
			"kế hoạch, và giải pháp để hoàn thành trong quý IV?")
		w = r.Open(apptest.Chair, apptest.Size(360, 800))
		openPanel(w)
		w.Tap(i18n.T("question.waiting", 1))
		w.ExpectSnapshot("asked")

		w.Restart(apptest.Size(1280, 800))
		r.Stall()
		w.Go(route.ChairConsole{Meeting: "other"})
		w.ExpectSnapshot("arriving")
	})
}

func TestBusyConsoleBesideAPage(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithPage(r)
		waiting := makeBusy(r)
		w := r.Open(apptest.Chair, apptest.Size(1024, 768))
		waitUntilSpoken(r, 5*time.Second)
		w.ExpectSnapshot("busy-1024")

		w.LowerResolution()
		w.Type("p") // the pen
		w.ForEachDisplay(uitest.Devices, func(display string) {
			for _, problem := range uitest.LayoutProblems(w.Canvas) {
				r.T.Errorf("with the pen, %s: %s", display, problem)
			}
		})

		r.Do(apptest.Chair, meeting.CallQuestion{Item: item, Question: floor.QuestionID(waiting[0])})
		expectInView(w, "Vì sao giải ngân chậm?")
	})
}

func TestBusyConsoleIsNotClippedAndShowsTheTurnout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		waiting := makeBusy(r)
		w := r.Open(apptest.Chair)

		// Between its ticks, a clock that is drawn again shows the next second.
		since := content(r).Floor.Speech.Since
		w.CheckLayouts("busy", func() { w.Wait(time.Second - time.Since(since)%time.Second) })

		r.Do(apptest.Chair, meeting.OpenVote{Item: item, Vote: "v1"})
		approve(r, append(waiting[:11], apptest.Chair)...)
		turnout := i18n.T("vote.turnout", 12, 24)
		for _, size := range uitest.ReferenceSizes {
			w.Restart(apptest.Size(size.Width, size.Height))
			if size.Width < size.Height {
				expectWaitingBar(w, "12/24")
				openPanel(w)
			}
			expectInView(w, turnout)

			w.Tap(turnout)
			expectInView(w, "kế hoạch vốn")
			w.Back()

			openItem(w, nextTitle)
			expectWaitingBar(w, "12/24")
		}

		w.Restart()
		w.CheckCurrentLayout("busy-voting")
	})
}

// openSittingWithLongestTexts opens a sitting with that many items, in which all titles and names have the greatest length. The
// running item is 17 minutes over its time.
func openSittingWithLongestTexts(r *apptest.Room, items int) {
	openSitting(r)
	person := r.AddMembers(apptest.LongestName)[0]
	for _, id := range []meeting.PersonID{apptest.Chair, apptest.Secretary, apptest.Member} {
		p := r.Roster().People[id]
		p.Name = apptest.LongestName
		p.Position = strings.Repeat("ượng", roster.MaxPosition/4)
		r.ChangeRoster(roster.SetPerson{Person: p})
	}

	description := r.State().Description
	description.Title = apptest.LongestWord
	description.Place = strings.Repeat("ượng", meeting.MaxPlace/4)
	r.Do(apptest.Secretary, meeting.Describe{Description: description})

	details := meeting.ItemDetails{Unit: strings.Repeat("ượng", roster.MaxUnit/4), Reporter: person}
	for id, title := range map[meeting.ItemID]string{item: apptest.LongestWord, nextItem: apptest.LongestTitle} {
		details.Title = title
		r.Do(apptest.Secretary, meeting.ChangeItem{ID: id, Type: meeting.ItemReport, Details: details, Minutes: 30})
	}
	for i := len(r.State().Agenda); i < items; i++ {
		details.Title = []string{apptest.LongestWord, apptest.LongestTitle}[i%2]
		id := meeting.ItemID(fmt.Sprint("more-", i+1))
		r.Do(apptest.Secretary, meeting.AddItem{ID: id, Type: meeting.ItemOther, Minutes: 999, Details: details})
	}

	r.Do(apptest.Chair, meeting.GivePresenter{Item: item, To: person})
	r.Do(apptest.Member, meeting.RequestPresenter{Item: item})
	r.AdvanceClock(47 * time.Minute)
}

func TestTwoHundredItemsAreNotClippedAndTheLastCanBeReached(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithLongestTexts(r, 199)
		last := meeting.ItemDetails{Title: "Nội dung cuối cùng"}
		r.Do(apptest.Secretary, meeting.AddItem{ID: "last", Type: meeting.ItemOther, Details: last})
		w := r.Open(apptest.Chair)
		w.ExpectText(i18n.T("chair.over_by", 17))
		w.CheckCurrentLayout("overfull")

		openAgenda(w)
		for _, scroll := range apptest.FindAll[*widget.Scroll](w) {
			w.Act(func() { scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -1e6)}) })
		}
		expectInView(w, last.Title)
	})
}

func TestLongestTextsAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithLongestTexts(r, 9)
		w := r.Open(apptest.Chair)

		w.Shell.ShowCommandResult(device.NewError("conflict"))
		w.CheckCurrentLayout("refused")
		w.Shell.HideToast()

		tap(w, "common.more")
		w.CheckCurrentLayout("more")
		tap(w, "presenter.give")
		w.CheckCurrentLayout("presenter")
		w.Back()

		tap(w, "common.more", "chair.close_meeting")
		w.CheckCurrentLayout("close-long")
		w.Back()

		w.CheckLayouts("item", func() { openItem(w, apptest.LongestTitle) })
		tap(w, "chair.postpone")
		w.CheckCurrentLayout("reason")
	})
}

func TestOfferToUndoMovesAndCoversNoControl(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		w := r.Open(apptest.Chair)
		w.Tap(i18n.T("chair.next_item", 3))
		w.ExpectText(i18n.T("chair.undo"))
		withOffer := visibleOfKind(w, "widget.Button")

		for _, problem := range uitest.LayoutProblems(w.Canvas) {
			r.T.Error(problem)
		}
		w.Act(w.Shell.HideToast)
		w.ExpectNoText(i18n.T("chair.undo"))
		for _, button := range visibleOfKind(w, "widget.Button") {
			if !slices.Contains(withOffer, button) {
				r.T.Errorf("the message has moved %+v", button)
			}
		}
	})
}

func visibleOfKind(w *apptest.Window, kind string) []uitest.Element {
	return slices.DeleteFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool { return e.Kind != kind })
}
