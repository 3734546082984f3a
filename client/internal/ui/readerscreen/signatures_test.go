package readerscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

func fakeWithSignedDocument() *screentest.Fake {
	f := screentest.SignedInFake()
	f.ReaderView.Page, f.ReaderView.Position.Place.Page, f.ReaderView.HasPreviousPage = 1, 1, false
	at := time.Date(2026, 11, 20, 9, 30, 0, 0, time.Local)
	f.Doc.SignatureList = []protocol.Signature{
		{State: protocol.SignatureIntact, Name: "Nguyễn Văn Minh", Unit: "Ủy ban nhân dân tỉnh", Issuer: "CA phục vụ các cơ quan nhà nước G2", At: at, Trusted: true},
		{State: protocol.SignatureIntact, Name: "Ủy ban nhân dân tỉnh", Issuer: "CA phục vụ các cơ quan nhà nước G2", At: at.Add(25 * time.Minute), Trusted: true},
	}
	return f
}

func TestSignatureScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, p := range []struct {
		name    string
		options shell.Options
		size    fyne.Size
		open    bool
	}{
		{"signed-vi", screentest.VietnameseOptions(1), screentest.TabletSize, false},
		{"signed-phone-vi-200", screentest.VietnameseOptions(2), screentest.PhoneSize, true},
		{"signed-told-en", screentest.EnglishOptions(theme.Dark), screentest.TabletSize, true},
	} {
		t.Run(p.name, func(t *testing.T) {
			f := fakeWithSignedDocument()
			if p.open {
				f.Doc.SignatureList[0].State, f.Doc.SignatureList[0].Trusted, f.Doc.SignatureList[0].Expired = protocol.SignatureChanged, false, true
			}
			s := screentest.New(t, f, p.options, p.size)
			r := newPage(screensUnderTest(s), "m")
			s.Push(r)
			if p.open {
				r.togglePanel(signaturesPanel)
			}
			s.AssertScreenshot(p.name)
		})
	}
}

func TestRewrittenAndRevokedScreenshot(t *testing.T) {
	uitest.SkipUnderRace(t)
	f := fakeWithSignedDocument()
	first, second := &f.Doc.SignatureList[0], &f.Doc.SignatureList[1]
	first.State, first.Trusted = protocol.SignatureRewritten, false
	second.Trusted, second.RevokedAt = false, second.At.AddDate(0, 0, -3)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.togglePanel(signaturesPanel)
	s.AssertScreenshot("signed-rewritten-vi")
}

func TestSignersShownOnFirstPageOnly(t *testing.T) {
	f := fakeWithSignedDocument()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), fyne.NewSize(800, 1280))
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	const line = "Đã ký số: Nguyễn Văn Minh, Ủy ban nhân dân tỉnh · 20/11/2026 09:55 · còn nguyên vẹn"
	if !s.HasIconButton(i18n.T("signed.title")) {
		t.Error("the screen does not say that the document is signed")
	}
	f.ReaderView.Page, f.ReaderView.Position.Place.Page = 2, 2
	s.Update()
	if s.HasIconButton(i18n.T("signed.title")) {
		t.Error("the signers are also shown on page 2")
	}
	r.showToolsMenu()
	if !s.DialogShowsText(line) {
		t.Error("the signers are missing from the tools menu")
	}
	s.Tap(line)
	if r.openSidePanel != signaturesPanel || !s.ShowsText(i18n.T("signed.offline")) || !s.ShowsText(i18n.T("ink.take_original")) {
		t.Error("a tap does not show the signature details")
	}
}
