package text

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"
)

// Base names the text that a command replaces (SPEC [C52]). It has a short hash of each line that is not blank, in order. The
// base of an empty text is "".
type Base string

const lineHashLen = 8 // characters; 48 bits

// MaxBaseLines is the number of lines that a Base covers. Lines after these count as new, so they are never replaced.
const MaxBaseLines = 1000

// BaseOf returns the base of a text. It ignores the differences that CleanParagraphs removes.
func BaseOf(s string) Base {
	s, _ = CleanParagraphs(s, 0, len(s))
	hashes := hashLines(splitLines(s))
	return Base(strings.Join(hashes[:min(len(hashes), MaxBaseLines)], ""))
}

// IsValid reports whether the base has the form that BaseOf gives.
func (b Base) IsValid() bool { return len(b)%lineHashLen == 0 && len(b) <= MaxBaseLines*lineHashLen }

// line is a line that is not blank, with the line breaks and blank lines before it.
type line struct{ gap, words string }

func splitLines(s string) (out []line) {
	gap := ""
	for words := range strings.SplitSeq(s, "\n") {
		gap += "\n"
		if strings.TrimSpace(words) != "" {
			out = append(out, line{gap, words})
			gap = ""
		}
	}
	return out
}

func hashLines(lines []line) []string {
	out := make([]string, len(lines))
	for i, l := range lines {
		sum := sha256.Sum256([]byte(strings.Join(strings.Fields(l.words), " ")))
		out[i] = base64.RawURLEncoding.EncodeToString(sum[:])[:lineHashLen]
	}
	return out
}

// Merge returns the text that results when a writer, who saw the text that base names, writes edited, while the stored text is
// current. If nobody else has changed it, that is edited. Otherwise the result has both sides' changes, line by line: a line
// goes only if one side saw it and removed or changed it. Where both have written different lines at one place, both are kept,
// those of current first, and hasConflict is true. Merging the same edit again adds and removes no line.
func Merge(current string, base Base, edited string) (merged string, hasConflict bool) {
	var seen []string
	for hash := range slices.Chunk([]byte(base), lineHashLen) {
		seen = append(seen, string(hash))
	}

	theirs := splitLines(current)
	ours := splitLines(edited)
	theirHashes := hashLines(theirs)
	ourHashes := hashLines(ours)
	if slices.Equal(theirHashes, seen) {
		return edited, false
	}

	theyAdded := surplus(theirHashes, seen)
	weAdded := surplus(ourHashes, seen)
	var out strings.Builder
	i, k := 0, 0
	for _, shared := range append(commonLines(theirHashes, ourHashes), linePair{len(theirs), len(ours)}) {
		var hasTheirs, hasOurs bool
		for ; i < shared.theirs; i++ {
			if theyAdded[theirHashes[i]] > 0 || slices.Contains(ourHashes, theirHashes[i]) {
				out.WriteString(theirs[i].gap + theirs[i].words)
				hasTheirs = hasTheirs || theyAdded[theirHashes[i]] > 0
			}
		}
		for ; k < shared.ours; k++ {
			if weAdded[ourHashes[k]] > max(theyAdded[ourHashes[k]], 0) {
				out.WriteString(ours[k].gap + ours[k].words)
				hasOurs = true
			}
		}
		hasConflict = hasConflict || (hasTheirs && hasOurs)

		if k < len(ours) {
			out.WriteString(ours[k].gap + ours[k].words)
			i++
			k++
		}
	}

	return strings.TrimLeft(out.String(), "\n"), hasConflict
}

// surplus returns how much more often each hash occurs in hashes than in base.
func surplus(hashes, base []string) map[string]int {
	out := map[string]int{}
	for _, hash := range hashes {
		out[hash]++
	}
	for _, hash := range base {
		out[hash]--
	}
	return out
}

// linePair holds the indexes of one line in two texts.
type linePair struct{ theirs, ours int }

// commonLines returns a longest common subsequence of the first MaxBaseLines lines of two texts.
func commonLines(theirs, ours []string) (out []linePair) {
	theirs = theirs[:min(len(theirs), MaxBaseLines)]
	ours = ours[:min(len(ours), MaxBaseLines)]

	length := make([][]uint16, len(theirs)+1) // of the subsequence from each pair of indexes on
	for i := range length {
		length[i] = make([]uint16, len(ours)+1)
	}
	for i := range slices.Backward(theirs) {
		for k := range slices.Backward(ours) {
			length[i][k] = max(length[i+1][k], length[i][k+1])
			if theirs[i] == ours[k] {
				length[i][k] = length[i+1][k+1] + 1
			}
		}
	}

	for i, k := 0, 0; i < len(theirs) && k < len(ours); {
		switch {
		case theirs[i] == ours[k]:
			out = append(out, linePair{i, k})
			i++
			k++
		case length[i+1][k] >= length[i][k+1]:
			i++
		default:
			k++
		}
	}

	return out
}
