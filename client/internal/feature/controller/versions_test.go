//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/shared/domain/meeting"
)

// Access to a document includes the pages and annotations of its earlier versions.
func TestEarlierVersionsStayReadable(t *testing.T) {
	b := newInkFixture(t)
	id := b.meeting.id
	d := b.reader
	d.mustSucceed(d.Annotations.AddStroke(id, d.Annotations.Ink(id).Target, penStroke(t, 10, 10)))
	d.waitFor("taken", func() bool { return d.Annotations.Ink(id).PendingCommandCount == 0 })
	b.secretary.MeetingAdmin.ReplaceFile(id, b.meeting.item, b.meeting.doc, samplePDF("Báo cáo (sửa)", 5))
	d.waitFor("the new version", func() bool {
		_, all := d.Reader.Versions(id, b.meeting.item, b.meeting.doc)
		return len(all) == 2
	})

	title, all := d.Reader.Versions(id, b.meeting.item, b.meeting.doc)
	if title == "" || all[0].Number != 1 || all[1].Number != 2 || all[1].PageCount != 5 {
		t.Fatalf("%q: %+v", title, all)
	}

	for _, v := range all {
		var doc *reader.Document
		d.waitFor("the document", func() bool {
			doc, _ = d.Reader.Document(id, b.meeting.item, v.Hash)
			return doc != nil
		})
		if _, err := doc.PageImage(t.Context(), 1, 800); err != nil {
			t.Errorf("version %d: %v", v.Number, err)
		}

		at := agenda.Position{Item: b.meeting.item, Place: meeting.PageRef{Document: b.meeting.doc, Version: v.Number, Page: 1}}
		// the page looks the same
		d.waitFor("where the places of the first are", func() bool { return d.Annotations.InkAt(id, at).Private.CountOnPage(1) > 0 })

		got := d.Annotations.InkAt(id, at)
		if got.Private.CountOnPage(1) != 1 || got.Target.Version != v.Number || got.CanWriteSharedLayer {
			t.Errorf("ink on version %d: %d strokes, %+v", v.Number, got.Private.CountOnPage(1), got.Target)
		}
	}

	if _, none := d.Reader.Versions(id, b.meeting.item, "none"); none != nil {
		t.Errorf("versions of an unknown document: %+v", none)
	}

	got := d.Reader.ViewAt(id, agenda.Position{Item: b.meeting.item, Place: meeting.PageRef{Document: b.meeting.doc, Version: 9, Page: 1}})
	if !got.Position.IsZero() {
		t.Errorf("view at an invalid position: %+v", got.Position)
	}
}
