//go:build !js

package controller

import (
	"bytes"
	"io"
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// disconnectingReader drops all connections after a given number of bytes is read.
type disconnectingReader struct {
	io.Reader
	left int
	cut  func()
}

func (c *disconnectingReader) Read(p []byte) (int, error) {
	if c.left > 0 {
		p = p[:min(len(p), c.left)]
	}
	n, err := c.Reader.Read(p)
	if c.left > 0 {
		if c.left -= n; c.left <= 0 {
			c.cut()
		}
	}
	return n, err
}

func TestInterruptedUploadResumes(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, code := secretary.CreateMeeting(admin.MeetingForm{Title: "Họp"})
	secretary.mustSucceed(code)
	item, code := secretary.AddItem(id, admin.ItemForm{Title: "Nội dung", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(code)
	body := servertest.PDF("Báo cáo", 30)
	opened := 0
	secretary.AttachFile(id, item, admin.File{Name: "Báo cáo.pdf", Size: int64(len(body)), Open: func() (io.ReadCloser, error) {
		opened++
		left := 0
		if opened == 1 {
			left = len(body) / 2
		}
		return io.NopCloser(&disconnectingReader{bytes.NewReader(body), left, r.DropConnections}), nil
	}})
	secretary.waitFor("attached", func() bool {
		v := secretary.MeetingEditor(id)
		return len(v.Items[0].Documents) == 1 && len(v.Uploads) == 0 && v.Status.Pending == 0
	})
	if d := secretary.MeetingEditor(id).Items[0].Documents[0]; d.Pages != 30 || opened < 2 {
		t.Errorf("%d pages after %d tries", d.Pages, opened)
	}
}

// A restored item has all its contents again, for every secretary.
func TestRemovedItemsCanBeRestored(t *testing.T) {
	r := servertest.New(t)
	secretary, other := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id, code := secretary.CreateMeeting(admin.MeetingForm{Title: "Họp"})
	secretary.mustSucceed(code)
	parent, code := secretary.AddItem(id, admin.ItemForm{Title: "Nội dung", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(code)
	child, code := secretary.AddItem(id, admin.ItemForm{Title: "Nội dung con", Kind: meeting.ItemReport, Parent: parent}, "")
	secretary.mustSucceed(code)
	secretary.AttachFile(id, child, pdf("Tờ trình", 2))
	secretary.AttachFile(id, child, pdf("Phụ lục", 3))
	// Wait for confirmation: a new item's optimistic state is hidden while its stream loads.
	secretary.waitFor("attached", func() bool {
		v := secretary.MeetingEditor(id)
		return len(v.Items[1].Documents) == 2 && v.Status.Pending == 0
	})
	doc := secretary.MeetingEditor(id).Items[1].Documents[0]
	secretary.ReplaceFile(id, child, doc.ID, pdf("Tờ trình sửa", 4))
	secretary.waitFor("replaced", func() bool { return secretary.MeetingEditor(id).Items[1].Documents[0].Version == 2 })
	whole, _ := secretary.DocumentOf(id, child, doc.ID)
	secretary.mustSucceed(secretary.RemoveDocument(id, child, doc.ID))
	secretary.mustSucceed(secretary.RestoreDocument(id, child, whole, secretary.MeetingEditor(id).Items[1].Documents[0].ID))
	secretary.mustSucceed(secretary.RemoveItem(id, parent))
	secretary.waitFor("removed", func() bool { v := secretary.MeetingEditor(id); return len(v.Items) == 0 && v.Status.Pending == 0 })
	secretary.mustSucceed(secretary.RestoreItem(id, parent, "", ""))
	secretary.mustSucceed(secretary.RestoreItem(id, child, parent, ""))
	other.signIn(r, servertest.Secretary, false)
	other.OpenMeeting(id)
	for name, d := range map[string]*testDevice{"this one": secretary, "another": other} {
		d.waitFor(name, func() bool {
			v := d.MeetingEditor(id)
			return len(v.Items) == 2 && v.Items[1].Number == "1.1" && v.Items[1].Title == "Nội dung con" && len(v.Items[1].Documents) == 2 &&
				v.Items[1].Documents[0].Version == 2 && v.Items[1].Documents[0].Pages == 4 && v.Items[1].Documents[1].Title == "Phụ lục"
		})
	}
}

// The old version can be made the latest again.
func TestRotatePagesCreatesVersion(t *testing.T) {
	r := servertest.New(t)
	secretary, reader := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 3)
	before, _ := secretary.DocumentOf(m.id, m.item, m.doc)
	codes := make(chan string, 1)
	secretary.RotatePages(m.id, m.item, m.doc, []int{2}, 90, func(code string) { codes <- code })
	secretary.mustSucceed(<-codes)
	reader.signIn(r, servertest.Delegate, false)
	reader.OpenMeeting(m.id)
	newest := func() meeting.Version { d, _ := reader.DocumentOf(m.id, m.item, m.doc); return d.Latest() }
	reader.waitFor("the turned one", func() bool {
		v := newest()
		return v.Number == 2 && v.Hash != before.Latest().Hash && v.Name == before.Latest().Name
	})
	secretary.mustSucceed(secretary.UseVersion(m.id, m.item, m.doc, before.Latest()))
	reader.waitFor("the old one again", func() bool { v := newest(); return v.Number == 3 && v.Hash == before.Latest().Hash })
	reader.RotatePages(m.id, m.item, m.doc, nil, 90, func(code string) { codes <- code })
	if code := <-codes; code != "not_allowed" {
		t.Errorf("a delegate turns pages: %q", code)
	}
	secretary.RotatePages(m.id, m.item, m.doc, nil, 45, func(code string) { codes <- code })
	if code := <-codes; code != "invalid" {
		t.Errorf("by 45 degrees: %q", code)
	}
}
