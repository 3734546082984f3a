//go:build !js

package controller

import (
	"context"
	"image"
	"image/color"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// openDocumentFixture returns a device that has opened the first page of a document.
func openDocumentFixture(t *testing.T, title string) (r *servertest.Room, d *testDevice, doc *reader.Document) {
	t.Helper()
	r = servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeetingWith(secretary, samplePDF(title, 2))
	d = startDevice(t, t.TempDir())
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("all on the device", func() bool {
		s := d.Agenda.Meeting(m.id).Status
		return s.TotalDocuments == 1 && s.CachedDocuments == 1
	})
	d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 1))
	d.waitFor("the document", func() bool {
		doc, _ = d.Reader.Document(m.id, m.item, m.documentHash)
		return doc != nil
	})

	return r, d, doc
}

// A server may reject high-resolution tiles because the page has no more detail.
func TestMaxTileWidthIsReducedWhenServerRejectsTiles(t *testing.T) {
	_, _, doc := openDocumentFixture(t, servertest.TitlePrefixLimitedZoom)
	if got := doc.MaxTileWidth(1); got != protocol.TileWidthFinest {
		t.Fatalf("an A4 page has tiles up to %d", got)
	}

	for _, c := range []struct{ width, then int }{{25600, 12800}, {12800, 6400}, {6400, 6400}, {3200, 6400}} {
		img, err := doc.Tile(context.Background(), 1, c.width, 1, 1)
		if refused := c.width > 6400; refused != (err != nil) || refused != (img == nil) {
			t.Errorf("%d: %v", c.width, err)
		}
		if got := doc.MaxTileWidth(1); got != c.then {
			t.Errorf("after %d there are tiles up to %d, want %d", c.width, got, c.then)
		}
	}

	if got := doc.MaxTileWidth(2); got != protocol.TileWidthFinest {
		t.Errorf("another page: %d", got)
	}
}

// Offline, a tile is built from the best cached image and returned with an error.
func TestTilesOffline(t *testing.T) {
	r, d, doc := openDocumentFixture(t, servertest.TitlePrefixLargeImages)
	fine, err := doc.Tile(context.Background(), 1, 12800, 3, 3)
	if err != nil {
		t.Fatal(err)
	}

	r.Stop()
	d.waitFor("offline", func() bool { return d.Agenda.Meetings().Status.ConnState == session.ConnOffline })

	again, err := doc.Tile(context.Background(), 1, 12800, 3, 3)
	if err != nil || again.Bounds() != fine.Bounds() {
		t.Errorf("previously read page: %v", err)
	}

	finer, err := doc.Tile(context.Background(), 1, 25600, 7, 6) // covers a quarter of the coarser tile
	if device.ErrorCode(err) != session.CodeNetwork || finer == nil || finer.Bounds() != image.Rect(0, 0, 512, 512) {
		t.Fatalf("fallback: %v", err)
	}
	if redChannelDifference(finer.RGBAAt(10, 10), fine.RGBAAt(256+5, 5)) > 130 || doc.MaxTileWidth(1) != protocol.TileWidthFinest {
		t.Errorf("%v of %v; tiles up to %d", finer.RGBAAt(10, 10), fine.RGBAAt(256+5, 5), doc.MaxTileWidth(1))
	}
	if img, err := doc.Tile(context.Background(), 1, 25600, 40, 60); device.ErrorCode(err) != session.CodeNetwork || img == nil {
		t.Errorf("from the whole page image: %v", err)
	}
}

func redChannelDifference(a, b color.RGBA) int { return max(int(a.R)-int(b.R), int(b.R)-int(a.R)) }
