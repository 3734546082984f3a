package readerscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

func fakeWithSignedDocument() *screentest.Fake {
	f := screentest.SignedInFake()
	f.ReaderView.Page = 1
	f.ReaderView.Position.Place.Page = 1
	f.ReaderView.HasPreviousPage = false
	at := time.Date(2026, 11, 20, 9, 30, 0, 0, time.Local)

	f.Doc.SignatureList = []protocol.Signature{
		{
			State:   protocol.SignatureIntact,
			Name:    "Nguyễn Văn Minh",
			Unit:    "Ủy ban nhân dân tỉnh",
			Issuer:  "CA phục vụ các cơ quan nhà nước G2",
			At:      at,
			Trusted: true,
		},
		{
			State:   protocol.SignatureIntact,
			Name:    "Ủy ban nhân dân tỉnh",
			Issuer:  "CA phục vụ các cơ quan nhà nước G2",
			At:      at.Add(25 * time.Minute),
			Trusted: true,
		},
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
				f.Doc.SignatureList[0].State = protocol.SignatureChanged
				f.Doc.SignatureList[0].Trusted = false
				f.Doc.SignatureList[0].Expired = true
			}

			s := screentest.New(t, f, p.options, p.size)
			r := newPage(screensUnderTest(s), "m")
			s.Push(r)
			if p.open {
				r.panels.toggle(signaturesPanel)
			}

			s.AssertScreenshot(p.name)
		})
	}
}

func TestRewrittenAndRevokedScreenshot(t *testing.T) {
	uitest.SkipUnderRace(t)
	f := fakeWithSignedDocument()
	first := &f.Doc.SignatureList[0]
	second := &f.Doc.SignatureList[1]
	first.State = protocol.SignatureRewritten
	first.Trusted = false
	second.Trusted = false
	second.RevokedAt = second.At.AddDate(0, 0, -3)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.panels.toggle(signaturesPanel)
	s.AssertScreenshot("signed-rewritten-vi")
}

func TestHiddenWordsAndCertifiedTime(t *testing.T) { // [H19b] [H19c]
	f := fakeWithSignedDocument()
	first := &f.Doc.SignatureList[0]
	second := &f.Doc.SignatureList[1]
	first.State = protocol.SignatureChanged
	first.HiddenOnPage = 2
	first.HasSignedVersion = true
	second.Timestamp = protocol.Timestamp{
		State:     protocol.TimestampTrusted,
		At:        second.At.Add(2 * time.Hour),
		Authority: "Máy chủ cấp dấu thời gian G2",
	}

	options := screentest.VietnameseOptions(1)
	options.DownloadURL = func(string, string) {}
	s := screentest.New(t, f, options, screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.panels.toggle(signaturesPanel)

	for _, text := range []string{
		i18n.T("signed.hidden_words", 2),
		i18n.T("signed.save_signed"),
		i18n.T("signed.at_certified", "20/11/2026 11:55", second.Timestamp.Authority),
	} {
		if !s.ShowsText(text) {
			t.Errorf("the panel lacks %q", text)
		}
	}

	uitest.SkipUnderRace(t)
	s.AssertScreenshot("signed-hidden-words-vi")
}

func TestCommentsOfAFileAreListedWithTheirAuthors(t *testing.T) { // [H22e]
	f := screentest.SignedInFake()
	f.Doc.CommentList = []protocol.Comment{{Page: 1, Author: "Sở Tài chính", Text: "Không thống nhất mức 20 tỷ"},
		{
			Page: 7,
			Text: "Đề nghị bỏ điều này, vì nội dung đã được quy định tại khoản 2 Điều 5 của quy chế làm việc hiện hành và không cần nhắc lại",
		}}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.bars.toolbar.showToolsMenu()
	s.Tap(i18n.T("comments.open", 2))
	if !s.ShowsText("Sở Tài chính · trang 1") || !s.ShowsText(f.Doc.CommentList[1].Text) {
		t.Error("the panel lacks a comment or its author")
	}

	uitest.SkipUnderRace(t)
	s.AssertScreenshot("comments-vi")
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

	f.ReaderView.Page = 2
	f.ReaderView.Position.Place.Page = 2
	s.Update()
	if s.HasIconButton(i18n.T("signed.title")) {
		t.Error("the signers are also shown on page 2")
	}

	r.bars.toolbar.showToolsMenu()
	if !s.DialogShowsText(line) {
		t.Error("the signers are missing from the tools menu")
	}

	s.Tap(line)
	if r.panels.current() != signaturesPanel || !s.ShowsText(i18n.T("signed.offline")) || !s.ShowsText(i18n.T("ink.take_original")) {
		t.Error("a tap does not show the signature details")
	}
}
