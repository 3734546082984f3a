package speakscreen_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// tap taps the controls whose labels have these translation keys, in order.
func tap(w *apptest.Window, keys ...string) {
	w.T.Helper()
	for _, key := range keys {
		w.Tap(i18n.T(key))
	}
}

const item = apptest.BudgetItem

var presentedPage = route.PresentedPage{Meeting: apptest.MeetingID}

func floorOf(r *apptest.Room) floor.Floor { return r.State().Contents[item].Floor }

// expectQueue checks the requests to speak, each given as "person kind topic".
func expectQueue(r *apptest.Room, want ...string) {
	r.T.Helper()
	var got []string
	for _, request := range floorOf(r).Requests {
		got = append(got, strings.TrimSpace(fmt.Sprintf("%s %s %s", request.Person, request.Kind, request.Topic)))
	}

	if !slices.Equal(got, want) {
		r.T.Errorf("the queue is %q, want %q", got, want)
	}
}

// expectUsable checks the open screen in its current size: its layout, a screen reader, and that a toast disturbs no control.
func expectUsable(w *apptest.Window) {
	w.T.Helper()
	uitest.AssertAccessible(w.T, w.Canvas)
	show := func() {
		w.Shell.ShowSuccessWithAction("Đã lưu tệp vào thư mục Tải xuống.", "Mở tệp", func() {})
	}
	for _, problem := range append(uitest.LayoutProblems(w.Canvas), uitest.MessageProblems(w.Canvas, show)...) {
		w.T.Errorf("%v: %s", w.Canvas.Size(), problem)
	}
	w.Shell.HideToast()
}

// If the user is already in the queue, a tap opens a menu, so that an accidental tap cannot withdraw the request.
func TestOneTapAsksToSpeakButWithdrawsNothing(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.ViceChair, meeting.RequestFloor{Item: item, Type: floor.NewPoint})
		w := r.Open(apptest.Member)

		tap(w, "floor.ask_short")
		w.Tap(i18n.T("floor.turn_short", 2))
		expectQueue(r, "delegate new_point", "member new_point")
		w.CheckCurrentLayout("speak-sheet")

		tap(w, "floor.withdraw")
		expectQueue(r, "delegate new_point")

		r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Member, Seconds: 65})
		w.ExpectText(i18n.T("floor.yours_left", 2))
		w.Wait(5 * time.Second)
		w.ExpectText(i18n.T("floor.last_minute"))

		tap(w, "floor.done")
		if speaker := floorOf(r).Speech.Person; speaker != "" {
			r.T.Errorf("%s still speaks", speaker)
		}
	})
}

func TestTopicAndPointOfOrderAreAddedToARequest(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member, apptest.Phone)
		tap(w, "floor.ask_short")
		choose := func(key string) {
			w.Tap(i18n.T("floor.turn_short", len(floorOf(r).Requests)))
			tap(w, key)
		}

		choose("floor.topic_add")
		w.Fill(i18n.T("floor.topic"), "Vốn đầu tư công")
		tap(w, "floor.topic_send")
		w.ExpectText(i18n.T("floor.topic_sent"))

		choose("floor.kind.point_of_order")
		expectQueue(r, "member point_of_order", "member new_point Vốn đầu tư công")

		choose("floor.withdraw_order")
		expectQueue(r, "member new_point Vốn đầu tư công")
	})
}

func TestReaderShowsTheTurnOnlyOnceTheRequestHasArrived(t *testing.T) {
	for name, option := range map[string]apptest.Option{"tablet": apptest.Size(1024, 768), "phone": apptest.Phone} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSitting()
				w := r.Open(apptest.Member, option)
				w.Go(presentedPage)
				expectUsable(w)

				r.Disconnect()
				tap(w, "floor.ask_short")
				w.ExpectText(i18n.T("state.unsent"))
				w.ExpectNoText(i18n.T("floor.turn_short", 1))

				r.Reconnect()
				w.ExpectText(i18n.T("floor.turn_short", 1))
				w.Shell.HideToast()
				expectUsable(w)

				r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Member, Seconds: 240})
				w.ExpectText(i18n.T("floor.yours_left", 4))
				expectUsable(w)
			})
		})
	}
}

func TestPointsStayInViewAndKeepTheirPosition(t *testing.T) {
	for name, option := range map[string]apptest.Option{"tablet": apptest.Size(1280, 800), "phone": apptest.Phone} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSitting()
				const line = "Đề nghị bố trí thêm vốn sửa chữa 12 trạm y tế xã."
				r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Member, Seconds: 180})
				w := r.Open(apptest.Member, option)
				point := meeting.Point{ID: "p", Text: strings.Repeat(line+"\n", 20)}
				r.Must(w.Controller.Annotations.SetPoint(apptest.MeetingID, item, point, ""))
				w.Go(presentedPage)

				isNote := func(e uitest.Element) bool {
					return strings.Contains(e.Text, "12 trạm")
				}
				if !slices.ContainsFunc(uitest.VisibleElements(w.Canvas), isNote) {
					r.T.Fatalf("the note is not in view: %q", w.Texts())
				}
				expectUsable(w)

				noteScroll(w).Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -200)})
				r.Do(apptest.Chair, meeting.LimitSpeech{Item: item, Person: apptest.Member, Seconds: 120})
				w.ExpectText(i18n.T("floor.yours_left", 2))
				if y := noteScroll(w).Offset.Y; y != 200 {
					r.T.Errorf("the note has moved to %v", y)
				}

				tap(w, "summary.speaking_fold")
				w.ExpectText(i18n.T("floor.done"))
				w.ExpectNoText(line)
			})
		})
	}
}

func noteScroll(w *apptest.Window) *widget.Scroll {
	all := apptest.FindAll[fyne.Widget](w)
	at := slices.IndexFunc(all, func(o fyne.Widget) bool { return fmt.Sprintf("%T", o) == "*speakscreen.speakingAid" })
	return all[at+1].(*widget.Scroll)
}

func TestSecretaryEntersRaisedHands(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Secretary)
		w.Go(presentedPage)

		tap(w, "floor.enter")
		w.Tap("Phạm Văn Bình")
		w.Tap("Lưu Thị Hoài Ngân")
		expectQueue(r, "member new_point", "delegate new_point")
		w.ExpectText(i18n.T("floor.waiting", 2))
	})
}

func TestEachStateOfARequestIsUsableInTheAgendaAndTheReader(t *testing.T) {
	uitest.SkipUnderRace(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(servertest.PDFAbout("thu chi"), 1)
		r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
		r.Do(apptest.Member, meeting.AskQuestion{Item: item, Question: "q", To: apptest.Reporter, Text: "Vì sao chậm?"})
		w := r.Open(apptest.Member)
		w.LowerResolution()

		checkEachSize := func() {
			for _, size := range uitest.ReferenceSizes {
				w.Resize(size.Width, size.Height)
				expectUsable(w)
			}
		}
		checkBoth := func() {
			checkEachSize()
			w.Go(presentedPage)
			checkEachSize()
			w.Back()
		}

		checkBoth()
		r.Do(apptest.Member, meeting.RequestFloor{Item: item, Type: floor.NewPoint})
		checkBoth()
		r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Member, Seconds: 50})
		w.ExpectText(i18n.T("floor.last_minute"))
		checkBoth()
	})
}
