package filepicker_test

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
)

func TestScreenshots(t *testing.T) {
	suite := desktest.Suite[*filepicker.Picker](func(f *desktest.Fake) (*filepicker.Picker, *pane.Host) {
		host := desktest.NewHost(f)
		return filepicker.New(host, desktest.FakeFileDialogWithBrowser{}), host
	})
	show := func(b desktest.Harness[*filepicker.Picker]) {
		b.UI.ShowFolder("/tai/lieu", map[int]bool{0: true, 2: true})
	}
	suite.TakeScreenshot(t, "browse", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, show)
	suite.TakeScreenshot(
		t, "browse-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English,
		desktest.LightTheme, show,
	)
}
