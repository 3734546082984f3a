// Package versiondiff compares the words of two versions of a document. It ignores line and page breaks, page numbers
// and repeated table heads. It has no I/O, and needs about linear time and memory even for unrelated texts.
package versiondiff

import (
	"cmp"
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

// Compare returns the changes from one version to another. There are none if either has no readable page.
func Compare(oldPages, newPages []pagetext.Page) protocol.Changes {
	out := protocol.Changes{
		OldUnread:  unreadPages(oldPages),
		NewUnread:  unreadPages(newPages),
		Recognized: slices.ContainsFunc(slices.Concat(oldPages, newPages), func(p pagetext.Page) bool { return p.IsRecognized }),
	}

	older := wordsOf(oldPages)
	newer := wordsOf(newPages)
	if len(out.OldUnread) == len(oldPages) || len(out.NewUnread) == len(newPages) || len(older) == 0 || len(newer) == 0 {
		return out
	}

	hunks := diffWords(older, newer)
	slideToParagraphs(hunks, older, newer)
	moved := movedValues(hunks, older, newer)
	hunks = slices.DeleteFunc(hunks, func(h hunk) bool { return readsTheSame(older[h.a0:h.a1], newer[h.b0:h.b1]) })
	hunks = append(withoutSplitRows(hunks, older, newer), moved...)
	slices.SortFunc(hunks, func(x, y hunk) int { return cmp.Or(x.b0-y.b0, x.a0-y.a0) })

	for _, h := range splitAtPages(joinNearby(hunks, newer), newer) {
		if len(out.Changes) == maxChanges {
			out.Omitted++
		} else {
			out.Changes = append(out.Changes, describe(h, older, newer))
		}
	}

	slices.SortStableFunc(out.Changes, func(x, y protocol.Change) int { return x.Page - y.Page })
	return out
}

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

	return join(older) == join(newer)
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
				out = append(out, hunk{a0: h.a0, a1: h.a1, b0: h.b0, b1: j})
				h.a0, h.b0 = h.a1, j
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
		Moved:      h.isMove,
		Minor:      !h.isMove && slices.EqualFunc(removed, added, differsOnlyInForm),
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

	for _, w := range added {
		if last := len(c.Boxes) - 1; last >= 0 && w.Box.IsLevelWith(c.Boxes[last], pagetext.SameTableRow) {
			c.Boxes[last] = w.Box.Union(c.Boxes[last])
		} else {
			c.Boxes = append(c.Boxes, w.Box)
		}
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
