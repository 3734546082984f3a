// Package textedits keeps the edits that a secretary makes to the text of a generated document until the server has them.
package textedits

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Passage is a passage of a generated document as the user sees it, including an edit that the server does not have yet.
type Passage struct {
	protocol.Passage
	// Edited is true if Text replaces GeneratedText.
	Edited bool
	// Conflict is true if the passage changed on the server after the user began to edit it. ServerText is then the
	// server's text, and the edit is not sent until the user chooses.
	Conflict   bool
	ServerText string
	// ErrorCode says why the edit cannot be saved, or is "".
	ErrorCode string
	// Orphaned is true for edited text whose passage is no longer in the document.
	Orphaned bool
}

// NeedsReview reports whether the user must make a choice about the passage.
func (p Passage) NeedsReview() bool {
	return p.SourceChanged || p.Conflict || p.Orphaned || p.ErrorCode != ""
}

// IsAppended reports whether a user added the passage.
func (p Passage) IsAppended() bool { return isAppended(p.ID) }

func isAppended(id string) bool { return strings.HasSuffix(id, protocol.AppendedPassageID("")) }

// Matches reports whether typed is the passage's text, apart from the white space that the server removes.
func (p Passage) Matches(typed string) bool { return p.Text == typed || p.Text == cleaned(typed) }

func cleaned(typed string) string {
	out, _ := text.CleanParagraphs(typed, 0, protocol.MaxPassage)
	return out
}

// pendingEdit is a change that the server has not acknowledged. Its ETag and BaseText describe the passage as it was
// when the user began to edit it.
type pendingEdit struct {
	protocol.PassageChange
	BaseText string `json:"base_text,omitempty"`
	// Sent holds the latest texts whose requests got no response. The server may have stored any of them.
	Sent []string `json:"sent,omitempty"`

	conflict  bool
	errorCode string
}

// maxSentTexts limits pendingEdit.Sent. If the server has an older text, the user is asked as for any other conflict.
const maxSentTexts = 20

func (e *pendingEdit) rebase(p protocol.Passage) {
	e.ETag = p.ETag
	e.BaseText = p.Text
	e.conflict = false
}

// Edits merges the server's text of a generated document with the user's unsaved edits, and decides what to send
// next. It does no I/O and is not safe for concurrent use. At most one request may be in progress at a time.
type Edits struct {
	text    protocol.OfficialText
	pending []*pendingEdit
}

// Restore returns the edits in a result of Draft. The text is empty until SetServerText is called.
func Restore(draft string) *Edits {
	t := &Edits{}
	if json.Unmarshal([]byte(draft), &t.pending) != nil || slices.Contains(t.pending, nil) {
		t.pending = nil
	}
	return t
}

// Draft encodes the unsaved edits for storage on the device. It returns "" if there are none.
func (t *Edits) Draft() string {
	if !t.HasUnsaved() {
		return ""
	}
	data, _ := json.Marshal(t.pending) // cannot fail for strings
	return string(data)
}

// HasUnsaved reports whether the server lacks any edit.
func (t *Edits) HasUnsaved() bool { return len(t.pending) > 0 }

// MayEdit reports whether the server accepts edits from the user.
func (t *Edits) MayEdit() bool { return t.text.MayEdit }

func (t *Edits) pendingEdit(id string) *pendingEdit {
	if i := slices.IndexFunc(t.pending, func(e *pendingEdit) bool { return e.ID == id }); i >= 0 {
		return t.pending[i]
	}
	return nil
}

// Passages returns the document in order, followed by the orphaned passages. The result includes the appended passage
// with the ID openID even while it is empty.
func (t *Edits) Passages(openID string) []Passage {
	out := make([]Passage, 0, len(t.text.Passages)+1)
	shown := map[*pendingEdit]bool{}
	add := func(p protocol.Passage, orphaned bool) {
		e := t.pendingEdit(p.ID)
		shown[e] = true
		if !orphaned || e == nil || !e.Undo {
			out = append(out, merge(p, e, orphaned))
		}
	}

	for i, p := range t.text.Passages {
		add(p, false)
		id := protocol.AppendedPassageID(p.ID)
		onServer := i+1 < len(t.text.Passages) && t.text.Passages[i+1].ID == id
		if !p.CanAppend || onServer {
			continue
		}
		if id == openID || t.pendingEdit(id) != nil {
			add(protocol.Passage{ID: id, Style: "text"}, false)
		}
	}

	for _, p := range t.text.PassagesWithDeletedSource {
		add(p, true)
	}

	for _, e := range t.pending {
		if !shown[e] {
			add(protocol.Passage{ID: e.ID, Style: "text"}, true)
		}
	}

	return out
}

func merge(p protocol.Passage, e *pendingEdit, orphaned bool) Passage {
	out := Passage{Passage: p, Edited: !p.At.IsZero(), Orphaned: orphaned}
	if e == nil {
		return out
	}
	if !out.Edited {
		out.GeneratedText = p.Text
	}

	out.Text = e.Text
	out.Edited = !e.Undo
	out.SourceChanged = p.SourceChanged && e.Unreviewed && !e.Undo
	out.Conflict = e.conflict
	out.ServerText = p.Text
	out.ErrorCode = e.errorCode

	return out
}

// edit returns the pending edit of a passage, which it creates if necessary.
func (t *Edits) edit(id string) *pendingEdit {
	e := t.pendingEdit(id)
	if e == nil {
		p, _ := t.text.Passage(id)
		e = &pendingEdit{PassageChange: protocol.PassageChange{ID: id, ETag: p.ETag, Text: p.Text, Unreviewed: true}, BaseText: p.Text}
		t.pending = append(t.pending, e)
	}
	e.errorCode = ""
	return e
}

// SetText records typed text. An empty text omits the passage from the document.
func (t *Edits) SetText(id, typed string) {
	e := t.edit(id)
	e.Text = typed
	e.Undo = false
	if utf8.RuneCountInString(typed) > protocol.MaxPassage {
		e.errorCode = "too_long"
	}
}

// Revert restores the generated text of a passage. It deletes an appended or orphaned passage.
func (t *Edits) Revert(id string) {
	p, _ := t.text.Passage(id)
	e := t.edit(id)
	e.rebase(p)
	e.Text = p.Text
	e.Undo = true
	if !p.At.IsZero() {
		e.Text = p.GeneratedText
	}
}

// KeepMine resolves a conflict in favour of the user's text, or retries an edit that was refused. Otherwise it confirms
// that the edited text stays although the generated text has changed.
func (t *Edits) KeepMine(id string) {
	p, _ := t.text.Passage(id)
	old := t.pendingEdit(id)
	wasWithheld := old != nil && (old.conflict || old.errorCode != "")
	e := t.edit(id)
	e.Unreviewed = wasWithheld
	e.rebase(p)
}

// Discard drops the unsaved edit of a passage, so that the server's text is shown.
func (t *Edits) Discard(id string) {
	t.pending = slices.DeleteFunc(t.pending, func(e *pendingEdit) bool { return e.ID == id })
}

// SetServerText takes the server's current text, and marks the unsaved edits that conflict with it.
func (t *Edits) SetServerText(now protocol.OfficialText) {
	t.text = now
	t.pending = slices.DeleteFunc(t.pending, func(e *pendingEdit) bool {
		p, exists := now.Passage(e.ID)
		switch {
		case !exists && e.Undo:
			// undoing an edit does not need its passage
		case !exists:
			e.errorCode = string(meeting.NotFound)
		case p.ETag == e.ETag:
			e.conflict = false
		case e.Undo && p.At.IsZero(), !e.Undo && p.Text == cleaned(e.Text):
			return true
		case slices.Contains(e.Sent, p.Text), p.Text == e.BaseText && p.SourceChanged: // nobody else has edited it
			e.rebase(p)
			e.Unreviewed = true
		default:
			e.conflict = true
		}

		return false
	})
}

// NextChange returns the change to send next, if there is one. Report the response with Acknowledge or Reject. If
// there is no response, the change is returned again.
func (t *Edits) NextChange() (protocol.PassageChange, bool) {
	for _, e := range t.pending {
		if e.conflict || e.errorCode != "" {
			continue
		}
		if sent := cleaned(e.Text); !slices.Contains(e.Sent, sent) {
			e.Sent = append(e.Sent[max(0, len(e.Sent)-maxSentTexts+1):], sent)
		}
		return e.change(), true
	}

	return protocol.PassageChange{}, false
}

func (e *pendingEdit) change() protocol.PassageChange {
	c := e.PassageChange
	if c.Undo {
		c.Text = ""
	}
	return c
}

// Acknowledge records that the server stored the change and responded with the given text. Anything typed since the
// change was sent stays unsaved.
func (t *Edits) Acknowledge(c protocol.PassageChange, now protocol.OfficialText) {
	if e := t.pendingEdit(c.ID); e != nil && e.change() == c {
		t.Discard(c.ID)
	} else if e != nil {
		p, _ := now.Passage(c.ID)
		e.rebase(p)
		e.Sent = nil
	}
	t.SetServerText(now)
}

// Reject records that the server will not accept the change. The edit is kept, and is sent again when the user changes
// it or calls KeepMine.
func (t *Edits) Reject(c protocol.PassageChange, errorCode string) {
	if e := t.pendingEdit(c.ID); e != nil && e.change() == c {
		e.errorCode = errorCode
	}
}
