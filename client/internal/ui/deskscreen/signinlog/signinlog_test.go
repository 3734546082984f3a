package signinlog

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

// showSignInLog shows the log with one record of each kind.
func showSignInLog(b harness) {
	at := time.Date(2026, 12, 18, 0, 41, 7, 0, time.UTC)
	tablet := protocol.Device{ID: "a", Name: "Máy tính bảng 12", Shared: true}
	b.Host.Save = func(string, []byte, func(error)) {}
	b.Host.Now = func() time.Time { return at }
	b.Fake.SignInLog = protocol.SignInLog{Next: 4, SignIns: []protocol.SignInRecord{
		{ID: 7, At: at, What: protocol.SignedIn, Person: "ha", Name: "Lê Thu Hà", Device: tablet, From: protocol.SignInFromLocalNetwork},
		{ID: 6, At: at.Add(-time.Minute), What: protocol.PINRenewed, Person: "ha", Name: "Lê Thu Hà", By: "Trần Thu Vân", From: protocol.SignInFromLocalNetwork},
		{ID: 5, At: at.Add(-time.Hour), What: protocol.SignInRefused, Person: "ha", Name: "Lê Thu Hà", Device: tablet, From: protocol.SignInFromLocalNetwork, Code: "wrong_pin", Times: 4},
		{ID: 4, At: at.Add(-9 * time.Hour), What: protocol.SignInRefused, Device: protocol.Device{ID: "b", Name: "Chrome"}, From: protocol.SignInFromOutside, Unencrypted: true, Code: "too_many_attempts", Times: 1},
	}}
	Open(b.Host, b.UI)
}

type harness = desktest.Harness[Service]

var suite = desktest.Suite[Service](func(f *desktest.Fake) (Service, *pane.Host) {
	return f, desktest.NewHost(f)
})

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(t, "sign-ins", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, showSignInLog)
	suite.TakeScreenshot(t, "sign-ins-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, showSignInLog)
}
