package input

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
)

func masked(secret string) string { return strings.Repeat("•", utf8.RuneCountInString(secret)) }

// Describe implements a11y.Describer.
func (l *textEntry) Describe() a11y.Description {
	f := l.field
	d := a11y.Description{
		Role:     a11y.RoleTextBox,
		Name:     cmp.Or(f.Label(), f.hint(), i18n.T("a11y.text_field")),
		Value:    l.Text,
		Help:     f.help,
		Disabled: l.Disabled(),
	}
	if l.Password {
		d.Role = a11y.RolePassword
		d.Value = masked(l.Text)
	}

	if f.invalid {
		d.Invalid = true
		d.Help = f.message.Text()
		d.Status = f.message.Text()
	}

	return d
}

// Describe implements a11y.Describer.
func (p *PINPad) Describe() a11y.Description {
	d := a11y.Description{
		Role:  a11y.RoleKeypad,
		Name:  i18n.T("a11y.pin"),
		Value: masked(p.digits),
		Help:  p.message.Text(),
	}

	// While the user must wait, the message counts the seconds.
	d.Invalid = p.message.Style().Color == theme.NegativeColor
	if d.Invalid {
		d.Status = d.Help
		if p.busy {
			d.Status = i18n.T("a11y.pin_wait")
		}
	}

	return d
}

// Describe implements a11y.Describer.
func (p *choiceSegment) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleButton, Name: p.label, Pressed: a11y.ToggleOf(p.selected)}
}

// Describe implements a11y.Describer.
func (s *Swatch) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleButton, Name: s.name, Pressed: a11y.ToggleOf(s.selected)}
}

// WithName sets the name that a screen reader speaks, and returns the swatch.
func (s *Swatch) WithName(name string) *Swatch {
	s.name = name
	return s
}

// Describe implements a11y.Describer.
func (b *PickerButton) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleButton, Name: i18n.T("a11y.pick")}
}

// Describe implements a11y.Describer.
func (c *dayCell) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleButton, Pressed: a11y.ToggleOf(c.day.Selected)}
}
