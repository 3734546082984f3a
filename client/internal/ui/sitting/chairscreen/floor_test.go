package chairscreen_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// startDiscussion lets the Reporter speak for five minutes while three people wait.
func startDiscussion(r *apptest.Room) {
	r.T.Helper()
	r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Reporter, Seconds: 300})
	r.Do(apptest.ViceChair, meeting.RequestFloor{Item: item, Type: floor.PointOfOrder})
	r.Do(apptest.Member, meeting.RequestFloor{Item: item, Type: floor.NewPoint, Topic: "Vốn cho trạm y tế xã"})
	r.Do(apptest.Secretary, meeting.RequestFloor{Item: item, Type: floor.Reply})
}

// waitUntilSpoken lets time pass until the speaker has spoken for d.
func waitUntilSpoken(r *apptest.Room, d time.Duration) {
	r.Wait(time.Until(content(r).Floor.Speech.Since.Add(d)))
}

func TestOneTapCallsExtendsOrEndsASpeech(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		startDiscussion(r)
		w := r.Open(apptest.Chair)
		w.Tap(i18n.T("floor.waiting", 3))

		// A rebuild would cancel a tap in progress.
		before := apptest.FindAll[fyne.Widget](w)
		waitUntilSpoken(r, 11*time.Second)
		w.ExpectText(i18n.T("floor.left", "4:49"))
		if !slices.Equal(before, apptest.FindAll[fyne.Widget](w)) {
			r.T.Error("the clock has rebuilt the page")
		}
		w.CheckCurrentLayout("speaking")

		w.Tap(i18n.T("floor.extend", 2))
		if got := content(r).Floor.Speech.Seconds; got != 420 {
			r.T.Errorf("the limit is %d s", got)
		}

		r.Do(apptest.Chair, meeting.LimitSpeech{Item: item, Person: apptest.Reporter, Seconds: 65})
		isLastMinute := func(c *widget.Chip) bool { return strings.Contains(c.Name(), "0:") && c.Kind() == widget.ChipWaiting }
		if !slices.ContainsFunc(apptest.FindAll[*widget.Chip](w), isLastMinute) {
			r.T.Errorf("the last minute is not marked: %q", w.Texts())
		}

		w.Tap(i18n.T("floor.invite", "đồng chí Lưu Thị Hoài Ngân"))
		expectSpeaker(r, apptest.ViceChair)
		tap(w, "floor.end")
		expectSpeaker(r, "")
	})
}

func TestChairManagesTheQueue(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		w := r.Open(apptest.Chair)
		w.Tap(i18n.T("floor.waiting", 0))
		w.ExpectText(i18n.T("floor.none"))
		w.CheckCurrentLayout("quiet")

		tap(w, "floor.options", "floor.list_closed")
		w.CheckCurrentLayout("options")
		w.Back()
		w.ExpectText(i18n.T("floor.closed"))

		tap(w, "floor.enter")
		w.CheckCurrentLayout("enter")
		w.Tap("Phạm Văn Bình")
		expectInView(w, "Giám đốc Sở Xây dựng") // the unit belongs to the position

		w.Tap("Phạm Văn Bình")
		w.ExpectText(i18n.T("floor.not_spoken"))
		w.CheckCurrentLayout("one")
		tap(w, "floor.invite_short")
		expectSpeaker(r, apptest.Member)
	})
}

// Two people have the same name, so only the step changes, and not the label.
func TestKeyboardCallsOnlyTheSpeakerWhoWasShown(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		namesakes := r.AddMembers("Phạm Thị Ánh", "Phạm Thị Ánh")
		askToSpeak(r, namesakes...)
		w := r.Open(apptest.Chair)

		big := w.Button(i18n.T("chair.call", "đồng chí Phạm Thị Ánh"))
		for n := 0; n < 40 && !big.HasFocus; n++ {
			w.Canvas.FocusNext()
		}

		w.Canvas.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		w.Wait(widget.DoubleTapGuardDelay / 2)
		w.PressKey(fyne.KeyReturn)
		expectSpeaker(r, namesakes[0])

		w.PressKey(fyne.KeyReturn)
		expectSpeaker(r, namesakes[1])
	})
}

func TestChairCallsQuestionsAndMarksThemAnswered(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		askReporter(r, apptest.Member, "Bao giờ hoàn thành?")
		askReporter(r, apptest.ViceChair, "Ở đâu?")
		w := r.Open(apptest.Chair)
		call := func(text string) {
			w.Tap(i18n.T("question.waiting", 2))
			w.Tap(text)
			w.Tap(i18n.T("question.call", "đồng chí Lê Thu Hà"))
		}

		call("Bao giờ hoàn thành?")
		expectSpeaker(r, apptest.Reporter)
		w.ExpectText("Bao giờ hoàn thành?", i18n.T("question.from_to", "Phạm Văn Bình", "Lê Thu Hà")) // in place of a page

		call("Ở đâu?")
		w.ExpectText("Phạm Văn Bình: Bao giờ hoàn thành?\nLưu Thị Hoài Ngân: Ở đâu?")

		w.Tap(i18n.T("question.waiting", 2))
		w.CheckCurrentLayout("questions")
		w.Tap("Ở đâu?")
		w.CheckCurrentLayout("question")
		tap(w, "question.settle")
		if q, _ := content(r).Floor.Question(floor.QuestionID(apptest.ViceChair)); q.State != floor.Answered {
			r.T.Errorf("the question is %q", q.State)
		}
	})
}

// inviteFourGuests leaves two guests outside, calls one, and has one in the room.
func inviteFourGuests(r *apptest.Room) []meeting.PersonID {
	r.T.Helper()
	guests := inviteGuests(r, "Vũ Thị Mời", "Đỗ Văn Chờ", "Nguyễn Hoàng Phương Thảo", "Lê Văn Trọng")
	r.Do(apptest.Chair,
		meeting.SetGuestPresence{Item: item, People: guests[1:], As: attendance.CalledIntoRoom},
		meeting.SetGuestPresence{Item: item, People: guests[1:2], As: attendance.Left},
		meeting.SetGuestPresence{Item: item, People: guests[3:], As: attendance.Present},
	)
	return guests
}

func TestGuestsAreCalledInAndDismissedByOneTap(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		guests := inviteFourGuests(r)
		w := r.Open(apptest.Chair)
		expectGuests := func(want ...attendance.Presence) {
			r.T.Helper()
			for i, guest := range guests {
				if got := r.State().Items[item].Guests.LatestEntry(guest).As; got != want[i] {
					r.T.Errorf("guest %d is %q, want %q", i, got, want[i])
				}
			}
		}

		tap(w, "common.more")
		w.Tap(i18n.T("guests.title", 2))
		w.CheckCurrentLayout("guests")
		tap(w, "guests.each")
		w.CheckCurrentLayout("guests-each")
		w.Back()

		tap(w, "guests.dismiss", "guests.in")
		expectGuests("", attendance.Left, attendance.Present, attendance.Left)
		tap(w, "guests.call")
		expectGuests(attendance.CalledIntoRoom, attendance.CalledIntoRoom, attendance.Present, attendance.CalledIntoRoom)

		deputy := meeting.Participant{Person: apptest.ViceChair, Roles: []meeting.Role{meeting.Chair}, Member: true}
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: deputy})
		r.Do(apptest.Chair, meeting.PassChair{To: apptest.ViceChair})
		w.ExpectText("Vũ Thị Mời")
		w.ExpectNoText(i18n.T("guests.call"))
	})
}

func TestHundredsOfGuestsDoNotFillTheConsole(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		inviteGuests(r, apptest.NumberedNames("Trần Thị Bích", 302)...)
		w := r.Open(apptest.Chair)

		tap(w, "common.more")
		w.Tap(i18n.T("guests.title", 2))
		expectInView(w, "và 294 đại biểu khác")
	})
}

func TestLongClosedQueueAndASpeechOverItsTimeAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		startDiscussion(r)
		askToSpeak(r, r.AddMembers(apptest.NumberedNames("Hoàng Văn Dũng", 20)...)...)
		r.AdvanceClock(320 * time.Second)
		w := r.Open(apptest.Chair)

		w.Tap(i18n.T("floor.waiting", 23))
		tap(w, "floor.options", "floor.list_closed")
		w.Back()
		w.ExpectText(i18n.T("floor.closed"))
		w.CheckCurrentLayout("crowded")
	})
}
