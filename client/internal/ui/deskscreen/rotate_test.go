package deskscreen

import (
	"slices"
	"testing"
	"testing/synctest"

	"phonghop/client/internal/ui/kit/i18n"
)

func TestParsePageList(t *testing.T) {
	for s, want := range map[string][]int{"": nil, " ": nil, "3": {3}, "1, 3-5": {1, 3, 4, 5}, "5;2 2": {2, 5}, "2–3": {2, 3}} {
		if got, ok := parsePageList(s, 5); !ok || !slices.Equal(got, want) {
			t.Errorf("%q: %v %t", s, got, ok)
		}
	}
	for _, s := range []string{"0", "6", "4-2", "1-6", "x", "1-", "-3", "99999999999999999999"} {
		if got, ok := parsePageList(s, 5); ok {
			t.Errorf("%q: %v", s, got)
		}
	}
}

// The server rotates the pages. Undo restores the previous version.
func TestRotatePages(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.openDocument("i2", "b")
		b.press(i18n.T("desk.turn"))
		b.field(0).SetText("99")
		b.press(i18n.T("desk.turn_do"))
		if !b.showsText(i18n.T("desk.turn_pages_bad", 27)) {
			t.Error("a page that is not there is not told")
		}
		b.field(0).SetText("2-3")
		b.tapIconButton(i18n.T("desk.turn_over"))
		b.press(i18n.T("desk.turn_do"))
		b.r.pending[0]("document_no_export")
		if b.s.stack.Depth() != 2 || !b.showsText(i18n.Refusal("document_no_export")) {
			t.Error("a refusal is not told on the form")
		}
		b.press(i18n.T("desk.turn_do"))
		b.r.pending[1]("")
		b.s.back()
		b.press(i18n.T("common.undo"))
		b.wantCalls("turn [2 3] of b of i2 by 180", "turn [2 3] of b of i2 by 180", "version 1 of b of i2")
	})
}

// The Word file from which a document was converted can be downloaded. An uploaded PDF has no separate original.
func TestTheOriginalFileIsSaved(t *testing.T) {
	v := draftView()
	v.Items[1].Documents[0].Name = "Tờ trình.docx"
	withDesk(t, "m", v, func(b harness) {
		saved := ""
		b.s.callbacks.Save = func(name string, data []byte, told func(string)) { saved = name + ": " + string(data); told("") }
		b.s.desk.openDocument("i2", "c")
		if b.showsText(i18n.T("desk.original", "PDF")) {
			t.Error("a PDF has no other original")
		}
		b.s.back()
		b.s.desk.openDocument("i2", "b")
		b.press(i18n.T("desk.original", "DOCX"))
		synctest.Wait()
		if saved != "Tờ trình.docx: the original of b of i2" {
			t.Errorf("saved %q", saved)
		}
	})
}
