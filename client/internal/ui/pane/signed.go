package pane

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/protocol"
)

// SignedLine says in a line who signed a document, when, and whether it is as it was signed; "" where nobody did. A name counts
// as a person's where the room knows who vouches for it.
func SignedLine(all []protocol.Signature) string {
	if len(all) == 0 {
		return ""
	}
	last, named, known := all[len(all)-1], []string{}, true
	for _, s := range all {
		if s.Name != "" {
			named = append(named, s.Name)
		}
		known = known && s.Trusted
	}
	who := strings.Join(named, ", ")
	if len(named) > 2 {
		who = words.T("signed.and_more", named[0], words.Number(len(named)-1))
	}
	by := words.T("signed.in_name_of", who)
	if known {
		by = words.T("signed.by", who)
	}
	if who == "" {
		by = words.T("signed.somebody")
	}
	return joined(by, signedAt(last.At), words.T(signedVerdict(all)))
}

func signedAt(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	at = at.Local()
	return words.ShortDate(at) + " " + words.Clock(at)
}

func joined(parts ...string) string {
	var out []string
	for _, p := range parts {
		if p != "" {
			out = append(out, p)
		}
	}
	return strings.Join(out, " · ")
}

// signedVerdict is what all signatures come to. Whoever signed last signed all that was there before.
func signedVerdict(all []protocol.Signature) string {
	has := map[string]bool{}
	for _, s := range all {
		has[state(s)] = true
	}
	switch {
	case has[protocol.SignatureInvalid]:
		return "signed.invalid"
	case all[len(all)-1].State == protocol.SignatureChanged:
		return "signed.changed"
	case has[protocol.SignatureUnchecked]:
		return "signed.unchecked"
	case has[protocol.SignatureChanged]:
		return "signed.whole_since_last"
	}
	return "signed.whole"
}

// SignedIcon stands before SignedLine: a warning where a document is not as it was signed.
func SignedIcon(all []protocol.Signature) icons.Name {
	switch signedVerdict(all) {
	case "signed.invalid", "signed.changed":
		return icons.TriangleAlert
	case "signed.unchecked":
		return icons.Info
	}
	return icons.ShieldCheck
}

// SignedParts tell of each signature what was checked, and of all what cannot be known here.
func SignedParts(all []protocol.Signature) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, s := range all {
		name := s.Name
		if name == "" {
			name = words.T("signed.somebody")
		}
		lines := []fyne.CanvasObject{widget.NewText(name, widget.StyleStrong)}
		add := func(text string, style widget.Style) {
			if text != "" {
				lines = append(lines, widget.NewText(text, style))
			}
		}
		add(s.Unit, widget.StyleSecondary)
		add(words.T(says[state(s)]), widget.StyleBody)
		if !s.At.IsZero() {
			add(words.T("signed.at", signedAt(s.At)), widget.StyleSecondary)
		}
		if s.Expired {
			add(words.T("signed.expired"), widget.StyleBody)
		}
		switch {
		case s.Trusted:
			add(words.T("signed.known", s.Issuer), widget.StyleSecondary)
		case s.Issuer != "":
			add(words.T("signed.unknown", s.Issuer), widget.StyleSecondary)
		}
		out = append(out, widget.Column(4, lines...), widget.Divider())
	}
	return append(out, widget.NewText(words.T("signed.offline"), widget.StyleSecondary))
}

// says are the words for each state.
var says = map[string]string{
	protocol.SignatureIntact: "signed.says_whole", protocol.SignatureChanged: "signed.says_changed", protocol.SignatureInvalid: "signed.says_invalid",
	protocol.SignatureUnchecked: "signed.says_unchecked",
}

// state is one that there are words for, whatever a later server may say.
func state(s protocol.Signature) string {
	if says[s.State] == "" {
		return protocol.SignatureUnchecked
	}
	return s.State
}
