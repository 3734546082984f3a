package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

func signers() []protocol.Signature {
	return []protocol.Signature{{State: protocol.SignatureIntact, Name: "Nguyễn Văn Minh", Unit: "Ủy ban nhân dân tỉnh", Issuer: "CA phục vụ các cơ quan nhà nước G2",
		At: time.Date(2026, 11, 20, 9, 30, 0, 0, time.Local)}}
}

func TestSignaturesScreenshot(t *testing.T) {
	uitest.RequireScreenshots(t)
	uitest.AssertScreenshot(t, "document-signed", i18n.Vietnamese, theme.Options{Mode: theme.Light}, fyne.NewSize(800, 1280), func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
		r := newFakeActions(draftView())
		r.signatures = signers()
		s, c := showScreen(t, r, "m", o, size)
		s.desk.openDocument("i2", "b")
		return c
	})
}

func TestDocumentShowsSignatures(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.r.signatures = signers()
		b.s.desk.openDocument("i2", "b")
		b.press("Chữ ký số mang tên Nguyễn Văn Minh · 20/11/2026 09:30 · còn nguyên vẹn")
		if !b.showsText(i18n.T("signed.says_whole")) || !b.showsText(i18n.T("signed.offline")) {
			t.Error("a press does not tell more")
		}
		b.s.back()
		b.s.back()
		b.r.signatures, b.r.signaturesCode, b.r.signatureCalls = nil, "network", 0
		b.s.desk.openDocument("i2", "b")
		for range 3 {
			b.s.Refresh()
		}
		if b.r.signatureCalls != 1 {
			t.Errorf("what cannot be had is asked for %d times", b.r.signatureCalls)
		}
	})
}
