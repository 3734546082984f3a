package serverstatus_test

import (
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

const authorityName = "CA thử nghiệm" // of signtest

// addTrust makes the room trust an authority, its outdated revocation list, and an expired certificate in the server's folder.
func addTrust(r *apptest.Room) {
	id := signtest.New("Đỗ Khắc Tường", signtest.ECDSA())
	for _, data := range [][]byte{id.Issuer.Raw, id.RevocationList()} {
		apptest.Fetch(r, apptest.Secretary, protocol.AddSignatureTrust.With(protocol.File{Data: data}))
	}

	apptest.Amend(r, protocol.GetSignatureTrust, func(trust *protocol.SignatureTrust) {
		trust.Entries = append(trust.Entries, protocol.TrustEntry{
			ID:         strings.Repeat("60303ae2", 8),
			Kind:       protocol.TrustCertificate,
			Name:       "CA cũ",
			Issuer:     "CA cũ",
			ValidFrom:  apptest.StartTime.AddDate(-16, 0, 0),
			ValidUntil: apptest.StartTime.AddDate(-1, 0, 0),
			FromFolder: true,
		})
	})
}

func countTrusted(r *apptest.Room, kind string) (n int) {
	for _, e := range apptest.Fetch(r, apptest.Secretary, protocol.GetSignatureTrust.At()).Entries {
		if e.Kind == kind && !e.FromFolder {
			n++
		}
	}
	return n
}

// A list needs the certificate of its issuer, so certificates go first. The first rejection ends the upload.
func TestAddTrustFiles(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		id := signtest.New("Đỗ Khắc Tường", signtest.ECDSA())
		w := r.OpenSection("signatures")
		w.ExpectText(i18n.T("trust.no_certificates"))

		w.Desktop.Choose(
			apptest.File{Name: "new.CRL", Data: id.RevocationListAt(apptest.StartTime)},
			apptest.File{Name: "ca.cer", Data: id.Issuer.Raw},
			apptest.File{Name: "old.crl", Data: id.RevocationList()},
			apptest.File{Name: "other.crl", Data: id.RevocationList()},
		)
		w.Tap(i18n.T("trust.add"))
		w.ExpectRow(i18n.T("trust.certificates"), authorityName)
		w.ExpectRow(i18n.T("trust.lists"), i18n.T("trust.list_summary", "23/11/2026", "0"))
		w.ExpectText("old.crl: " + i18n.T("trust.rejected_older"))
		if n := countRequests(w, "POST /v1/signature-trust"); n != 3 {
			r.T.Errorf("%d files were sent", n)
		}
	})
}

func TestRemoveTrustEntry(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addTrust(r)
		w := r.OpenSection("signatures")
		w.ExpectRow("CA cũ", i18n.T("trust.expired"))
		w.ExpectRow(i18n.T("trust.lists"), i18n.T("trust.outdated"))

		w.PressCell("CA cũ", 0)
		w.ExpectText(i18n.T("trust.from_folder"))
		if w.Button(i18n.T("common.remove")) != nil {
			r.T.Error("a file in the server's folder is offered for removal")
		}

		w.Back()
		w.PressCell(authorityName, 0)
		w.Tap(i18n.T("common.remove"))
		if countTrusted(r, protocol.TrustCertificate) != 1 {
			r.T.Fatal("the certificate was removed without a confirmation")
		}

		w.Tap(i18n.T("trust.remove"))
		w.ExpectText(i18n.T("trust.saved"))
		w.ExpectNoText("Hiệu lực từ 01/01/2020")
		if countTrusted(r, protocol.TrustCertificate) != 0 {
			r.T.Error("the certificate is still trusted")
		}
	})
}

func TestSetTimestampServer(t *testing.T) { // [H19b]
	apptest.Run(t, func(r *apptest.Room) {
		const address = "http://127.0.0.1:1" // nothing listens there
		addTrust(r)
		w := r.OpenSection("signatures")
		w.ExpectText(i18n.T("trust.timestamps_none"))

		w.PressCell(i18n.T("trust.timestamps_unset"), 0)
		w.Fill(i18n.T("trust.timestamps_address"), "tsa.example.vn")
		w.Tap(i18n.T("trust.timestamps_save"))
		w.ExpectText(i18n.T("trust.timestamps_bad_address"))

		w.Fill(i18n.T("trust.timestamps_address"), address)
		w.Tap(i18n.T("trust.timestamps_save"))
		failure, _, _ := strings.Cut(i18n.T("trust.timestamps_failed", address, "REASON"), "REASON")
		w.ExpectText(failure)
		w.ExpectRow(i18n.T("trust.timestamps"), address)
	})
}

func TestTrustLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addTrust(r)
		w := r.Open(apptest.Secretary)
		checkPage(w, "trust", "signatures", nil)
		checkPage(w, "trust-certificate", "signatures", func() { w.PressCell(authorityName, 0) })
	})
}
