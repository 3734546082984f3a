package notesummary

import (
	"slices"
	"strings"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/notetext"
	"phonghop/shared/protocol"
)

// Limits on what a warning quotes.
const (
	maxQuotedChanges = 3
	maxChangedWords  = 10
)

// ChangedWords is the words of a reanchor.Change. One of them may be "". "…" stands for words that are left out.
type ChangedWords struct{ Old, New string }

// WordsOfChanges returns the words of the first changes, from the texts of the pages of both versions. It returns none if a text is
// missing.
func WordsOfChanges(changes []reanchor.Change, oldText, newText func(page int) protocol.PageText) (out []ChangedWords) {
	isMissing := false
	for _, c := range changes[:min(len(changes), maxQuotedChanges)] {
		words := ChangedWords{Old: wordsAt(c.Old, oldText), New: wordsAt(c.New, newText)}
		isMissing = isMissing || (words.Old == "") != (len(c.Old) == 0) || (words.New == "") != (len(c.New) == 0)
		out = append(out, words)
	}

	if isMissing {
		return nil
	}
	if len(changes) > maxQuotedChanges {
		out[len(out)-1].New += " …"
	}
	return out
}

func wordsAt(lines []reanchor.Line, textOf func(page int) protocol.PageText) string {
	var words []string
	for _, l := range lines {
		if len(words) > maxChangedWords {
			break
		}

		area := boxOf(protocol.TextWord{Box: l.Box})
		for _, line := range textOf(l.Page).Lines {
			for _, w := range line.Words {
				if area.Contains(centre(boxOf(w))) && !line.CustomEncoding {
					words = append(words, w.Text)
				}
			}
		}
	}

	if len(words) > maxChangedWords {
		words = append(slices.Clip(words[:maxChangedWords]), "…")
	}
	return strings.Join(words, " ")
}

// WarningText returns a warning in Vietnamese, for a document. words may be empty.
func WarningText(w reanchor.Warning, words []ChangedWords) string {
	var changes []string
	for _, c := range words {
		switch {
		case c.Old == "":
			changes = append(changes, "thêm “"+c.New+"”")
		case c.New == "":
			changes = append(changes, "bỏ “"+c.Old+"”")
		default:
			changes = append(changes, "“"+c.Old+"” thành “"+c.New+"”")
		}
	}

	switch {
	case w.IsDoubtful:
		return "Ghi ở bản trước; chưa chắc đúng đoạn này."
	case len(changes) > 0:
		return "Chỗ này đã sửa sau khi ghi: " + strings.Join(changes, "; ") + "."
	case len(w.Changes) > 0:
		return "Chỗ này đã sửa sau khi ghi."
	}
	return "Ghi ở bản trước; chữ đã dịch chỗ."
}

// WarningIDPrefix begins the ID of a note that the server has written about a person's marks.
const WarningIDPrefix = "warning-"

// IsWarningNote reports whether a stroke has words of the server, and not of its owner.
func IsWarningNote(s ink.Stroke) bool { return strings.HasPrefix(s.ID, WarningIDPrefix) }

// WarningNote returns a note in the margin, beside the mark of a warning, for a copy that cannot show the warning itself. paper is the
// mark's page, and others are the strokes of the copy. The note has no ID and no Version.
func WarningNote(w reanchor.Warning, text string, paper ink.Paper, others []ink.Stroke) ink.Stroke {
	const red = 1
	paper.HasMargin = true
	sheet := paper.Sheet(0)
	x := paper.Width + ink.NoteGap
	note := ink.Stroke{Page: w.Page, Tool: ink.Note, Colour: red, Text: text}

	var used []ink.Box
	for _, s := range others {
		if s.Page != w.Page || s.Tool == ink.BlankPage {
			continue
		}
		if b := s.Bounds(); b.MaxX > paper.Width {
			used = append(used, b)
		}
	}

	note, _ = notetext.Fit(note, x, w.Box.MinY, sheet.MaxX-ink.NoteGap-x, sheet) // a short text fits
	if y, ok := ink.NearestFreeTop(used, sheet, w.Box.MinY, note.Bounds().MaxY-note.Bounds().MinY); ok {
		note, _ = notetext.Fit(note, x, y, sheet.MaxX-ink.NoteGap-x, sheet)
	}
	return note
}
