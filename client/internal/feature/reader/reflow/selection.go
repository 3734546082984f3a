package reflow

import (
	"strings"

	"golang.org/x/text/unicode/norm"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// SelectedText returns the words from first to last (0-based across all lines) as NFC text for the clipboard. Lines of
// a paragraph are joined by a space, table cells by a tab, and other lines by a newline. Out-of-range indexes are
// clamped.
func SelectedText(t protocol.PageText, width, height float64, first, last int) string {
	of := map[int]int{} // block number of each line
	cut := map[int]bool{}
	for n, b := range Page(t, width, height, nil) {
		for _, l := range b.Lines {
			of[l] = n + 1
			cut[l] = b.Kind == ImageRegion
		}
	}

	var b strings.Builder
	at := 0
	before := -1
	for i, l := range t.Lines {
		for _, w := range l.Words {
			if at >= first && at <= last {
				if before >= 0 {
					b.WriteString(separatorBetweenLines(t, b.String(), before, i, of, cut))
				}
				b.WriteString(w.Text)
				before = i
			}
			at++
		}
	}

	return norm.NFC.String(b.String())
}

// separatorBetweenLines returns the text to put between a word on prevLine and the next word on nextLine.
func separatorBetweenLines(
	t protocol.PageText,
	text string,
	prevLine, nextLine int,
	blockOfLine map[int]int,
	inImageRegion map[int]bool,
) string {
	switch {
	case prevLine == nextLine:
		return " "
	case blockOfLine[prevLine] == 0 || blockOfLine[prevLine] != blockOfLine[nextLine]:
		return "\n"
	case inImageRegion[prevLine]:
		if t.Lines[prevLine].Words[0].Box.IsLevelWith(t.Lines[nextLine].Words[0].Box, pagetext.SameRow) {
			return "\t"
		}
		return "\n"
	case endsWithHyphen(text):
		return ""
	}

	return " "
}
