//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestDevicesDeleteAnErasedFile(t *testing.T) { // [H62]
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)

	onlineDir, offlineDir := t.TempDir(), t.TempDir()
	online := startDevice(t, onlineDir)
	offline := startDevice(t, offlineDir)
	for dir, d := range map[string]*testDevice{onlineDir: online, offlineDir: offline} {
		d.signIn(r, servertest.Delegate, false)
		d.Device.OpenMeeting(m.id)
		d.waitFor("pages and texts on the device", func() bool {
			v := d.Agenda.Meeting(m.id)
			return v.Status.CachedDocuments == 1 &&
				d.countPagesWithCachedText(m, v.Items[0].Documents[0]) == 2 &&
				countCachedPages(t, dir) > 0
		})
	}

	offline.Device.Close()
	screen := startDevice(t, t.TempDir())
	screen.signIn(r, servertest.Screen, false)
	screen.waitFor("the projected page", func() bool { return screen.Chair.Projector().DocumentHash != "" })

	row := online.Agenda.Meeting(m.id).Items[0].Documents[0]
	if err := online.Reader.OpenDocument(m.id, row.Item, row.ID, 0, 1); err != nil {
		t.Fatal(err)
	}

	online.waitFor("the open document", func() bool {
		d, _ := online.Reader.Document(m.id, row.Item, row.Hash)
		return d != nil
	})

	file := mustFetch(secretary, protocol.FindErasableFiles.At()).Files[0]
	mustFetch(secretary, protocol.RequestErasure.With(protocol.EraseFileRequest{Reason: "Tải nhầm", Places: file.Places}, file.Hash))
	online.waitFor("an empty cache", func() bool {
		return online.Agenda.Meeting(m.id).Items[0].Documents[0].File.IsErased() && countCachedPages(t, onlineDir) == 0
	})
	if _, err := online.Reader.Document(m.id, row.Item, row.Hash); device.ErrorCode(err) != string(meeting.DocumentErased) {
		t.Errorf("the document that was open: %v", err)
	}
	if v := online.Reader.View(m.id); v.DocumentHash != "" || !v.Document.File.IsErased() {
		t.Errorf("the reader shows %q", v.DocumentHash)
	}

	screen.waitFor("a projector without the page", func() bool { return screen.Chair.Projector().DocumentHash == "" })
	startDevice(t, offlineDir).waitFor("an empty cache after reconnecting", func() bool { return countCachedPages(t, offlineDir) == 0 })
}
