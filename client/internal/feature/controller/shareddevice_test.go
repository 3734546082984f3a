package controller

import (
	"bytes"
	"testing"

	"phonghop/client/internal/core/cache"
	"phonghop/server/servertest"
)

func TestSharedDeviceKeepsAnEncryptedCacheForTheUsersReturn(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, true)
	d.Device.OpenMeeting(m.id)
	d.waitFor("on the device", func() bool { return d.Agenda.Meeting(m.id).Status.CachedDocuments == 1 })
	const secret = "only for the delegate"
	d.mustSucceed(d.Device.CurrentLogin().UserCache.SaveRecord("probe", []byte(secret)))
	room := d.Device.SessionView().RoomID
	key := d.Device.CurrentLogin().Session.Server().Fingerprint()
	d.Device.Close()

	pages := countCachedPages(t, dir)
	if pages == 0 {
		t.Fatal("no page is kept")
	}

	// An attacker with the device's files, including its keys, can read this much.
	stored, ok := cache.Open(dir, 0).Area("person", room, key.String(), string(servertest.Delegate)).LoadRecord("probe")
	if !ok || bytes.Contains(stored, []byte(secret)) {
		t.Errorf("stored record: %q, %t; want it encrypted", stored, ok)
	}

	d = startDevice(t, dir)
	d.signIn(r, servertest.Chair, true) // somebody else uses the device in between
	d.Device.SignOut()
	d.signIn(r, servertest.Delegate, true)
	if got, _ := d.Device.CurrentLogin().UserCache.LoadRecord("probe"); string(got) != secret || countCachedPages(t, dir) < pages {
		t.Errorf("after the user's return: record %q, %d of %d pages", got, countCachedPages(t, dir), pages)
	}

	d.Device.SignOut()
	if n := countCachedPages(t, dir); n != 0 {
		t.Errorf("%d pages stay after signing out", n)
	}
}
