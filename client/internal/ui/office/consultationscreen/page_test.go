package consultationscreen_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

const (
	pollID    = "plan"
	pollTitle = "Dự thảo Kế hoạch phòng, chống thiên tai năm 2027"
	pastTitle = "Điều chỉnh kế hoạch sử dụng đất"
)

// The positions of the choices.
const (
	agree = iota
	disagree
	otherOpinion
)

var (
	pollPage   = route.Poll{ID: pollID}
	agreeToAll = meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{agree}}, {Marks: []int{agree}}}}
)

// sendPoll sends the poll. The Chair and the Reporter answer.
func sendPoll(r *apptest.Room) {
	r.SendConsultation(pollID, pollTitle)
	r.DoIn(pollID, apptest.Chair, agreeToAll)
	r.DoIn(pollID, apptest.Reporter, meeting.AnswerConsultation{
		Ballots: []poll.Ballot{{Marks: []int{agree}}, {Marks: []int{otherOpinion}, Remark: "Đề nghị bố trí 300 triệu đồng."}},
	})
}

// skipToDeadline moves the server's clock to 20 seconds before the poll's deadline. Call it before a device is opened.
func skipToDeadline(r *apptest.Room) {
	deadline := r.StateOf(pollID).Ends
	r.Stop() // its timer for the deadline does not follow AdvanceClock
	r.AdvanceClock(deadline.Sub(r.Now()) - 20*time.Second)
	r.Start()
}

// waitForResult waits until the server has closed the poll, after skipToDeadline.
func waitForResult(r *apptest.Room) {
	r.T.Helper()
	r.Wait(time.Minute)
	if stage := r.StateOf(pollID).ConsultationStage(); stage != meeting.StageClosed {
		r.T.Fatalf("the stage is %q", stage)
	}
}

func open(r *apptest.Room, person meeting.PersonID, options ...apptest.Option) *apptest.Window {
	w := r.Open(person, options...)
	w.Go(pollPage)
	return w
}

func choose(w *apptest.Window, question, choice int) {
	w.Act(func() { apptest.FindAll[*input.Choice](w)[question].Parts()[choice].(fyne.Tappable).Tapped(nil) })
}

func remark(w *apptest.Window, question int) *input.TextField {
	return apptest.FindAll[*input.TextField](w)[question]
}

func expectRemark(w *apptest.Window, question int, want string) {
	w.T.Helper()
	if got := remark(w, question).Text(); got != want {
		w.T.Errorf("the remark is %q, want %q", got, want)
	}
}

func TestMemberAnswersOffline(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		w := r.Open(apptest.Member)
		r.Disconnect()
		w.Tap("Cho ý kiến: " + pollTitle)

		choose(w, 0, agree)
		w.Tap("Gửi ý kiến")
		w.ExpectText("Chưa chọn ý kiến cho nội dung 2")

		choose(w, 1, otherOpinion)
		w.Tap("Gửi ý kiến")
		w.ExpectText("đề nghị ghi ý kiến khác")

		remark(w, 1).SetText("Cần thêm phụ lục")
		w.Tap("Gửi ý kiến")
		w.ExpectText("chỉ được tính nếu đến máy chủ trước hạn", "Ý kiến khác. Cần thêm phụ lục")

		w.Tap("Sửa ý kiến")
		expectRemark(w, 1, "Cần thêm phụ lục")

		w.OpenPlace(shell.PlaceOpinions)
		w.ExpectText(i18n.T("state.unsent"))
		r.Reconnect()
		w.ExpectNoText(i18n.T("state.unsent"))
		if !r.StateOf(pollID).HasAnswered(apptest.Member) {
			r.T.Error("the answer has not reached the server")
		}
	})
}

func TestDeadlinePassesWhileMemberWrites(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		skipToDeadline(r)
		w := open(r, apptest.Member)
		choose(w, 0, disagree)
		choose(w, 1, disagree)
		remark(w, 0).SetText("Chưa rõ nguồn")

		waitForResult(r)
		w.ExpectText("Ý kiến gửi bây giờ không được tính")
		w.Tap("Gửi ý kiến")
		w.ExpectText("Thư ký vẫn đọc được ý kiến này", "Không đồng ý. Chưa rõ nguồn")
	})
}

func TestLeaderReturnsThenApproves(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SubmitConsultation(pollID, pollTitle)
		w := open(r, apptest.Chair)
		w.Tap("Trả lại")
		w.Fill(i18n.T("consultation.return_reason"), "Thiếu dự toán")
		w.Tap("Trả lại")
		w.ExpectText("Lý do: Thiếu dự toán")

		r.DoIn(pollID, apptest.Secretary, meeting.SubmitConsultation{})
		w.Tap("Duyệt và gửi")
		w.Tap("Duyệt và gửi")
		w.ExpectText("Gửi ý kiến")
		if stage := r.StateOf(pollID).ConsultationStage(); stage != meeting.StageOpen {
			r.T.Errorf("the stage is %q", stage)
		}
	})
}

func TestRegisterSearchIgnoresAccents(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		r.FinishConsultation("land", pastTitle)
		w := r.Open(apptest.Member)
		w.Tap("Lấy ý kiến")
		w.ExpectText(pollTitle, i18n.T("consultation.answered_count", 2, 4), i18n.T("consultation.passed_count", 1, 2))

		w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText("su dung dat") })
		w.ExpectText(pastTitle)
		w.ExpectNoText(pollTitle)
	})
}

func TestFormClosesWhenTheAnswerArrivesFromAnotherDevice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		w := open(r, apptest.Member)
		r.DoIn(pollID, apptest.Member, agreeToAll)
		w.ExpectText("Sửa ý kiến")
		w.ExpectNoText("Gửi ý kiến")
	})
}

func TestSecretaryWithAMouseGetsTheNextStepAndATableOfMembers(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		w := open(r, apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.ExpectText(i18n.T("consultation.answered_count", 2, 4))
		if n := uitest.CountWholeTableRows(w.Canvas); n != 4 {
			r.T.Errorf("%d members are listed, want 4", n)
		}

		w.Tap(i18n.T("consultation.remind"))
		w.ExpectText(i18n.T("waiting.outcome", 0, 2))
	})
}

func TestRemovedLeaderCanRejoin(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		r.DoIn(pollID, apptest.Secretary, meeting.RemoveParticipant{Person: apptest.Chair})
		w := open(r, apptest.Secretary)
		w.Tap("Đỗ Khắc Tường")
		w.ExpectText(i18n.T("consultation.left"))

		w.Tap(i18n.T("consultation.rejoin"))
		if p := r.StateOf(pollID).People[apptest.Chair]; !p.Member || !p.HasRole(meeting.Chair) {
			r.T.Errorf("%+v", p)
		}
	})
}

func TestSecretaryCancelsOnTheSamePage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		w := open(r, apptest.Secretary)
		w.TapInMenu(i18n.T("consultation.cancel"))
		w.Fill(i18n.T("consultation.reason"), "Gửi nhầm")
		w.Tap(i18n.T("consultation.cancel"))
		w.ExpectText(i18n.T("consultation.cancelled_because", "Gửi nhầm"))
	})
}

func TestWithdrawingNeedsTheServerAndReplacesThePageWithTheEditor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SubmitConsultation(pollID, pollTitle)
		w := open(r, apptest.Secretary)
		pages := w.PageCount()

		r.Disconnect()
		w.Tap(i18n.T("consultation.withdraw"))
		w.ExpectText(i18n.T("consultation.withdraw_offline"))

		r.Reconnect()
		if r.StateOf(pollID).ConsultationStage() != meeting.StageSubmitted {
			r.T.Error("the draft was withdrawn without the server")
		}

		w.Tap(i18n.T("consultation.withdraw"))
		w.ExpectText(i18n.T("consultation.choose_members"))
		if stage := r.StateOf(pollID).ConsultationStage(); stage == meeting.StageSubmitted || w.PageCount() != pages {
			r.T.Errorf("the stage is %q, and %d pages are open instead of %d", stage, w.PageCount(), pages)
		}
	})
}

func TestOfflineSecretaryIsNotToldThatTheLeaderHasIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SubmitConsultation(pollID, pollTitle)
		r.DoIn(pollID, apptest.Chair, meeting.ReturnConsultation{Submission: 1, Reason: "Bổ sung"})
		w := open(r, apptest.Secretary)

		r.Disconnect()
		w.Tap(i18n.T("consultation.submit"))
		w.ExpectText(i18n.T("consultation.submission_unsent"))
		w.ExpectNoText(i18n.T("consultation.submitted_help"))

		r.Reconnect()
		w.ExpectText(i18n.T("consultation.submitted_help"))
	})
}

func TestUnsentAnswerIsKeptUntilCancelled(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		w := open(r, apptest.Member)
		choose(w, 0, disagree)
		choose(w, 1, agree)
		remark(w, 0).SetText("Chưa rõ nguồn")

		w.Back()
		w.Go(pollPage)
		w.Tap("Gửi ý kiến")
		w.ExpectText("Không đồng ý. Chưa rõ nguồn")

		w.Tap("Sửa ý kiến")
		remark(w, 0).SetText("Nhầm")
		w.Tap("Hủy")
		w.Tap("Sửa ý kiến")
		expectRemark(w, 0, "Chưa rõ nguồn")
	})
}

func TestAnswerFormLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		w := open(r, apptest.Member, apptest.LargeText, apptest.Size(1024, 768))
		choose(w, 0, disagree)
		w.ExpectSnapshot("answer-large-text")

		w.Restart(func(s *apptest.Setup) { s.Preferences.Scale = 1 })
		w.CheckLayouts("answer", func() { w.Go(pollPage) })
	})
}

func TestResultLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		r.DoIn(pollID, apptest.ViceChair, agreeToAll)
		skipToDeadline(r)
		waitForResult(r)

		w := open(r, apptest.Member, apptest.Portrait)
		w.ExpectSnapshot("result")
		w.CheckLayouts("result", func() { w.Go(pollPage) })
	})
}

func TestApprovalLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SubmitConsultation(pollID, pollTitle)
		w := r.Open(apptest.Chair)
		w.CheckLayouts("approve", func() { w.Go(pollPage) })
	})
}

func TestSecretaryLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		r.FinishConsultation("land", pastTitle)
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("register", func() { w.OpenPlace(shell.PlaceOpinions) })
		w.CheckLayouts("progress", func() { w.Go(pollPage) })
	})
}
