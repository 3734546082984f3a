package documents

import (
	"strings"
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

func TestRowsShowRecognitionProgress(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.options.OnSelectItem("i2")
		for want, progress := range map[string]protocol.Recognition{
			i18n.T("desk.recognizing", 3, 5): {Pending: []int{4, 5}, Recognized: 3, Running: true},
			i18n.N("desk.scans_unread", 2):   {Pending: []int{4, 5}},
			i18n.T("desk.recognized"):        {Recognized: 5},
		} {
			b.Fake.Scans = progress
			if !b.UI.RefreshList() || !strings.HasSuffix(b.UI.shownDocuments.rows[0].subtitle, want) {
				t.Errorf("%+v: the row shows %q, want %q", progress, b.UI.shownDocuments.rows[0].subtitle, want)
			}
		}
	})
}

func TestRecognitionScreenshot(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(t, "recognizing-phone", desktest.FakeFactoryForView(desktest.DraftMeetingView), desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) {
		b.Fake.Scans = protocol.Recognition{Pending: []int{4, 5}, Recognized: 3, Running: true}
		b.UI.options.OnSelectItem("i2")
	})
}
