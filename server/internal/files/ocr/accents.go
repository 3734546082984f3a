package ocr

import (
	"cmp"
	"context"
	"image"
	"image/draw"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// accentOptions make Tesseract crop a line itself. It then sees larger accents, but sometimes cuts off the upper one.
var accentOptions = []string{"--psm", "7"}

// wordRef identifies a word of a line.
type wordRef struct {
	line  *textLine
	index int
}

func (r wordRef) word() *word { return &r.line.words[r.index] }

// rereadAccents reads the doubtful words of a page again with accentOptions, and takes the better reading of each.
func (t tesseract) rereadAccents(ctx context.Context, l *layout) error {
	doubtful := l.doubtfulWords()
	var images []*image.Gray
	for _, r := range doubtful {
		images = append(images, l.cropWithNeighbours(r))
	}

	all, err := t.read(ctx, images, accentOptions)
	for i, words := range all {
		first := doubtful[i].word()
		if at := slices.IndexFunc(words, func(second word) bool { return hasBetterAccents(second, *first) }); at >= 0 {
			first.text = words[at].text
		}
	}

	return err
}

// doubtfulWords returns the accented words with the lowest confidence. Their number is limited to save CPU time.
func (l *layout) doubtfulWords() (out []wordRef) {
	const minSureConfidence, wordsPerDoubtfulWord = 92, 25
	total := 0
	for _, line := range l.lines {
		total += len(line.words)
		for i, w := range line.words {
			if w.confidence < minSureConfidence &&
				countAccents(w.text) > 0 &&
				len(line.words) > 1 &&
				isUnique(line.words[max(i-1, 0):min(i+2, len(line.words))], min(i, 1)) {
				out = append(out, wordRef{line, i})
			}
		}
	}

	slices.SortStableFunc(out, func(a, b wordRef) int { return cmp.Compare(a.word().confidence, b.word().confidence) })
	return out[:min(len(out), total/wordsPerDoubtfulWord)]
}

// cropWithNeighbours returns the image of a word and the words on either side, from which Tesseract takes the baseline.
func (l *layout) cropWithNeighbours(r wordRef) *image.Gray {
	whole := l.crop(r.line)
	words := r.line.words

	left := 0
	right := whole.Rect.Dx()
	if i := r.index - 1; i > 0 {
		left = min(max((words[i-1].right+words[i].left)/2, left), right)
	}
	if i := r.index + 1; i+1 < len(words) {
		right = min(max((words[i].right+words[i+1].left)/2, left), right)
	}

	margin := r.line.capHeight / 4
	out := newWhiteImage(right-left+2*margin, whole.Rect.Dy())
	draw.Draw(out, image.Rect(margin, 0, margin+right-left, out.Rect.Dy()), whole, image.Pt(left, 0), draw.Src)
	return out
}

// hasBetterAccents reports whether the second reading has the same letters, loses no accent, and is clearly surer.
func hasBetterAccents(second, first word) bool {
	const minConfidenceGain = 5
	return second.confidence >= first.confidence+minConfidenceGain && countAccents(second.text) >= countAccents(first.text) &&
		withoutAccents(second.text) == withoutAccents(first.text)
}

// isUnique reports whether no other word has the letters of words[at]. Neighbours such as "từ từ" cannot be told apart.
func isUnique(words []word, at int) bool {
	same := func(w word) bool { return withoutAccents(w.text) == withoutAccents(words[at].text) }
	return !slices.ContainsFunc(words[:at], same) && !slices.ContainsFunc(words[at+1:], same)
}

func countAccents(s string) int {
	return utf8.RuneCountInString(norm.NFD.String(s)) - utf8.RuneCountInString(s)
}

// withoutAccents keeps case and punctuation.
func withoutAccents(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, strings.NewReplacer("đ", "d", "Đ", "D").Replace(norm.NFD.String(s)))
}

// restoreDots corrects "chỉ" (only) to "chi" (to spend) where the mark above the i is a dot. Tesseract's language model
// prefers "chỉ" with full confidence even on a flawless page, and budgets are full of "chi".
func (l *layout) restoreDots() {
	for _, line := range l.lines {
		for i, w := range line.words {
			if bare := strings.TrimFunc(w.text, unicode.IsPunct); (bare == "chỉ" || bare == "Chỉ") && l.hasOnlyADotAbove(line, w) {
				line.words[i].text = strings.Replace(w.text, "ỉ", "i", 1)
			}
		}
	}
}

// hasOnlyADotAbove reports whether a word has one mark above its small letters, and that mark is a dot. On real scans, a
// dot measures about 15 % of a capital's height, or a stroke's width in bold type. A hook is at least a quarter larger.
func (l *layout) hasOnlyADotAbove(line *textLine, w word) bool {
	left := line.cropBox().Min.X
	above := image.Rect(left+w.left, line.box.Min.Y, left+w.right+line.capHeight/3, line.baseline-line.capHeight*2/3)
	var marks []*component
	for _, c := range l.componentsNear(above) {
		if c.center().In(above) && c.Max.Y <= above.Max.Y {
			marks = append(marks, c)
		}
	}

	maxDotSize := max(0.18*float64(line.capHeight), 1.15*line.strokeWidth)
	return len(marks) == 1 && float64(max(marks[0].Dx(), marks[0].Dy())) <= maxDotSize
}
