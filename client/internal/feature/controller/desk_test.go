//go:build !js

package controller

import (
	"bytes"
	"io"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// disconnectingReader drops all connections after a given number of bytes is read.
type disconnectingReader struct {
	io.Reader
	bytesUntilDisconnect int
	disconnect           func()
}

func (c *disconnectingReader) Read(p []byte) (int, error) {
	if c.bytesUntilDisconnect > 0 {
		p = p[:min(len(p), c.bytesUntilDisconnect)]
	}

	n, err := c.Reader.Read(p)
	if c.bytesUntilDisconnect > 0 {
		c.bytesUntilDisconnect -= n
		if c.bytesUntilDisconnect <= 0 {
			c.disconnect()
		}
	}

	return n, err
}

func TestInterruptedUploadResumes(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, err := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Họp"})
	secretary.mustSucceed(err)
	item, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Nội dung", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(err)
	body := servertest.PDF("Báo cáo", 30)
	opened := 0

	secretary.MeetingAdmin.AttachFile(id, item, desk.File{Name: "Báo cáo.pdf", Size: int64(len(body)), Open: func() (io.ReadCloser, error) {
		opened++
		left := 0
		if opened == 1 {
			left = len(body) / 2
		}
		return io.NopCloser(&disconnectingReader{bytes.NewReader(body), left, r.DropConnections}), nil
	}})

	secretary.waitFor("attached", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id)
		return len(v.Items[0].Documents) == 1 && len(v.Uploads) == 0 && v.Status.PendingCommands == 0
	})
	if d := secretary.MeetingAdmin.MeetingEditorView(id).Items[0].Documents[0]; d.PageCount != 30 || opened < 2 {
		t.Errorf("%d pages after %d tries", d.PageCount, opened)
	}
}

// When a removed agenda item is restored, every secretary sees the item again with all its contents.
func TestRemovedItemsCanBeRestored(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	other := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, err := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Họp"})
	secretary.mustSucceed(err)
	parent, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Nội dung", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(err)
	child, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Nội dung con", Kind: meeting.ItemReport, Parent: parent}, "")
	secretary.mustSucceed(err)
	secretary.MeetingAdmin.AttachFile(id, child, samplePDF("Tờ trình", 2))
	secretary.MeetingAdmin.AttachFile(id, child, samplePDF("Phụ lục", 3))

	// Wait until the server confirms the change: the client hides unconfirmed changes to a new item while the item's
	// stream loads.
	secretary.waitFor("attached", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id)
		return len(v.Items[1].Documents) == 2 && v.Status.PendingCommands == 0
	})
	doc := secretary.MeetingAdmin.MeetingEditorView(id).Items[1].Documents[0]
	secretary.MeetingAdmin.ReplaceFile(id, child, doc.ID, samplePDF("Tờ trình sửa", 4))
	secretary.waitFor("replaced", func() bool { return secretary.MeetingAdmin.MeetingEditorView(id).Items[1].Documents[0].Version == 2 })
	whole, _ := secretary.MeetingAdmin.FindDocument(id, child, doc.ID)
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.RemoveDocument{Item: child, Document: doc.ID}))
	secretary.mustSucceed(
		secretary.MeetingAdmin.RestoreDocument(id, child, whole, secretary.MeetingAdmin.MeetingEditorView(id).Items[1].Documents[0].ID),
	)
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.RemoveItem{ID: parent}))
	secretary.waitFor("removed", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id)
		return len(v.Items) == 0 && v.Status.PendingCommands == 0
	})
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.RestoreItem{ID: parent}))
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.RestoreItem{ID: child, Parent: parent}))
	other.signIn(r, servertest.Secretary, false)
	other.Device.OpenMeeting(id)

	for name, d := range map[string]*testDevice{"this one": secretary, "another": other} {
		d.waitFor(name, func() bool {
			v := d.MeetingAdmin.MeetingEditorView(id)
			return len(v.Items) == 2 &&
				v.Items[1].Number == "1.1" &&
				v.Items[1].Title == "Nội dung con" &&
				len(v.Items[1].Documents) == 2 &&
				v.Items[1].Documents[0].Version == 2 &&
				v.Items[1].Documents[0].PageCount == 4 &&
				v.Items[1].Documents[1].Title == "Phụ lục"
		})
	}
}

// After pages are rotated, the unrotated version can be made the latest again.
func TestRotatePagesCreatesVersion(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 3)
	before, _ := secretary.MeetingAdmin.FindDocument(m.id, m.item, m.doc)
	errs := make(chan error, 1)
	secretary.MeetingAdmin.RotatePages(m.id, m.item, m.doc, []int{2}, 90, func(err error) { errs <- err })
	secretary.mustSucceed(<-errs)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	newest := func() meeting.Version {
		d, _ := reader.MeetingAdmin.FindDocument(m.id, m.item, m.doc)
		return d.LatestVersion()
	}
	reader.waitFor("the turned one", func() bool {
		v := newest()
		return v.Number == 2 && v.Hash != before.LatestVersion().Hash && v.Name == before.LatestVersion().Name
	})
	secretary.mustSucceed(secretary.Device.Submit(m.id, desk.NewVersionCommand(m.item, m.doc, before.LatestVersion())))
	reader.waitFor("the old one again", func() bool {
		v := newest()
		return v.Number == 3 && v.Hash == before.LatestVersion().Hash
	})
	reader.MeetingAdmin.RotatePages(m.id, m.item, m.doc, nil, 90, func(err error) { errs <- err })
	if err := <-errs; device.ErrorCode(err) != "not_allowed" {
		t.Errorf("a delegate turns pages: %q", err)
	}

	secretary.MeetingAdmin.RotatePages(m.id, m.item, m.doc, nil, 45, func(err error) { errs <- err })
	if err := <-errs; device.ErrorCode(err) != "invalid" {
		t.Errorf("by 45 degrees: %q", err)
	}
}
