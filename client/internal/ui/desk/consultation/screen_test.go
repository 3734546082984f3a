package consultation_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

const pollID = "plan"

// openReturned shows the editor of a poll that the Chair has returned.
func openReturned(r *apptest.Room) *apptest.Window {
	r.SubmitConsultation(pollID, "Dự thảo Kế hoạch phòng, chống thiên tai năm 2027")
	r.DoIn(pollID, apptest.Chair, meeting.ReturnConsultation{Submission: 1, Reason: "Bổ sung dự toán"})

	w := r.Open(apptest.Secretary, apptest.Size(1024, 768))
	w.Go(route.Poll{ID: pollID})
	return w
}

func TestNewDraftAsksTheUsualBody(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary, apptest.Size(1024, 768))
		w.Go(route.PollEditor{})
		w.ExpectText(r.Roster().Org.Bodies[official.CommitteeBody].Name)
		w.ExpectSnapshot("new")
	})
}

func TestSecretaryDraftsAndSubmits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		w.OpenPlace(shell.PlaceOpinions)
		w.Tap(i18n.T("consultation.new"))
		w.Fill(i18n.T("consultation.subject"), "Kế hoạch năm 2027")
		w.Fill(i18n.T("consultation.questions_field"), "1. Thông qua kế hoạch\n\n- Bố trí kinh phí\n")
		w.Choose(i18n.T("consultation.body"), i18n.T("consultation.no_body"))
		w.Choose(i18n.T("consultation.leader"), "Đỗ Khắc Tường")
		w.Tap(i18n.T("common.save"))

		w.Tap(i18n.T("consultation.submit"))
		w.ExpectText(i18n.Refusal(string(meeting.ConsultationIncomplete)))

		w.Tap(i18n.T("consultation.choose_members"))
		for _, name := range []string{"Đỗ Khắc Tường", "Lê Thu Hà"} {
			w.Act(func() { uitest.TapRowCheckbox(w.Canvas, name) })
		}
		w.Tap(i18n.T("common.save"))

		w.Tap(i18n.T("recusal.title"))
		w.Choose(i18n.T("bodies.member"), "Lê Thu Hà")
		w.Fill(i18n.T("consultation.reason"), "Chồng dự thầu")
		w.Tap(i18n.T("common.save"))
		w.Tap(i18n.T("consultation.submit"))
		w.ExpectText(i18n.T("consultation.submitted_help"))

		s := r.StateOf(w.Controller.Consultations.Register().Rows[0].ID)
		if s.Contents[meeting.ConsultationItem].RecusalReason(apptest.Reporter) != "Chồng dự thầu" {
			r.T.Error("the recusal was not recorded")
		}
		if questions := s.ConsultationQuestions(); len(questions) != 2 || questions[0].Plan.Question != "Thông qua kế hoạch" {
			r.T.Errorf("want two questions without their own numbers: %+v", questions)
		}
		if s.ConsultationStage() != meeting.StageSubmitted || !s.People[apptest.Chair].HasRole(meeting.Chair) {
			r.T.Errorf("the stage is %q, and the people are %+v", s.ConsultationStage(), s.People)
		}
		if got := s.ConsultedMembers(); !slices.Equal(got, []meeting.PersonID{apptest.Chair, apptest.Reporter}) {
			r.T.Errorf("members: %q", got)
		}
	})
}

func TestSecretaryRenamesADocumentOfAReturnedDraft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openReturned(r)
		w.ExpectSnapshot("returned")

		w.Tap(i18n.T("desk.rename"))
		w.Fill(i18n.T("desk.document_title"), "Tờ trình số 12")
		w.Tap(i18n.T("common.save"))
		if got := r.StateOf(pollID).Contents[meeting.ConsultationItem].Documents[0].Title; got != "Tờ trình số 12" {
			r.T.Errorf("the title is %q", got)
		}
	})
}

func TestEscapeInTheTextAreaLeavesTheFormAndAsksAboutTypedText(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openReturned(r)
		pages := w.PageCount()
		focusQuestions := func() {
			w.Tap(i18n.T("common.edit"))
			w.Canvas.Focus(w.Field(i18n.T("consultation.questions_field")).Focusable())
		}

		focusQuestions()
		w.PressKey(fyne.KeyEscape)
		apptest.ExpectEqual(r, "the number of pages", w.PageCount(), pages)

		focusQuestions()
		w.Type(" mới")
		w.PressKey(fyne.KeyEscape)
		w.ExpectText(i18n.T("desk.leave_ask"))
		w.Tap(i18n.T("desk.leave"))
		apptest.ExpectEqual(r, "the number of pages after leaving", w.PageCount(), pages)
	})
}

func TestOffersOnlyResultsThatWereNotAnnounced(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		r.DoIn("earlier", apptest.Secretary, meeting.Create{Description: meeting.Description{Title: "Phiên họp trước"}})
		r.SendConsultation("open", "Đang lấy ý kiến")
		r.FinishConsultation("closed", "Chưa báo cáo")
		r.FinishConsultation("reported", "Đã báo cáo")
		r.DoIn("reported", apptest.Secretary, meeting.ReportConsultation{Meeting: "earlier"})
		r.FinishConsultation("removed", "Đã rút khỏi chương trình")
		r.DoIn("removed", apptest.Secretary, meeting.ReportConsultation{Meeting: apptest.MeetingID}) // which has no item for it

		w := r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		offer := func(title string) string { return i18n.T("consultation.offer_without_summary", title) }
		w.ExpectText(offer("Chưa báo cáo"), offer("Đã rút khỏi chương trình"))
		w.ExpectNoText(offer("Đang lấy ý kiến"), offer("Đã báo cáo"))
	})
}

func TestLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("new", func() { w.Go(route.PollEditor{}) })
	})
}

func TestLayoutsOfAReturnedDraft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openReturned(r)
		w.CheckLayouts("returned", func() { w.Go(route.Poll{ID: pollID}) })
	})
}
