package readerscreen_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

var signedAt = apptest.StartTime.Add(-3*24*time.Hour + 90*time.Minute) // 20/11/2026 09:30

// signedProposal has the signature of a person, and then the seal of the office.
func signedProposal() servertest.TextPDF {
	const issuer = "CA phục vụ các cơ quan nhà nước G2"
	content := proposal()
	content.Signatures = []servertest.Signature{
		{State: protocol.SignatureIntact, Name: "Nguyễn Văn Minh", Unit: "Ủy ban nhân dân tỉnh", Issuer: issuer, At: signedAt},
		{State: protocol.SignatureIntact, Name: "Ủy ban nhân dân tỉnh", Issuer: issuer, At: signedAt.Add(25 * time.Minute)},
	}

	return content
}

// openSignatures opens the details of the signatures from the menu.
func openSignatures(w *apptest.Window) {
	w.T.Helper()
	w.Tap(i18n.T("common.more"))
	texts := w.Texts()
	at := slices.IndexFunc(texts, func(text string) bool { return strings.Contains(text, "ký") })
	if at < 0 {
		w.T.Fatalf("the menu lacks the signers: %q", texts)
	}
	w.Tap(texts[at])
}

func TestSignersAreShownOnTheFirstPageAndInTheMenu(t *testing.T) {
	runOn(t, signedProposal(), apptest.Member, func(w *apptest.Window) {
		w.ExpectNoText(i18n.T("signed.title"))
		w.PresentProposal(1, 1)
		w.ExpectText(i18n.T("signed.title"))

		w.PresentProposal(1, 2)
		w.Tap(i18n.T("common.more"))
		w.ExpectText("Nguyễn Văn Minh, Ủy ban nhân dân tỉnh · 20/11/2026 09:55 · còn nguyên vẹn")
		w.Back()

		openSignatures(w)
		w.ExpectText(i18n.T("signed.says_whole"), i18n.T("signed.offline"), i18n.T("ink.take_original"))
	}, apptest.Portrait)
}

func TestChangedFileNamesHiddenWordsAndCertifiedTime(t *testing.T) { // [H19b] [H19c]
	apptest.Run(t, func(r *apptest.Room) {
		const authority = "Máy chủ cấp dấu thời gian G2"
		content := signedProposal()
		content.Signatures[0].State = protocol.SignatureChanged
		content.Signatures[0].HiddenOnPage = 2
		content.Signatures[0].ValidUntil = signedAt.Add(-time.Hour)
		r.OpenSittingOn(content, 1)

		// The timestamp comes from an outside authority.
		hash := r.LatestHash(apptest.Proposal)
		request := protocol.GetDocumentInfo.At(apptest.MeetingID, string(budgetItem), hash)
		info := apptest.Fetch(r, apptest.Member, request)
		certifiedAt := signedAt.Add(145 * time.Minute)
		info.Signatures[1].Timestamp = protocol.Timestamp{State: protocol.TimestampTrusted, At: certifiedAt, Authority: authority}
		r.Intercept(protocol.GetDocumentInfo, apptest.Reply(http.StatusOK, info))

		w := openReader(r, apptest.Member, apptest.Phone, apptest.LargeText)
		openSignatures(w)
		w.ExpectText(
			i18n.T("signed.says_changed"),
			i18n.T("signed.expired"),
			i18n.T("signed.hidden_words", 2),
			i18n.T("signed.save_signed"),
			i18n.T("signed.at_certified", "20/11/2026 11:55", authority),
		)
		expectLayoutFits(w)
	})
}

func TestRewrittenFileAndRevokedCertificateAreExplained(t *testing.T) {
	content := signedProposal()
	content.Signatures[0].State = protocol.SignatureRewritten

	runOn(t, content, apptest.Member, func(w *apptest.Window) {
		openSignatures(w)
		w.ExpectText(i18n.T("signed.rewritten_help"), i18n.T("signed.says_rewritten"), i18n.T("signed.save_file"))
		w.ExpectNoText(i18n.T("ink.take_original"))

		file, certificate, revocationList := servertest.SignedPDF(w.T)
		for _, data := range [][]byte{certificate, revocationList} {
			apptest.Fetch(w.Room, apptest.Secretary, protocol.AddSignatureTrust.With(protocol.File{Data: data}))
		}

		w.AttachToBudgetItem("revoked", "Công văn", file)
		w.OpenDocument(apptest.MeetingID, "revoked")
		openSignatures(w)
		w.ExpectText(i18n.T("signed.says_revoked", "01/11/2026 07:00"))
	})
}
