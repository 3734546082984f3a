// Package versiondiff compares two versions of a document. It pairs their articles, paragraphs and rows by the words that set them apart,
// and compares the words within each pair. Where the words agree, it compares their pictures and what is drawn around them. It ignores
// shifts, line and page breaks, page numbers and repeated table heads.
//
// It has no I/O. It needs about linear time and memory even for unrelated texts.
package versiondiff

import (
	"cmp"
	"image"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	maxChanges      = 2000
	maxQuotedWords  = 120 // of the old and of the new text of a change
	maxContextWords = 8
)

// Document is one version.
type Document struct {
	Pages []pagetext.Page
	// Render returns the picture of a page (1-based), with 2.5 to 3 pixels for a point. If it is nil, only the words are compared.
	Render func(page int) (image.Image, error)
}

// Compare returns the changes from one version to another. There are none if either has no readable page. The error is that of Render.
func Compare(oldVersion, newVersion Document, form Form) (protocol.Changes, error) {
	isScan := func(p pagetext.Page) bool { return p.IsRecognized }
	out := protocol.Changes{
		OldUnread:  unreadPages(oldVersion.Pages),
		NewUnread:  unreadPages(newVersion.Pages),
		Recognized: slices.ContainsFunc(oldVersion.Pages, isScan) || slices.ContainsFunc(newVersion.Pages, isScan),
		WordsOnly:  true,
	}

	older := form.arrange(wordsOf(oldVersion.Pages), form.InOld)
	newer := form.arrange(wordsOf(newVersion.Pages), form.InNew)
	if len(out.OldUnread) == len(oldVersion.Pages) || len(out.NewUnread) == len(newVersion.Pages) || len(older) == 0 || len(newer) == 0 {
		return out, nil
	}

	hasPictures := oldVersion.hasPictures() && newVersion.hasPictures() && !form.WordsOnly
	if !hasPictures {
		oldVersion.Render = nil
		newVersion.Render = nil
	}

	hunks, _ := diffWords(older, newer)
	slideToParagraphs(hunks, older, newer)
	m := newMatching(hunks, len(older), len(newer))
	m.markMovedCells(hunks, older, newer)
	pictures := pictureComparison{
		older:      newVersionOf(oldVersion, older),
		newer:      newVersionOf(newVersion, newer),
		matching:   m,
		shiftsDown: map[int]float64{},
	}

	hunks = slices.DeleteFunc(hunks, func(h hunk) bool { return readsTheSame(older[h.a0:h.a1], newer[h.b0:h.b1]) })
	hunks = m.withoutSplitRows(hunks, pictures.older, pictures.newer)
	hunks = joinNearby(form.withScopes(hunks, older, newer), newer)
	if hasPictures {
		if err := pictures.run(); err != nil {
			return protocol.Changes{}, err
		}
		out.WordsOnly = out.Recognized || pictures.older.isIncomplete || pictures.newer.isIncomplete
	}

	hunks = append(hunks, form.withScopes(m.hunks(newer), older, newer)...)
	slices.SortStableFunc(hunks, func(x, y hunk) int { return cmp.Or(x.b0-y.b0, x.a0-y.a0) })
	hunks = splitAtPages(hunks, newer)

	for _, h := range hunks[:min(len(hunks), maxChanges)] {
		out.Changes = append(out.Changes, describe(h, older, newer))
	}
	for _, d := range pictures.changes[:min(len(pictures.changes), maxChanges-len(out.Changes))] {
		c := describeDrawing(d, newer)
		c.Scope = form.scopeOfDrawing(d, older, newer)
		out.Changes = append(out.Changes, c)
	}

	out.Omitted = len(hunks) + len(pictures.changes) - len(out.Changes)
	slices.SortStableFunc(out.Changes, func(x, y protocol.Change) int { return x.Page - y.Page })
	return out, nil
}

func (d Document) hasPictures() bool { return d.Render != nil && len(d.Pages) <= MaxPicturePages }

func unreadPages(pages []pagetext.Page) (out []int) {
	for i, p := range pages {
		if p.IsIncomplete || !(protocol.PageText{Lines: p.Lines}).HasLegibleText() {
			out = append(out, i+1)
		}
	}
	return out
}

func isRecognized(words ...word) bool {
	return slices.ContainsFunc(words, func(w word) bool { return w.span.isRecognized })
}

var leaderPattern = regexp.MustCompile(`[.…_-]{3,}`)

// readsTheSame reports whether two texts differ only in the length of dotted lines or in where words are split, as in
// "NQ-" and "HĐND" on two lines. The space between two numbers counts.
func readsTheSame(older, newer []word) bool {
	isLoose := isRecognized(older...) || isRecognized(newer...)
	join := func(words []word) string {
		var b strings.Builder
		last := ""
		for _, w := range words {
			s := w.Text
			if isLoose && !w.span.isValue {
				s = strings.TrimRight(text.LowerWithoutAccents(s), ".,:;")
				if !hasDigit(s) {
					s = strings.TrimFunc(s, func(r rune) bool { return !unicode.IsLetter(r) && r != '%' })
				}
			}

			isBroken := len(last) > 1 && strings.TrimRight(last, "-–/") != last && last != "–"
			if last != "" && hasDigit(s) && !isBroken {
				b.WriteByte(' ')
			}

			b.WriteString(s)
			last = cmp.Or(s, last)
		}

		return leaderPattern.ReplaceAllString(b.String(), "…")
	}

	return join(older) == join(newer) && (isLoose || (!isSpelledOut(older, newer) && !isSpelledOut(newer, older)))
}

// isSpelledOut reports whether words are divided into more pieces than line breaks explain, as in a cell that is one letter wide.
func isSpelledOut(pieces, words []word) bool {
	const maxPiecesOfWord = 2
	count := func(all []word) int {
		return len(slices.DeleteFunc(slices.Clone(all), func(w word) bool { return !hasLetter(w.Text) }))
	}
	return count(pieces) > maxPiecesOfWord*count(words)
}

// differsOnlyInForm reports whether two words are equal apart from capitals, closing punctuation and the place of a tone mark.
func differsOnlyInForm(a, b word) bool {
	return text.LowerWithAccents(strings.TrimRight(a.Text, ".,:;")) == text.LowerWithAccents(strings.TrimRight(b.Text, ".,:;"))
}

// splitAtPages returns hunks whose new words are on one page each. The first part of a hunk has all its old words.
func splitAtPages(hunks []hunk, newer []word) (out []hunk) {
	for _, h := range hunks {
		for j := h.b0 + 1; j < h.b1; j++ {
			if newer[j].span.page != newer[j-1].span.page {
				first := h
				first.b1 = j
				if h.kind != noDifference { // its old and new words correspond
					first.a1 = h.a0 + j - h.b0
				}

				out = append(out, first)
				h.a0 = first.a1
				h.b0 = j
			}
		}
		out = append(out, h)
	}

	return out
}

func describe(h hunk, older, newer []word) protocol.Change {
	removed := older[h.a0:h.a1]
	added := newer[h.b0:h.b1]
	at := newer[min(h.b0, len(newer)-1)]

	c := protocol.Change{
		Old:        quote(removed, maxQuotedWords),
		New:        quote(added, maxQuotedWords),
		Moved:      h.kind == otherColumn,
		Restyled:   h.kind == otherAppearance,
		Scope:      h.scope,
		OldBoxes:   boxesOfLines(removed),
		OldPage:    older[min(h.a0, len(older)-1)].span.page,
		Doubtful:   h.isDoubtful && h.scope == "",
		Minor:      h.kind == noDifference && slices.EqualFunc(removed, added, differsOnlyInForm),
		Recognized: isRecognized(removed...) || isRecognized(at, older[min(h.a0, len(older)-1)]),
	}
	if len(added) == 0 {
		x := at.Box.Left() - 2
		if h.b0 == len(newer) || (h.b0 > 0 && !removed[0].startsParagraph) {
			at = newer[h.b0-1]
			x = at.Box.Right() + 1
		}

		c.Article = removed[0].span.article
		c.Page = at.span.page
		c.Boxes = [][4]float64{{x, at.Box.Top(), x + 1, at.Box.Bottom()}}
		c.Before = textBefore(older, h.a0)
		c.After = textAfter(older, h.a1)

		return c
	}

	c.Article = at.span.article
	c.Page = at.span.page
	c.Before = textBefore(newer, h.b0)
	c.After = textAfter(newer, h.b1)

	c.Boxes = boxesOfLines(added)
	return c
}

// boxesOfLines returns a box for each line of the words that are on the page of the first.
func boxesOfLines(words []word) (out [][4]float64) {
	for _, w := range words {
		last := len(out) - 1
		switch {
		case w.span.page != words[0].span.page:
			return out
		case last >= 0 && w.Box.IsLevelWith(out[last], pagetext.SameTableRow):
			out[last] = w.Box.Union(out[last])
		default:
			out = append(out, w.Box)
		}
	}

	return out
}

func describeDrawing(d drawingChange, newer []word) protocol.Change {
	at := newer[d.word]
	c := protocol.Change{
		Article: at.span.article,
		Before:  textBefore(newer, d.word),
		After:   strings.TrimSpace(at.Text + " " + textAfter(newer, d.word+1)),
		Page:    d.newPage,
		Boxes:   [][4]float64{d.newBox},
		Drawing: protocol.DrawingChanged,
		OldPage: d.oldPage,
	}
	if d.oldPage > 0 {
		c.OldBoxes = [][4]float64{d.oldBox}
	}

	switch {
	case d.oldPage == 0:
		c.Drawing = protocol.DrawingAdded
	case d.newPage == 0:
		c.Drawing = protocol.DrawingRemoved
		c.Page = at.span.page
		c.Boxes[0] = [4]float64{at.Box.Left() - 2, at.Box.Top(), at.Box.Left() - 1, at.Box.Bottom()}
	}

	return c
}

// textBefore returns the last words of the paragraph before word i. In a table it has the row's first words, which name it.
func textBefore(words []word, i int) string {
	const maxRowWords = 80
	start := i
	for !words[start].startsParagraph && i-start < maxRowWords {
		start--
	}

	if i-start > maxContextWords+2 && !words[i].span.isValue {
		return "… " + quote(words[i-maxContextWords:i], maxContextWords)
	}

	return strings.TrimSpace(quote(words[start:i], 2*maxContextWords) + separator(words, i))
}

// textAfter returns the first words of the paragraph from word i, on the same page.
func textAfter(words []word, i int) string {
	end := i
	for end < len(words) && end-i <= maxContextWords && !words[end].startsParagraph && words[end].span.page == words[i-1].span.page {
		end++
	}
	if end == i {
		return ""
	}
	return strings.TrimSpace(separator(words, i) + quote(words[i:end], maxContextWords))
}

// separator returns what stands before word i in a quotation.
func separator(words []word, i int) string {
	if i == 0 {
		return ""
	}

	last := words[i-1].span
	s := words[i].span
	continuesRow := !words[i].startsParagraph && s.box.Left() >= last.box.Right()
	bordersValue := s.isValue || last.isValue
	if continuesRow && bordersValue && !s.isRecognized {
		return " | "
	}

	return " "
}

func quote(words []word, limit int) string {
	var b strings.Builder
	for i, w := range words {
		if i == limit {
			b.WriteString(" …")
			break
		}
		b.WriteString(separator(words, i) + w.Text)
	}

	return leaderPattern.ReplaceAllString(b.String(), "...")
}
