package protocol

import (
	"slices"
	"strings"
	"time"
)

// Limits on manual edits to a generated report.
const (
	MaxPassage         = 10_000  // runes per passage
	MaxPassages        = 1_000   // edited passages per report
	MaxEditedTextBytes = 4 << 20 // total bytes of the edited passages
)

// OfficialText is the text of a generated report as it will be printed, passage by passage.
type OfficialText struct {
	Passages []Passage `json:"passages"`
	// PassagesWithDeletedSource holds manually edited passages that were generated from meeting data that no longer
	// exists. These passages are not printed.
	PassagesWithDeletedSource []Passage `json:"passages_with_deleted_source,omitempty"`
	// MayEdit is true if the caller may edit the text.
	MayEdit bool `json:"may_edit,omitempty"`
}

// Passage returns the passage with the given ID. The ID may also name the empty place after a passage where text can be
// added. Passages with a deleted source are not found.
func (t OfficialText) Passage(id string) (Passage, bool) {
	if i := slices.IndexFunc(t.Passages, func(p Passage) bool { return p.ID == id }); i >= 0 {
		return t.Passages[i], true
	}
	if slices.ContainsFunc(t.Passages, func(p Passage) bool { return p.CanAppend && AppendedPassageID(p.ID) == id }) {
		return Passage{ID: id, Style: "text"}, true
	}
	return Passage{}, false
}

// CountToReview returns the number of edited passages whose generated text has changed or no longer exists.
func (t OfficialText) CountToReview() int {
	n := len(t.PassagesWithDeletedSource)
	for _, p := range t.Passages {
		if p.SourceChanged {
			n++
		}
	}
	return n
}

// Passage is a paragraph or other block of a generated report.
type Passage struct {
	ID string `json:"id"`
	// Style is the kind of block: "text", "heading", …
	Style string `json:"style"`
	Text  string `json:"text"` // empty if the passage was deleted
	// ETag identifies the current content of the passage. A client must send this value with an edit, so that the
	// server can detect a conflicting edit.
	ETag string `json:"etag"`
	// CanAppend is true if text can be added after the passage.
	CanAppend bool `json:"can_append,omitempty"`
	// Conclusion is the item whose conclusion the passage is a paragraph of, or "". Such a passage cannot be edited.
	Conclusion string `json:"conclusion,omitempty"`
	// WithReasons is the generated text with the private reasons for absence, if the passage has any. Only a secretary gets it, and
	// may adopt it as her edit.
	WithReasons string `json:"with_reasons,omitempty"`
	// By and At record the last edit. They are omitted for unedited text.
	By string    `json:"by,omitempty"`
	At time.Time `json:"at,omitzero"`
	// GeneratedText is the generated text that the manual edit replaces. SourceChanged is true if the generated text
	// has changed since the edit.
	GeneratedText string `json:"generated_text,omitempty"`
	SourceChanged bool   `json:"source_changed,omitempty"`
}

// ChangedFigures returns the numbers and dates, such as "1.500" or "15/01/2027", that an edit has replaced or reordered. It
// ignores leading zeros and the form of a date. It is empty if the edit only adds or only removes figures, or if SourceChanged.
// If the figures keep their places, each entry also has the new one: "1.500 › 2.500".
func (p Passage) ChangedFigures() (out []string) {
	if p.GeneratedText == "" || p.SourceChanged {
		return nil
	}

	before := figuresIn(p.GeneratedText)
	after := figuresIn(p.Text)
	if len(unmatchedFigures(after, before)) == 0 {
		return nil
	}
	if len(before) != len(after) {
		return unmatchedFigures(before, after)
	}

	for i, figure := range before {
		if !isSameFigure(figure, after[i]) {
			out = append(out, figure+" › "+after[i])
		}
	}

	if gone := unmatchedFigures(before, after); len(gone) < len(out) { // the figures have shifted, and form no pairs
		return gone
	}

	return out
}

func figuresIn(text string) (out []string) {
	for word := range strings.FieldsSeq(strings.NewReplacer(" tháng ", "/", " năm ", "/").Replace(text)) {
		if figure := strings.TrimFunc(word, func(r rune) bool { return r < '0' || r > '9' }); figure != "" {
			out = append(out, figure)
		}
	}
	return out
}

func isSameFigure(a, b string) bool {
	return strings.ReplaceAll("/"+a, "/0", "/") == strings.ReplaceAll("/"+b, "/0", "/")
}

// unmatchedFigures returns the figures of a that b does not have in the same order.
func unmatchedFigures(a, b []string) (out []string) {
	for _, figure := range a {
		at := slices.IndexFunc(b, func(other string) bool { return isSameFigure(figure, other) })
		b = b[at+1:]
		if at < 0 {
			out = append(out, figure)
		}
	}
	return out
}

// PassageChange replaces the text of a passage or, with Undo, restores the generated text.
type PassageChange struct {
	ID   string `json:"id"`
	ETag string `json:"etag"`
	Text string `json:"text,omitempty"`
	Undo bool   `json:"undo,omitempty"`
	// Unreviewed keeps the passage's SourceChanged flag. Without it, the change confirms that the user has read the
	// current generated text.
	Unreviewed bool `json:"unreviewed,omitempty"`
}

// AppendedPassageID returns the ID of the passage that a user appends after the passage with the given ID.
func AppendedPassageID(id string) string { return id + "+" }
