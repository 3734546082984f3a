package official

import (
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/text"
)

// Signers holds the names that are printed in a file's signature blocks. A name is empty if its block has none.
type Signers struct {
	Secretary string `json:"secretary,omitempty"`
	Chair     string `json:"chair,omitempty"`
}

// Name returns the name in the block of a role. The seal has none.
func (s Signers) Name(role SignerRole) string {
	switch role {
	case SecretarySigner:
		return s.Secretary
	case ChairSigner:
		return s.Chair
	}
	return ""
}

// SameName reports whether two names, from a certificate, a signature block or the roster, are those of one person. It
// ignores case and accents, and a title or position that punctuation separates from one of the names.
func SameName(a, b string) bool {
	letters := func(s string) string {
		return strings.Join(strings.FieldsFunc(text.LowerWithoutAccents(s), func(r rune) bool { return !unicode.IsLetter(r) }), "")
	}
	isPartOf := func(name, other string) bool {
		parts := strings.FieldsFunc(other, func(r rune) bool { return strings.ContainsRune(".,;:-–_/(<", r) })
		return slices.ContainsFunc(append(parts, other), func(part string) bool { return letters(part) == name })
	}
	return letters(a) != "" && letters(b) != "" && (isPartOf(letters(a), b) || isPartOf(letters(b), a))
}

// IsSigner reports whether the viewer is the person who signs a version in the role. If the block has no name, the
// viewer's role in the meeting decides.
func (w Viewer) IsSigner(kind Kind, v Version, role SignerRole) bool {
	switch name := v.Signers.Name(role); {
	case name != "":
		return (w.IsSecretary || w.IsChair && role == ChairSigner) && SameName(name, w.Name)
	case role == ChairSigner:
		return w.IsChair && kind != Notice && kind != Invitation // their unnamed block is that of the head of the office
	}
	return w.IsSecretary
}
