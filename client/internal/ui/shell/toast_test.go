package shell_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func TestToastActionRunsInAnyWindow(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Member)

		for _, size := range uitest.ReferenceSizes {
			w.Resize(size.Width, size.Height)
			page := apptest.FindAll[*widget.Scroll](w)[0]
			before := page.Size()

			isOpened := false
			w.Act(func() { w.Shell.ShowSuccessWithAction("Đã lưu.", "Mở tệp", func() { isOpened = true }) })
			if page.Size() != before {
				r.T.Errorf("the page changed from %v to %v", before, page.Size())
			}

			if short := apptest.FindAll[*widget.ShortMessage](w); len(short) > 0 {
				w.Act(func() { test.Tap(short[0]) })
			}
			w.Tap("Mở tệp")
			if !isOpened || w.Shows("Đã lưu.") {
				r.T.Errorf("%v: the action must run and close the toast", size)
			}
		}
	})
}

func TestLockAndSignOutRemoveToastAndMenu(t *testing.T) {
	for _, stage := range []device.SignInStage{device.StageLocked, device.StageSignIn} {
		t.Run(string(stage), func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				const file = "nhan-su.pdf"
				w, leaveIdle := r.OpenWithIdleLock(apptest.Member)
				w.Shell.ShowSuccessWithAction(file, "Mở tệp", func() {})
				w.Tap("Bình")
				w.ExpectText(i18n.T("signin.change_pin"))

				if stage == device.StageLocked {
					leaveIdle()
					w.Act(func() { w.Shell.ShowSuccess(file) }) // a late result
				} else {
					w.Act(w.Controller.Device.SignOut)
				}

				w.ExpectNoText(file, i18n.T("signin.change_pin"))
				if w.Shell.Stage() != stage {
					r.T.Errorf("the stage is %q", w.Shell.Stage())
				}
			})
		})
	}
}

func TestCommandIsConfirmedOnlyAfterTheServersAnswer(t *testing.T) {
	for name, isLate := range map[string]bool{"in time": false, "late": true} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.PublishMeeting()
				w := r.Open(apptest.Member)
				w.Go(route.InvitationReply{Meeting: apptest.MeetingID})

				r.Stall()
				w.Tap(i18n.T("rsvp.coming"))
				w.ExpectNoText(i18n.T("rsvp.thanks"), i18n.T("state.will_send"))

				if isLate {
					r.Wait(2 * time.Second)
					w.ExpectText(i18n.T("state.will_send"))
					w.ExpectNoText(i18n.T("rsvp.thanks"))
				}

				r.Reconnect()
				r.Wait(2 * time.Second)
				w.ExpectText(i18n.T("rsvp.thanks"))
				w.ExpectNoText(i18n.T("state.will_send"))
			})
		})
	}
}

func TestErrorOutlastsTheBallotThatHidesIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
		plan.Question = "Thông qua dự toán"
		r.Do(apptest.Secretary, meeting.PrepareVote{Item: apptest.BudgetItem, Vote: "v", Plan: plan})
		r.Do(apptest.Chair, meeting.OpenVote{Item: apptest.BudgetItem, Vote: "v"})

		w := r.Open(apptest.Member)
		if !w.Shell.IsBallotOpen() {
			r.T.Fatal("no ballot is open")
		}

		const message = "Không lưu được."
		w.Shell.ShowError(message)
		r.Wait(time.Minute + 19*time.Second)
		w.Back()
		w.ExpectText(message)

		r.Wait(10 * time.Second)
		w.ExpectNoText(message)
	})
}
