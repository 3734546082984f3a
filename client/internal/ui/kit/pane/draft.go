package pane

import (
	"encoding/json"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/text"
)

// DraftStore saves unsent text on the device under a name and loads it again. Saving "" deletes the draft.
type DraftStore interface {
	SaveDraft(name, text string)
	LoadDraft(name string) string
}

// Draft saves the text of form fields on the device as the user types, until it is sent or discarded. The text
// survives a reload, a closed tab or an empty battery.
type Draft struct {
	store         DraftStore
	key           string
	fields        []*input.TextField
	initialTexts  []string
	prefilledText string
	baseText      string     // the prefilled text when the user began typing
	skipped       draftField // the saved first field, if its original text has changed
	closed        bool
}

// draftField is the saved state of one field: its original text and the edited text.
type draftField struct {
	OriginalText string `json:"original_text,omitempty"`
	Text         string `json:"text,omitempty"`
	BaseText     string `json:"base_text,omitempty"`
}

// NewDraft starts saving the text of the fields in store, under the given name. It also restores a draft that was saved
// earlier. A field is not restored if its original text has changed since that draft was saved.
func NewDraft(store DraftStore, name string, fields ...*input.TextField) *Draft {
	t := &Draft{store: store, key: name, fields: fields}
	for _, f := range fields {
		t.initialTexts = append(t.initialTexts, f.Text())
	}

	var saved []draftField
	if json.Unmarshal([]byte(store.LoadDraft(name)), &saved) != nil || len(saved) != len(fields) {
		saved = nil
	}

	for i, was := range saved {
		if was.OriginalText == t.initialTexts[i] {
			fields[i].SetText(was.Text)
			t.baseText = was.BaseText
		} else if i == 0 {
			t.skipped = was
		}
	}

	for _, f := range fields {
		f.OnEdited(t.save)
	}

	return t
}

// DraftText returns the saved text of a draft's first field, or "" if there is no draft.
func DraftText(store DraftStore, name string) string {
	var saved []draftField
	if json.Unmarshal([]byte(store.LoadDraft(name)), &saved) != nil || len(saved) == 0 {
		return ""
	}
	return saved[0].Text
}

// Prefill puts an initial text into the draft's only field if that field is empty. After a restart, the user's draft is
// restored even if the initial text has changed.
func (t *Draft) Prefill(initial string) {
	t.prefilledText = initial
	if f := t.fields[0]; f.Text() != "" {
		f.SetTextAndMoveToEnd(f.Text())
	} else if t.skipped.Text != "" { // release 0.1.0 filled some of these fields before it made their draft
		t.baseText = t.skipped.OriginalText
		f.SetTextAndMoveToEnd(t.skipped.Text)
	} else {
		t.baseText = initial
		f.SetTextAndMoveToEnd(initial)
	}
}

// Base names the text that was prefilled when the user began typing, which may have been before a restart.
func (t *Draft) Base() text.Base { return text.BaseOf(t.baseText) }

// IsOutdated reports whether the restored draft began from another text than the prefilled one.
func (t *Draft) IsOutdated() bool { return t.baseText != t.prefilledText }

func (t *Draft) save() {
	if t.closed {
		return
	}

	changed := false
	now := make([]draftField, len(t.fields))
	for i, f := range t.fields {
		now[i] = draftField{OriginalText: t.initialTexts[i], Text: f.Text(), BaseText: t.baseText}
		changed = changed || (now[i].OriginalText != now[i].Text && now[i].Text != t.prefilledText)
	}

	encoded := ""
	if changed {
		data, _ := json.Marshal(now) // cannot fail for strings
		encoded = string(data)
	}

	t.store.SaveDraft(t.key, encoded)
}

// MarkSaved deletes the draft. Call it when the current text has been saved permanently. If the user edits the text
// again, a new draft is stored.
func (t *Draft) MarkSaved() {
	if t == nil || t.closed {
		return
	}
	for i, f := range t.fields {
		t.initialTexts[i] = f.Text()
	}
	t.store.SaveDraft(t.key, "")
}

// Rename moves the draft to another name, replacing any draft there.
func (t *Draft) Rename(name string) {
	t.store.SaveDraft(t.key, "")
	t.key = name
	t.save()
}

// Discard deletes the draft and stops saving, after the text was sent or abandoned.
func (t *Draft) Discard() {
	if t != nil {
		t.closed = true
		t.store.SaveDraft(t.key, "")
	}
}
