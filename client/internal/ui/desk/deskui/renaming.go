package deskui

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/org"
)

// DayInput is a form's field for a day of any year.
type DayInput struct {
	*form.Input
	form *form.Form
}

// AddDayInput adds a field for a day to a form.
func AddDayInput(f *form.Form, label string, day org.Date, isRequired bool) *DayInput {
	in := &DayInput{f.AddInput(label, "", datefmt.Day(day), isRequired, 20), f}
	f.ConfigureAsDateInput(in.Input)

	in.Normalize = func(text string) string { return datefmt.Day(in.parse(text)) }
	in.Validate = func(text string) string {
		if in.parse(text) == "" {
			return i18n.T("desk.date_bad")
		}
		return ""
	}

	return in
}

// Day returns the day in the field, or "" if it has none.
func (in *DayInput) Day() org.Date { return in.parse(in.Value()) }

func (in *DayInput) parse(text string) org.Date {
	if d, ok := form.ParseDate(text, in.form.Now()); ok {
		return org.Date(d.AtMinuteOfDay(12 * 60).Format(time.DateOnly))
	}
	if t, err := time.Parse("2/1/2006", text); err == nil { // ParseDate refuses years before 2000
		return org.Date(t.Format(time.DateOnly))
	}
	return ""
}

// RenamingFields ask why a name changes. No answer is proposed, because the wrong one falsifies the past or keeps a mistake.
type RenamingFields struct {
	// Object is the widget to show.
	Object fyne.CanvasObject

	reason *form.OptionGroup
	from   *DayInput
	today  org.Date
}

// The options of RenamingFields.
const (
	wasAlwaysWrong = iota
	isCalledSoFromDay
)

// AddRenamingFields adds the question to a form, and sets its NonTextControlValues.
func AddRenamingFields(f *form.Form, today org.Date) *RenamingFields {
	x := &RenamingFields{today: today}
	x.reason = form.NewOptionGroup(false, []string{i18n.T("renaming.was_wrong"), i18n.T("renaming.is_new")})
	x.from = AddDayInput(f, i18n.T("renaming.from"), today, true)
	f.NonTextControlValues = func() any { return x.reason.SelectedIndex() }

	day := widget.Column(0, x.from.Field)
	day.Hidden = true
	x.reason.OnChange = func() {
		day.Hidden = x.reason.SelectedIndex() != isCalledSoFromDay
		f.ShowSaveError(nil)
		f.Refresh()
	}

	help := widget.NewText(i18n.T("renaming.help"), widget.StyleSecondary)
	x.Object = widget.Column(theme.Gap, x.reason.Object(i18n.T("renaming.why")), day, help)
	return x
}

// Value returns the answer, or an error for the form's Save.
func (x *RenamingFields) Value() (org.Renaming, error) {
	switch reason := x.reason.SelectedIndex(); {
	case reason == wasAlwaysWrong:
		return org.Renaming{IsCorrection: true}, nil
	case reason != isCalledSoFromDay:
		return org.Renaming{}, &session.Error{Code: "needs_renaming"}
	case x.from.Day() > x.today:
		return org.Renaming{}, &session.Error{Code: "renaming_in_future"}
	}

	return org.Renaming{From: x.from.Day()}, nil
}
