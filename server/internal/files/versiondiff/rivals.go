package versiondiff

import "slices"

// This file checks the pairs of MapPositions word by word. Paragraphs and rows are found in the layout, so the two versions may be divided
// differently, and then the most similar unit is not always the right one. A rival is a copy of some words that has no pair.

// doubtPairsWithRivals doubts the pairs for which a rival fits at least as well.
func (m *mapper) doubtPairsWithRivals() {
	isOldMatched := make([]bool, len(m.older))
	for i, f := range m.fates {
		isOldMatched[i] = f.target >= 0
	}

	inOlder := newRivalIndex(m.older, isOldMatched)
	inNewer := newRivalIndex(m.newer, m.matchedNewWords())
	m.doubtEditedParagraphs(inNewer)
	m.doubtUnchangedPassages(inOlder, inNewer)
}

// doubtEditedParagraphs doubts a paragraph if the old words around one of its edits have a rival in the new version.
func (m *mapper) doubtEditedParagraphs(inNewer rivalIndex) {
	const contextWords = 8 // on each side of an edit
	for _, p := range paragraphsOf(m.older) {
		for i := p.from; i < p.to; i++ {
			startsEdit := m.fates[i].edit >= 0 && (i == p.from || m.fates[i-1].edit != m.fates[i].edit)
			if startsEdit && inNewer.has(m.older[max(i-contextWords, p.from):min(i+contextWords+1, p.to)]) {
				m.doubt(p.from, p.to)
				break
			}
		}
	}
}

// doubtUnchangedPassages doubts the words between two differences if they have a rival in either version, as the date does in a form with
// two signatures of which one was removed.
func (m *mapper) doubtUnchangedPassages(inOlder, inNewer rivalIndex) {
	var to int
	for from := 0; from < len(m.older); from = to {
		to = from + 1
		if m.fates[from].target < 0 {
			continue
		}

		for to < len(m.older) && m.fates[to].target == m.fates[to-1].target+1 {
			to++
		}
		if inNewer.has(m.older[from:to]) || inOlder.has(m.newer[m.fates[from].target:][:to-from]) {
			m.doubt(from, to)
		}
	}
}

// doubt marks the old words from..to as doubtful.
func (m *mapper) doubt(from, to int) {
	for i := from; i < to; i++ {
		m.fates[i].isDoubtful = true
	}
}

// rivalIndex finds rivals in one version.
type rivalIndex struct {
	words     []word
	isMatched []bool
	places    map[[minRivalWords]string][]int // where each phrase begins
}

const (
	// minRivalWords is the length below which words are often the same by chance.
	minRivalWords = 3
	// maxRivalPlaces bounds the places of a phrase that are tried.
	maxRivalPlaces = 1000
)

func newRivalIndex(words []word, isMatched []bool) rivalIndex {
	x := rivalIndex{words: words, isMatched: isMatched, places: map[[minRivalWords]string][]int{}}
	for i := 0; i+minRivalWords <= len(words); i++ {
		if phrase := phraseOf(words[i:]); len(x.places[phrase]) < maxRivalPlaces {
			x.places[phrase] = append(x.places[phrase], i)
		}
	}
	return x
}

func phraseOf(words []word) (out [minRivalWords]string) {
	for i := range out {
		out[i] = words[i].Text
	}
	return out
}

// has reports whether the version has these words at a place where most of them have no pair.
func (x rivalIndex) has(words []word) bool {
	if len(words) < minRivalWords {
		return false
	}

	return slices.ContainsFunc(x.places[phraseOf(words)], func(from int) bool {
		to := min(from+len(words), len(x.words))
		if !slices.EqualFunc(words, x.words[from:to], func(a, b word) bool { return a.Text == b.Text }) {
			return false
		}

		unmatched := 0
		for _, isMatched := range x.isMatched[from:to] {
			if !isMatched {
				unmatched++
			}
		}
		return 2*unmatched > len(words)
	})
}
