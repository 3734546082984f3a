package text

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// FilterByName returns the elements whose name matches input. Each word of input must be a prefix of some word of the
// name. Typed accents must match: "Vân" does not find "Văn", but "van" finds both. If nothing matches, the last input
// word is treated as incomplete and may lack some accents: "Nguyê" finds "Nguyễn".
func FilterByName[T any](list []T, input string, name func(T) string) []T {
	if r := []rune(input); len(r) > MaxQueryRunes {
		input = string(r[:MaxQueryRunes])
	}

	words := Tokens(LowerWithoutAccents(input))
	if len(words) == 0 {
		if strings.TrimSpace(input) == "" {
			return list
		}
		return nil
	}

	var found []T
	for _, x := range list {
		nameWords := Tokens(LowerWithoutAccents(name(x)))
		if allPrefixesMatch(nameWords, words, strings.HasPrefix) {
			found = append(found, x)
		}
	}

	if LowerWithAccents(input) == LowerWithoutAccents(input) {
		return found
	}
	if exact := filterByAccents(found, Tokens(LowerWithAccents(input)), name, false); len(exact) > 0 {
		return exact
	}

	return filterByAccents(found, Tokens(lowerCaseNFC(input)), name, true)
}

// filterByAccents returns the elements whose name matches all the given words, including their accents. A word without
// accents matches a name with any accents. If partial is true, the last word may lack some of the name's accents.
func filterByAccents[T any](list []T, words []string, name func(T) string, partial bool) []T {
	last := len(words) - 1
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool {
		exact := Tokens(LowerWithAccents(name(x)))
		plain := Tokens(LowerWithoutAccents(name(x)))
		for i, w := range words {
			switch {
			case LowerWithoutAccents(w) == w:
				if !allPrefixesMatch(plain, words[i:i+1], strings.HasPrefix) {
					return true
				}
			case partial && i == last:
				asWritten := Tokens(lowerCaseNFC(name(x)))
				if !allPrefixesMatch(append(exact, asWritten...), words[i:], matchesPartlyTypedWord) {
					return true
				}
			case !allPrefixesMatch(exact, []string{LowerWithAccents(w)}, strings.HasPrefix):
				return true
			}
		}

		return false
	})
}

// allPrefixesMatch reports whether each word is a prefix of some word of the name.
func allPrefixesMatch(name, words []string, hasPrefix func(name, word string) bool) bool {
	return !slices.ContainsFunc(words, func(w string) bool {
		return !slices.ContainsFunc(name, func(n string) bool { return hasPrefix(n, w) })
	})
}

func lowerCaseNFC(s string) string { return strings.ToLower(norm.NFC.String(s)) }

// matchesPartlyTypedWord reports whether a partly typed word can become a prefix of name. That is the case if name
// starts with the word's letters and has every accent that was already typed.
func matchesPartlyTypedWord(name, word string) bool {
	have := splitLettersAndAccents(name)
	want := splitLettersAndAccents(word)
	if len(want) > len(have) {
		return false
	}

	for i, w := range want {
		if w[0] != have[i][0] || slices.ContainsFunc(w[1:], func(mark rune) bool { return !slices.Contains(have[i][1:], mark) }) {
			return false
		}
	}

	return true
}

// splitLettersAndAccents splits a word into letters, each followed by its accents. The bar of đ counts as an accent.
func splitLettersAndAccents(word string) (out [][]rune) {
	for _, r := range norm.NFD.String(word) {
		switch {
		case r == 'đ':
			out = append(out, []rune{'d', '-'})
		case unicode.Is(unicode.Mn, r) && len(out) > 0:
			out[len(out)-1] = append(out[len(out)-1], r)
		default:
			out = append(out, []rune{r})
		}
	}

	return out
}

// NameInitials returns the first letters of the last two words of a name. Many Vietnamese people share a family name,
// which comes first, so the last words identify a person best.
func NameInitials(name string) string {
	parts := strings.Fields(name)
	if len(parts) > 2 {
		parts = parts[len(parts)-2:]
	}

	out := ""
	for _, p := range parts {
		for _, r := range p {
			out += string(r)
			break
		}
	}

	return strings.ToUpper(out)
}
