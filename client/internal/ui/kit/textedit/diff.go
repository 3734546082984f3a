package textedit

import (
	"slices"
	"strings"
)

// maxDiffTable bounds the memory and time of a comparison, in pairs of tokens. A larger change becomes a single hunk.
const maxDiffTable = 4 << 20

// hunk replaces the runes of the old text from from up to to.
type hunk struct {
	from, to int
	text     []rune
}

// diff returns the sorted hunks that turn before into after. It compares whole words, because letters that two different words
// happen to share must not count as the same text.
func diff(before, after []rune) []hunk {
	old := tokenize(before)
	next := tokenize(after)
	start, end := commonEnds(old, next)

	at := 0
	for _, token := range old[:start] {
		at += len([]rune(token))
	}

	old = old[start : len(old)-end]
	next = next[start : len(next)-end]
	shouldInsert := compareTokens(old, next)

	var hunks []hunk
	i, j := 0, 0
	for i < len(old) || j < len(next) {
		switch {
		case i < len(old) && j < len(next) && old[i] == next[j]:
			at += len([]rune(old[i]))
			i++
			j++
		case i == len(old) || (j < len(next) && shouldInsert(i, j)):
			hunks = appendHunk(hunks, hunk{at, at, []rune(next[j])}, before)
			j++
		default:
			to := at + len([]rune(old[i]))
			hunks = appendHunk(hunks, hunk{at, to, nil}, before)
			at = to
			i++
		}
	}

	for n, h := range hunks {
		hunks[n] = h.narrowed(before)
	}

	return hunks
}

// tokenize splits a text into words and single other runes.
func tokenize(text []rune) (tokens []string) {
	for at := 0; at < len(text); {
		end := max(skipForward(text, at, classWord), at+1)
		tokens = append(tokens, string(text[at:end]))
		at = end
	}
	return tokens
}

// commonEnds returns the lengths of the common prefix and suffix, which do not overlap.
func commonEnds[T comparable](a, b []T) (prefix, suffix int) {
	limit := min(len(a), len(b))
	for prefix < limit && a[prefix] == b[prefix] {
		prefix++
	}
	for prefix+suffix < limit && a[len(a)-1-suffix] == b[len(b)-1-suffix] {
		suffix++
	}
	return prefix, suffix
}

// compareTokens returns a function that reports whether skipping next[j] keeps more in common than skipping old[i]. It uses the
// table of the longest common subsequence, in which a word counts more than a space.
func compareTokens(old, next []string) func(i, j int) bool {
	width := len(next) + 1
	if len(old)+1 > maxDiffTable/width {
		return func(int, int) bool { return false }
	}

	common := make([]uint16, (len(old)+1)*width)
	for i, token := range slices.Backward(old) {
		weight := uint16(4)
		if token == " " {
			weight = 1
		}

		for j, other := range slices.Backward(next) {
			at := i*width + j
			common[at] = max(common[at+width], common[at+1])
			if token == other {
				common[at] = common[at+width+1] + weight
			}
		}
	}

	return func(i, j int) bool { return common[i*width+j+1] > common[(i+1)*width+j] }
}

// appendHunk joins hunks that only spaces separate, because those spaces belong to the new words.
func appendHunk(hunks []hunk, h hunk, before []rune) []hunk {
	if len(hunks) == 0 {
		return append(hunks, h)
	}

	last := &hunks[len(hunks)-1]
	between := before[last.to:h.from]
	if strings.Trim(string(between), " ") != "" {
		return append(hunks, h)
	}

	last.text = append(last.text, between...)
	last.text = append(last.text, h.text...)
	last.to = h.to
	return hunks
}

// narrowed returns h without the letters that stay, if it only adds letters or only removes some.
func (h hunk) narrowed(before []rune) hunk {
	prefix, suffix := commonEnds(before[h.from:h.to], h.text)
	if prefix+suffix < min(h.to-h.from, len(h.text)) {
		return h
	}
	return hunk{h.from + prefix, h.to - suffix, h.text[prefix : len(h.text)-suffix]}
}

// mapOffset returns where an offset is after the hunks. It stays before text that is inserted exactly there.
func mapOffset(hunks []hunk, offset int) int {
	shift := 0
	for _, h := range hunks {
		if offset <= h.from {
			break
		}
		if offset < h.to {
			return h.from + shift + min(offset-h.from, len(h.text))
		}
		shift += len(h.text) - (h.to - h.from)
	}

	return offset + shift
}
