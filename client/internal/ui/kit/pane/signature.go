package pane

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// SignatureSummary returns one line that says who signed a document, when, and whether the document has changed since.
// It returns "" for an unsigned document. The signer's name is presented as verified only if the room's server trusts
// the issuer of the certificate.
func SignatureSummary(signatures []protocol.Signature) string {
	if len(signatures) == 0 {
		return ""
	}
	last, named, known := signatures[len(signatures)-1], []string{}, true
	for _, s := range signatures {
		if s.Name != "" {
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
	return i18n.JoinWithDots(by, formatSigningTime(last.At), i18n.T(verificationResultTranslationKey(signatures)))
}

func formatSigningTime(signedAt time.Time) string {
	if signedAt.IsZero() {
		return ""
	}
	signedAt = signedAt.Local()
	return i18n.FormatShortDate(signedAt) + " " + i18n.FormatTimeOfDay(signedAt)
}

// verificationResultTranslationKey returns the translation key for the combined result of verifying all signatures. In
// a signed PDF, the last signature also protects all earlier content and signatures.
func verificationResultTranslationKey(signatures []protocol.Signature) string {
	has := map[string]bool{}
	for _, s := range signatures {
		has[signatureStateOrUnchecked(s)] = true
	}
	switch {
	case has[protocol.SignatureInvalid]:
		return "signed.invalid"
	case signatures[len(signatures)-1].State == protocol.SignatureChanged:
		return "signed.changed"
	case has[protocol.SignatureUnchecked]:
		return "signed.unchecked"
	case has[protocol.SignatureChanged]:
		return "signed.whole_since_last"
	}
	return "signed.whole"
}

// SignatureIcon returns the icon for SignatureSummary: a warning if the document is invalid or changed after signing.
func SignatureIcon(signatures []protocol.Signature) icons.Name {
	switch verificationResultTranslationKey(signatures) {
	case "signed.invalid", "signed.changed":
		return icons.TriangleAlert
	case "signed.unchecked":
		return icons.Info
	}
	return icons.ShieldCheck
}

// SignatureDetails returns the check results for each signature, and a note on what cannot be verified offline.
func SignatureDetails(signatures []protocol.Signature) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, s := range signatures {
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
		if !s.At.IsZero() {
			add(i18n.T("signed.at", formatSigningTime(s.At)), widget.StyleSecondary)
		}
		if s.Expired {
			add(i18n.T("signed.expired"), widget.StyleBody)
		}
		switch {
		case s.Trusted:
			add(i18n.T("signed.known", s.Issuer), widget.StyleSecondary)
		case s.Issuer != "":
			add(i18n.T("signed.unknown", s.Issuer), widget.StyleSecondary)
		}
		out = append(out, widget.Column(4, lines...), widget.Divider())
	}
	return append(out, widget.NewText(i18n.T("signed.offline"), widget.StyleSecondary))
}

// labelKeysBySignatureState maps signature states to translation keys.
var labelKeysBySignatureState = map[string]string{
	protocol.SignatureIntact: "signed.says_whole", protocol.SignatureChanged: "signed.says_changed", protocol.SignatureInvalid: "signed.says_invalid",
	protocol.SignatureUnchecked: "signed.says_unchecked",
}

// signatureStateOrUnchecked returns the signature's state. Unknown states from a newer server count as unchecked.
func signatureStateOrUnchecked(s protocol.Signature) string {
	if labelKeysBySignatureState[s.State] == "" {
		return protocol.SignatureUnchecked
	}
	return s.State
}
