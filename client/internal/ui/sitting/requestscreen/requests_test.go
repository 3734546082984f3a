package requestscreen_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

var requestsPage = route.ServiceRequests{Meeting: apptest.MeetingID}

var (
	water    = meeting.RequestService{Call: "water", Type: secretariat.ServiceKindWater}
	question = meeting.RequestService{Call: "question", Type: secretariat.ServiceKindQuestion, Text: "Biểu số 3 ở trang nào?"}
)

func TestRequestAndWithdrawalTakeOneTapEach(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member)
		w.TapInMenu(i18n.T("service.title"))

		w.Tap(i18n.T("service.kind.pen"))
		w.ExpectText(display.JoinWithDots(i18n.T("service.kind.pen"), i18n.T("service.state.called")))

		w.Tap(i18n.T("service.withdraw"))
		w.ExpectNoText(i18n.T("service.withdraw"))

		w = r.Open(apptest.Secretary)
		w.Go(requestsPage)
		w.ExpectText(i18n.T("service.nobody"))
	})
}

func TestAnswerReachesOnlyThePersonWhoAsked(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Member, question)

		w := r.Open(apptest.Secretary)
		w.Go(requestsPage)
		w.Tap(i18n.T("service.seen"))
		w.ExpectText(i18n.T("service.state.seen"))

		w.Tap(i18n.T("service.answer"))
		w.Fill(i18n.T("announcement.text"), "Trang 14")
		w.Tap(i18n.T("common.send"))
		w.ExpectText(i18n.T("service.nobody"))

		r.Open(apptest.Member).ExpectText("Trang 14")
		r.Open(apptest.ViceChair).ExpectNoText("Trang 14")
	})
}

func TestPrivateAnnouncementNeedsNoRequest(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Secretary)
		w.Go(requestsPage)

		w.Tap(i18n.T("announcement.alone"))
		w.Tap("Phạm Văn Bình")
		w.Fill(i18n.T("announcement.text"), "Có điện thoại gấp")
		w.Tap(i18n.T("common.send"))

		r.Open(apptest.Member).ExpectText("Có điện thoại gấp")
		r.Open(apptest.ViceChair).ExpectNoText("Có điện thoại gấp")
	})
}

func TestRemovedParticipantCannotBeAnswered(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Guest, question)
		w := r.Open(apptest.Secretary)
		w.Go(requestsPage)
		w.ExpectText(i18n.T("service.answer"))

		r.Do(apptest.Secretary, meeting.RemoveParticipant{Person: apptest.Guest})
		w.ExpectText(question.Text)
		w.ExpectNoText(i18n.T("service.answer"))
	})
}

func TestAnnouncementStaysUntilDismissed(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member)
		r.Do(apptest.Secretary, meeting.Announce{Notice: "break", Text: "Nghỉ giải lao 15 phút"})
		w.ExpectText("Nghỉ giải lao 15 phút")

		w.Tap(i18n.T("announcement.read"))
		w.ExpectNoText("Nghỉ giải lao 15 phút")
	})
}

func TestQueuedRequestSaysThatItIsUnsent(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member, apptest.Phone)
		w.Go(requestsPage)

		r.Disconnect()
		w.Tap(i18n.T("service.kind.water"))
		w.ExpectText(display.JoinWithDots(i18n.T("service.kind.water"), i18n.T("vote.waiting")))

		r.Reconnect()
		w.ExpectText(display.JoinWithDots(i18n.T("service.kind.water"), i18n.T("service.state.called")))
	})
}

// Otherwise the second tap of a double tap would land on the button that withdraws the request.
func TestNewRequestDoesNotMoveTheButtons(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member)
		w.Go(requestsPage)
		position := func() fyne.Position {
			return fyne.CurrentApp().Driver().AbsolutePositionForObject(w.Button(i18n.T("service.kind.pen")))
		}

		before := position()
		w.Tap(i18n.T("service.kind.pen"))
		if position() != before {
			r.T.Errorf("the button moved from %v to %v", before, position())
		}
	})
}

func TestLayouts(t *testing.T) {
	for name, person := range map[string]meeting.PersonID{"calls": apptest.Member, "calls-served": apptest.Secretary} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSitting()
				r.Do(apptest.Member, water)
				r.Do(apptest.ViceChair, question)

				w := r.Open(person)
				w.CheckLayouts(name, func() { w.Go(requestsPage) })
			})
		})
	}
}
