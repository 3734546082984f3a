package textcheck

import (
	"index/suffixarray"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Generated describes the text that a result may have besides the passages of its source.
type Generated struct {
	// Text may occur any number of times: headers, repeated rows, the labels of lists and the results of fields.
	Text []string
	// MaxCounter is the highest number of a list item or caption, and the highest number at which pages start.
	MaxCounter int
	// MaxNote is the highest number of a footnote or endnote. Its mark may touch a figure.
	MaxNote int
	// AnyFigure and AnyWord mean that the converter makes up figures or words, such as those on the axes of a chart.
	AnyFigure, AnyWord bool
}

// FindAdditions returns the lines of the result's pages that have words or numbers which source lacks, in the order of the
// pages. Like [Compare], it counts repetitions. It ignores single letters, numbers that may count pages or list items, and
// words that the layout has split or joined. Digits in front of a figure of the source are reported even with AnyFigure,
// and so are figures that were joined across a line break or tab.
func FindAdditions(source []Passage, generated Generated, pages []string) []Difference {
	finder := newAdditionFinder(source, generated, pages)

	var additions []Difference
	before := ""
	for n, page := range pages {
		for line := range strings.Lines(page) {
			var words []string
			for _, t := range tokenize(line) {
				if finder.isAdded(before, t) {
					words = append(words, t.text)
				}
				before = t.key
			}

			if len(words) > 0 {
				additions = append(additions, Difference{
					Place: Page,
					Ref:   strconv.Itoa(n + 1),
					Start: excerpt(line),
					Words: excerpt(strings.Join(words, " ")),
				})
			}
		}
	}

	return additions
}

type additionFinder struct {
	generated  Generated
	maxCounter int
	// surplus is, by key, how much more often the result has a token than the source. It is negative for missing tokens.
	surplus     map[string]int
	remaining   map[string]int  // occurrences in the result that have not been looked at
	pairs       map[string]bool // the keys of neighbours in the source, joined by a space
	noteStarts  map[string]bool // the first keys of notes
	isGenerated map[string]bool
	isSeparated map[string]bool    // figures that only a line break or tab separates from another figure
	wholes      *suffixarray.Index // of the keys that the result may have in pieces
}

func newAdditionFinder(source []Passage, generated Generated, pages []string) *additionFinder {
	f := &additionFinder{
		generated:   generated,
		maxCounter:  generated.MaxCounter + generated.MaxNote + len(pages),
		surplus:     map[string]int{},
		remaining:   map[string]int{},
		pairs:       map[string]bool{},
		noteStarts:  map[string]bool{},
		isGenerated: map[string]bool{},
		isSeparated: findSeparatedFigures(source),
	}

	for _, page := range pages {
		for _, t := range tokenize(page) {
			f.surplus[t.key]++
			f.remaining[t.key]++
		}
	}

	before := ""
	for _, p := range source {
		for n, t := range tokenize(p.Text) {
			f.surplus[t.key]--
			f.pairs[before+" "+t.key] = true
			before = t.key
			if n == 0 && p.Place == Footnote {
				f.noteStarts[t.key] = true
			}
		}
	}

	for _, text := range generated.Text {
		for _, t := range tokenize(text) {
			f.isGenerated[t.key] = true
		}
	}

	var wholes []byte
	for key := range f.isGenerated {
		wholes = append(wholes, key+" "...)
	}

	for key := range f.surplus {
		if f.isMissing(key) {
			wholes = append(wholes, key+" "...)
		}
	}

	f.wholes = suffixarray.New(wholes)
	return f
}

// findSeparatedFigures returns the keys of the figures that face each other across a line break or tab.
func findSeparatedFigures(source []Passage) map[string]bool {
	keys := map[string]bool{}
	for _, p := range source {
		before := ""
		for line := range strings.FieldsFuncSeq(p.Text, func(r rune) bool { return r == '\n' || r == '\t' }) {
			tokens := tokenize(line)
			if len(tokens) == 0 {
				continue
			}
			if isFigure(before) && isFigure(tokens[0].key) {
				keys[before] = true
				keys[tokens[0].key] = true
			}
			before = tokens[len(tokens)-1].key
		}
	}

	return keys
}

func isFigure(key string) bool {
	first, _ := utf8.DecodeRuneInString(key)
	return unicode.IsDigit(first)
}

// mayBeJoined reports whether the result lacks key as a word of its own, and may have it inside another without a warning.
func (f *additionFinder) mayBeJoined(key string) bool { return f.isMissing(key) && !f.isSeparated[key] }

func (f *additionFinder) isMissing(key string) bool { return f.surplus[key] < 0 }

// isAdded reports whether t is an addition. before is the key of the token in front of it. Call it once for each token of
// the result, in order.
func (f *additionFinder) isAdded(before string, t token) bool {
	f.remaining[t.key]--
	if f.surplus[t.key] <= 0 || f.isGenerated[t.key] {
		return false
	}

	// Of several equal words, blame one that follows another word than in the source.
	if f.pairs[before+" "+t.key] && f.remaining[t.key] >= f.surplus[t.key] {
		return false
	}

	f.surplus[t.key]--

	isPiece := len(f.wholes.Lookup([]byte(t.key), 1)) > 0
	if isPiece || f.isJoined(t.key) {
		return false
	}
	if isFigure(t.key) {
		return f.isAddedFigure(t)
	}

	return !f.generated.AnyWord && !f.isListLabel(t.key)
}

// isListLabel reports whether a word may count list items: a letter, a Roman numeral, or a doubled letter, which follows "z".
func (f *additionFinder) isListLabel(key string) bool {
	const letters = 26
	isDoubled := len(key) == 2 && key[0] == key[1] && f.generated.MaxCounter > letters
	return utf8.RuneCountInString(key) == 1 || isDoubled || romanNumeralPattern.MatchString(key)
}

var (
	romanNumeralPattern = regexp.MustCompile(`^c{0,3}(xc|xl|l?x{0,3})(ix|iv|v?i{0,3})$`)
	zeroDecimalsPattern = regexp.MustCompile(`,0{1,2}$`)
)

// maxJoinedBytes limits the tokens that are searched for joined words, because the search takes quadratic time.
const maxJoinedBytes = 200

// isJoined reports whether key consists of tokens that the result lacks as words of their own, as when two cells touch.
func (f *additionFinder) isJoined(key string) bool {
	if len(key) > maxJoinedBytes {
		return false
	}

	isBoundary := make([]bool, len(key)+1)
	isBoundary[0] = true
	for from := range len(key) {
		for to := from + 1; to <= len(key) && isBoundary[from]; to++ {
			part := key[from:to]
			isGeneratedWord := f.isGenerated[part] && !unicode.IsDigit(rune(part[0]))
			isBoundary[to] = isBoundary[to] || f.mayBeJoined(part) || isGeneratedWord
		}
	}

	return isBoundary[len(key)]
}

func (f *additionFinder) isAddedFigure(t token) bool {
	const maxMarkDigits = 3
	if f.isMissing(separatorRemover.Replace(zeroDecimalsPattern.ReplaceAllString(t.text, ""))) {
		return false
	}

	for digits := 1; digits <= maxMarkDigits && digits < len(t.key); digits++ {
		cut := len(t.key) - digits
		endsWithMark := isCounter(t.key[cut:], f.generated.MaxNote) && f.mayBeJoined(t.key[:cut])
		startsWithMark := isCounter(t.key[:digits], f.generated.MaxNote) && f.noteStarts[t.key[digits:]]
		if endsWithMark || startsWithMark {
			return false
		}
	}

	for cut := 1; cut < min(len(t.key), maxJoinedBytes); cut++ {
		if f.isMissing(t.key[cut:]) {
			return true
		}
	}

	for level := range strings.SplitSeq(t.text, ".") { // as in "2.1.3"
		if !isCounter(level, f.maxCounter) {
			return !f.generated.AnyFigure
		}
	}

	return false
}

// isCounter reports whether text is a number from 1 to limit. One leading zero is allowed, as in "01".
func isCounter(text string, limit int) bool {
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 || n > limit {
		return false
	}
	return text[0] != '0' || len(text) == 2
}
