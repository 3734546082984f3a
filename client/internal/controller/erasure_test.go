//go:build !js

package controller

import (
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

func TestDevicesDeleteAnErasedFile(t *testing.T) { // [H62]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	onlineDir, offlineDir := t.TempDir(), t.TempDir()
	online, offline := startDevice(t, onlineDir), startDevice(t, offlineDir)
	for dir, d := range map[string]*testDevice{onlineDir: online, offlineDir: offline} {
		d.signIn(r, servertest.Delegate, false)
		d.Device.OpenMeeting(m.id)
		d.waitFor("pages and texts on the device", func() bool {
			v := d.Agenda.Meeting(m.id)
			return v.Status.CachedDocuments == 1 && d.countPagesWithCachedText(m, v.Items[0].Documents[0]) == 2 && countCachedPages(t, dir) > 0
		})
	}
	offline.Device.Close()

	file := mustFetch(secretary, protocol.FindErasableFiles.At()).Files[0]
	mustFetch(secretary, protocol.RequestErasure.With(protocol.EraseFileRequest{Reason: "Tải nhầm", Places: file.Places}, file.Hash))
	online.waitFor("an empty cache", func() bool {
		return online.Agenda.Meeting(m.id).Items[0].Documents[0].IsErased && countCachedPages(t, onlineDir) == 0
	})
	startDevice(t, offlineDir).waitFor("an empty cache after reconnecting", func() bool { return countCachedPages(t, offlineDir) == 0 })
}
