//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

func TestDiscardCommandIsNotQueuedOffline(t *testing.T) { // [C36]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, err := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp tháng 11"})
	secretary.mustSucceed(err)
	secretary.waitFor("the draft", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id)
		return v.CanDiscard && v.Status.PendingCommands == 0
	})
	r.Stop()
	secretary.waitFor("offline", func() bool { return secretary.Agenda.Meetings().Status.ConnState == session.ConnOffline })
	told := make(chan error, 1)
	secretary.Device.Send(session.Command(id, meeting.Discard{Reason: "Lập trùng"}), nil, func(err error) { told <- err })
	if err := <-told; device.ErrorCode(err) != session.CodeNetwork {
		t.Errorf("refused with %q", err)
	}

	if v := secretary.MeetingAdmin.MeetingEditorView(id); v.Status.PendingCommands != 0 || !v.CanDiscard {
		t.Errorf("%d commands are pending; can still be deleted: %t", v.Status.PendingCommands, v.CanDiscard)
	}
}
