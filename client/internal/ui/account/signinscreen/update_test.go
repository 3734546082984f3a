package signinscreen

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestOutdatedAppShowsDownloadPage(t *testing.T) {
	const page = "https://192.168.1.10:8443/join"
	signedIn := screentest.SignedInFake()
	signedIn.MeetingsView.Status = agenda.Status{ConnState: session.ConnEnded, EndErrorCode: session.CodeClientTooOld, UpdateURL: page}

	for name, f := range map[string]*screentest.Fake{
		"room list": {
			CurrentSignInStage: device.StageRoomList,
			RoomsView:          device.RoomsView{ErrorCode: session.CodeClientTooOld, UpdateURL: page},
		},
		"sign-in":   {CurrentSignInStage: device.StageSignIn, SignInView: device.SignInView{RoomName: "Phòng họp A", UpdateURL: page}},
		"signed in": signedIn,
	} {
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		if !s.ShowsText(i18n.T("update.where", page)) || !s.ShowsText(i18n.T("update.open")) {
			t.Errorf("%s: the download page is not shown", name)
		}
	}
}
