package documents

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/office/library/librarytest"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func fakeWithLibrary() *desktest.Fake {
	f := desktest.FakeFactoryForView(viewWithFileNameAsTitle)()
	f.Library = librarytest.Sample()
	return f
}

func TestAttachFromLibraryAsksBeforeWideningAccess(t *testing.T) {
	f := fakeWithLibrary()
	f.Library.Exposes.Widens = true
	suite.RunWithFake(t, f, desktest.PortraitWindowSize, func(b harness) {
		b.PressButton(i18n.T("library.attach"))
		b.UI.attachFromLibrary(b.UI.libraryChoices("quy hoach")[0], "i1")
		if len(f.Library.Actions) > 0 {
			t.Errorf("copied without confirmation: %q", f.Library.Actions)
		}
		b.PressButton(i18n.T("library.add_anyway"))
		if !slices.Equal(f.Library.Actions, []string{"copy plan to i1"}) {
			t.Errorf("got %q", f.Library.Actions)
		}
	})
}

func TestLibraryPickerScreenshot(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t,
		"library-picker",
		fakeWithLibrary,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			b.UI.openLibraryPicker(b.UI.meeting.View.Items[0])
		},
	)
}
