package officialscreen_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func TestSnapshots(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, realPreview)
		editElsewhere(r, "Địa điểm:", "Địa điểm: Phòng khánh tiết.")
		editElsewhere(r, "Thư ký:", "")
		w := r.Open(apptest.Secretary, onDesk)
		w.Go(minutesRoute)
		w.ExpectSnapshot("tab")

		advance(r, submitted, commented, returned)
		w = r.Open(apptest.Secretary, apptest.Portrait)
		w.Go(minutesHit)
		w.ExpectSnapshot("official-returned")
	})
}

// runLayouts calls test with a closed meeting whose minutes have gone through the stages.
func runLayouts(t *testing.T, stages []stage, test func(r *apptest.Room)) {
	t.Helper()
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, stages...)
		test(r)
	})
}

// checkLayouts checks the page that a route and the controls with the translation keys lead to.
func checkLayouts(w *apptest.Window, name string, to route.Route, keys ...string) {
	w.T.Helper()
	w.CheckLayouts(name, func() {
		w.LowerResolution()
		w.Go(to)
		press(w, keys...)
	})
}

// showSide shows a side of the tab. A cramped window has the sides in its menu, and a wide one shows the preview by itself.
func showSide(w *apptest.Window, label string) {
	w.T.Helper()
	w.LowerResolution()
	w.Go(minutesRoute)

	if w.Shows(label) {
		w.Tap(label)
	} else if len(previewPages(w)) == 0 {
		press(w, "issuing.menu")
		w.Tap(label)
	}
}

func TestLayoutsOfADraft(t *testing.T) {
	runLayouts(t, nil, func(r *apptest.Room) {
		checkLayouts(r.Open(apptest.Chair), "official-conclude", minutesRoute)

		w := r.Open(apptest.Secretary)
		checkLayouts(w, "tab", minutesRoute)
		w.CheckLayouts("tab-preview", func() { showSide(w, i18n.T("editor.preview")) })

		typeUnsavedConclusion(w)
		checkLayouts(w, "official-submit-warning", minutesRoute, "issuing.submit")
	})
}

func TestLayoutsOfASubmission(t *testing.T) {
	runLayouts(t, []stage{submitted, commented}, func(r *apptest.Room) {
		w := r.Open(apptest.Chair)
		w.ExpectText(": Biên bản")
		w.CheckLayouts("official-home", func() {})
		checkLayouts(w, "official-approve", minutesRoute)

		chairRemoved(r)
		w = r.Open(apptest.Secretary)
		checkLayouts(w, "vacancy-banner", minutesHit)
		checkLayouts(w, "vacancy", minutesHit, "issuing.vacancy_choose")
	})
}

func TestLayoutsOfAReturnedDraft(t *testing.T) {
	runLayouts(t, []stage{submitted, commented, returned}, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		checkLayouts(w, "official-returned", minutesHit)
		w.CheckLayouts("tab-returned", func() { showSide(w, i18n.T("issuing.details_with_remarks", 2)) })

		sourceChanged(r)
		checkLayouts(w, "tab-review", minutesRoute)
	})
}

func TestLayoutsOfSigning(t *testing.T) {
	runLayouts(t, []stage{submitted, approved}, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		checkLayouts(w, "tab-sign", minutesRoute)
		checkLayouts(w, "official-sign", minutesHit)
		checkLayouts(w, "official-number", minutesRoute, "issuing.sign_on_paper")

		minutes(r).Sign(apptest.Chair, official.ChairSigner)
		minutes(r).Sign(apptest.Secretary, official.SecretarySigner)
		numbered(r)
		checkLayouts(w, "official-seal", minutesHit)
		w.ExpectText(i18n.T("issuing.seal"))
	})
}

func TestLayoutsOfIssuing(t *testing.T) {
	runLayouts(t, []stage{submitted, approved, numbered, scanned}, func(r *apptest.Room) {
		checkLayouts(r.Open(apptest.Secretary), "official-issue", minutesRoute, "issuing.issue")

		minutes(r).Issue()
		w := r.Open(apptest.Member)
		checkLayouts(w, "official-agenda", documentsTab)

		r.Do(apptest.Secretary, meeting.CorrectOfficial{OfficialRef: minutesRef, Version: 1, Reason: "Sai số liệu thu."})
		issuedOnPaper(r)
		checkLayouts(w, "official-replaced", minutesRoute)
		w.ExpectText(i18n.T("issuing.state_replaced"))
	})
}
