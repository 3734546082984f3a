package speakscreen_test

import (
	"fmt"
	"slices"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

var questionsPage = route.Questions{Meeting: apptest.MeetingID}

func openQuestionTime(r *apptest.Room) {
	r.T.Helper()
	r.OpenSitting()
	r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
}

// expectQuestions checks the questions of an item that were not withdrawn, each given as "asker to addressee: text".
func expectQuestions(r *apptest.Room, id meeting.ItemID, want ...string) {
	r.T.Helper()
	var got []string
	for _, q := range r.State().Contents[id].Floor.Questions {
		if q.State != floor.Withdrawn {
			got = append(got, fmt.Sprintf("%s to %s: %s", q.Asker, q.To, q.Text))
		}
	}

	if !slices.Equal(got, want) {
		r.T.Errorf("item %s has the questions %q, want %q", id, got, want)
	}
}

func TestQuestionIsSentToTheSelectedPersonAndWithdrawn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openQuestionTime(r)
		w := r.Open(apptest.Member)
		w.TapInMenu(i18n.T("question.ask"))

		w.Tap("Lê Thu Hà")
		tap(w, "common.send") // without a text
		w.Fill(i18n.T("question.text"), "Vì sao chậm?")
		r.Do(apptest.Chair, meeting.EnableQuestions{On: false})
		tap(w, "common.send")
		expectQuestions(r, item)
		w.CheckCurrentLayout("question-form")

		r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
		tap(w, "common.send")
		expectQuestions(r, item, "member to reporter: Vì sao chậm?")

		w.CheckLayouts("question-whom", func() { w.Go(questionsPage) })
		w.ExpectText(i18n.T("question.sent", "Lê Thu Hà"))
		tap(w, "question.withdraw")
		expectQuestions(r, item)
	})
}

func TestSecretaryMustSayWhoseQuestionItIs(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openQuestionTime(r)
		w := r.Open(apptest.Secretary)
		w.Go(questionsPage)

		w.Tap("Lê Thu Hà")
		w.Fill(i18n.T("question.text"), "Vì sao chậm?")
		tap(w, "common.send")
		w.Field(i18n.T("question.text")).SetError("") // the error does not belong to the text
		w.ExpectText(i18n.T("question.asker_needed"))
		expectLayout(w)

		w.Act(func() { test.Tap(apptest.FindAll[*input.DropDown](w)[0]) })
		w.ExpectNoText("Lê Thu Hà")
		w.Tap("Phạm Văn Bình")
		tap(w, "common.send")
		expectQuestions(r, item, "member to reporter: Vì sao chậm?")
	})
}

func expectLayout(w *apptest.Window) {
	w.T.Helper()
	for _, problem := range uitest.LayoutProblems(w.Canvas) {
		w.T.Error(problem)
	}
}

func TestRefusedQuestionCanBeReadAndSentAgain(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openQuestionTime(r)
		w := r.Open(apptest.Member)
		w.Go(questionsPage)
		w.Tap("Lê Thu Hà")
		w.Fill(i18n.T("question.text"), "Bao giờ sửa đèn?")

		r.Disconnect()
		tap(w, "common.send")
		w.Back()
		r.Do(apptest.Chair, meeting.EnableQuestions{On: false})
		r.Reconnect()

		w.TapInMenu(i18n.T("question.title")) // although question time is over
		w.ExpectText("Bao giờ sửa đèn?")
		w.ExpectNoText(i18n.T("question.send_again"))

		r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
		tap(w, "question.send_again")
		expectQuestions(r, item, "member to reporter: Bao giờ sửa đèn?")
		w.ExpectNoText(i18n.T("question.discard"))
	})
}

func TestQuestionTypedInARestrictedItemIsSentOnlyThere(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openQuestionTime(r)
		audience := []meeting.PersonID{apptest.ViceChair, apptest.Secretary}
		r.Do(apptest.Secretary, meeting.AddItem{
			ID:         "other",
			Type:       meeting.ItemOther,
			Details:    meeting.ItemDetails{Title: "Thanh tra"},
			Restricted: true,
			Audience:   audience,
		})
		run := func(id meeting.ItemID) {
			r.Do(apptest.Chair, meeting.SetItemState{Item: id, To: meeting.Running, Previous: meeting.Suspended})
		}

		w := r.Open(apptest.ViceChair)
		w.Go(questionsPage)
		w.Tap("Trần Thu Vân")
		run(apptest.RestrictedItem)
		w.Fill(i18n.T("question.text"), "Vì sao kỷ luật?")

		for _, id := range []meeting.ItemID{"other", item} {
			run(id)
			tap(w, "common.send")
			w.ExpectText(i18n.T("question.restricted_ended"))
			expectQuestions(r, id)
		}
		expectLayout(w)

		w.Act(w.Canvas.Overlays().Top().Hide)
		w.Tap("Trần Thu Vân")
		if text := w.Field(i18n.T("question.text")).Text(); text != "" {
			r.T.Errorf("the draft %q is offered in another item", text)
		}

		w.Act(w.Canvas.Overlays().Top().Hide)
		run(apptest.RestrictedItem)
		w.Tap("Trần Thu Vân")
		tap(w, "common.send")
		expectQuestions(r, apptest.RestrictedItem, "delegate to secretary: Vì sao kỷ luật?")
	})
}
