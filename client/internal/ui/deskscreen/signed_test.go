package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/protocol"
)

func signers() []protocol.Signature {
	return []protocol.Signature{{State: protocol.SignatureIntact, Name: "Nguyễn Văn Minh", Unit: "Ủy ban nhân dân tỉnh", Issuer: "CA phục vụ các cơ quan nhà nước G2",
		At: time.Date(2026, 11, 20, 9, 30, 0, 0, time.Local)}}
}

func TestPictureOfSigners(t *testing.T) {
	uitest.RequireScreenshots(t)
	uitest.AssertScreenshot(t, "document-signed", words.Vietnamese, theme.Options{Mode: theme.Light}, fyne.NewSize(800, 1280), func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
		r := newRoom(draft())
		r.signed = signers()
		s, c := show(t, r, "m", o, size)
		s.desk.openDocument("i2", "b")
		return c
	})
}

func TestWhoSignedADocument(t *testing.T) {
	on(t, "m", draft(), func(b bench) {
		b.r.signed = signers()
		b.s.desk.openDocument("i2", "b")
		b.press("Chữ ký số mang tên Nguyễn Văn Minh · 20/11/2026 09:30 · còn nguyên vẹn")
		if !b.says(words.T("signed.says_whole")) || !b.says(words.T("signed.offline")) {
			t.Error("a press does not tell more")
		}
		b.s.back()
		b.s.back()
		b.r.signed, b.r.signedCode, b.r.askedSigned = nil, "network", 0
		b.s.desk.openDocument("i2", "b")
		for range 3 {
			b.s.Refresh()
		}
		if b.r.askedSigned != 1 {
			t.Errorf("what cannot be had is asked for %d times", b.r.askedSigned)
		}
	})
}
