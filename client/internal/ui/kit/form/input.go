package form

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// Input is a single-line form field with its validation rules.
type Input struct {
	Field          *input.TextField
	minLen, maxLen int // in characters
	isSecret       bool
	// Validate returns an error message, or "" if the text is valid. It is called only for text that is not empty and
	// not too long. It may be nil.
	Validate func(string) string
	// Normalize reformats a valid text when the focus moves to another field. It may be nil.
	Normalize func(string) string
	// Suggestions are shown below the field and refreshed by UpdateSuggestions. Either may be nil.
	Suggestions       *pane.Component
	UpdateSuggestions func()
}

// AddInput adds a field of at most maxRunes characters. A required field must not be empty.
func (f *Form) AddInput(label, hint, value string, required bool, maxRunes int) *Input {
	in := &Input{Field: input.NewTextField(label, hint), maxLen: maxRunes}
	if required {
		in.minLen = 1
	}
	in.Field.SetText(value)
	return f.add(in)
}

// AddPasswordInput adds an optional, masked field, whose text is never stored on the device.
func (f *Form) AddPasswordInput(label, hint string, maxRunes int) *Input {
	return f.add(&Input{Field: input.NewPasswordField(label, hint), maxLen: maxRunes, isSecret: true})
}

func (f *Form) add(in *Input) *Input {
	in.Field.OnSubmitted = func(string) { f.Submit() }
	in.Field.OnCancelled = f.CloseAfterConfirmingUnsavedInput
	in.Field.OnChanged = func(string) { f.ScheduleAutosave() }
	in.Field.OnFocus(func() { f.onFocus(in) })
	f.inputs = append(f.inputs, in)
	return in
}

// ValueOr returns the field's value if it is valid, and fallback otherwise.
func (in *Input) ValueOr(fallback string) string {
	if in.ErrorText() != "" {
		return fallback
	}
	return in.Value()
}

// ApplyRemoteChange shows another user's change to the field, unless this user has edited it.
func (in *Input) ApplyRemoteChange(previous, current string) {
	if current != previous && in.Value() == previous {
		in.Field.SetText(current)
	}
}

// Value returns the text without surrounding white space.
func (in *Input) Value() string {
	out, _ := text.CleanLine(in.Field.Text(), 0, in.maxLen)
	return out
}

// ErrorText returns the validation message for the text, or "" if it is valid.
func (in *Input) ErrorText() string {
	out, ok := text.CleanLine(in.Field.Text(), 0, in.maxLen)
	switch {
	case !ok && len([]rune(in.Field.Text())) > in.maxLen:
		return i18n.Refusal("too_long")
	case !ok:
		return i18n.Refusal("invalid")
	case len(out) < in.minLen:
		return i18n.T("desk.needed")
	case in.Validate != nil && out != "":
		return in.Validate(out)
	}

	return ""
}

// AddPINInput adds a PIN field. The digits are not masked, because the user must read the PIN and tell it to the person
// who will use it.
func (f *Form) AddPINInput(value string) *Input {
	in := f.AddInput(i18n.T("signin.pin"), i18n.T("signin.pin_hint"), value, true, input.MaxPINLength)
	f.pinInput = in
	in.Validate = func(text string) string {
		if len(text) < input.MinPINLength || slices.ContainsFunc([]rune(text), func(r rune) bool { return r < '0' || r > '9' }) {
			return i18n.T("signin.pin_hint")
		}
		return ""
	}

	return in
}

// Object returns the field with its suggestions below it.
func (in *Input) Object() fyne.CanvasObject {
	if in.Suggestions == nil {
		return in.Field
	}
	return widget.Column(0, in.Field, in.Suggestions.Object())
}
