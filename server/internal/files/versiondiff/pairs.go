package versiondiff

import (
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/text"
)

// This file pairs the articles of two texts, and then the paragraphs and rows within each pair. A diff of words alone matches the
// formula that all articles share, and so misses that a figure changed in one of them.

const (
	// minSimilarity is the share of their distinctive words below which two units are not a pair.
	minSimilarity = 0.3
	// rivalMargin is how near another unit's similarity must come to make a pair doubtful.
	rivalMargin = 0.02
	// figureWeight is small enough that figures and numbering only decide between units with the same words.
	figureWeight = 1e-4
	// maxPairings bounds the table of similarities. Longer runs of units without an anchor are compared word by word.
	maxPairings = 1 << 18
)

// unit is an article, a paragraph or a row of a table.
type unit struct {
	from, to int // its words
	// terms holds the IDs of its words and of each two adjacent words, sorted. figures holds those of its words with a digit.
	terms, figures []int
	key            string // its words without figures
}

// pair is two units that are the same place in both texts, by their indexes.
type pair struct {
	older, newer int
	isDoubtful   bool
}

// levels lists the tests for the start of a unit, from the largest kind.
var levels = []func(previous, w word) bool{
	func(previous, w word) bool { return previous.span.article != w.span.article },
	func(_, w word) bool { return w.startsParagraph },
}

// aligner collects the differences between two texts.
type aligner struct {
	older, newer []word
	a, b         []rune // the IDs of their words
	hunks        []hunk
	groups       int
	doubts       []hunk // the doubtful pairs whose words differ
}

// diffWords returns the differences between two texts, in order, and the pairs of units that may not belong together.
func diffWords(older, newer []word) (hunks, doubts []hunk) {
	al := &aligner{older: older, newer: newer}
	al.a, al.b = encode(older, newer)
	al.compare(hunk{a1: len(older), b1: len(newer)}, 0)
	return al.withoutFalseBoundaries(), al.doubts
}

// compare adds the differences within a region, by pairing its units of the given level.
func (al *aligner) compare(region hunk, level int) {
	if slices.Equal(al.a[region.a0:region.a1], al.b[region.b0:region.b1]) {
		return
	}
	if region.isDoubtful {
		al.doubts = append(al.doubts, region)
	}
	if level == len(levels) || region.a0 == region.a1 || region.b0 == region.b1 {
		al.hunks = append(al.hunks, al.compareWords(region)...)
		return
	}

	terms := map[string]int{}
	older := splitUnits(al.older, region.a0, region.a1, levels[level], terms)
	newer := splitUnits(al.newer, region.b0, region.b1, levels[level], terms)

	gap := region
	for _, p := range pairUnits(older, newer, len(terms)) {
		a := older[p.older]
		b := newer[p.newer]
		gap.a1 = a.from
		gap.b1 = b.from
		al.compare(gap, level+1)
		al.compare(hunk{a0: a.from, a1: a.to, b0: b.from, b1: b.to, isDoubtful: region.isDoubtful || p.isDoubtful}, level+1)
		gap.a0 = a.to
		gap.b0 = b.to
	}

	gap.a1 = region.a1
	gap.b1 = region.b1
	al.compare(gap, level+1)
}

// compareWords returns the differences within a region as one group. They are doubtful if the two sides have some words in common, but
// fewer than half.
func (al *aligner) compareWords(region hunk) []hunk {
	hunks := align(nil, al.a, al.b, region, maxAnchorWords)
	common := region.length() - al.countChangedWords(hunks)

	al.groups++
	for i := range hunks {
		hunks[i].group = al.groups
		hunks[i].isDoubtful = region.isDoubtful || (common > 0 && 2*common < min(region.a1-region.a0, region.b1-region.b0))
	}

	return hunks
}

// withoutFalseBoundaries compares neighbouring groups again as one, where that explains them with half the words. Units are found in
// the layout, so a new line break can put the same words on different sides of a boundary.
func (al *aligner) withoutFalseBoundaries() (out []hunk) {
	const maxGap = 30
	for rest := al.hunks; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].b0-rest[n-1].b1 <= maxGap {
			n++
		}

		cluster := rest[:n]
		first := cluster[0]
		last := cluster[n-1]
		if first.group != last.group {
			again := al.compareWords(hunk{a0: first.a0, a1: last.a1, b0: first.b0, b1: last.b1})
			if 2*al.countChangedWords(again) <= al.countChangedWords(cluster) {
				cluster = again
			}
		}

		out = append(out, cluster...)
		rest = rest[n:]
	}

	return out
}

func (al *aligner) countChangedWords(hunks []hunk) (n int) {
	for _, h := range hunks {
		if !readsTheSame(al.older[h.a0:h.a1], al.newer[h.b0:h.b1]) {
			n += h.length()
		}
	}
	return n
}

// splitUnits divides words[from:to]. It adds their terms to ids.
func splitUnits(words []word, from, to int, starts func(previous, w word) bool, ids map[string]int) (out []unit) {
	for i := from + 1; i <= to; i++ {
		if i == to || starts(words[i-1], words[i]) {
			out = append(out, newUnit(words, from, i, ids))
			from = i
		}
	}
	return out
}

func newUnit(words []word, from, to int, ids map[string]int) unit {
	idOf := func(term string) int {
		if _, known := ids[term]; !known {
			ids[term] = len(ids)
		}
		return ids[term]
	}

	u := unit{from: from, to: to}
	var key strings.Builder
	previous := ""
	for _, w := range words[from:to] {
		term := strings.TrimFunc(text.LowerWithAccents(w.Text), func(r rune) bool { return !unicode.IsLetter(r) })
		isNumbering := w.startsParagraph && strings.HasSuffix(w.Text, ")")
		if term == "" || isNumbering || hasDigit(w.Text) {
			u.figures = append(u.figures, idOf(w.Text))
			continue
		}

		u.terms = append(u.terms, idOf(term))
		if previous != "" {
			u.terms = append(u.terms, idOf(previous+" "+term))
		}
		key.WriteString(term + " ")
		previous = term
	}

	u.key = key.String()
	u.terms = slices.Compact(slices.Sorted(slices.Values(u.terms)))
	u.figures = slices.Compact(slices.Sorted(slices.Values(u.figures)))
	return u
}

// weights gives each term a weight that falls with the number of units that have it.
type weights []float64

func weightsOf(units []unit, termCount int) weights {
	out := make(weights, termCount)
	for _, u := range units {
		for _, id := range slices.Concat(u.terms, u.figures) {
			out[id]++
		}
	}

	for id, count := range out {
		out[id] = 1 / max(count, 2) // a term of one pair counts as much as one of a single unit
	}
	return out
}

// dice returns the weighted Dice coefficient of two sorted sets, from 0 to 1. It is 1 for two empty sets.
func (w weights) dice(a, b []int) float64 {
	var common, total float64
	for len(a) > 0 || len(b) > 0 {
		switch {
		case len(b) == 0 || (len(a) > 0 && a[0] < b[0]):
			total += w[a[0]]
			a = a[1:]
		case len(a) == 0 || b[0] < a[0]:
			total += w[b[0]]
			b = b[1:]
		default:
			common += 2 * w[a[0]]
			total += 2 * w[a[0]]
			a = a[1:]
			b = b[1:]
		}
	}

	if total == 0 {
		return 1
	}
	return common / total
}

func (w weights) similarity(a, b unit) float64 {
	return w.dice(a.terms, b.terms) + figureWeight*w.dice(a.figures, b.figures)
}

// pairUnits returns pairs in the order of both texts. Units whose words occur exactly once in each are paired first.
func pairUnits(older, newer []unit, termCount int) (out []pair) {
	w := weightsOf(slices.Concat(older, newer), termCount)
	i, j := 0, 0
	addBestPairs := func(oldEnd, newEnd int) {
		for _, p := range bestPairs(older[i:oldEnd], newer[j:newEnd], w) {
			out = append(out, pair{older: i + p.older, newer: j + p.newer, isDoubtful: p.isDoubtful})
		}
	}

	for _, anchor := range longestAscending(uniqueUnits(older, newer)) {
		addBestPairs(anchor[0], anchor[1])
		out = append(out, pair{older: anchor[0], newer: anchor[1]})
		i = anchor[0] + 1
		j = anchor[1] + 1
	}

	addBestPairs(len(older), len(newer))
	return out
}

// uniqueUnits returns the indexes of the units whose words occur once in each text, in the order of older.
func uniqueUnits(older, newer []unit) (out [][2]int) {
	index := func(units []unit) map[string]int { // -1 for repeated words
		positions := make(map[string]int, len(units))
		for i, u := range units {
			if _, seen := positions[u.key]; seen {
				i = -1
			}
			positions[u.key] = i
		}
		return positions
	}

	inOlder := index(older)
	inNewer := index(newer)
	for i, u := range older {
		if j, ok := inNewer[u.key]; ok && j >= 0 && inOlder[u.key] >= 0 && u.key != "" {
			out = append(out, [2]int{i, j})
		}
	}

	return out
}

// bestPairs returns the pairs in order whose similarities have the largest sum (Needleman-Wunsch without a penalty for gaps).
func bestPairs(older, newer []unit, w weights) (out []pair) {
	if len(older)*len(newer) > maxPairings {
		return nil
	}

	best := make([][]float64, len(older)+1) // best[i][j] is the sum for older[i:] and newer[j:]
	best[len(older)] = make([]float64, len(newer)+1)
	for i := len(older) - 1; i >= 0; i-- {
		best[i] = make([]float64, len(newer)+1)
		for j := len(newer) - 1; j >= 0; j-- {
			best[i][j] = max(best[i+1][j], best[i][j+1])
			if s := w.similarity(older[i], newer[j]); s >= minSimilarity {
				best[i][j] = max(best[i][j], best[i+1][j+1]+s)
			}
		}
	}

	for i, j := 0, 0; i < len(older) && j < len(newer); {
		switch best[i][j] {
		case best[i+1][j]:
			i++
		case best[i][j+1]:
			j++
		default:
			out = append(out, pair{older: i, newer: j})
			i++
			j++
		}
	}

	markDoubtfulPairs(out, older, newer, w)
	return out
}

// markDoubtfulPairs marks each pair for which an unpaired neighbour fits about as well.
func markDoubtfulPairs(pairs []pair, older, newer []unit, w weights) {
	for n, p := range pairs {
		before := pair{older: -1, newer: -1}
		if n > 0 {
			before = pairs[n-1]
		}
		after := pair{older: len(older), newer: len(newer)}
		if n+1 < len(pairs) {
			after = pairs[n+1]
		}

		least := w.similarity(older[p.older], newer[p.newer]) - rivalMargin
		hasRival := func(u unit, before, after []unit) bool {
			isRival := func(other unit) bool { return w.similarity(u, other) >= least }
			return slices.ContainsFunc(before, isRival) || slices.ContainsFunc(after, isRival)
		}

		pairs[n].isDoubtful = hasRival(older[p.older], newer[before.newer+1:p.newer], newer[p.newer+1:after.newer]) ||
			hasRival(newer[p.newer], older[before.older+1:p.older], older[p.older+1:after.older])
	}
}
