//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
)

// A device has cached the pages of a scan before Tesseract is installed on the server.
func TestRecognizedTextReachesOfflineSearch(t *testing.T) {
	t.Parallel() // the device polls at an interval of several seconds
	r := servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(d, 1)
	attachDocument(d, m, servertest.TitlePrefixNoText, 3)
	row := d.Agenda.Meeting(m.id).Items[0].Documents[1]
	d.waitFor("the pending texts", func() bool { return d.countPagesWithCachedText(m, row) == 3 })
	d.waitFor("the progress", func() bool { return len(d.Reader.Recognition(m.id, m.item, row.Hash).Pending) == 3 })
	var doc *reader.Document
	d.waitFor("the document", func() bool {
		doc, _ = d.Reader.Document(m.id, m.item, row.Hash)
		return doc != nil
	})

	r.Stop()
	r.WithOCR = true
	r.Start()
	d.waitFor("the recognised texts", func() bool { return doc.WasTextReplaced(1) && doc.WasTextReplaced(2) && doc.WasTextReplaced(3) })

	search := func(offline bool) {
		t.Helper()
		v := d.searchAndWait(m.id, reader.SearchScope{}, "nha nuoc")
		if v.SearchedCacheOnly != offline ||
			v.HitCount != 3 ||
			!v.Hits()[0].IsMachineRead ||
			len(v.UnsearchableDocuments)+v.UnindexedPageCount > 0 {
			t.Errorf("offline %v: %+v", offline, v)
		}
	}

	search(false)
	r.Stop()
	search(true)
}
