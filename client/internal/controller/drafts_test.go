//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/server/servertest"
)

// Drafts are private to the user and are not retained on a shared device.
func TestDraftsSurviveRestart(t *testing.T) {
	r := servertest.New(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Annotations.SaveDraft("a", "Đề ng")
	d.Annotations.SaveDraft("a", "Đề nghị")
	d.Annotations.SaveDraft("b", "gửi rồi")
	d.Annotations.SaveDraft("b", "")
	if got := d.Annotations.LoadDraft("a"); got != "Đề nghị" {
		t.Errorf("at once: %q", got)
	}
	d.Device.Close()
	again := startDevice(t, dir)
	again.waitFor("in by the same sign-in", func() bool { return again.Device.Stage() == device.StageSignedIn })
	if a, b := again.Annotations.LoadDraft("a"), again.Annotations.LoadDraft("b"); a != "Đề nghị" || b != "" {
		t.Errorf("after a restart: %q and %q", a, b)
	}
	again.Device.SignOut()
	again.signIn(r, servertest.Chair, true)
	if got := again.Annotations.LoadDraft("a"); got != "" {
		t.Errorf("somebody else reads %q", got)
	}
	again.Annotations.SaveDraft("a", "của Chủ tịch")
	again.Device.SignOut()
	again.signIn(r, servertest.Chair, true)
	if got := again.Annotations.LoadDraft("a"); got != "" {
		t.Errorf("a shared device kept %q", got)
	}
}
