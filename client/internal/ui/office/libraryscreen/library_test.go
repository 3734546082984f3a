package libraryscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/office/library/librarytest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

const lawsFolder = "Văn bản pháp luật"

func sampleFake() *screentest.Fake {
	f := &screentest.Fake{CurrentSignInStage: device.StageSignedIn, Library: librarytest.Sample()}
	f.MeetingsView.Loaded = true
	return f
}

func memberFake() *screentest.Fake {
	f := sampleFake()
	f.Library.Shared.CanEdit = false
	f.Library.Shared.CanUpload = false
	f.Library.Private.Folders = nil
	return f
}

// taps returns a setup that opens the library and taps the labels, which may be translation keys.
func taps(labels ...string) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		s.OpenPlace(shell.PlaceLibrary)
		tap(s, labels...)
	}
}

func tap(s *screentest.Harness, labels ...string) {
	s.T.Helper()
	for _, label := range labels {
		if label == "common.edit" && s.ShowsTables() { // a table has a menu instead of the edit mode
			label = "common.more_actions"
		}
		if i18n.HasTranslation(label) {
			label = i18n.T(label)
		}
		if !s.TapIcon(label) {
			s.Tap(label)
		}
		s.RunQueuedWork()
	}
}

// withPickedFiles returns options whose file picker returns a file of 3 MB and one of 1 MB.
func withPickedFiles() shell.Options {
	o := screentest.VietnameseOptions(1)
	o.PickFiles = func(_ bool, chosen func([]desk.File)) {
		chosen([]desk.File{{Name: "Báo cáo.pdf", Size: 3_000_000}, {Name: "Phụ lục.pdf", Size: 1_000_000}})
	}
	return o
}

func cases() []screentest.Case {
	vi := screentest.VietnameseOptions(1)
	small := fyne.NewSize(1024, 768)
	return []screentest.Case{
		{"shelf", sampleFake, vi, small, taps()},
		{"private-empty-phone", memberFake, vi, screentest.PhoneSize, taps("library.private")},
		{"folder-phone-large", memberFake, screentest.VietnameseOptions(2), screentest.PhoneSize, taps(lawsFolder)},
		{"folder-edit-en-dark", sampleFake, screentest.EnglishOptions(theme.Dark), small, taps(lawsFolder, "common.edit")},
		{"audience", sampleFake, vi, small, taps("Công tác cán bộ", "common.edit", "library.edit_folder")},
		{
			"quota-phone",
			sampleFake,
			withPickedFiles(),
			screentest.PhoneSize,
			taps("library.private", "Bài phát biểu", "desk.add_documents"),
		},
		{"copy-phone", sampleFake, vi, screentest.PhoneSize, taps(lawsFolder, "common.edit", "library.copy")},
	}
}

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, cases()) }

func TestNothingIsClipped(t *testing.T) { screentest.AssertNotClipped(t, cases()) }

func start(t *testing.T, f *screentest.Fake, labels ...string) *screentest.Harness {
	s := screentest.New(t, f, withPickedFiles(), screentest.TabletSize)
	tap(s, labels...)
	return s
}

func expectActions(s *screentest.Harness, calls ...any) {
	s.T.Helper()
	if got, want := s.Fake.Library.Actions, devicetest.Calls(calls...); !slices.Equal(got, want) {
		s.T.Errorf("got actions %q, want %q", got, want)
	}
}

func TestMemberKeepsAFolderButCannotEditIt(t *testing.T) {
	s := start(t, memberFake(), "library.title", "Công tác cán bộ", "library.keep")
	expectActions(s, "keep staff true")
	if s.ShowsText(i18n.T("common.edit")) || s.ShowsText(i18n.T("desk.add_documents")) {
		t.Error("a member is offered to edit the shared shelf")
	}

	s.Fake.Library.Shared.Folders = nil
	s.Update()
	if !s.ShowsText(i18n.T("library.folder_gone")) {
		t.Error("a folder stays open after it was hidden")
	}
}

func TestAddRestrictedFolder(t *testing.T) {
	s := start(t, sampleFake(), "library.title", "library.new_folder", "common.save")
	expectActions(s)
	s.Window.Canvas().Focus(s.TopView().(*titleForm).Field.Focusable())
	s.TypeText("Mật")
	tap(s, "library.chosen", "Lãnh đạo", "Nguyễn Văn An")
	s.Window.Canvas().Focus(s.TopView().(*titleForm).audience.query.Focusable())
	s.TypeText("cong an")
	if s.ShowsText("Lê Thị Vân") {
		t.Error("the search does not narrow the list")
	}

	tap(s, "Phạm Văn Dũng", "common.save")
	expectActions(s, `add "Mật" to library/ {true [binh dung]}`)
}

func TestFileThatDoesNotFitIsNotUploaded(t *testing.T) {
	s := start(t, sampleFake(), "library.title", "library.private", "Bài phát biểu", "desk.add_documents")
	expectActions(s, "upload Phụ lục.pdf to drafts")
	if s.TopView().(*folderPage).data.Problem == "" {
		t.Error("no message about the quota")
	}
}

func TestMoveStaysOnItsShelf(t *testing.T) {
	s := start(t, sampleFake(), "library.title", "Công tác cán bộ", "common.edit", "library.move")
	if s.ShowsText("Bài phát biểu") {
		t.Error("a folder of the other shelf is offered")
	}
	tap(s, lawsFolder)
	expectActions(s,
		devicetest.Submitted{Meeting: meeting.SharedShelfID, Command: meeting.MoveDocument{Item: "staff", Document: "plan", To: "laws"}})
}

func TestCopyToMoreReadersNeedsConfirmation(t *testing.T) {
	f := sampleFake()
	f.Library.Exposes = library.Exposure{Widens: true, Names: []string{"Trần Thị Bình"}}
	s := start(t, f, "library.title", "Công tác cán bộ", "common.edit", "library.copy", lawsFolder)
	expectActions(s)
	if !s.DialogShowsText(i18n.N("library.widens_names", 1, "Trần Thị Bình")) {
		t.Fatal("the new reader is not named")
	}

	s.TapDialogButton(i18n.T("library.add_anyway"))
	expectActions(s, "copy plan to laws")
}

func TestDeskRenamesADocumentFromItsRow(t *testing.T) {
	s := screentest.New(t, sampleFake(), screentest.DeskOptions(), screentest.DeskSize)
	taps(lawsFolder)(s)
	s.AssertScreenshot("folder-desk")
	uitest.TapText(s.Window.Canvas(), i18n.T("common.more_actions"))
	tap(s, "library.rename")
	if form, ok := s.TopView().(*titleForm); !ok || form.Field.Text() == "" {
		t.Errorf("%s is open", s.TopViewTypeName())
	}
}

func TestReplacingOffersOneFile(t *testing.T) {
	options := withPickedFiles()
	allowsSeveral := true
	options.PickFiles = func(multiple bool, _ func([]desk.File)) { allowsSeveral = multiple }
	s := screentest.New(t, sampleFake(), options, screentest.TabletSize)
	taps(lawsFolder, "common.edit")(s)
	tap(s, "library.replace")
	if allowsSeveral {
		t.Error("the chooser offers several files as the new version")
	}
}
