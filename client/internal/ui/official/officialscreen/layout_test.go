package officialscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func TestSnapshots(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		editElsewhere(r, "Địa điểm:", "Địa điểm: Phòng khánh tiết.")
		editElsewhere(r, "Thư ký:", "")
		showMinutes(r, apptest.Secretary, onDesk).ExpectSnapshot("tab")

		advance(r, submitted, commented, returned)
		w := r.Open(apptest.Secretary, apptest.Portrait)
		w.Go(minutesHit)
		w.ExpectSnapshot("official-returned")
	})
}

func TestLayouts(t *testing.T) {
	then := func(keys ...string) func(*apptest.Window) {
		return func(w *apptest.Window) {
			w.Go(minutesRoute)
			press(w, keys...)
		}
	}

	uitest.RequireScreenshots(t)
	for name, c := range map[string]struct {
		person meeting.PersonID
		stages []stage
		open   func(*apptest.Window)
	}{
		"tab-review": {apptest.Secretary, []stage{submitted, commented, returned, sourceChanged}, func(w *apptest.Window) {
			w.Go(minutesRoute)
			if passages := apptest.FindAll[*widget.Passage](w); len(passages) > 0 { // in a tiny window the banners come first
				w.Act(func() { passages[0].Tapped(nil) })
			}
		}},
		"tab-preview": {apptest.Secretary, nil, func(w *apptest.Window) {
			w.Go(minutesRoute)
			if w.Shows(i18n.T("editor.preview")) {
				press(w, "editor.preview")
			} else if len(previewPages(w)) == 0 {
				choose(w, "editor.preview")
			}
		}},
		"tab-sign":         {apptest.Secretary, []stage{submitted, approved}, then()},
		"official-number":  {apptest.Secretary, []stage{submitted, approved}, then("issuing.sign_on_paper")},
		"official-issue":   {apptest.Secretary, []stage{submitted, approved, numbered, scanned}, then("issuing.issue")},
		"official-approve": {apptest.Chair, []stage{submitted, commented}, then()},
		"official-agenda":  {apptest.Member, []stage{issuedOnPaper}, func(w *apptest.Window) { w.Go(documentsTab) }},
		"vacancy": {apptest.Secretary, []stage{submitted, chairRemoved}, func(w *apptest.Window) {
			w.Go(minutesHit)
			press(w, "issuing.vacancy_choose")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				closeMeeting(r, c.stages...)
				w := r.Open(c.person)
				w.CheckLayouts(name, func() { c.open(w) })
			})
		})
	}
}

func TestLayoutOfTheQuestionBeforeSubmitting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		w := r.Open(apptest.Secretary)
		typeUnsavedConclusion(w)
		w.CheckLayouts("official-submit-warning", func() {
			w.Go(minutesRoute)
			press(w, "issuing.submit")
		})
	})
}
