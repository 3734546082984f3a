package minutesscreen

import (
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// screensUnderTest returns the Area that the harness runs.
func screensUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

// Tapping a vote result inserts its text at the cursor of the conclusion editor. The user's draft is kept after a
// restart of the app, and also when another user edits the conclusion.
func TestConclusionEditorInsertsSnippetsAndKeepsDraft(t *testing.T) {
	f := screentest.FakeWithConclusion("")
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	screensUnderTest(s).OpenConclusion("m", "i2")

	page, ok := s.TopView().(*conclusionEditor)
	if !ok || s.Window.Canvas().Focused() != page.Field.Focusable() {
		t.Fatal("the text field is not focused")
	}

	s.TypeText("Thống nhất.")
	s.Tap("Có 17/19 thành viên tán thành, đạt quá nửa tổng số thành viên Ủy ban nhân dân")
	s.TypeText(" Giao ")
	s.Tap("Trần Thị An")

	want := "Thống nhất.\n" +
		i18n.T("conclusion.vote", f.ConclusionView.Item.Votes[0].Question, f.ConclusionView.Item.Votes[0].ResultText.Render(i18n.T)) +
		" Giao Trần Thị An, Giám đốc Sở Tài chính"
	if got := page.Field.Text(); got != want {
		t.Errorf("%q, want %q", got, want)
	}

	f.ConclusionView.Item.Conclusion = agenda.Conclusion{
		Revision:   1,
		Text:       "Của người khác",
		AuthorName: "Vũ Thu Hà",
		At:         screentest.SampleMeetingTime,
	}

	s.Update()
	if !s.ShowsText(i18n.T("conclusion.newer", "Vũ Thu Hà", datefmt.Time(screentest.SampleMeetingTime.Local()))) ||
		page.Field.Text() != want {
		t.Error("a concurrent edit shows no banner or replaces the typed text")
	}

	s = screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize) // simulate a restart
	screensUnderTest(s).OpenConclusion("m", "i2")
	s.Tap(i18n.T("conclusion.go_on"))

	page = s.TopView().(*conclusionEditor)
	if got := page.Field.Text(); got != want {
		t.Fatalf("text after a restart = %q", got)
	}
	if !s.ShowsText(i18n.T("conclusion.newer", "Vũ Thu Hà", datefmt.Time(screentest.SampleMeetingTime.Local()))) {
		t.Error("the restored draft would replace a newer text without a warning")
	}

	f.CommandErr = device.NewError("storage_full")
	s.Tap(i18n.T("conclusion.record"))
	if s.TopView() != shell.View(page) || len(f.TextsByName) == 0 {
		t.Error("the text is lost after a refusal")
	}

	f.CommandErr = nil
	f.RecordedCommands = nil
	s.Tap(i18n.T("conclusion.record"))
	s.ExpectCommands(meeting.RecordConclusion{Item: "i2", Text: want})
	if len(f.TextsByName) != 0 || !s.ShowsText(i18n.T("conclusion.open")) {
		t.Errorf("drafts remain after saving: %v", f.TextsByName)
	}
}

func TestChairShowsConclusionOnProjectorAndApprovesIt(t *testing.T) {
	f := screentest.FakeWithConclusion(screentest.SampleConclusion)
	f.ConclusionView.CanWrite = false
	f.ConclusionView.CanApprove = true
	f.ConclusionView.CanShowOnProjector = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	screensUnderTest(s).OpenConclusion("m", "i2")
	s.Tap(i18n.T("conclusion.show"))
	s.ExpectCommands(meeting.SetProjectorView{Show: meeting.ProjectorConclusion})
	s.Tap(i18n.T("conclusion.approve"))
	s.ExpectCommands(meeting.ApproveConclusion{Item: "i2", Number: 2})
	f.ConclusionView.ShownOnProjector = true
	s.Update()
	s.Tap(i18n.T("conclusion.hide"))
	s.ExpectCommands(meeting.SetProjectorView{Show: meeting.ProjectorAuto})
}

// Everybody who can see an item can read its conclusion.
func TestDelegatesReadTheConclusion(t *testing.T) {
	f := screentest.FakeWithConclusion(screentest.SampleConclusion)
	f.MeetingView.IsSecretary = false
	f.ConclusionView.CanWrite = false
	f.MeetingView.Items[1] = f.ConclusionView.Item
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	if !s.ShowsText(i18n.T("conclusion.open")) {
		t.Error("the agenda shows a draft as the conclusion")
	}

	s.Tap(i18n.T("conclusion.title"))
	if !s.ShowsText("Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến") && !s.ShowsText(screentest.SampleConclusion) {
		t.Error("the conclusion is not shown in full")
	}
}

func TestConclusionScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	dark := shell.Options{
		Preferences: shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Dark, Scale: 1},
		PickFiles:   screentest.StubPickFiles,
		Consoles:    screentest.StubConsoles,
	}

	approved := func(f *screentest.Fake) {
		is := &f.ConclusionView.Item.Conclusion
		is.ApprovedAt = screentest.SampleMeetingTime.Add(4 * time.Minute)
		is.ApprovedBy = "Nguyễn Văn Minh"
		is.IsCorrection = true
		f.ConclusionView.CanWrite = false

		f.ConclusionView.EarlierRevisions = []agenda.Conclusion{
			{
				Revision:   1,
				Text:       "Thống nhất nội dung Tờ trình 112.",
				AuthorName: "Đỗ Thị Lan",
				At:         screentest.SampleMeetingTime.Add(-time.Hour),
			},
		}
	}

	chairs := func(f *screentest.Fake) {
		f.ConclusionView.CanApprove = true
		f.ConclusionView.CanShowOnProjector = true
	}
	for name, c := range map[string]struct {
		size  fyne.Size
		look  shell.Options
		write bool
		is    func(*screentest.Fake)
	}{
		"conclusion":             {screentest.TabletSize, screentest.VietnameseOptions(1), false, chairs},
		"conclusion-approved":    {fyne.NewSize(800, 1280), screentest.VietnameseOptions(1), false, approved},
		"conclusion-dark":        {screentest.TabletSize, dark, false, chairs},
		"conclusion-phone":       {screentest.PhoneSize, screentest.VietnameseOptions(1), false, chairs},
		"conclusion-200":         {screentest.PhoneSize, screentest.VietnameseOptions(2), false, chairs},
		"conclusion-write":       {screentest.TabletSize, screentest.VietnameseOptions(1), true, nil},
		"conclusion-write-phone": {screentest.PhoneSize, screentest.VietnameseOptions(1), true, nil},
		"conclusion-write-200":   {screentest.PhoneSize, screentest.VietnameseOptions(2), true, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := screentest.FakeWithConclusion(screentest.SampleConclusion)
			if c.is != nil {
				c.is(f)
			}

			s := screentest.New(t, f, c.look, c.size)
			screensUnderTest(s).OpenConclusion("m", "i2")
			if c.write {
				s.TopView().(*conclusionPage).openEditor()
				s.Window.Canvas().Unfocus() // a blinking cursor would change the screenshot
			}

			s.AssertScreenshot(name)
			s.AssertMessagesDisturbNothing()
		})
	}
}

func TestChairDoesNotApproveTextThatHasJustChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := screentest.FakeWithConclusion(screentest.SampleConclusion)
		f.ConclusionView.CanApprove = true
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		screensUnderTest(s).OpenConclusion("m", "i2")
		f.ConclusionView.Item.Conclusion.Revision = 3
		s.Update()
		s.Tap(i18n.T("conclusion.approve"))
		s.ExpectCommands()
		time.Sleep(widget.DoubleTapGuardDelay)
		s.Tap(i18n.T("conclusion.approve"))
		s.ExpectCommands(meeting.ApproveConclusion{Item: "i2", Number: 3})
	})
}
