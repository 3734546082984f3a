package form

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// MaxSuggestions limits the suggestions shown below a field.
const MaxSuggestions = 4

// Suggestion is a chip that fills in a field when tapped. It is not a Tab stop, so Tab goes straight to the next
// field.
type Suggestion struct {
	fynewidget.BaseWidget
	Chip  *widget.Chip
	onTap func()
}

func newSuggestion(text string, onTap func()) *Suggestion {
	s := &Suggestion{Chip: widget.NewChip(text, widget.ChipNeutral), onTap: onTap}
	s.ExtendBaseWidget(s)
	return s
}

// Tapped implements fyne.Tappable.
func (s *Suggestion) Tapped(*fyne.PointEvent) { s.onTap() }

// NaturalWidth returns the width needed to show the text on one line.
func (s *Suggestion) NaturalWidth() float32 { return s.Chip.NaturalWidth() }

// HeightFor implements widget.HeightForWidthProvider.
func (s *Suggestion) HeightFor(width float32) float32 {
	return max(theme.ControlSize(), s.Chip.HeightFor(width))
}

// CreateRenderer implements fyne.Widget.
func (s *Suggestion) CreateRenderer() fyne.WidgetRenderer { return suggestionRenderer{s} }

type suggestionRenderer struct{ *Suggestion }

func (r suggestionRenderer) Destroy() {}

func (r suggestionRenderer) Objects() []fyne.CanvasObject { return []fyne.CanvasObject{r.Chip} }

func (r suggestionRenderer) Refresh() { r.Chip.Refresh() }

func (r suggestionRenderer) MinSize() fyne.Size {
	return fyne.NewSize(r.Chip.MinSize().Width, r.HeightFor(max(r.Size().Width, r.Chip.MinSize().Width)))
}

func (r suggestionRenderer) Layout(size fyne.Size) {
	h := r.Chip.HeightFor(size.Width)
	r.Chip.Move(fyne.NewPos(0, (size.Height-h)/2))
	r.Chip.Resize(fyne.NewSize(size.Width, h))
}

// AddSuggestions makes a field show entries of list as suggestions while the field has the focus. The user can still
// type text that is not in list.
func (f *Form) AddSuggestions(in *Input, list []string) {
	in.Suggestions = pane.NewComponent()
	show := func() {
		var found []string
		if f.FocusedInput == in {
			found = matchSuggestions(list, in.Field.Text())
		}
		if in.showSuggestions(found) {
			f.Refresh()
		}
	}

	in.UpdateSuggestions = show
	in.Field.OnChanged = func(string) {
		show()
		f.ScheduleAutosave()
	}
}

// ShowPresets shows a few ready answers below the field. Unlike those of AddSuggestions, they always stay, so that
// choosing one does not move the rest of the form.
func (in *Input) ShowPresets(answers ...string) {
	in.Suggestions = pane.NewComponent()
	in.showSuggestions(answers)
}

// showSuggestions reports whether the suggestions changed.
func (in *Input) showSuggestions(list []string) bool {
	return in.Suggestions.RebuildIfChanged(list, func() fyne.CanvasObject {
		var chips []fyne.CanvasObject
		for _, text := range list {
			chips = append(chips, newSuggestion(text, func() {
				in.Field.SetTextAndMoveToEnd(text)
				pane.Focus(in.Field, in.Field.Focusable())
			}))
		}

		if len(chips) == 0 {
			return nil
		}

		return widget.NewWrappingRow(8, chips...)
	})
}

// onFocus records which field has the focus, because only that field shows suggestions. When the focus moves, onFocus
// normalises the text of the previous field and autosaves the form.
func (f *Form) onFocus(in *Input) {
	before := f.FocusedInput
	f.FocusedInput = in
	if before != in {
		if before != nil && before.Normalize != nil && before.Value() != "" && before.ErrorText() == "" {
			before.Field.SetText(before.Normalize(before.Value()))
		}
		f.Flush()
	}

	for _, x := range []*Input{before, in} {
		if x != nil && x.UpdateSuggestions != nil {
			x.UpdateSuggestions()
		}
	}
}

// matchSuggestions returns the first few entries that match the typed text by word prefixes. Entries that start with
// the whole text come first. It returns nil if the text equals an entry.
func matchSuggestions(list []string, typedText string) []string {
	typedText = strings.TrimSpace(typedText)
	if slices.Contains(list, typedText) {
		return nil
	}

	var begins, holds []string
	for _, s := range text.FilterByName(list, typedText, func(s string) string { return s }) {
		if strings.HasPrefix(text.LowerWithoutAccents(s), text.LowerWithoutAccents(typedText)) {
			begins = append(begins, s)
		} else {
			holds = append(holds, s)
		}
	}

	all := append(begins, holds...)
	return all[:min(len(all), MaxSuggestions)]
}
