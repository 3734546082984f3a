package office

import (
	"slices"
	"strings"
)

// textDecoder converts the legacy text of one file to Unicode, and records the fonts that the text uses.
//
// Each word is judged by its own characters. An ambiguous word follows the other words of its run, then those of its
// paragraph, then those of the file, and finally the name of its font.
type textDecoder struct {
	usedFonts map[string]bool
	converted bool // some letters were converted

	// The evidence of the whole file is known only after a first pass over all its parts.
	evidence, firstPassEvidence map[*legacyEncoding]evidence
	usedFileEvidence            bool
}

func newTextDecoder() *textDecoder {
	return &textDecoder{usedFonts: map[string]bool{}, evidence: map[*legacyEncoding]evidence{}}
}

// run calls pass, which must decode the whole original file. It calls pass again if the evidence of the whole file may
// change the result.
func (d *textDecoder) run(pass func() error) error {
	if err := pass(); err != nil {
		return err
	}

	hasEvidence := d.evidence[tcvn3] != (evidence{}) || d.evidence[vni] != (evidence{})
	if !d.usedFileEvidence || !hasEvidence {
		return nil
	}

	d.firstPassEvidence = d.evidence
	d.evidence = map[*legacyEncoding]evidence{}
	d.converted = false
	return pass()
}

// textSpan is a piece of a paragraph in one font. A word may continue in the next span.
type textSpan struct {
	text string
	font string            // "" if unknown
	set  func(text string) // replaces the text in the file; nil for a separator
}

// paragraphDecoder collects the spans of one paragraph or cell at a time.
type paragraphDecoder struct {
	file  *textDecoder
	spans []textSpan
}

func (p *paragraphDecoder) add(text, font string, set func(string)) {
	p.spans = append(p.spans, textSpan{text: text, font: font, set: set})
}

// addToken adds a text token of an XML part.
func (p *paragraphDecoder) addToken(editor *xmlEditor, token xmlToken, font string) {
	p.add(string(token.text), font, func(text string) { editor.replace(token.from, token.to, escapeXML(text)) })
}

// addSeparator ends the current word, as a tab or a line break does.
func (p *paragraphDecoder) addSeparator() { p.add(" ", "", nil) }

// decodeAttribute decodes the value of an attribute as a paragraph of its own.
func (d *textDecoder) decodeAttribute(editor *xmlEditor, token xmlToken, name, font string) {
	p := paragraphDecoder{file: d}
	p.add(token.attr(name), font, func(text string) { editor.setAttr(token, name, text) })
	p.flush()
}

// flush decodes the collected spans and starts a new paragraph.
func (p *paragraphDecoder) flush() {
	fonts := make([]legacyFont, len(p.spans))
	for i, s := range p.spans {
		fonts[i], _ = lookupLegacyFont(s.font)
	}

	if encoding := p.detectUnlabelledEncoding(fonts); encoding != nil {
		for i := range fonts {
			if fonts[i].encoding == nil {
				fonts[i].encoding = encoding
			}
		}
	}

	for _, encoding := range legacyEncodings {
		if slices.ContainsFunc(fonts, func(f legacyFont) bool { return f.encoding == encoding }) {
			p.decode(encoding, fonts)
		}
	}

	p.spans = p.spans[:0]
}

// detectUnlabelledEncoding returns the legacy encoding of the spans whose font is not a legacy font, or nil. No word may
// contradict the encoding. It takes two words to prove it, or one if the file has other text in that encoding.
func (p *paragraphDecoder) detectUnlabelledEncoding(fonts []legacyFont) (best *legacyEncoding) {
	isCandidate := false
	for i, s := range p.spans {
		if fonts[i].encoding != nil || isASCII(s.text) {
			continue
		}
		if strings.ContainsFunc(s.text, func(r rune) bool { return r > 0xff && isWordRune(r) }) || isSymbolFont(s.font) {
			return nil
		}
		isCandidate = true
	}

	if !isCandidate {
		return nil
	}

	words := p.splitWords(fonts, nil)
	most := 0
	for _, encoding := range legacyEncodings {
		var sum evidence
		for _, w := range words {
			sum.add(encoding.weigh(w.text))
		}

		if sum.unicode > 0 || sum.legacy <= most {
			continue
		}

		p.file.usedFileEvidence = p.file.usedFileEvidence || sum.legacy == 1
		if sum.legacy > 1 || p.file.firstPassEvidence[encoding].legacy > 0 {
			best = encoding
			most = sum.legacy
		}
	}

	return best
}

// maxWeighedBytes is more than any syllable has. It bounds the work for a word that is split into many spans.
const maxWeighedBytes = 64

// spanWord is a word with the pieces that it has in each span.
type spanWord struct {
	text   string
	pieces []wordPiece
}

// wordPiece is the byte range [from, to) of a span's text.
type wordPiece struct{ span, from, to int }

// splitWords returns the words of the spans whose font has the given encoding.
func (p *paragraphDecoder) splitWords(fonts []legacyFont, encoding *legacyEncoding) (words []spanWord) {
	inWord := false
	for i, s := range p.spans {
		if fonts[i].encoding != encoding {
			inWord = false
			continue
		}

		for at := 0; at < len(s.text); {
			length := strings.IndexFunc(s.text[at:], func(r rune) bool { return isWordRune(r) != inWord })
			if length < 0 {
				length = len(s.text) - at
			}

			if inWord && length > 0 {
				w := &words[len(words)-1]
				w.pieces = append(w.pieces, wordPiece{span: i, from: at, to: at + length})
				if len(w.text) < maxWeighedBytes {
					w.text += s.text[at : at+length]
				}
			}

			at += length
			if at < len(s.text) {
				inWord = !inWord
				if inWord {
					words = append(words, spanWord{})
				}
			}
		}
	}

	return words
}

// decode converts the legacy words in the spans whose font has the given encoding.
func (p *paragraphDecoder) decode(encoding *legacyEncoding, fonts []legacyFont) {
	words := p.splitWords(fonts, encoding)
	ofWord := make([]evidence, len(words))
	ofSpan := make([]evidence, len(p.spans))
	var ofParagraph evidence
	for i, w := range words {
		ofWord[i] = encoding.weigh(w.text)
		ofSpan[w.pieces[0].span].add(ofWord[i])
		ofParagraph.add(ofWord[i])
	}

	ofFile := p.file.evidence[encoding]
	ofFile.add(ofParagraph)
	p.file.evidence[encoding] = ofFile

	decoded := make([][]byte, len(p.spans))
	copied := make([]int, len(p.spans))
	for i, w := range words {
		if !p.file.isLegacy(encoding, ofWord[i], ofSpan[w.pieces[0].span], ofParagraph) {
			continue
		}

		for _, piece := range w.pieces {
			n := piece.span
			source := p.spans[piece.span].text
			before := source[piece.from:piece.to]
			after := fonts[n].toUnicode(before)
			p.file.converted = p.file.converted || (!isASCII(before) && after != before)
			decoded[n] = append(append(decoded[n], source[copied[n]:piece.from]...), after...)
			copied[n] = piece.to
		}
	}

	for n, s := range p.spans {
		if text := string(decoded[n]) + s.text[copied[n]:]; text != s.text {
			s.set(text)
		}
	}
}

// isLegacy decides by the first context in which one reading has a majority.
func (d *textDecoder) isLegacy(encoding *legacyEncoding, contexts ...evidence) bool {
	for _, e := range contexts {
		if e.legacy != e.unicode {
			return e.legacy > e.unicode
		}
	}
	d.usedFileEvidence = true
	ofFile := d.firstPassEvidence[encoding]
	return ofFile.legacy >= ofFile.unicode
}
