package office

import "strings"

// symbolFont is the font in which Office sets signs such as ≤, ± and →. LibreOffice draws them as boxes or blanks in
// slides, so they are converted to Unicode first.
const symbolFont = "Symbol"

// The characters of Adobe's Symbol encoding (ISO 32000-1, annex D.5), for the codes from 0x20 and from 0xa0.
var (
	lowerSymbols = []rune(" !∀#∃%&∋()∗+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼")
	upperSymbols = []rune("€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑⎛⎜⎝⎡⎢⎣⎧⎨⎩⎪ ⟩∫⌠⎮⌡⎞⎟⎠⎤⎥⎦⎫⎬⎭")
)

// decodeSymbols converts the characters that Office stores in the private use area to Unicode. If wholeText is true, the
// other characters are codes of the Symbol font too.
func decodeSymbols(text string, wholeText bool) string {
	return strings.Map(func(r rune) rune {
		switch code := int(privateUseRuneToFontCode(r)); {
		case code == int(r) && !wholeText:
			return r // not in the private use area
		case code >= 0x20 && code-0x20 < len(lowerSymbols):
			return lowerSymbols[code-0x20]
		case code >= 0xa0 && r != '\u00a0' && code-0xa0 < len(upperSymbols):
			return upperSymbols[code-0xa0]
		}
		return r
	}, text)
}
