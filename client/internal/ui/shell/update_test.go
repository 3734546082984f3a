package shell_test

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// SPEC [V1].
func TestOldClientKeepsItsUnsentWorkUntilItIsUpdated(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		folder := r.T.TempDir()
		onDisk := func(o *device.Options) { o.CacheDir = folder }
		old := r.NewDevice(onDisk)
		r.SignInOn(old, apptest.Secretary, false)
		w := r.Show(old)
		w.Go(route.Meeting{ID: apptest.MeetingID})

		r.Disconnect()
		r.Must(old.Device.Submit(apptest.MeetingID, meeting.AddItem{
			ID:      "late",
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "Nội dung bổ sung"},
		}))
		r.Intercept(protocol.OpenSocket, apptest.RefuseProtocolVersion)
		r.Reconnect()

		w.ExpectText(i18n.Refusal(protocol.CodeVersionMismatch), i18n.T("update.unsent_kept"))
		if _, isAdded := r.State().Items["late"]; isAdded {
			r.T.Fatal("the server has accepted a command of another version")
		}

		old.Device.Close()
		r.Intercept(protocol.OpenSocket, nil)
		r.Show(r.NewDevice(onDisk))
		if _, isAdded := r.State().Items["late"]; !isAdded {
			r.T.Error("the updated client has not sent the command")
		}
	})
}
