//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/reading"
	"phonghop/shared/meeting"
)

// Whoever may read a document may read what it was before: its pages, and what was written on them.
func TestEarlierVersionsStayReadable(t *testing.T) {
	b := lay(t)
	id, d := b.m.id, b.reader
	d.ok(d.Write(id, d.Ink(id).Target, pen(t, 10, 10)))
	d.until("taken", func() bool { return d.Ink(id).Waiting == 0 })
	b.desk.ReplaceFile(id, b.m.item, b.m.doc, pdf("Báo cáo (sửa)", 5))
	d.until("the new version", func() bool { _, all := d.Versions(id, b.m.item, b.m.doc); return len(all) == 2 })
	title, all := d.Versions(id, b.m.item, b.m.doc)
	if title == "" || all[0].Number != 1 || all[1].Number != 2 || all[1].Pages != 5 {
		t.Fatalf("%q: %+v", title, all)
	}
	for _, v := range all {
		var doc *reading.Document
		d.until("the document", func() bool { doc, _ = d.Document(id, b.m.item, v.Hash); return doc != nil })
		if _, err := doc.Picture(t.Context(), 1, 800); err != nil {
			t.Errorf("version %d: %v", v.Number, err)
		}
		at := agenda.Spot{Item: b.m.item, Place: meeting.PageRef{Document: b.m.doc, Version: v.Number, Page: 1}}
		d.until("where the places of the first are", func() bool { return d.InkAt(id, at).Private.Count(1) > 0 }) // the page looks the same
		if got := d.InkAt(id, at); got.Private.Count(1) != 1 || got.Target.Version != v.Number || got.MayShare {
			t.Errorf("ink on version %d: %d strokes, %+v", v.Number, got.Private.Count(1), got.Target)
		}
	}
	if _, none := d.Versions(id, b.m.item, "none"); none != nil {
		t.Errorf("versions of no document: %+v", none)
	}
	if got := d.InkAt(id, agenda.Spot{Item: b.m.item, Place: meeting.PageRef{Document: b.m.doc, Version: 9, Page: 1}}); got.Target.Sheet != (meeting.LayerID{}) {
		t.Errorf("ink at no place: %+v", got.Target)
	}
}
