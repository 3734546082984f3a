package securityprofile

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*section.View]

var suite = desktest.Suite[*section.View](func(f *desktest.Fake) (*section.View, *pane.Host) {
	person := string(f.Roster.People[0].ID)
	at := desktest.SampleMeetingStartTime
	f.SecuritySettings = protocol.Security{
		Profile:           security.Level3,
		SecondFactor:      true,
		RecoveryCodesLeft: 9,
		Devices: []protocol.DeviceApproval{
			{ID: "new", Code: "3F9A61C0", Name: "Máy tính bảng 12", Person: person, Since: at},
			{ID: "old", Code: "B27E04D9", Name: "Máy tính Văn phòng", Person: person, Since: at.AddDate(0, -1, 0), Approved: true},
		},
	}

	h := desktest.NewHost(f)
	h.Save = func(_ string, _ []byte, done func(error)) { done(nil) }
	view := Approvals(h, f)
	view.Push(h, i18n.T("security.approve"))

	return view, h
})

func showStandard(b harness) {
	b.Fake.SecuritySettings = protocol.Security{}
	Profile(b.Host, b.Fake).Push(b.Host, i18n.T("security.title"))
}

func TestApproveDevice(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, func(b harness) {
		b.PressCell("3F9A61C0", 4)
		b.AssertCalls("PUT /v1/security/devices/new")
	})
}

func TestStricterProfileLeadsToSignInWithSecondFactor(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, func(b harness) {
		showStandard(b)
		b.PressButton(i18n.T("security.choose", i18n.T("security.level2")))
		b.PressButton(i18n.T("security.change"))
		b.Fake.PendingCallbacks[0](device.NewError(protocol.CodeSecondFactorRequired))
		b.AssertCalls("PUT /v1/security {Profile:level2}", "sign in again for level2")
	})
}

func TestPageFitsPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){"level 3": nil, "standard": showStandard})
}

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	suite.TakeScreenshot(t, "security-standard", fake, fyne.NewSize(1024, 768), i18n.Vietnamese, desktest.LightTheme, showStandard)
	suite.TakeScreenshot(t, "security-phone-dark", fake, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.DarkTheme, nil)
	suite.TakeScreenshot(t, "security-en-200", fake, desktest.WideWindowSize, i18n.English, desktest.LargeTextTheme, nil)
}
