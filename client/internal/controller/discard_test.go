//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/server/servertest"
)

func TestDiscardIsNotQueuedOffline(t *testing.T) { // [C36]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, code := secretary.CreateMeeting(admin.MeetingForm{Title: "Phiên họp tháng 11"})
	secretary.mustSucceed(code)
	secretary.waitFor("the draft", func() bool { v := secretary.MeetingEditor(id); return v.CanDiscard && v.Status.Pending == 0 })
	r.Stop()
	secretary.waitFor("offline", func() bool { return secretary.Meetings().Status.Link == session.Offline })
	told := make(chan string, 1)
	secretary.DiscardMeeting(id, "Lập trùng", func(code string) { told <- code })
	if code := <-told; code != session.CodeNetwork {
		t.Errorf("refused with %q", code)
	}
	if v := secretary.MeetingEditor(id); v.Status.Pending != 0 || !v.CanDiscard {
		t.Errorf("%d wishes wait; it can still be deleted: %t", v.Status.Pending, v.CanDiscard)
	}
}
