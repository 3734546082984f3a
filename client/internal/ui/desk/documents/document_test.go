package documents

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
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
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openDocument("i2", "b")
		b.PressButton(i18n.T("desk.turn"))
		b.TextFieldAt(0).SetText("99")
		b.PressButton(i18n.T("desk.turn_do"))
		if !b.ShowsText(i18n.T("desk.turn_pages_bad", 27)) {
			t.Error("no error for a page out of range")
		}

		b.TextFieldAt(0).SetText("2-3")
		uitest.TapText(b.Canvas, i18n.T("desk.turn_over"))
		b.PressButton(i18n.T("desk.turn_do"))
		b.Fake.PendingCallbacks[0](device.NewError("cannot_export_annotations"))
		if b.Host.Stack.Depth() != 2 || !b.ShowsText(i18n.Refusal("cannot_export_annotations")) {
			t.Error("the refusal is not shown on the form")
		}

		b.PressButton(i18n.T("desk.turn_do"))
		b.Fake.PendingCallbacks[1](nil)
		b.Host.Back()
		b.UI.meeting.Undo()
		b.AssertCalls("rotate [2 3] of b of i2 by 180", "rotate [2 3] of b of i2 by 180", firstVersionOfB())
	})
}

// The Word file from which a document was converted can be downloaded. An uploaded PDF has no separate original.
func TestDownloadOriginalFile(t *testing.T) {
	v := desktest.DraftMeetingView()
	v.Items[1].Documents[0].FileName = "Tờ trình.docx"
	suite.Run(t, v, func(b harness) {
		saved := ""
		b.Host.Save = func(name string, data []byte, onResult func(error)) {
			saved = name + ": " + string(data)
			onResult(nil)
		}
		b.Fake.UpdateItem("i2", func(item *agenda.ItemRow) {
			for n := range item.Documents {
				item.Documents[n].Hash = "h"
			}
		})

		b.Host.Refresh()
		b.UI.openDocument("i2", "c")
		if b.ShowsText(i18n.T("desk.original", "PDF")) {
			t.Error("an original is offered for a PDF")
		}

		b.Host.Back()
		b.UI.openDocument("i2", "b")
		b.PressButton(i18n.T("desk.original", "DOCX"))
		synctest.Wait()
		if saved != "Tờ trình.docx: /v1/meetings/m/items/i2/documents/h/original" {
			t.Errorf("saved %q", saved)
		}
	})
}

func sampleSignatures() []protocol.Signature {
	return []protocol.Signature{{
		State:  protocol.SignatureIntact,
		Name:   "Nguyễn Văn Minh",
		Unit:   "Ủy ban nhân dân tỉnh",
		Issuer: "CA phục vụ các cơ quan nhà nước G2",
		At:     time.Date(2026, 11, 20, 9, 30, 0, 0, time.Local),
	}}
}

func TestDocumentShowsSignatures(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.SignatureList = sampleSignatures()
		b.UI.openDocument("i2", "b")
		b.PressButton("Chữ ký số mang tên Nguyễn Văn Minh · 20/11/2026 09:30 · còn nguyên vẹn")
		if !b.ShowsText(i18n.T("signed.says_whole")) || !b.ShowsText(i18n.T("signed.offline")) {
			t.Error("the signature details are not shown")
		}

		b.Host.Back()
		b.Host.Back()
		b.Fake.SignatureList = nil
		b.Fake.SignaturesErr = device.NewError("network")
		b.Fake.SignatureCallCount = 0
		b.UI.openDocument("i2", "b")

		for range 3 {
			b.Host.Refresh()
		}

		if b.Fake.SignatureCallCount != 1 {
			t.Errorf("a failed lookup was made %d times, want 1", b.Fake.SignatureCallCount)
		}
	})
}

func TestReplaceDocumentPicksOneFile(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.options.FilePicker.Chooser = desktest.FakeFileDialogWithBrowser{}
		b.UI.openDocument("i2", "b")
		b.PressButton(i18n.T("desk.replace"))
		synctest.Wait()
		b.PressCell("Giấy mời.pdf", 0)
		b.AssertCalls("replace b of i2 by Giấy mời.pdf")
		if b.Host.Stack.Depth() != 1 {
			t.Errorf("%d pages are left", b.Host.Stack.Depth())
		}
	})
}
