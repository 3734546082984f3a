package roster

import "strings"

// Limits on contact details.
const (
	MaxMail  = 254 // bytes of an e-mail address
	MaxPhone = 16  // characters of a phone number
)

// Contact holds a person's e-mail address and phone number. Only secretaries may read these details. They are not
// stored in Person, because Person is visible before sign-in.
type Contact struct {
	Mail string `json:"mail,omitempty"`
	// Phone has only digits, with a leading plus sign before a country code.
	Phone string `json:"phone,omitempty"`
}

// Normalize validates the contact and returns its stored form. It strips separators from the phone number and restores
// a leading 0 that a spreadsheet dropped. Both fields may be empty. The error is a *Refusal.
func (c Contact) Normalize() (Contact, error) {
	c.Mail = strings.TrimSpace(c.Mail)
	if c.Mail != "" && !isValidEmail(c.Mail) {
		return Contact{}, &Refusal{"invalid", "contact.mail"}
	}

	phone, ok := normalizePhone(c.Phone)
	if !ok {
		return Contact{}, &Refusal{"invalid", "contact.phone"}
	}

	c.Phone = phone
	return c, nil
}

// isValidEmail reports whether s is a plain local part, an @ and a domain with a dot. Quoted local parts are rejected,
// since nobody uses them.
func isValidEmail(s string) bool {
	name, domain, ok := strings.Cut(s, "@")
	if !ok || len(s) > MaxMail || len(name) > 64 || !isDotAtom(name, "!#$%&'*+-/=?^_`{|}~") || !isDotAtom(domain, "-") {
		return false
	}

	for label := range strings.SplitSeq(domain, ".") {
		if len(label) > 63 || label[0] == '-' || label[len(label)-1] == '-' {
			return false
		}
	}

	return strings.Contains(domain, ".")
}

// isDotAtom reports whether s consists of non-empty, dot-separated words of ASCII letters, digits and allowedSymbols.
func isDotAtom(s, allowedSymbols string) bool {
	for word := range strings.SplitSeq(s, ".") {
		if word == "" {
			return false
		}
		for i := range len(word) {
			isLetter := word[i]|0x20 >= 'a' && word[i]|0x20 <= 'z'
			if !isDigit(word[i]) && !isLetter && strings.IndexByte(allowedSymbols, word[i]) < 0 {
				return false
			}
		}
	}

	return true
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// normalizePhone removes separators from a phone number and reports whether it is valid.
func normalizePhone(s string) (string, bool) {
	var b strings.Builder
	for _, r := range strings.TrimSpace(s) {
		switch {
		case '0' <= r && r <= '9', r == '+' && b.Len() == 0:
			b.WriteRune(r)
		case strings.ContainsRune(" .-/()\u00a0", r):
			// separators are dropped
		default:
			return "", false
		}
		if b.Len() > MaxPhone {
			return "", false
		}
	}

	out := b.String()
	if len(out) == 9 && strings.IndexByte("35789", out[0]) >= 0 {
		out = "0" + out // a mobile number whose leading 0 a spreadsheet dropped
	}

	return out, out == "" || (len(out) >= 3 && out != "+") // the shortest numbers have three digits, such as 113
}
