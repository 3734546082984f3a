package pane

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/protocol"
)

// SignatureSummary returns one line that says who signed a document, when, and whether the document has changed since.
// It returns "" for an unsigned document. The signer's name is presented as verified only if the room's server trusts
// the issuer of the certificate.
func SignatureSummary(signatures []protocol.Signature) string {
	if len(signatures) == 0 {
		return ""
	}

	last := signatures[len(signatures)-1]
	named := []string{}
	known := true
	for _, s := range signatures {
		if s.Name != "" && !slices.Contains(named, s.Name) {
			named = append(named, s.Name)
		}
		known = known && s.Trusted
	}

	who := strings.Join(named, ", ")
	if len(named) > 2 {
		who = i18n.T("signed.and_more", named[0], i18n.FormatNumber(len(named)-1))
	}

	by := i18n.T("signed.in_name_of", who)
	if known {
		by = i18n.T("signed.by", who)
	}
	if who == "" {
		by = i18n.T("signed.somebody")
	}

	return i18n.JoinWithDots(by, formatSigningTime(signingTime(last)), i18n.T(verificationResultTranslationKey(signatures)))
}

// signingTime returns the time that the signature's own trusted timestamp certifies, or else the signer's claim.
func signingTime(s protocol.Signature) time.Time {
	if s.Timestamp.State == protocol.TimestampTrusted && !s.Timestamp.Later {
		return s.Timestamp.At
	}
	return s.At
}

// timeLines says when a signature was made, and who states that.
func timeLines(s protocol.Signature) (lines []string) {
	const maxClockError = 5 * time.Minute
	t := s.Timestamp

	at := formatSigningTime(s.Timestamp.At)
	if t.State == protocol.TimestampTrusted && !t.Later {
		lines = []string{i18n.T("signed.at_certified", at, t.Authority)}
		if !s.At.IsZero() && s.At.Sub(t.At).Abs() > maxClockError {
			lines = append(lines, i18n.T("signed.clock_differs", formatSigningTime(s.At)))
		}
		return lines
	}

	if !s.At.IsZero() {
		lines = []string{i18n.T("signed.at", formatSigningTime(s.At))}
	}

	switch t.State {
	case protocol.TimestampTrusted:
		return append(lines, i18n.T("signed.timestamp_later", at, t.Authority))
	case protocol.TimestampUntrusted:
		return append(lines, i18n.T("signed.timestamp_untrusted", at, t.Authority))
	case protocol.TimestampInvalid:
		return append(lines, i18n.T("signed.timestamp_invalid"))
	}

	return lines
}

func formatSigningTime(signedAt time.Time) string {
	if signedAt.IsZero() {
		return ""
	}
	signedAt = signedAt.Local()
	return datefmt.Date(signedAt) + " " + datefmt.Time(signedAt)
}

// verificationResultTranslationKey returns the translation key for the combined result of verifying all signatures. In
// a signed PDF, the last signature also protects all earlier content and signatures.
func verificationResultTranslationKey(signatures []protocol.Signature) string {
	has := map[string]bool{}
	revoked := false
	hidesWords := false
	for _, s := range signatures {
		has[signatureStateOrUnchecked(s)] = true
		hidesWords = hidesWords || s.HiddenOnPage > 0
		revoked = revoked || (!s.RevokedAt.IsZero() && !s.Trusted)
	}

	switch {
	case has[protocol.SignatureInvalid]:
		return "signed.invalid"
	case has[protocol.SignatureRewritten]:
		return "signed.rewritten"
	case hidesWords, signatures[len(signatures)-1].State == protocol.SignatureChanged:
		return "signed.changed"
	case revoked:
		return "signed.revoked"
	case has[protocol.SignatureUnchecked]:
		return "signed.unchecked"
	case has[protocol.SignatureChanged]:
		return "signed.whole_since_last"
	}

	return "signed.whole"
}

// SignatureIcon returns the icon for SignatureSummary: a warning if the signatures cannot be relied on.
func SignatureIcon(signatures []protocol.Signature) icons.Name {
	switch verificationResultTranslationKey(signatures) {
	case "signed.invalid", "signed.changed", "signed.rewritten", "signed.revoked":
		return icons.TriangleAlert
	case "signed.unchecked":
		return icons.Info
	}
	return icons.ShieldCheck
}

// SignatureDetails returns the check results for each signature, and notes on what could not be verified. saveSigned saves the
// version that the signature with a 1-based number has signed; it is nil if that is not offered.
func SignatureDetails(signatures []protocol.Signature, saveSigned func(number int)) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if len(signatures) == 0 {
		return append(out, widget.NewText(i18n.T("signed.none"), widget.StyleBody))
	}
	if slices.ContainsFunc(signatures, func(s protocol.Signature) bool { return s.State == protocol.SignatureRewritten }) {
		out = append(out, widget.NewText(i18n.T("signed.rewritten_help"), widget.StyleBody), widget.Divider())
	}

	for i, s := range signatures {
		if i+1 < len(signatures) && s == signatures[i+1] {
			continue // an office signs the number and date, and then the seal
		}

		name := s.Name
		if name == "" {
			name = i18n.T("signed.somebody")
		}

		lines := []fyne.CanvasObject{widget.NewText(name, widget.StyleStrong)}
		add := func(text string, style widget.Style) {
			if text != "" {
				lines = append(lines, widget.NewText(text, style))
			}
		}

		add(s.Unit, widget.StyleSecondary)
		add(i18n.T(labelKeysBySignatureState[signatureStateOrUnchecked(s)]), widget.StyleBody)
		if s.HiddenOnPage > 0 {
			add(i18n.T("signed.hidden_words", s.HiddenOnPage), widget.StyleBody)
		}

		add(strings.Join(timeLines(s), "\n"), widget.StyleSecondary)
		if s.Expired {
			add(i18n.T("signed.expired"), widget.StyleBody)
		}

		add(revocationText(s), widget.StyleBody)
		add(issuerText(s), widget.StyleSecondary)
		if s.HasSignedVersion && saveSigned != nil {
			lines = append(lines,
				widget.NewButton(i18n.T("signed.save_signed"), widget.ButtonTinted, func() { saveSigned(i + 1) }).WithIcon(icons.Download),
			)
		}

		out = append(out, widget.Column(4, lines...), widget.Divider())
	}

	if slices.ContainsFunc(signatures, func(s protocol.Signature) bool {
		return s.RevocationListDate.IsZero() && s.RevokedAt.IsZero() && s.State != protocol.SignatureRewritten
	}) {
		out = append(out, widget.NewText(i18n.T("signed.offline"), widget.StyleSecondary))
	}

	return out
}

// issuerText says who issued the certificate and whether the room trusts that issuer. It returns "" if the signature is
// untrusted for a reason other than its issuer.
func issuerText(s protocol.Signature) string {
	switch {
	case s.Trusted:
		return i18n.T("signed.known", s.Issuer)
	case s.Issuer != "" && s.RevokedAt.IsZero() && s.State != protocol.SignatureRewritten:
		return i18n.T("signed.unknown", s.Issuer)
	}
	return ""
}

// revocationText returns the certificate's revocation status, or "" if no revocation list covers it.
func revocationText(s protocol.Signature) string {
	switch {
	case !s.RevokedAt.IsZero() && s.Trusted:
		return i18n.T("signed.revoked_later", formatSigningTime(s.RevokedAt))
	case !s.RevokedAt.IsZero():
		return i18n.T("signed.says_revoked", formatSigningTime(s.RevokedAt))
	case !s.RevocationListDate.IsZero():
		return i18n.T("signed.not_revoked", datefmt.Date(s.RevocationListDate.Local()))
	}

	return ""
}

// labelKeysBySignatureState maps signature states to translation keys.
var labelKeysBySignatureState = map[string]string{
	protocol.SignatureIntact:    "signed.says_whole",
	protocol.SignatureChanged:   "signed.says_changed",
	protocol.SignatureInvalid:   "signed.says_invalid",
	protocol.SignatureUnchecked: "signed.says_unchecked",
	protocol.SignatureRewritten: "signed.says_rewritten",
}

// signatureStateOrUnchecked returns the signature's state. Unknown states from a newer server count as unchecked.
func signatureStateOrUnchecked(s protocol.Signature) string {
	if labelKeysBySignatureState[s.State] == "" {
		return protocol.SignatureUnchecked
	}
	return s.State
}
