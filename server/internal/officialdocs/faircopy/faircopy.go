// Package faircopy turns a text that was laid out elsewhere into the file that is approved and signed: an adopted draft, an
// uploaded Word or PDF file, or a filled office template.
//
// It finds the parts of the Decree 30/2020 form among the words of the pages, and checks them against the recorded issuer and
// signers; it never takes these facts from the text. It returns overlays that hide the draft label, fill in the blanks and
// leave space for the number, the date and the signatures. The package is pure.
package faircopy

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/pades"
	"phonghop/server/typeset"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// Refusal says why a text cannot be submitted. Code is one of the protocol.CodeText constants, and Excerpt quotes the place.
type Refusal struct{ Code, Excerpt string }

func (r *Refusal) Error() string { return r.Code + ": " + r.Excerpt }

// Form holds the recorded facts that a text must agree with.
type Form struct {
	Letterhead org.Letterhead
	// Symbol is empty for a document without a number. Such a document keeps the date that it states.
	Symbol string
	// Left is zero unless the secretary signs too.
	Left, Right decree30.Signature
	// Note, if any, is printed at the foot of the first page.
	Note string
	// IsAdopted marks a text that was voted on.
	IsAdopted bool
}

// Text is a text whose form has been found.
type Text struct {
	form  Form
	pages []pagetext.Page
	rows  []span

	labels                   []span
	draftTitle, number, date span
	symbolEnd                span   // the part of the symbol after a line break
	issuer                   string // in the form of org.UnitKey
	blocks                   []block
	// body has all other words in reading order.
	body   span
	blanks []blank
}

// blank is a range of bytes in a word of Text.body.
type blank struct {
	word, from, to int
	// isNumber and isAmount say whether numberGap and amountUnit match at the blank.
	isNumber, isAmount bool
}

// changesDecision reports whether a fill would change the meaning of an adopted text.
func (b blank) changesDecision(fill string) bool {
	fill = strings.ReplaceAll(dots.ReplaceAllString(fill, ""), " ", "")
	if b.isNumber { // a percentage may be the result of the vote itself
		return fill != "" && !numberFill.MatchString(fill)
	}
	return fill != "" && b.isAmount
}

// Read analyses the pages, of which there must be at least one.
func Read(pages []Page, form Form) *Text {
	t := &Text{form: form}
	for n, p := range pages {
		t.pages = append(t.pages, p.Text.Page(p.Size))
		t.rows = append(t.rows, rowsOf(t.pages[n], n+1)...)
	}

	t.findHead()
	t.findBlocks()
	t.findRepeatedLabels()

	for _, row := range t.rows {
		if strings.Trim(row.String(), "_ ") != "" { // a rule, typed with underscores
			t.body = append(t.body, slices.DeleteFunc(slices.Clone(row), func(w *word) bool { return w.isForm })...)
		}
	}

	for i, w := range t.body {
		if !dots.MatchString(w.Text) || t.isAfterSignatures(w) {
			continue
		}

		before := t.body[max(0, i-3):i].String() + " "
		after := " " + t.body[i+1:min(len(t.body), i+4)].String()
		for _, at := range blanksIn(before, w.Text, after) {
			rest := w.Text[at[1]:] + after
			t.blanks = append(t.blanks, blank{
				word:     i,
				from:     at[0],
				to:       at[1],
				isNumber: numberGap.MatchString(before + w.Text[:at[0]] + "\x00" + rest),
				isAmount: amountUnit.MatchString(rest),
			})
		}
	}

	return t
}

// Blanks returns the words around each of the first official.MaxFills blanks, which is shown as "[…]". The number, the date,
// the signatures and the annexes after them have none.
func (t *Text) Blanks() (out []string) {
	for _, b := range t.blanks[:min(len(t.blanks), official.MaxFills)] {
		out = append(out, t.around(b))
	}
	return out
}

func (t *Text) around(b blank) string {
	const reach = 8
	own := t.body[b.word].Text
	return excerpt(t.body[max(0, b.word-reach):b.word].String()+" "+own[:b.from],
		"[…]"+own[b.to:]+" "+t.body[b.word+1:min(len(t.body), b.word+reach)].String())
}

// CheckSameWords returns a *Refusal unless t has the words of the adopted text. They may differ only in layout, in the
// letterhead and signature blocks, and in up to official.MaxFillText runes for each blank of the adopted text.
func (t *Text) CheckSameWords(adopted *Text) error {
	rest := strings.ReplaceAll(t.body.String(), " ", "")
	blanks := adopted.blanks
	slack := 0
	var open blank // the blank before the next piece

	// match consumes a piece of the adopted text.
	match := func(piece string) bool {
		filled, after, ok := strings.Cut(rest, piece)
		if piece != "" {
			ok = ok && utf8.RuneCountInString(filled) <= slack && !open.changesDecision(filled)
			rest = after
			slack = 0
			open = blank{}
		}
		return ok
	}

	piece := ""
	for i, w := range adopted.body {
		from := 0
		ok := true
		for ; len(blanks) > 0 && blanks[0].word == i; blanks = blanks[1:] {
			ok = ok && match(piece+w.Text[from:blanks[0].from])
			piece = ""
			from = blanks[0].to
			slack += official.MaxFillText
			open = blanks[0]
		}

		const enoughToFindAfterBlank = 30 // bytes
		piece += w.Text[from:]
		if slack == 0 || len(piece) > enoughToFindAfterBlank || i == len(adopted.body)-1 {
			ok = ok && match(piece)
			piece = ""
		}

		if !ok {
			return &Refusal{protocol.CodeTextNotAdopted, excerpt(adopted.body[:i].String(), adopted.body[i:].String())}
		}
	}

	if len(adopted.body) == 0 || utf8.RuneCountInString(rest) > slack { // a scan cannot be compared
		return &Refusal{protocol.CodeTextNotAdopted, excerpt(t.body.String(), "")}
	}

	return nil
}

// Complete returns what to draw on the pages, in page order, and the places for digital signatures. fills has the words for
// Blanks. The error is a *Refusal.
func (t *Text) Complete(fills []string) ([]pades.Overlay, official.Anchors, error) {
	l := &layout{Text: t, overlays: map[int]pades.Overlay{}, metrics: typeset.New(typeset.Options{})}
	if err := cmp.Or(t.checkHead(), l.placeSignatures(), l.fillBlanks(fills)); err != nil {
		return nil, official.Anchors{}, err
	}

	l.hideDraftLabels()
	if t.form.Symbol != "" {
		l.placeNumberAndDate()
	}

	if t.form.Note != "" {
		l.write(
			area{
				page:   1,
				left:   margin,
				top:    t.pages[0].Height - 2*lineHeight,
				width:  t.pages[0].Width - 2*margin,
				height: lineHeight,
			},
			pades.Text{Text: t.form.Note, Italic: true},
		)
	}

	return slices.SortedFunc(maps.Values(l.overlays), func(a, b pades.Overlay) int { return a.Page - b.Page }), l.anchors, nil
}

func (t *Text) checkHead() error {
	if t.issuer != "" && !strings.HasSuffix(letters(t.issuer), letters(t.form.Letterhead.Name...)) {
		return &Refusal{protocol.CodeTextIssuer, shorten(strings.ToUpper(t.issuer))}
	}
	if t.number == nil || t.form.Symbol == "" {
		return nil
	}

	symbol := numberLine.FindStringSubmatch(t.number.String())[1] + t.symbolEnd.String()
	endsEarly := strings.HasSuffix(symbol, "-") && strings.HasPrefix(t.form.Symbol, symbol)
	isUnfinished := symbol == "" || dots.MatchString(symbol) || endsEarly
	if !isUnfinished && org.NameKey(symbol) != org.NameKey(t.form.Symbol) {
		return &Refusal{protocol.CodeTextIssuer, excerpt("", t.number.String())}
	}

	return nil
}
