package handover_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

const viceChairName = "Lưu Thị Hoài Ngân"

// prepare gives the Vice Chairman a meeting with a restricted item, and a task that she has given.
func prepare(r *apptest.Room) {
	r.PublishMeeting()
	r.SetRoles(apptest.ViceChair, roster.Secretary)
	r.DoTask(apptest.ViceChair, task.Assign{
		Ref:         task.Ref{Task: "t"},
		Description: "Rà soát trụ sở",
		Due:         "2026-12-15",
		Assignee:    task.Party{Person: apptest.Member},
	})
}

func openHandover(w *apptest.Window) {
	w.Tap(viceChairName)
	w.Tap(i18n.T("handover.title"))
}

func TestRestrictedItemPassesOnlyIfChosen(t *testing.T) { // [U18]
	apptest.Run(t, func(r *apptest.Room) {
		prepare(r)
		w := r.OpenSection("people")
		openHandover(w)
		w.ExpectSnapshot("handover")

		w.Fill(i18n.T("handover.first_day"), datefmt.Day(org.DateOf(r.Now())))
		w.Tap(i18n.T("handover.title"))
		w.ExpectText(i18n.Refusal("needs_successor"))

		w.Choose(i18n.T("handover.successor"), "Phạm Văn Bình")
		w.Tap(i18n.T("handover.person_leaves"))
		w.Tap(i18n.T("handover.title"))
		if r.Roster().People[apptest.ViceChair].Until != "" {
			r.T.Error("she has left before it was confirmed")
		}

		w.Tap(i18n.T("handover.yes"))
		w.ExpectText(i18n.T("handover.own_work"))
		if r.State().MaySeeItem(apptest.Member, apptest.RestrictedItem) {
			r.T.Error("the restricted item has passed")
		}

		w.Choose(i18n.T("handover.successor"), "Lê Thu Hà")
		w.Tap(i18n.T("handover.item", "3", apptest.MeetingTitle))
		w.Tap(i18n.T("handover.title"))
		w.Tap(i18n.T("handover.yes"))
		if s := r.State(); !s.MaySeeItem(apptest.Reporter, apptest.RestrictedItem) || s.MaySeeMeeting(apptest.ViceChair) {
			r.T.Errorf("the audience is %v", s.Items[apptest.RestrictedItem].Audience)
		}
	})
}

func TestAdministratorIsToldOfWorkThatWaitsForALeaver(t *testing.T) { // [U18]
	apptest.Run(t, func(r *apptest.Room) {
		prepare(r)
		r.ChangeRoster(roster.HandOver{From: roster.Holder{Person: apptest.ViceChair}, FirstDay: org.DateOf(r.Now()), Leaves: true})

		w := r.Open(apptest.Secretary)
		w.Tap(i18n.T("inbox.hand_over") + ": " + viceChairName)
		w.ExpectText(i18n.T("handover.group_tasks"))

		w = r.OpenSection("people")
		w.Tap(i18n.JoinWithDots(viceChairName, i18n.T("handover.has_left")))
		w.Tap(i18n.T("accounts.unlock"))
		apptest.ExpectEqual(r, "the last day", r.Roster().People[apptest.ViceChair].Until, "")
	})
}

func TestLaterDaySchedulesOnlyTheTerms(t *testing.T) { // [U18]
	apptest.Run(t, func(r *apptest.Room) {
		prepare(r)
		w := r.OpenSection("people")
		openHandover(w)

		firstDay := org.DateOf(r.Now()).AddDays(10)
		w.Choose(i18n.T("handover.successor"), "Lê Thu Hà")
		w.Fill(i18n.T("handover.first_day"), datefmt.Day(firstDay))
		w.Tap(i18n.T("handover.person_leaves"))
		w.Tap(i18n.T("handover.title"))
		w.ExpectSnapshot("confirmation")
		w.Tap(i18n.T("handover.yes"))

		if room := r.Roster(); !room.People[apptest.ViceChair].IsSecretary() || room.People[apptest.Reporter].IsSecretary() {
			r.T.Error("her role has passed early")
		}

		w.ExpectText(i18n.T("handover.scheduled", datefmt.Day(firstDay.AddDays(-1))))
		w.ExpectNoText(i18n.T("accounts.unlock"))
		w.Tap(i18n.T("handover.cancel_last_day"))
		apptest.ExpectEqual(r, "the last day", r.Roster().People[apptest.ViceChair].Until, "")
	})
}

func TestLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		prepare(r)
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("handover", func() { w.Go(route.Administration{Section: "handover-person:" + apptest.ViceChair}) })
	})
}
