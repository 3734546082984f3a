package meetingform

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t,
		"new-meeting",
		desktest.FakeWithDraftMeeting,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.forms.OpenNewMeetingForm(nil) },
	)

	suite.TakeScreenshot(
		t,
		"suggestions",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			b.UI.forms.OpenNewMeetingForm(nil)
			c := b.Canvas
			desktest.FindAll[*input.TextField](c)[1].Focusable().FocusGained()
			desktest.FindAll[*input.TextField](c)[1].SetText("phien")
		},
	)

	suite.TakeScreenshot(
		t,
		"new-meeting-wrong-en",
		desktest.FakeWithDraftMeeting,
		desktest.PortraitWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) {
			b.UI.forms.OpenNewMeetingForm(nil)
			submitInvalidMeeting(b)
		},
	)

	suite.TakeScreenshot(
		t,
		"discard-phone",
		desktest.FakeWithDraftMeeting,
		desktest.PhoneWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openDiscardForm() },
	)
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"new meeting": func(b harness) { b.UI.forms.OpenNewMeetingForm(nil) },
	})
}
