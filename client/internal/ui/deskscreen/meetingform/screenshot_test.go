package meetingform

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.Screenshot(t, "new-meeting", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.forms.OpenNew() })
	suite.Screenshot(t, "suggestions", desktest.DraftFake, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) {
		b.UI.forms.OpenNew()
		c := b.Canvas
		desktest.FindAll[*input.TextField](c)[1].Focusable().FocusGained()
		desktest.FindAll[*input.TextField](c)[1].SetText("phien")
	})
	suite.Screenshot(t, "new-meeting-wrong-en", desktest.DraftFake, desktest.Portrait, i18n.English, desktest.Light, func(b harness) { b.UI.forms.OpenNew(); submitInvalidMeeting(b) })
	suite.Screenshot(t, "discard-phone", desktest.DraftFake, desktest.Phone, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.openDiscardForm() })
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"new meeting": func(b harness) { b.UI.forms.OpenNew() },
	})
}
