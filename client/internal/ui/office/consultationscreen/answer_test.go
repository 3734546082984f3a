package consultationscreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/secretariat/entry"
)

func TestPaperAnswerShowsTheDateOfThePaper(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		answer := agreeToAll
		answer.Person = apptest.Member
		answer.Entry = entry.Source{Evidence: entry.Paper, At: r.Now().Add(-24 * time.Hour)}
		r.DoIn(pollID, apptest.Secretary, answer)

		w := open(r, apptest.Secretary)
		w.Tap(r.StateOf(pollID).People[apptest.Member].Name)
		w.ExpectText(i18n.T("entry.fact_answer", "22/11/2026"), i18n.T("consultation.entered_at", "08:00, 23/11/2026"))
		w.ExpectNoText(i18n.T("consultation.answer_of", "08:00, 23/11/2026"))
	})
}
