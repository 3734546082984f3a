package screen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

func fakeWithSignedDocument() *fakeActions {
	f := signedInFake()
	f.reader.Page, f.reader.Position.Place.Page, f.reader.CanPrevious = 1, 1, false
	at := time.Date(2026, 11, 20, 9, 30, 0, 0, time.Local)
	f.doc.signed = []protocol.Signature{
		{State: protocol.SignatureIntact, Name: "Nguyễn Văn Minh", Unit: "Ủy ban nhân dân tỉnh", Issuer: "CA phục vụ các cơ quan nhà nước G2", At: at, Trusted: true},
		{State: protocol.SignatureIntact, Name: "Ủy ban nhân dân tỉnh", Issuer: "CA phục vụ các cơ quan nhà nước G2", At: at.Add(25 * time.Minute), Trusted: true},
	}
	return f
}

func TestSignatureScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, p := range []struct {
		name    string
		options Options
		size    fyne.Size
		open    bool
	}{
		{"signed-vi", viOptions(1), tablet, false},
		{"signed-phone-vi-200", viOptions(2), phone, true},
		{"signed-told-en", enOptions(theme.Dark), tablet, true},
	} {
		t.Run(p.name, func(t *testing.T) {
			f := fakeWithSignedDocument()
			if p.open {
				f.doc.signed[0].State, f.doc.signed[0].Trusted, f.doc.signed[0].Expired = protocol.SignatureChanged, false, true
			}
			s := newHarness(t, f, p.options, p.size)
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			if p.open {
				r.togglePanel(signaturesPanel)
			}
			s.assertScreenshot(p.name)
		})
	}
}

func TestSignersShownOnFirstPageOnly(t *testing.T) {
	f := fakeWithSignedDocument()
	s := newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	const line = "Đã ký số: Nguyễn Văn Minh, Ủy ban nhân dân tỉnh · 20/11/2026 09:55 · còn nguyên vẹn"
	if !s.shows(line) {
		t.Errorf("does not say %q", line)
	}
	f.reader.Page, f.reader.Position.Place.Page = 2, 2
	s.Update()
	if s.shows(line) {
		t.Error("it is on the second page, too")
	}
	r.togglePanel(morePanel)
	if !s.shows(line) {
		t.Error("it is not among the tools")
	}
	s.tap(line)
	if r.panel != signaturesPanel || !s.shows(i18n.T("signed.offline")) || !s.shows(i18n.T("ink.take_original")) {
		t.Error("a press does not tell more")
	}
}
