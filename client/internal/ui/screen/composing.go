package screen

import (
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// composing is a text that somebody writes on a page. Its field is made anew in another language; what stands in it outlives the program.
type composing struct {
	text     *widget.TextField
	language words.Language // of the field
	written  *pane.Draft
}

// compose has build make the field where there is none in this language. name is that of the text on the device.
func (c *composing) compose(s *Shell, name string, build func() *widget.TextField) {
	if c.text != nil && c.language == words.Current() {
		return
	}
	c.language, c.text = words.Current(), build()
	c.text.OnCancelled = s.pop
	c.written = pane.NewDraft(s.act, name, c.text)
}

// give hands a text of at most so many letters to do, and reports whether it was taken. Why not stands under the field.
func (c *composing) give(most int, do func(text string) (code string)) bool {
	text, why := c.text.Text(), ""
	if text == "" {
		why = words.T("desk.needed")
	} else if len([]rune(text)) > most {
		why = words.Refusal("too_long")
	} else if code := do(text); code != "" {
		why = words.Refusal(code)
	}
	if why != "" {
		c.text.SetError(why)
	}
	return why == ""
}
