package i18n

import (
	"slices"
	"strings"
)

// Join joins the non-empty texts with a separator.
func Join(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(texts), func(t string) bool { return t == "" }), separator)
}

// JoinWithDots joins the non-empty texts with " · ".
func JoinWithDots(texts ...string) string { return Join(" · ", texts...) }
