package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"phonghop/shared/protocol"
)

// Comment is the text of an annotation that came with a file, such as a sticky note.
type Comment struct {
	Page   int    `json:"page"` // 1-based
	Box    Box    `json:"box"`
	Author string `json:"author,omitempty"` // as the file states it; at most MaxTitleRunes
	Text   string `json:"text"`             // NFC
	// IsDrawn means that the annotation may show its text on the page. It is known only in the worker.
	IsDrawn bool `json:"-"`
}

// Limits on the comments of a page, and on those in Info.
const (
	MaxComments     = 300
	MaxCommentRunes = 30_000 // of all texts and authors
)

// LimitComments returns the first comments, as far as they are within the limits.
func LimitComments(all []Comment) []Comment {
	runes := 0
	for i, c := range all {
		runes += utf8.RuneCountInString(c.Author + c.Text)
		if i == MaxComments || runes > MaxCommentRunes {
			return all[:i]
		}
	}
	return all
}

// AddComments sets the comments of a page. It omits typed notes whose words are among the lines already, unless those come
// from a scan's text layer, which may be discarded.
func (t *Text) AddComments(all []Comment) {
	if len(all) == 0 {
		return
	}
	words := strings.Join(t.WordTexts(), "")
	t.Comments = LimitComments(slices.DeleteFunc(all, func(c Comment) bool {
		return c.IsDrawn && !t.Content.HasInvisibleText && strings.Contains(words, strings.Join(strings.Fields(c.Text), ""))
	}))
}

// SearchableText returns String, followed by the comments.
func (t Text) SearchableText() string {
	out := t.String()
	for _, c := range t.Comments {
		out += strings.Join(strings.Fields(c.Text), " ") + "\n"
	}
	return out
}

// ToProtocolComments converts comments to the form of the protocol.
func ToProtocolComments(all []Comment) (out []protocol.Comment) {
	for _, c := range all {
		out = append(out, protocol.Comment{Page: c.Page, Box: c.Box.edges(), Author: c.Author, Text: c.Text})
	}
	return out
}
