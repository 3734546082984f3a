package roster

import (
	"cmp"
	"strings"

	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// Honorific is a person's recorded form of address. It is never guessed from a name.
type Honorific string

// Values of Honorific.
const (
	NoHonorific Honorific = ""
	Sir         Honorific = "sir"   // ông
	Madam       Honorific = "madam" // bà
	// Comrade (đồng chí) is for guests, who need not be Party members and so do not get that form from their meeting.
	Comrade Honorific = "comrade"
)

var honorificWords = map[Honorific]string{Sir: "ông", Madam: "bà", Comrade: "đồng chí"}

// IsValid reports whether h is one of the constants.
func (h Honorific) IsValid() bool { return h == NoHonorific || h.Word() != "" }

// Word returns "ông", "bà", "đồng chí" or "".
func (h Honorific) Word() string { return honorificWords[h] }

// Before returns a name with the form of address, if there is one: "bà Vũ Thị Mai".
func (h Honorific) Before(name string) string { return strings.TrimSpace(h.Word() + " " + name) }

// namePrefixes has the words that lists put before names, in the form of org.NameKey.
var namePrefixes = map[string]Honorific{"ông": Sir, "bà": Madam, "ông bà": "", "đ c": "", "đc": "", "đồng chí": ""}

// ParseName reads the name and the form of address from the cells of a list. The second cell may be empty, or hold the
// form of address or the gender. A leading "Ông", "Bà" or "Đ/c" is not part of the name. Ông is also a family name,
// and counts as one if the second cell contradicts or repeats it.
func ParseName(nameCell, honorificCell string) (string, Honorific) {
	cell := text.FoldedForm(honorificCell)
	given := map[string]Honorific{"ong": Sir, "nam": Sir, "mr": Sir, "ba": Madam, "nu": Madam, "ms": Madam, "mrs": Madam,
		"dong chi": Comrade}[cell]
	words := strings.Fields(nameCell)
	for n := min(2, len(words)-1); n > 0; n-- {
		h, ok := namePrefixes[org.NameKey(strings.Join(words[:n], " "))]
		isFamilyName := h == Sir && given != "" && cell != "nam"
		if ok && !isFamilyName {
			return strings.Join(words[n:], " "), cmp.Or(given, h)
		}
	}

	return nameCell, given
}
