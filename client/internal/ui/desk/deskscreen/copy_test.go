package deskscreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// The titles of the sample agenda.
const (
	report    = "Báo cáo tình hình kinh tế - xã hội tháng 11"
	budget    = "Dự toán ngân sách nhà nước năm 2027"
	personnel = "Công tác cán bộ"
)

// closeWithUnfinishedItems holds the sample meeting. Only its first item is finished.
func closeWithUnfinishedItems(r *apptest.Room) {
	r.T.Helper()
	r.OpenSitting()
	r.Do(apptest.Secretary, meeting.RecordItem{Item: apptest.ReportItem, State: meeting.Done})
	r.Wait(time.Minute)
	r.Do(apptest.Chair, meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Postponed, Reason: "Hết giờ"}, meeting.Close{})
}

func assignTask(r *apptest.Room) {
	r.T.Helper()
	r.HoldOtherMeeting("earlier", meeting.Description{Title: "Phiên họp tháng 10"})
	r.DoTask(apptest.Secretary, task.Assign{
		Ref:         task.Ref{Task: "t"},
		Description: "Báo cáo tiến độ",
		Assignee:    task.Party{Person: apptest.Member},
		Source:      task.Source{Meeting: "earlier"},
	})
}

// newMeeting returns the meeting that the window shows, as the server has it.
func newMeeting(w *apptest.Window) meeting.State {
	w.T.Helper()
	id := w.MeetingPage().MeetingID
	if id == apptest.MeetingID {
		w.T.Fatal("the window still shows the original meeting")
	}
	return w.StateOf(id)
}

// expectAgenda checks the title of each item, and its number of documents.
func expectAgenda(w *apptest.Window, want map[string]int) {
	w.T.Helper()
	s := newMeeting(w)
	got := map[string]int{}
	for _, id := range s.Agenda {
		got[s.ItemDetails(id).Title] = len(s.Contents[id].Documents)
	}
	apptest.ExpectEqual(w.Room, "the agenda", got, want)
}

// expectOriginalReleased checks that the device no longer follows the meeting that the form has read.
func expectOriginalReleased(w *apptest.Window) {
	w.T.Helper()
	if w.Controller.Device.CurrentLogin().IsMeetingDisplayed(apptest.MeetingID) {
		w.T.Error("the original meeting stays open")
	}
}

func expectNextMonth(w *apptest.Window) {
	w.T.Helper()
	s := newMeeting(w)
	apptest.ExpectEqual(w.Room, "the title", s.Title, "Phiên họp thường kỳ tháng 12 năm 2026")
	apptest.ExpectEqual(w.Room, "the time", i18n.FormatTimeRange(s.Starts, s.Ends), "08:00 - 11:00 · Thứ Hai, 28/12/2026")
}

// The count starts at the list of meetings and ends when the new meeting has been sent to its participants.
func TestNextMeetingWithPostponedItemsTakesSixClicks(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeWithUnfinishedItems(r)
		w := r.Open(apptest.Secretary, apptest.Mouse)

		w.Go(route.NewMeeting{IsCopy: true})
		w.Tap(apptest.MeetingTitle)
		w.ExpectSnapshot("next-meeting")
		w.Tap(i18n.T("desk.create"))
		w.Tap(apptest.NextStep(i18n.T("desk.step_send")))
		w.Tap(apptest.NextStep(i18n.N("desk.step_send_to", 6)))
		w.Tap(i18n.T("desk.send_as_is"))

		expectNextMonth(w)
		expectAgenda(w, map[string]int{budget: 2, personnel: 0})
		apptest.ExpectEqual(r, "the phase", newMeeting(w).Phase, meeting.Published)
	})
}

func TestBlankMeetingOffersPostponedItems(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeWithUnfinishedItems(r)
		w := r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(route.NewMeeting{})
		w.Fill(i18n.T("desk.meeting_title"), "Họp đột xuất")
		w.Tap(i18n.T("next.unfinished", personnel))
		w.Tap(i18n.T("desk.create"))

		expectAgenda(w, map[string]int{personnel: 0})
		expectOriginalReleased(w)
		if _, ok := newMeeting(w).People[apptest.Guest]; ok {
			r.T.Error("a guest of the earlier meeting is invited")
		}
	})
}

func TestNextMeetingCopiesOnlyTickedItems(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeWithUnfinishedItems(r)
		assignTask(r)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)

		w.TapInPageMenu(i18n.T("desk.copy_this"))
		w.Tap(i18n.T("next.unfinished", personnel))
		w.Tap(i18n.T("next.review_tasks"))
		w.Tap(i18n.N("next.other_items", 1))
		w.Tap(i18n.T("desk.create"))
		expectAgenda(w, map[string]int{report: 0, budget: 2})
	})
}

// The original meeting stays open below its copy.
func TestCopyThisMeetingRepeatsTheAgendaAndReviewsTasks(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		assignTask(r)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)

		w.TapInPageMenu(i18n.T("desk.copy_this"))
		w.Tap(i18n.T("desk.create"))
		expectNextMonth(w)
		expectAgenda(w, map[string]int{task.TaskReviewItemTitle: 1, report: 0, budget: 0, personnel: 0})

		w.Back()
		r.Do(apptest.Secretary, meeting.AddItem{ID: "late", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Bế mạc"}})
		w.ExpectText(apptest.MeetingTitle, "Bế mạc")
	})
}

// Documents are copied only if the user asks for them.
func TestCopyMeetingFromList(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.AddPerson(roster.Person{ID: "colleague", Name: "Phạm Thị Thư", Roles: roster.RoleList(roster.Secretary)})
		r.DoIn("other", "colleague",
			meeting.Create{Description: meeting.Description{Title: "Không phải thư ký ở đây"}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Secretary, Roles: []meeting.Role{meeting.Chair}}},
			meeting.Publish{},
		)

		w := r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(route.NewMeeting{IsCopy: true})
		list, _ := w.TableRow(apptest.MeetingTitle)
		apptest.ExpectEqual(r, "the number of meetings offered", len(list.Rows()), 1)

		w.Tap(apptest.MeetingTitle)
		w.Tap(i18n.N("desk.copy_documents", 3))
		w.Fill(i18n.T("desk.kind"), "Phiên họp thường kỳ")
		w.Tap(i18n.T("desk.create"))

		expectNextMonth(w)
		expectOriginalReleased(w)
		expectAgenda(w, map[string]int{report: 1, budget: 2, personnel: 0})
		apptest.ExpectEqual(r, "the kind", newMeeting(w).Kind, "Phiên họp thường kỳ")
	})
}

func TestMeetingCannotBeCopiedUntilItHasLoaded(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeWithUnfinishedItems(r)
		w := r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(route.NewMeeting{IsCopy: true})

		r.Stall()
		w.Tap(apptest.MeetingTitle)
		w.Tap(i18n.T("desk.create"))
		w.ExpectText(i18n.T("common.loading"))

		r.Reconnect()
		apptest.ExpectEqual(r, "the events", r.TakeEvents(), nil)
		w.Tap(i18n.T("desk.create"))
		expectNextMonth(w)
	})
}

// A unit's administrator can neither call the committee nor attach a confidential document.
func TestRefusedCopyKeepsTheFormAndAPartialOneOpensWithTheError(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		unit := org.Unit{ID: "economy", Name: "Phòng Kinh tế", Admins: []org.PersonID{apptest.Member}}
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{unit}}})
		r.PublishMeeting()
		second := meeting.Participant{Person: apptest.Member, Roles: []meeting.Role{meeting.Secretary}, Member: true}
		r.Do(apptest.Secretary,
			meeting.SetParticipant{Participant: second},
			meeting.SetDocumentHandling{Item: apptest.ReportItem, Document: apptest.Report, Handling: meeting.Handling{Watermark: true}},
		)

		w := r.Open(apptest.Member, apptest.Mouse)
		w.GoToTab(agendascreen.TabAgenda)
		w.TapInPageMenu(i18n.T("desk.copy_this"))
		w.Tap(i18n.N("desk.copy_documents", 3))
		w.Tap(i18n.T("desk.create"))
		w.ExpectText(i18n.Refusal("not_allowed"), i18n.T("desk.copy_of", apptest.MeetingTitle))

		w.Choose(i18n.T("bodies.title"), i18n.T("bodies.none_meets"))
		w.Tap(i18n.T("desk.create"))
		w.ExpectText(i18n.Refusal("bad_state"))
		expectAgenda(w, map[string]int{report: 0})
	})
}

func TestLayoutsOfTheNextMeeting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeWithUnfinishedItems(r)
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("new-meeting-unfinished", func() { w.Go(route.NewMeeting{}) })
		w.CheckLayouts("next-meeting", func() {
			w.GoToTab(agendascreen.TabAgenda)
			w.TapInPageMenu(i18n.T("desk.copy_this"))
		})
	})
}
