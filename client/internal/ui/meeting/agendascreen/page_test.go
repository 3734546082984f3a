package agendascreen_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

const (
	checkInKey = "attendance.i_am_here"
	followKey  = "agenda.enter_presented"
)

// latecomer takes part in the sitting that openSittingWithLatecomer opens, and has not checked in.
const latecomer = "late"

func openSittingWithLatecomer(r *apptest.Room) {
	r.OpenSitting()
	r.AddPerson(roster.Person{ID: latecomer, Name: "Vũ Đình Khoa"})
	r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: latecomer}})
}

func isReading(w *apptest.Window) bool {
	_, ok := w.Shell.TopView().(*readerscreen.Page)
	return ok
}

func TestCheckInWithOneTap(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := openMeeting(r, apptest.Member)
		w.Tap(i18n.T(checkInKey))
		if got := r.State().Attendance.LatestEntry(apptest.Member).As; got != attendance.Present {
			r.T.Errorf("the member is recorded as %q", got)
		}

		w.Shell.HideToast()
		w.Tap(i18n.T("agenda.people"))
		w.ExpectText(i18n.T("attendance.noted", "08:00"))
		w.ExpectNoText(i18n.T(checkInKey), i18n.T("attendance.title")) // only the chair and the secretary get the roll call
	})
}

func TestDoubleTapOnCheckInDoesNotTakeTheNextStep(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithLatecomer(r)
		w := openMeeting(r, latecomer)
		screen := uitest.NewTouchscreen(w.Canvas)
		at := screen.CentreOfText(i18n.T(checkInKey))
		made := time.Now()

		screen.Handle(at, made)
		r.Wait(50 * time.Millisecond)
		screen.Draw()
		screen.Handle(at, made)
		w.ExpectNoText(i18n.T(checkInKey))
		if isReading(w) {
			r.T.Fatal("the second tap left the page")
		}

		r.Wait(apptest.ActionTime)
		screen.Tap(screen.CentreOfText(i18n.T(followKey)))
		if !isReading(w) {
			r.T.Error("a later tap did nothing")
		}
	})
}

func TestPresentedPageHasAButtonBeforeCheckIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithLatecomer(r)
		w := openMeeting(r, latecomer)
		w.CheckLayouts("agenda-here", func() {})

		for _, size := range uitest.ReferenceSizes[:2] { // a phone shows the list first
			w.Restart(apptest.Size(size.Width, size.Height))
			w.Tap(i18n.T(followKey))
			if !isReading(w) {
				r.T.Errorf("%v: the reader did not open", size)
			}
		}
	})
}

func TestCheckInPassesTheFocusToTheNextStep(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithLatecomer(r)
		w := openMeeting(r, latecomer)
		w.Canvas.Focus(w.Button(i18n.T(checkInKey)))
		w.PressKey(fyne.KeyReturn)

		if b, ok := w.Canvas.Focused().(*widget.Button); !ok || b.Label() != i18n.T(followKey) {
			r.T.Errorf("the focus is on another %T", w.Canvas.Focused())
		}
	})
}

func TestCheckInStaysInPlaceWhenTheFloorOpens(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithLatecomer(r)
		w := openMeeting(r, latecomer)

		for _, size := range uitest.ReferenceSizes {
			r.Do(apptest.Chair, meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Suspended})
			w.Restart(apptest.Size(size.Width, size.Height))
			w.ExpectNoText(i18n.T("floor.ask_short"))
			place := func() (fyne.Position, fyne.Size) {
				b := w.Button(i18n.T(checkInKey))
				return fyne.CurrentApp().Driver().AbsolutePositionForObject(b), b.Size()
			}
			at, buttonSize := place()

			r.Do(apptest.Chair, meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Running})
			w.ExpectText(i18n.T("floor.ask_short"))
			if now, sizeNow := place(); now != at || sizeNow != buttonSize {
				r.T.Errorf("%v: the button of %v at %v became %v at %v", size, buttonSize, at, sizeNow, now)
			}
		}
	})
}

func topOf(o fyne.CanvasObject) float32 {
	return fyne.CurrentApp().Driver().AbsolutePositionForObject(o).Y
}

func TestCurrentItemIsVisibleAndStaysInPlace(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSitting()
				r.Do(apptest.Secretary, addLongItems(40)...)
				r.Do(apptest.Chair,
					meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Done},
					meeting.SetItemState{Item: longItemID(26), To: meeting.Running},
				)

				w := openMeeting(r, apptest.Member, apptest.Size(size.Width, size.Height))
				list := itemList(w)
				card := findCard(w, longItemTitle(26))
				top := topOf(card)
				if y := top - topOf(list); y < 0 || y+card.Size().Height > list.Size().Height {
					r.T.Fatalf("the current item is at %v in a list of %v", y, list.Size())
				}

				r.Do(apptest.Secretary, meeting.MoveItem{ID: longItemID(0)}, meeting.MoveItem{ID: longItemID(1)}) // to the end
				r.Do(apptest.Chair,
					meeting.SetItemState{Item: longItemID(26), To: meeting.Done},
					meeting.SetItemState{Item: longItemID(27), To: meeting.Running},
				)
				if moved := topOf(findCard(w, longItemTitle(26))) - top; max(moved, -moved) > 0.5 {
					r.T.Errorf("an update moved the list by %v", moved)
				}
			})
		})
	}
}

// The test taps by position, so that a control outside the window or below another one fails it.
func TestDocumentOpensWithOneTap(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openMeeting(r, apptest.Member)

		for _, size := range uitest.ReferenceSizes {
			w.Restart(apptest.Size(size.Width, size.Height))
			for _, e := range uitest.VisibleElements(w.Canvas) {
				if e.Kind == "line" && strings.HasPrefix(e.Text, "Tờ trình về dự") {
					w.Act(func() { test.TapCanvas(w.Canvas, fyne.NewPos(float32(e.X+e.W/2), float32(e.Y+e.H/2))) })
				}
			}

			if got := w.Shell.TopView().Title(); got != "Tờ trình về dự toán ngân sách năm 2027" {
				r.T.Errorf("%v: the page is %q", size, got)
			}
		}
	})
}

func TestOpenItemReturnsToThePageAndBackToTheList(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openMeeting(r, apptest.Member, apptest.Phone)
		page := topPage(w)

		w.Go(route.Reader{Meeting: apptest.MeetingID})
		w.Go(route.Meeting{ID: apptest.MeetingID, Item: apptest.ReportItem})
		if topPage(w) != page || !w.Shows(i18n.T("agenda.item", "1")) {
			r.T.Fatal("the item is not shown on the open page")
		}

		w.Back()
		w.TapInMenu(i18n.T("ink.my_notes"))
		w.ExpectText(i18n.T("library.no_notes"))

		w.Back()
		if topPage(w) != page || page.Tab() != agendascreen.TabAgenda {
			r.T.Error("Back does not return to the list")
		}
	})
}
