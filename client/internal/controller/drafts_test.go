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
	d.SaveDraft("a", "Đề ng")
	d.SaveDraft("a", "Đề nghị")
	d.SaveDraft("b", "gửi rồi")
	d.SaveDraft("b", "")
	if got := d.LoadDraft("a"); got != "Đề nghị" {
		t.Errorf("at once: %q", got)
	}
	d.Close()
	again := startDevice(t, dir)
	again.waitFor("in by the same sign-in", func() bool { return again.Stage() == device.StageSignedIn })
	if a, b := again.LoadDraft("a"), again.LoadDraft("b"); a != "Đề nghị" || b != "" {
		t.Errorf("after a start: %q and %q", a, b)
	}
	again.SignOut()
	again.signIn(r, servertest.Chair, true)
	if got := again.LoadDraft("a"); got != "" {
		t.Errorf("somebody else reads %q", got)
	}
	again.SaveDraft("a", "của Chủ tịch")
	again.SignOut()
	again.signIn(r, servertest.Chair, true)
	if got := again.LoadDraft("a"); got != "" {
		t.Errorf("a shared device kept %q", got)
	}
}
