package serverstatus

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

const governmentCA = "CA phục vụ các cơ quan Nhà nước G2"

func sampleTrustEntries() []protocol.TrustEntry {
	year := func(y int) time.Time { return time.Date(y, 3, 9, 0, 0, 0, 0, time.UTC) }
	return []protocol.TrustEntry{
		{
			ID:         strings.Repeat("9f86d081", 8),
			Kind:       protocol.TrustCertificate,
			Name:       governmentCA,
			Issuer:     "RootCA chuyên dùng Chính phủ G2",
			ValidFrom:  year(2018),
			ValidUntil: year(2038),
		},
		{
			ID:         strings.Repeat("60303ae2", 8),
			Kind:       protocol.TrustCertificate,
			Name:       "CA cũ",
			Issuer:     "CA cũ",
			ValidFrom:  year(2010),
			ValidUntil: year(2025),
			FromFolder: true,
		},
		{
			ID:           "list",
			Kind:         protocol.TrustRevocationList,
			Name:         governmentCA,
			ValidFrom:    year(2026),
			ValidUntil:   year(2026).AddDate(0, 0, 7),
			RevokedCount: 48210,
		},
	}
}

func showTrustPage(b harness) {
	b.Fake.Trust.Entries = sampleTrustEntries()
	Trust(b.Host, b.Fake, nil).Push(b.Host, i18n.T("trust.title"))
}

func showTrustedCertificate(b harness) {
	showTrustPage(b)
	b.TapCard(governmentCA)
}

func TestAddTrustFiles(t *testing.T) {
	r := fakeWithHealthyServer()
	suite.RunWithFake(t, r, desktest.PortraitWindowSize, func(b harness) {
		pick := func(onChosen func([]desk.File)) {
			onChosen([]desk.File{{Name: "old.CRL"}, {Name: "ca.cer"}, {Name: "other.crl"}})
		}
		Trust(b.Host, r, pick).Push(b.Host, "")
		if !b.ShowsText(i18n.T("trust.no_certificates")) {
			t.Error("the empty list is not explained")
		}

		b.PressButton(i18n.T("trust.add"))
		r.Trust.Entries = sampleTrustEntries()
		r.PendingCallbacks[0](nil)
		r.PendingCallbacks[1](&session.Error{Code: protocol.CodeInvalid, Detail: protocol.TrustRejectedOlder})
		b.AssertCalls("add trust ca.cer", "add trust old.CRL")
		if !b.ShowsText(governmentCA) || !b.ShowsText("old.CRL: "+i18n.T("trust.rejected_older")) {
			t.Error("the added certificate or the reason for the rejection is not shown")
		}
	})
}

func TestRemoveTrustEntry(t *testing.T) {
	r := fakeWithHealthyServer()
	suite.RunWithFake(t, r, desktest.PortraitWindowSize, func(b harness) {
		showTrustPage(b)
		b.TapCard("CA cũ")
		if slices.Contains(desktest.ButtonLabels(b.Canvas), i18n.T("common.remove")) || !b.ShowsText(i18n.T("trust.from_folder")) {
			t.Error("a file in the server's folder is offered for removal")
		}

		b.Host.Back()
		b.TapCard(governmentCA)
		b.PressButton(i18n.T("common.remove"))
		b.AssertCalls()
		b.PressButton(i18n.T("trust.remove"))
		r.Trust.Entries = nil
		r.PendingCallbacks[0](nil)
		b.AssertCalls("DELETE /v1/signature-trust/" + sampleTrustEntries()[0].ID)
		if b.ShowsText(governmentCA) || !b.ShowsText(i18n.T("trust.saved")) {
			t.Error("the removal is not shown")
		}
	})
}

func TestSetTimestampServer(t *testing.T) { // [H19b]
	r := fakeWithHealthyServer()
	suite.RunWithFake(t, r, desktest.PortraitWindowSize, func(b harness) {
		showTrustPage(b)
		if !b.ShowsText(i18n.T("trust.timestamps_none")) {
			t.Error("the page does not say what a missing server means")
		}

		b.TapCard(i18n.T("trust.timestamps_unset"))
		b.TextFieldAt(0).SetText("tsa.example.vn")
		b.PressButton(i18n.T("trust.timestamps_save"))
		b.AssertCalls()
		b.TextFieldAt(0).SetText("http://tsa.example.vn")
		b.PressButton(i18n.T("trust.timestamps_save"))
		r.PendingCallbacks[0](nil)
		if !b.ShowsText(i18n.T("trust.timestamps_failed", "http://tsa.example.vn", "no route")) {
			t.Error("the failed test is not shown")
		}
	})
}

func TestTrustPagesFitPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){"list": showTrustPage, "certificate": showTrustedCertificate})
}

func TestTrustScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t, "trust", fakeWithHealthyServer, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme,
		showTrustPage,
	)
	suite.TakeScreenshot(
		t, "trust-phone-en-dark", fakeWithHealthyServer, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme,
		showTrustPage,
	)
	suite.TakeScreenshot(
		t, "trust-certificate-200", fakeWithHealthyServer, desktest.WideWindowSize, i18n.Vietnamese,
		desktest.LargeTextTheme, showTrustedCertificate,
	)
}
