package screen

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
)

// draftField is a text field whose content is saved as a draft that survives a restart. The field is rebuilt when the
// language changes.
type draftField struct {
	text     *input.TextField
	language i18n.Language // language in which the field was built
	draft    *pane.Draft
}

// ensureField calls build unless a field exists for the current language. name is the storage key of the draft.
func (c *draftField) ensureField(s *Shell, name string, build func() *input.TextField) {
	if c.text != nil && c.language == i18n.Current() {
		return
	}
	c.language, c.text = i18n.Current(), build()
	c.text.OnCancelled = s.pop
	c.draft = pane.NewDraft(s.actions, name, c.text)
}

// submitText validates the text against a length limit in runes, passes it to do, and reports whether it was accepted.
// Errors appear under the field.
func (c *draftField) submitText(limit int, do func(text string) (code string)) bool {
	text, why := c.text.Text(), ""
	if text == "" {
		why = i18n.T("desk.needed")
	} else if len([]rune(text)) > limit {
		why = i18n.Refusal("too_long")
	} else if code := do(text); code != "" {
		why = i18n.Refusal(code)
	}
	if why != "" {
		c.text.SetError(why)
	}
	return why == ""
}
