package signinscreen_test

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

func TestOutdatedAppShowsDownloadPage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		expectDownloadPage := func(w *apptest.Window, stage device.SignInStage) {
			r.T.Helper()
			expectStage(w, stage)
			w.ExpectText(i18n.T("update.where", r.URL+"/join"), i18n.T("update.open"))
		}

		apptest.Amend(r, protocol.GetRoom, func(info *protocol.RoomInfo) { info.Program = "phonghop-server v1.1.0" })
		w := r.Show(r.NewDevice(func(o *device.Options) { o.ClientVersion = "phonghop v1.0.0" }))
		scanRoomCode(w)
		expectDownloadPage(w, device.StageSignIn)

		w = r.Open(apptest.Member)
		r.Disconnect()
		r.Intercept(protocol.OpenSocket, apptest.RefuseProtocolVersion)
		r.Reconnect()
		expectDownloadPage(w, device.StageSignedIn)

		apptest.Amend(r, protocol.GetRoom, func(info *protocol.RoomInfo) { info.Protocol++ })
		expectDownloadPage(openSignIn(r), device.StageRoomList)
	})
}
