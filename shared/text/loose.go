package text

import "strings"

// digitsPerGroup is the number of digits after a thousands separator.
const digitsPerGroup = 3

// looseTokens returns the tokens of LooseForm. No token spans white space, so a page gives the same tokens as its words.
func looseTokens(s string) (out []string) {
	for s = LowerWithoutAccents(s); ; {
		start := strings.IndexFunc(s, isDigit)
		if start < 0 {
			return append(out, Tokens(s)...)
		}

		isDigitAt := func(i int) bool { return i < len(s) && isDigit(rune(s[i])) }
		end := start
		for isDigitAt(end) || (isDigitAt(end+1) && isNumberSeparator(rune(s[end]))) {
			end++
		}

		out = append(append(out, Tokens(s[:start])...), numberTokens(s[start:end])...)
		s = s[end:]
	}
}

// numberTokens normalizes groups of digits that are separated by single dots or commas.
func numberTokens(number string) []string {
	groups := strings.FieldsFunc(number, isNumberSeparator)
	whole := 1 // the number of groups in the integer part
	if first := groups[0]; len(first) <= digitsPerGroup && first[0] != '0' {
		for at := len(first); whole < len(groups) &&
			len(groups[whole]) == digitsPerGroup &&
			number[at] == number[len(first)]; at += 1 + digitsPerGroup {
			whole++
		}
	}

	out := append([]string{strings.Join(groups[:whole], "")}, groups[whole:]...)
	isDecimal := len(out) == 2 // otherwise a date or a list
	for i, g := range out {
		if i == 0 || !isDecimal { // 1,05 is not 1,5
			out[i] = strings.TrimLeft(g[:len(g)-1], "0") + g[len(g)-1:]
		}
	}

	return out
}

func isDigit(r rune) bool           { return r >= '0' && r <= '9' }
func isNumberSeparator(r rune) bool { return r == '.' || r == ',' }
