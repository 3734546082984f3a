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
	d.Drafts.SaveDraft("a", "Đề ng")
	d.Drafts.SaveDraft("a", "Đề nghị")
	d.Drafts.SaveDraft("b", "gửi rồi")
	d.Drafts.SaveDraft("b", "")
	if got := d.Drafts.LoadDraft("a"); got != "Đề nghị" {
		t.Errorf("at once: %q", got)
	}

	d.Device.Close()
	again := startDevice(t, dir)
	again.waitFor("in by the same sign-in", func() bool { return again.Device.Stage() == device.StageSignedIn })
	if a, b := again.Drafts.LoadDraft("a"), again.Drafts.LoadDraft("b"); a != "Đề nghị" || b != "" {
		t.Errorf("after a restart: %q and %q", a, b)
	}

	again.Device.SignOut()
	again.signIn(r, servertest.Chair, true)
	if got := again.Drafts.LoadDraft("a"); got != "" {
		t.Errorf("somebody else reads %q", got)
	}

	again.Drafts.SaveDraft("a", "của Chủ tịch")
	again.Device.SignOut()
	again.signIn(r, servertest.Chair, true)
	if got := again.Drafts.LoadDraft("a"); got != "" {
		t.Errorf("a shared device kept %q", got)
	}
}
