package consultation_test

import (
	"bytes"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestPollOfAnAgendaItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const title, question = "Ý kiến về báo cáo", "Thông qua báo cáo"
		item := route.Meeting{ID: apptest.MeetingID, Item: apptest.ReportItem}
		origin := display.MeetingAndItem(apptest.MeetingTitle, "1")
		r.PublishMeeting()

		w := r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(item)
		w.Tap(i18n.T("consultation.for_item"))
		w.ExpectText(origin, "Báo cáo kinh tế - xã hội", i18n.T("consultation.members_count", 4))

		w.Tap(i18n.T("common.edit"))
		w.Fill(i18n.T("consultation.subject"), title)
		w.Fill(i18n.T("consultation.questions_field"), question)
		w.Tap(i18n.T("common.save"))
		id := w.Controller.Consultations.Register().Rows[0].ID
		w.CheckLayouts("item-draft", func() { w.Go(route.PollEditor{ID: id}) })

		r.DoIn(id, apptest.Secretary, meeting.SubmitConsultation{})
		r.DoIn(id, apptest.Chair, meeting.SendConsultation{Submission: 1})
		w = r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(item)
		w.ExpectText(title)
		w.CheckLayouts("item-desk", func() { w.Go(item) })

		w = r.Open(apptest.Member)
		w.Go(item)
		w.Tap(title)
		w.ExpectText(origin, question)
		w.TapInPageMenu(i18n.T("consultation.blank_form"))
		if saved := w.Desktop.TakeSaved(); len(saved) != 1 || !bytes.HasPrefix(saved[0].Data, []byte("%PDF-")) {
			r.T.Errorf("%d files were saved, want the form", len(saved))
		}

		w.CheckLayouts("item-poll", func() { w.Go(route.Poll{ID: id}) })
		w.CheckLayouts("item-member", func() { w.Go(item) })

		w = r.Open(apptest.Member)
		w.Go(route.Poll{ID: id})
		r.Do(apptest.Secretary, meeting.SetAudience{ID: apptest.ReportItem, Restricted: true, Audience: []meeting.PersonID{apptest.Chair}})
		w.ExpectNoText(title, question)
	})
}

func TestRestrictedResultIsNotOffered(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		advice, _ := poll.BuiltinRule(poll.RuleSetStrawPoll)
		answer := meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}}}
		r.PublishMeeting()
		audience := []meeting.PersonID{apptest.Chair}
		r.Do(apptest.Secretary, meeting.SetAudience{ID: apptest.RestrictedItem, Restricted: true, Audience: audience})
		r.DoIn("p", apptest.Secretary,
			meeting.Create{
				Description: meeting.Description{Purpose: meeting.ForOpinions},
				Subject:     meeting.Subject{Meeting: apptest.MeetingID, Item: apptest.RestrictedItem},
			},
			meeting.PlanConsultation{Title: "Bổ nhiệm", Questions: []string{"Đồng ý"}, Workdays: 1, Rule: advice},
			meeting.SubmitConsultation{},
		)
		r.DoIn("p", apptest.Chair, meeting.SendConsultation{Submission: 1}, answer, meeting.CloseConsultation{})

		w := r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		w.Tap("Công tác cán bộ")
		w.ExpectText("Bổ nhiệm")
		w.ExpectNoText(i18n.T("consultation.add_to_agenda"))
	})
}
