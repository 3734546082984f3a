package a11y

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// pressable is a widget that embeds widget.Pressable.
type pressable interface {
	fyne.Focusable
	fyne.Disableable
	Enabled() bool
}

// iconNameKeys holds the translation keys that name a button without a label.
var iconNameKeys = map[icons.Name]string{
	icons.Bookmark:     "reader.bookmarks",
	icons.Check:        "common.done",
	icons.ChevronLeft:  "a11y.previous",
	icons.ChevronRight: "a11y.next",
	icons.Delete:       "common.delete",
	icons.Ellipsis:     "common.more_actions",
	icons.FileText:     "reader.original_page",
	icons.RefreshCw:    "a11y.switch",
	icons.X:            "common.close",
	icons.ZoomIn:       "a11y.larger",
	icons.ZoomOut:      "a11y.smaller",
}

// headingLevels starts at 2, because level 1 is the title of the screen.
var headingLevels = map[fyne.ThemeSizeName]int{theme.Title: 2, theme.HeadingTextSize: 2, theme.CardTitleTextSize: 3}

func describe(w fyne.Widget) Description {
	d := describeByType(w)
	p, ok := w.(pressable)
	if !ok || d.Role != RoleButton {
		return d
	}

	switch {
	case !p.Enabled():
		d.Disabled = true
	case p.Disabled(): // it has no callback
		d.Role = RoleText
		d.Pressed = ""
	}

	return d
}

func describeByType(w fyne.Widget) Description {
	switch w := w.(type) {
	case Describer:
		return w.Describe()
	case *widget.Text:
		if level := headingLevels[w.Style().Size]; level > 0 {
			return Description{Role: RoleHeading, Name: w.Text(), Level: level}
		}
		return Description{Role: RoleText, Name: w.Text()}
	case *widget.Chip:
		return Description{Role: RoleText, Name: w.Name()}
	case *widget.ShortMessage:
		return Description{Role: RoleButton, Name: w.Text()}
	case *widget.Dialog:
		return Description{Role: RoleDialog}
	case *widget.Button:
		return Description{Role: RoleButton, Name: cmp.Or(w.Label(), iconName(w.Icon()))}
	case *widget.IconButton:
		return describeIconButton(w)
	case *widget.BallotButton:
		return describeBallotButton(w)
	case *widget.Card:
		return describeCard(w.Data())
	case pressable:
		s, ok := w.(interface{ Selected() bool })
		return Description{Role: RoleButton, Pressed: pressedIf(ok && s.Selected())}
	case fyne.Focusable:
		return Description{Role: RoleKeyboardArea, Name: i18n.T("a11y.keyboard_area")}
	}

	return Description{}
}

func describeBallotButton(b *widget.BallotButton) Description {
	d := Description{Role: RoleButton}
	if b.IsListRow() {
		d.Pressed = ToggleOf(b.Selected())
	}
	if b.Subject != "" {
		d.Name = joinNames([]string{b.Subject, b.LabelText()})
	}
	return d
}

func describeIconButton(b *widget.IconButton) Description {
	d := Description{Role: RoleButton, Name: cmp.Or(b.Name(), iconName(b.Icon())), Pressed: pressedIf(b.Selected())}
	if b.Icon() == icons.Square { // a check box
		d.Pressed = ToggleOf(b.Selected())
	}
	return d
}

// pressedIf is for buttons that are known to be toggles only while they are selected.
func pressedIf(selected bool) Toggle {
	if selected {
		return ToggleOf(true)
	}
	return ""
}

func iconName(icon icons.Name) string {
	if key, ok := iconNameKeys[icon]; ok {
		return i18n.T(key)
	}
	return string(icon)
}

func describeCard(c widget.CardData) Description {
	parts := []string{c.Title, c.Subtitle}
	if strings.IndexFunc(c.Badge.Text, unicode.IsDigit) == 0 { // initials would only repeat the title
		parts[0] = c.Badge.Text + ". " + c.Title
	}

	for _, chip := range c.Chips {
		parts = append(parts, chip.Name())
	}

	if c.Badge.ShowsCheckMark {
		parts = append(parts, i18n.T("a11y.check_mark"))
	}

	return Description{Role: RoleButton, Name: joinNames(parts), Pressed: pressedIf(c.Selected)}
}

func joinNames(parts []string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), ", ")
}
