package versiondiff

import (
	"math"
	"regexp"
	"slices"

	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Layout is one version, for MapPositions.
type Layout struct {
	Pages []pagetext.Page
	// ImageHashes identifies the picture of each page that is a scan or has few words. It has "" for the other pages.
	ImageHashes []string
}

// MapPositions returns where the words of one version are in another (SPEC [W10]). It pairs passages and words as Compare does. It also
// finds paragraphs that were moved, and pages with the same picture.
func MapPositions(oldVersion, newVersion Layout) reanchor.Map {
	out := reanchor.Map{
		Pages:       matchPictures(oldVersion.ImageHashes, newVersion.ImageHashes),
		Sizes:       sizesOf(oldVersion.Pages),
		TargetSizes: sizesOf(newVersion.Pages),
	}

	isOldSame := func(page int) bool { return out.Pages[page-1] > 0 }
	isNewSame := func(page int) bool { return slices.Contains(out.Pages, page) }
	older := oldVersion.withoutTextOf(isOldSame)
	newer := newVersion.withoutTextOf(isNewSame)

	m := newMapper(older, newer)
	m.match()
	m.dropLostParagraphs()
	m.matchMovedParagraphs()
	m.doubtPairsWithRivals()
	m.findRespelledWords()
	m.matchScannedPages()

	for i, target := range m.pageTargets(len(older.Pages)) {
		if !isOldSame(i + 1) {
			out.Pages[i] = target
			if target == 0 || !m.isSamePage(i+1, target) {
				continue
			}
		}
		out.Unchanged = append(out.Unchanged, i+1)
	}

	out.Runs, out.Edits = m.describe(out.Unchanged)
	return out
}

// SamePositions returns the map between two versions that are the same file.
func SamePositions(pages []pagetext.Page) reanchor.Map {
	out := reanchor.Map{Sizes: sizesOf(pages), TargetSizes: sizesOf(pages)}
	for i := range pages {
		out.Pages = append(out.Pages, i+1)
	}
	out.Unchanged = out.Pages
	return out
}

func sizesOf(pages []pagetext.Page) (out [][2]float64) {
	for _, p := range pages {
		out = append(out, [2]float64{math.Round(p.Width*100) / 100, math.Round(p.Height*100) / 100})
	}
	return out
}

// matchPictures returns, for each old page, the new page with the same picture, or 0. A picture that is repeated, such as an empty page,
// must be so equally often.
func matchPictures(older, newer []string) []int {
	index := func(hashes []string) map[string][]int {
		out := map[string][]int{}
		for i, hash := range hashes {
			out[hash] = append(out[hash], i)
		}
		return out
	}

	out := make([]int, len(older))
	inNewer := index(newer)
	for hash, pages := range index(older) {
		for i := 0; hash != "" && len(pages) == len(inNewer[hash]) && i < len(pages); i++ {
			out[pages[i]] = inNewer[hash][i] + 1
		}
	}
	return out
}

// withoutTextOf leaves out the text of some pages, so that a scan is matched as a picture whether or not it has been recognised yet.
func (l Layout) withoutTextOf(isLeftOut func(page int) bool) Layout {
	l.Pages = slices.Clone(l.Pages)
	for i := range l.Pages {
		if isLeftOut(i + 1) {
			l.Pages[i].Lines = nil
		}
	}
	return l
}

// fate is what has become of an old word.
type fate struct {
	target     int // the index of the same word in the new version, or -1
	edit       int // the index in mapper.edits of what has replaced it, or -1. With neither, it is gone.
	isDoubtful bool
}

// edit is a hunk that reanchor.Map describes.
type edit struct {
	hunk
	kind reanchor.EditKind
}

// mapper finds the fate of each old word.
type mapper struct {
	oldVersion, newVersion     Layout
	older, newer               []word
	oldAsWritten, newAsWritten []word // older and newer, with their accents and capitals
	fates                      []fate
	edits                      []edit
	replaced                   []int // the new words for which placeAt has added others
}

func newMapper(oldVersion, newVersion Layout) *mapper {
	m := &mapper{oldVersion: oldVersion, newVersion: newVersion, older: wordsOf(oldVersion.Pages), newer: wordsOf(newVersion.Pages)}
	m.fates = slices.Repeat([]fate{{target: -1, edit: -1}}, len(m.older))
	m.oldAsWritten = slices.Clone(m.older)
	m.newAsWritten = slices.Clone(m.newer)
	if isRecognized(m.older...) || isRecognized(m.newer...) { // recognition often gets accents wrong
		for _, words := range [][]word{m.older, m.newer} {
			for i, w := range words {
				words[i].Word = &pagetext.Word{Text: text.LowerWithoutAccents(w.Text), Box: boxBeforeNextWord(words, i)}
			}
		}
	}
	return m
}

// match pairs the words that are in the same order in both versions.
func (m *mapper) match() {
	if len(m.older) == 0 || len(m.newer) == 0 {
		return
	}

	hunks, doubts := diffWords(m.older, m.newer)
	slideToParagraphs(hunks, m.older, m.newer)
	words := newMatching(hunks, len(m.older), len(m.newer))
	words.markMovedCells(hunks, m.older, m.newer)

	var same []hunk
	hunks = slices.DeleteFunc(hunks, func(h hunk) bool {
		isSame := m.readsTheSame(h)
		if isSame {
			same = append(same, h)
		}
		return isSame
	})
	older := newVersionOf(Document{Pages: m.oldVersion.Pages}, m.older)
	newer := newVersionOf(Document{Pages: m.newVersion.Pages}, m.newer)
	hunks = joinNearby(words.withoutSplitRows(hunks, older, newer), m.newer)

	for i := range m.older {
		if j, ok := words.counterpart(i); ok {
			m.fates[i] = fate{target: j, edit: -1, isDoubtful: words.differences[i] == otherColumn}
		}
	}
	for _, h := range same {
		m.addEdit(h, reanchor.SameWords)
	}
	for _, h := range hunks {
		m.addEdit(h, m.kindOf(h))
		if h.isDoubtful {
			doubts = append(doubts, m.paragraphsAround(h))
		}
	}

	for _, h := range doubts {
		m.doubt(h.a0, h.a1)
	}
}

func (m *mapper) readsTheSame(h hunk) bool {
	older := m.older[h.a0:h.a1]
	newer := m.newer[h.b0:h.b1]
	if readsTheSame(older, newer) {
		return true
	}

	const maxMisreadWords = 4
	isScan := isRecognized(older...) || isRecognized(newer...)
	return isScan && h.size() <= maxMisreadWords &&
		IsRecognitionError(protocol.Change{Old: quote(older, maxMisreadWords), New: quote(newer, maxMisreadWords), Recognized: true})
}

var numberingPattern = regexp.MustCompile(`^(\d{1,3}[a-z]?|[a-zđ]|[IVXivx]+)[.):]?$`)

// kindOf tells a new number of an article, a point or a row from other edits.
func (m *mapper) kindOf(h hunk) reanchor.EditKind {
	isNumbering := func(words []word, from, to int) bool {
		if to != from+1 || to == len(words) || !numberingPattern.MatchString(words[from].Text) {
			return false
		}

		w := words[from]
		followsArticle := from > 0 && words[from-1].startsSpan && text.LowerWithoutAccents(words[from-1].Text) == "dieu"
		isPoint := w.startsSpan && !hasDigit(w.Text[len(w.Text)-1:]) && !hasLetter(w.Text[len(w.Text)-1:])
		isRowNumber := w.startsParagraph && w.span.isCell && len(w.span.words) == 1 && hasLetter(words[to].Text)
		return followsArticle || isPoint || isRowNumber
	}

	if isNumbering(m.older, h.a0, h.a1) && isNumbering(m.newer, h.b0, h.b1) {
		return reanchor.OtherNumber
	}
	return reanchor.OtherWords
}

func (m *mapper) addEdit(h hunk, kind reanchor.EditKind) {
	if kind == reanchor.SameWords && h.a1-h.a0 == h.b1-h.b0 {
		for i := h.a0; i < h.a1; i++ {
			m.fates[i] = fate{target: h.b0 + i - h.a0, edit: -1}
		}
		return
	}

	for i := h.a0; i < h.a1; i++ {
		m.fates[i] = fate{target: -1, edit: len(m.edits)}
	}
	m.edits = append(m.edits, edit{h, kind})
}

// paragraphsAround extends the old words of a hunk to whole paragraphs.
func (m *mapper) paragraphsAround(h hunk) hunk {
	for h.a0 > 0 && h.a0 < len(m.older) && !m.older[h.a0].startsParagraph {
		h.a0--
	}
	for h.a1 < len(m.older) && !m.older[h.a1].startsParagraph {
		h.a1++
	}
	return h
}

func paragraphsOf(words []word) []unit {
	return splitUnits(words, 0, len(words), levels[len(levels)-1], map[string]int{})
}

// dropLostParagraphs counts the paragraphs as gone that have too few of their words left. Those words are in common by chance. A short
// one, such as a heading, stays if few words have replaced it.
func (m *mapper) dropLostParagraphs() {
	const maxShortWords = 8
	for _, p := range paragraphsOf(m.older) {
		kept := 0
		for _, f := range m.fates[p.from:p.to] {
			isShortEdit := f.edit >= 0 && m.edits[f.edit].b1 > m.edits[f.edit].b0 && m.edits[f.edit].size() <= maxShortWords
			if f.target >= 0 || isShortEdit {
				kept++
			}
		}

		if kept < maxShortWords && float64(kept) < minSimilarity*float64(p.to-p.from) {
			for i := p.from; i < p.to; i++ {
				m.fates[i] = fate{target: -1, edit: -1}
			}
		}
	}
}

// matchedNewWords returns whether each new word is the target of an old one.
func (m *mapper) matchedNewWords() []bool {
	out := make([]bool, len(m.newer))
	for _, f := range m.fates {
		if f.target >= 0 {
			out[f.target] = true
		}
	}
	for _, j := range m.replaced {
		out[j] = true
	}
	return out
}

// matchMovedParagraphs pairs a paragraph that is gone with a new one that has the same words, if no other paragraph of either version has
// them. It then pairs their neighbours with the same words.
func (m *mapper) matchMovedParagraphs() {
	older := paragraphsOf(m.older)
	newer := paragraphsOf(m.newer)
	isTaken := m.matchedNewWords()
	tryPair := func(i, j int) bool {
		if i < 0 || j < 0 || i >= len(older) || j >= len(newer) || older[i].key != newer[j].key {
			return false
		}

		a := older[i]
		b := newer[j]
		isMatched := slices.ContainsFunc(m.fates[a.from:a.to], func(f fate) bool { return f.target >= 0 })
		if isMatched || slices.Contains(isTaken[b.from:b.to], true) {
			return false
		}

		m.matchParagraphs(a, b)
		isTaken[b.from] = true
		return true
	}

	const minKeyLength = 20 // bytes; a shorter paragraph may be the same by chance
	for _, pair := range uniqueUnits(older, newer) {
		if len(older[pair[0]].key) < minKeyLength || !tryPair(pair[0], pair[1]) {
			continue
		}
		for _, step := range []int{1, -1} {
			n := step
			for tryPair(pair[0]+n, pair[1]+n) {
				n += step
			}
		}
	}
}

func (m *mapper) matchParagraphs(a, b unit) {
	hunks, _ := diffWords(m.older[a.from:a.to], m.newer[b.from:b.to])
	words := newMatching(hunks, a.to-a.from, b.to-b.from)
	for i := range a.to - a.from {
		m.fates[a.from+i] = fate{target: b.from + words.nearest[i], edit: -1}
	}

	for _, h := range hunks {
		h = hunk{a0: a.from + h.a0, a1: a.from + h.a1, b0: b.from + h.b0, b1: b.from + h.b1}
		m.addEdit(h, m.kindOf(h))
	}
}

// findRespelledWords adds an edit for each pair of typed words that is equal only without accents and capitals.
func (m *mapper) findRespelledWords() {
	for i, f := range m.fates {
		if f.target < 0 || m.older[i].Text != m.newer[f.target].Text {
			continue
		}

		was := m.oldAsWritten[i : i+1]
		is := m.newAsWritten[f.target : f.target+1]
		if was[0].Text != is[0].Text && !isRecognized(was[0], is[0]) && !readsTheSame(was, is) {
			m.addEdit(hunk{a0: i, a1: i + 1, b0: f.target, b1: f.target + 1}, reanchor.OtherWords)
		}
	}
}

// pageTargets returns, for each old page, the new page that has most of its remaining words. It is 0 unless half of them remain.
func (m *mapper) pageTargets(pageCount int) []int {
	counts := make([]map[int]int, pageCount) // by new page; 0 counts the words that are gone
	for i, f := range m.fates {
		target := 0
		if f.target >= 0 {
			target = m.newer[f.target].span.page
		}

		page := m.older[i].span.page - 1
		if counts[page] == nil {
			counts[page] = map[int]int{}
		}
		counts[page][target]++
	}

	out := make([]int, pageCount)
	for i, byTarget := range counts {
		remaining, most := 0, 0
		for target, n := range byTarget {
			if target == 0 {
				continue
			}
			remaining += n
			if n > most || (n == most && target < out[i]) {
				most = n
				out[i] = target
			}
		}
		if remaining <= byTarget[0] {
			out[i] = 0
		}
	}
	return out
}

// isSamePage reports whether two pages with text have the same words in the same places, apart from a page number.
func (m *mapper) isSamePage(oldPage, newPage int) bool {
	const tolerance = 0.3 // points
	a := m.oldVersion.Pages[oldPage-1]
	b := m.newVersion.Pages[newPage-1]
	if a.Width != b.Width || a.Height != b.Height || m.oldVersion.ImageHashes[oldPage-1] != m.newVersion.ImageHashes[newPage-1] {
		return false
	}

	return slices.EqualFunc(a.Lines, b.Lines, func(x, y pagetext.Line) bool {
		_, wasNumber := pagetext.PageNumber(x.Words.Text())
		_, isNumber := pagetext.PageNumber(y.Words.Text())
		if wasNumber && isNumber && a.IsInMargin(x.Words.Box()) && b.IsInMargin(y.Words.Box()) {
			return true
		}

		return slices.EqualFunc(x.Words, y.Words, func(v, w pagetext.Word) bool {
			return v.Text == w.Text && math.Abs(v.Box.Left()-w.Box.Left())+math.Abs(v.Box.Top()-w.Box.Top()) < tolerance
		})
	})
}

// describe returns the runs of the old pages that are not unchanged, and the edits.
func (m *mapper) describe(unchanged []int) (runs []reanchor.Run, edits []reanchor.Edit) {
	isDescribed := m.matchedNewWords()
	numbers := map[int]int{} // by the index in m.edits, or by minus the number of a paragraph that is gone
	numberOf := func(key int) int {
		if numbers[key] == 0 {
			var e reanchor.Edit
			if key >= 0 {
				e = reanchor.Edit{New: m.takeLines(m.edits[key].b0, m.edits[key].b1, isDescribed), Kind: m.edits[key].kind}
			}
			edits = append(edits, e)
			numbers[key] = len(edits)
		}
		return numbers[key]
	}

	before, after := m.insertions(isDescribed)
	paragraph := 0
	var to int
	for from := 0; from < len(m.older); from = to {
		to = m.endOfRun(from, before, after)
		if m.older[from].startsParagraph {
			paragraph++
		}
		if _, isSkipped := slices.BinarySearch(unchanged, m.older[from].span.page); isSkipped {
			continue
		}

		f := m.fates[from]
		run := reanchor.Run{Line: lineOf(m.older[from:to]), Paragraph: paragraph, IsDoubtful: f.isDoubtful}
		addInsertion := func(edit int, x float64) {
			place := reanchor.Line{Page: run.Page, Box: pagetext.Box{x, run.Box.Top(), x, run.Box.Bottom()}}
			runs = append(runs, reanchor.Run{Line: place, Paragraph: paragraph, Edit: numberOf(edit)})
		}
		switch {
		case f.target >= 0:
			run.Target = lineOf(m.newer[f.target : f.target+to-from])
		case f.edit >= 0:
			run.Edit = numberOf(f.edit)
		default:
			run.Edit = numberOf(-paragraph)
		}

		if edit, ok := before[from]; ok {
			addInsertion(edit, run.Box.Left())
		}
		runs = append(runs, run)
		if edit, ok := after[to-1]; ok {
			addInsertion(edit, run.Box.Right())
		}
	}

	if rest := m.takeLines(0, len(m.newer), isDescribed); len(rest) > 0 {
		edits = append(edits, reanchor.Edit{New: rest})
	}
	return runs, edits
}

// insertions returns the edits that only add words to a paragraph, by the index of the old word that they precede or follow.
func (m *mapper) insertions(isMatched []bool) (before, after map[int]int) {
	before = map[int]int{}
	after = map[int]int{}
	remains := func(i int) bool {
		return i >= 0 && i < len(m.fates) && (m.fates[i].target >= 0 || m.fates[i].edit >= 0)
	}
	for n, e := range m.edits {
		isWithin := e.a0 < len(m.older) && !m.older[e.a0].startsParagraph
		switch {
		case e.a0 != e.a1 || !slices.Contains(isMatched[e.b0:e.b1], false):
		case remains(e.a0-1) && (isWithin || !m.newer[e.b0].startsParagraph):
			after[e.a0-1] = n
		case remains(e.a0) && e.b1 < len(m.newer) && !m.newer[e.b1].startsParagraph:
			before[e.a0] = n
		}
	}
	return before, after
}

// endOfRun returns the index after the last old word of the run that starts at from.
func (m *mapper) endOfRun(from int, before, after map[int]int) int {
	first := m.fates[from]
	to := from + 1
	for ; to < len(m.older) && !m.older[to].startsSpan; to++ {
		_, follows := after[to-1]
		_, precedes := before[to]
		next := first
		if first.target >= 0 {
			next.target += to - from
		}

		if follows || precedes || m.fates[to] != next {
			break
		}
		if first.target < 0 {
			continue
		}
		if m.newer[next.target].startsSpan || !isEvenlyScaled(m.older[from:to+1], m.newer[first.target:next.target+1]) {
			break
		}
	}
	return to
}

// isEvenlyScaled reports whether the edges of the words of two lines have the same shares of their widths.
func isEvenlyScaled(older, newer []word) bool {
	const tolerance = 1 // points
	last := len(older) - 1
	scale := (newer[last].Box.Right() - newer[0].Box.Left()) / (older[last].Box.Right() - older[0].Box.Left())
	isKept := func(was, is float64) bool {
		return math.Abs((was-older[0].Box.Left())*scale-(is-newer[0].Box.Left())) <= tolerance
	}

	for i, w := range older {
		if !isKept(w.Box.Left(), newer[i].Box.Left()) || !isKept(w.Box.Right(), newer[i].Box.Right()) {
			return false
		}
	}
	return true
}

// takeLines returns the lines of those new words from..to that are not yet taken, and takes them.
func (m *mapper) takeLines(from, to int, isTaken []bool) (out []reanchor.Line) {
	for j := from; j < to; j++ {
		switch {
		case isTaken[j]:
		case j > from && len(out) > 0 && out[len(out)-1].Box.Right() == roundToTenths(m.newer[j-1].Box.Right()):
			out = reanchor.AppendLines(out, lineOf(m.newer[j:j+1]))
		default:
			out = append(out, lineOf(m.newer[j:j+1]))
		}
		isTaken[j] = true
	}
	return out
}

// lineOf returns the place of words that are on one line.
func lineOf(words []word) reanchor.Line {
	box := words[0].Box
	for _, w := range words {
		box = box.Union(w.Box)
	}
	for i := range box {
		box[i] = roundToTenths(box[i])
	}
	return reanchor.Line{Page: words[0].span.page, Box: box}
}

func roundToTenths(v float64) float64 { return math.Round(v*10) / 10 }
