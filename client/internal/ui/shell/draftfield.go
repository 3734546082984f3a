package shell

import (
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
)

// TextFieldWithDraft is a text field whose content is saved as a draft that survives a restart. The field is rebuilt
// when the language changes.
type TextFieldWithDraft struct {
	Field    *input.TextField
	Language i18n.Language // the UI language when the field was built
	Draft    *pane.Draft
}

// EnsureField creates the text field by calling build. It does nothing if the field was already built for the current
// language. draftKey is the storage key of the draft.
func (c *TextFieldWithDraft) EnsureField(s *Shell, draftKey string, build func() *input.TextField) {
	if c.Field != nil && c.Language == i18n.CurrentLanguage() {
		return
	}
	c.Language = i18n.CurrentLanguage()
	c.Field = build()
	c.Field.OnCancelled = s.Pop
	c.Draft = pane.NewDraft(s.services.Drafts, draftKey, c.Field)
}

// SubmitText checks that the field's text has at most maxRunes runes and then passes the text to submit. It reports
// whether the text was accepted. Any error is shown under the field.
func (c *TextFieldWithDraft) SubmitText(maxRunes int, submit func(text string) error) bool {
	text := c.Field.Text()
	why := ""
	if text == "" {
		why = i18n.T("desk.needed")
	} else if len([]rune(text)) > maxRunes {
		why = i18n.Refusal("too_long")
	} else if err := submit(text); err != nil {
		why = i18n.ErrorMessage(err)
	}

	if why != "" {
		c.Field.SetError(why)
	}

	return why == ""
}
