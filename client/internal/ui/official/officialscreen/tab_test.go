package officialscreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

var noticeRef = meeting.OfficialRef{Type: official.Notice}

// fakeDrafting is like fakeAfter for the secretary, with a text that needs no review.
func fakeDrafting(stages ...stage) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := fakeAfter(secretaryID, stages...)()
		f.MeetingView.PhaseTranslationKey = "meetings.closed"
		f.MeetingView.BodyName = "Ủy ban nhân dân xã"
		f.OfficialText = fakeWithMinutesText().OfficialText
		f.OfficialText.PassagesWithDeletedSource = nil
		f.OfficialText.Passages[5].SourceChanged = false
		return f
	}
}

func startOnTab(t *testing.T, f *screentest.Fake) *screentest.Harness {
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	openReports(s)
	return s
}

func TestPreviewFollowsTheSavedTextWithoutMovingOrTakingTheFocus(t *testing.T) {
	s := newEditorFixture(t, fakeDrafting()())
	s.Window.Resize(screentest.DeskSize)
	s.Update()
	list := lastTab.preview.list
	requests := &s.Fake.Official.DraftRequests
	list.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -list.rows[1].top-20)})
	s.RunQueuedWork()
	offset := list.scroll.Offset
	second := list.rows[1].object.(*sheet)
	before := second.picture.Image
	tapPassage(s.Harness, chairText)
	field := s.Window.Canvas().Focused()
	*requests = nil
	s.TypeText(" Một")
	s.RunQueuedWork()
	if len(*requests) > 0 {
		t.Errorf("fetched %q before the text was saved", *requests)
	}

	s.fireTimer()
	if !slices.Contains(*requests, "minutes 2") ||
		slices.Contains(*requests, "minutes 1") ||
		before == nil ||
		second.picture.Image == before {
		t.Errorf("fetched %q, want a new image of only the visible pages", *requests)
	}

	if list.scroll.Offset != offset || offset.Y == 0 || s.Window.Canvas().Focused() != field {
		t.Error("the preview moved, or the field lost the focus")
	}

	*requests = nil
	s.fireTimer()
	if len(*requests) > 0 {
		t.Errorf("a poll without a change fetched %q", *requests)
	}
}

func TestFailedPreviewIsRetriedOnRequest(t *testing.T) {
	f := fakeDrafting()()
	f.Official.Offline = true
	s := startOnTab(t, f)
	expectText(s, i18n.T("editor.preview_failed"), chairText)
	f.Official.Offline = false
	press(s, "common.retry")
	if len(f.Official.DraftRequests) == 0 || s.ShowsText(i18n.T("editor.preview_failed")) {
		t.Error("the preview was not fetched again")
	}
}

func TestHiddenTabDoesNotPoll(t *testing.T) {
	s := newEditorFixture(t, fakeDrafting()())
	page := s.TopView().(*agendascreen.Page)
	page.ShowTab(agendascreen.TabAgenda)
	s.server.store(protocol.PassageChange{ID: "chair", Text: "Chủ tọa: người khác."})
	before := lastTab.saver.textVersion
	s.fireTimer()
	if lastTab.saver.textVersion != before {
		t.Error("the hidden tab fetched the text")
	}

	page.ShowTab(agendascreen.TabDocuments)
	s.RunQueuedWork()
	s.wantShown("Chủ tọa: người khác.")
}

func TestNextStepLeadsFromTheMinutesToTheArchive(t *testing.T) {
	s := startOnTab(t, fakeDrafting()())
	o := &s.Fake.Official
	page := s.TopView().(*agendascreen.Page)
	page.ShowTab(agendascreen.TabAgenda)
	pressNext(s, "Soạn biên bản")
	if page.Tab() != agendascreen.TabDocuments || latestMinutes(s).State != "" {
		t.Fatal("from another tab, the button must only show the document")
	}

	pressNext(s, i18n.T("issuing.submit"))
	pressNext(s, "Soạn thông báo kết luận")
	pressNext(s, i18n.T("issuing.submit"))
	if step := lastTab.NextStep(); step.Run != nil || step.Missing != "Biên bản: "+i18n.T("issuing.wait_approval") {
		t.Errorf("while the chair has both: %+v", step)
	}

	for _, ref := range []meeting.OfficialRef{minutesRef, noticeRef} {
		scan := func(o *screentest.FakeOfficial, t officialdocs.Target) {
			o.AttachScan(t, session.UploadFile{Name: string(ref.Type)}, must)
		}
		for _, next := range []stage{approved, numbered, scan, issued} {
			next(o, o.Document("m", ref).Target)
			o.User = secretaryID
		}
	}

	s.Update()
	s.RunQueuedWork()
	expectText(s, i18n.T("desk.next_step", i18n.T("export.step_archive")))
}

func TestNextStepSaysWhatIsMissing(t *testing.T) {
	f := fakeDrafting()()
	item := f.Official.State.Items["i1"]
	item.State = meeting.Done
	f.Official.State.Items["i1"] = item
	f.ConclusionView.CanWrite = true
	s := startOnTab(t, f)
	if got := lastTab.NextStep().Missing; got != i18n.T("issuing.lacks_conclusions", "1") {
		t.Errorf("missing: %q", got)
	}

	press(s, "conclusion.write")
	if s.TopViewTypeName() != "*minutesscreen.conclusionEditor" {
		t.Errorf("the banner leads to %s", s.TopViewTypeName())
	}
}

func TestNoticePointsToTasksThatAreNotAssigned(t *testing.T) {
	f := fakeDrafting()()
	f.MeetingView.Items[0].Conclusion.Text = "Giao Sở Tài chính hoàn thiện hồ sơ."
	f.MayAssign = true
	f.SuggestedDrafts = []tasks.TaskDraft{{Description: "Giao Sở Tài chính hoàn thiện hồ sơ."}}
	s := startOnTab(t, f)

	reminder := i18n.T("issuing.lacks_tasks", "1")
	if s.ShowsText(reminder) {
		t.Error("the minutes show the reminder")
	}

	press(s, "official.kind.notice")
	expectText(s, reminder)
	f.SuggestedDrafts = nil
	s.Update()
	if s.ShowsText(reminder) {
		t.Error("the reminder stays after the task was assigned")
	}
}

func TestInvitationIsSubmittedFromTheTabBeforeTheSitting(t *testing.T) {
	f := fakeDrafting()()
	f.MeetingView.Phase = meeting.Published
	f.Official.State.Phase = meeting.Published
	s := startOnTab(t, f)
	invitation := meeting.OfficialRef{Type: official.Invitation}
	press(s, "official.kind.minutes")
	expectText(s, i18n.T("editor.not_held"))
	screensUnderTest(s).OpenOfficial("m", invitation, 0)
	pressNext(s, i18n.T("issuing.submit"))
	if f.Official.State.OfficialDocument(invitation).Latest().State != official.Submitted || len(s.Views()) != 2 {
		t.Errorf("the invitation was not submitted, or %d views are open", len(s.Views()))
	}
}

func TestOutdatedSubmissionDoesNotMoveTheTypist(t *testing.T) {
	s := newEditorFixture(t, fakeDrafting(submitted)())
	s.tap("official.kind.minutes")
	tapPassage(s.Harness, chairText)
	field := s.editor().open.field
	driver := fyne.CurrentApp().Driver()
	at := driver.AbsolutePositionForObject(field)
	s.TypeText(" Một")
	s.Fake.Official.Text = "edited"
	s.fireTimer()
	s.wantShown(i18n.T("issuing.outdated"), i18n.T("desk.next_step", i18n.T("issuing.resubmit")))
	if driver.AbsolutePositionForObject(field) != at || !field.HasFocus() {
		t.Error("the field moved, or lost the focus")
	}
}

func TestTabShowsTheReturnedFileWithItsMarks(t *testing.T) {
	f := fakeDrafting(submitted)()
	packed, _ := ink.Box{MinX: 80, MinY: 100, MaxX: 300, MaxY: 160}.Pack()
	advance(&f.Official, func(o *screentest.FakeOfficial, target officialdocs.Target) {
		o.User = chairID
		must(o.Return(target, "Sửa trang 2", ink.Stroke{ID: "s", Page: 2, Version: 1, Tool: ink.Ellipse, Colour: 1, Ink: packed}))
	})
	s := startOnTab(t, f)
	press(s, "editor.marks")
	expectText(s, "Sửa trang 2", chairText, i18n.T("reader.page_short", 2, 3))
}

// A poll has no meeting page, so its secretary edits on a page above the document's.
func TestDocumentWithoutATabIsEditedOnItsOwnPage(t *testing.T) {
	s := startOnMinutes(t, fakeDrafting())
	screensUnderTest(s).afterFunc = func(time.Duration, func()) func() { return func() {} }
	press(s, "official.open")
	expectText(s, chairText)
	if len(s.Fake.Official.DraftRequests) == 0 || s.ShowsText(i18n.T("official.kind.notice")) {
		t.Error("want the preview, and no other document")
	}

	press(s, "issuing.submit")
	if latestMinutes(s).State != official.Submitted {
		t.Error("not submitted")
	}
}

func TestLateRollCallIsPointedOutUntilItIsCorrected(t *testing.T) {
	f := fakeDrafting()()
	state := &f.Official.State
	warning := i18n.T("issuing.opening_quorum")
	state.Sittings[0].Quorum.Needed = 2

	s := startOnTab(t, f)
	if s.ShowsText(warning) {
		t.Error("the warning is shown although the member never came")
	}

	opened := state.Sittings[0].Started
	state.Sittings[0].Ended = opened.Add(time.Hour)
	state.Sittings[0].Attendance = state.Sittings[0].Attendance.WithEntry(
		attendance.PresenceChange{As: attendance.Present, At: opened.Add(20 * time.Minute), By: memberID},
		memberID,
	)
	s.Update()
	expectText(s, warning)

	must(f.Official.Execute(secretaryID, meeting.CorrectAttendance{
		Sitting: 1,
		Person:  memberID,
		As:      attendance.Present,
		Reason:  "Điểm danh muộn",
	}))

	s.Update()
	if s.ShowsText(warning) {
		t.Error("the warning stays after the correction")
	}
}

func TestSubmittingAsksAboutAConclusionTypedBeforeARestart(t *testing.T) {
	f := fakeDrafting()()
	f.ConclusionView.Item = f.MeetingView.Items[1]
	f.ConclusionView.CanWrite = true
	s := startOnTab(t, f)
	field := input.NewTextField("", "")
	pane.NewDraft(screensUnderTest(s).Shell.Drafts, "conclusion/m/i2", field)
	field.SetText("Thống nhất.")
	s.Update()
	expectText(s, i18n.T("conclusion.unsaved", "2"))
	expectText(s, i18n.T("issuing.unsaved_help", "2"))
	pressNext(s, i18n.T("issuing.submit"))
	if latestMinutes(s).State == official.Submitted {
		t.Error("submitted without a question")
	}
}

func TestNoticeWarnsOfATaskFromAnEarlierConclusion(t *testing.T) {
	f := fakeDrafting()()
	f.MayAssign = true
	f.ItemWithOutdatedTasks = f.MeetingView.Items[0].ID
	s := startOnTab(t, f)
	press(s, "official.kind.notice")
	expectText(s, i18n.T("issuing.outdated_tasks", "1"))
}
