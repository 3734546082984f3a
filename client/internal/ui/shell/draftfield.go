package shell

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
)

// DraftField is a text field whose content is saved as a draft that survives a restart. The field is rebuilt when the
// language changes.
type DraftField struct {
	Field    *input.TextField
	Language i18n.Language // language in which the field was built
	Draft    *pane.Draft
}

// EnsureField calls build unless a field exists for the current language. name is the storage key of the draft.
func (c *DraftField) EnsureField(s *Shell, name string, build func() *input.TextField) {
	if c.Field != nil && c.Language == i18n.Current() {
		return
	}
	c.Language, c.Field = i18n.Current(), build()
	c.Field.OnCancelled = s.Pop
	c.Draft = pane.NewDraft(s.Drafts, name, c.Field)
}

// SubmitText validates the text against a length limit in runes, passes it to do, and reports whether it was accepted.
// Errors appear under the field.
func (c *DraftField) SubmitText(limit int, do func(text string) error) bool {
	text, why := c.Field.Text(), ""
	if text == "" {
		why = i18n.T("desk.needed")
	} else if len([]rune(text)) > limit {
		why = i18n.Refusal("too_long")
	} else if err := do(text); err != nil {
		why = i18n.ErrorMessage(err)
	}
	if why != "" {
		c.Field.SetError(why)
	}
	return why == ""
}
