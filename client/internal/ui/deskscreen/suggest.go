package deskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// maxSuggestions limits the suggestions shown below a field.
const maxSuggestions = 4

// suggestion is a chip that fills in a field when tapped. It is not a Tab stop, so Tab goes straight to the next
// field.
type suggestion struct {
	fynewidget.BaseWidget
	chip  *widget.Chip
	onTap func()
}

func newSuggestion(text string, take func()) *suggestion {
	s := &suggestion{chip: widget.NewChip(text, widget.ChipNeutral), onTap: take}
	s.ExtendBaseWidget(s)
	return s
}

// Tapped implements fyne.Tappable.
func (s *suggestion) Tapped(*fyne.PointEvent) { s.onTap() }

// NaturalWidth returns the width needed to show the text on one line.
func (s *suggestion) NaturalWidth() float32 { return s.chip.NaturalWidth() }

// HeightFor implements widget.Wrapping.
func (s *suggestion) HeightFor(width float32) float32 {
	return max(theme.Scaled(theme.MinTouchTarget), s.chip.HeightFor(width))
}

// CreateRenderer implements fyne.Widget.
func (s *suggestion) CreateRenderer() fyne.WidgetRenderer { return suggestionRenderer{s} }

type suggestionRenderer struct{ *suggestion }

func (r suggestionRenderer) Destroy()                     {}
func (r suggestionRenderer) Objects() []fyne.CanvasObject { return []fyne.CanvasObject{r.chip} }
func (r suggestionRenderer) Refresh()                     { r.chip.Refresh() }

func (r suggestionRenderer) MinSize() fyne.Size {
	return fyne.NewSize(r.chip.MinSize().Width, r.HeightFor(max(r.Size().Width, r.chip.MinSize().Width)))
}

func (r suggestionRenderer) Layout(size fyne.Size) {
	h := r.chip.HeightFor(size.Width)
	r.chip.Move(fyne.NewPos(0, (size.Height-h)/2))
	r.chip.Resize(fyne.NewSize(size.Width, h))
}

// suggest makes a field offer entries of list while it has the focus. Any other text can still be typed.
func (f *form) suggest(in *formInput, list []string) {
	in.suggestions = pane.NewComponent()
	show := func() {
		var found []string
		if f.focused == in {
			found = matchSuggestions(list, in.field.Text())
		}
		built := in.suggestions.Show(found, func() fyne.CanvasObject {
			var chips []fyne.CanvasObject
			for _, text := range found {
				chips = append(chips, newSuggestion(text, func() {
					in.field.SetTextAndMoveToEnd(text)
					pane.Focus(in.field, in.field.Focusable())
				}))
			}
			if len(chips) == 0 {
				return nil
			}
			return widget.Flow(8, chips...)
		})
		if built && f.refresh != nil {
			f.refresh()
		}
	}
	in.updateSuggestions = show
	in.field.OnChanged = func(string) {
		show()
		f.scheduleAutosave()
	}
}

// onFocus records the focused field, which is the only one that shows suggestions. On a focus change it normalises the
// previous field and autosaves.
func (f *form) onFocus(in *formInput) {
	before := f.focused
	f.focused = in
	if before != in {
		if before != nil && before.normalize != nil && before.value() != "" && before.errorText() == "" {
			before.field.SetText(before.normalize(before.value()))
		}
		f.flush()
	}
	for _, x := range []*formInput{before, in} {
		if x != nil && x.updateSuggestions != nil {
			x.updateSuggestions()
		}
	}
}

// object returns the field with its suggestions below it.
func (in *formInput) object() fyne.CanvasObject {
	if in.suggestions == nil {
		return in.field
	}
	return widget.Column(0, in.field, in.suggestions.Object())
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
		if strings.HasPrefix(text.Fold(s), text.Fold(typedText)) {
			begins = append(begins, s)
		} else {
			holds = append(holds, s)
		}
	}
	all := append(begins, holds...)
	return all[:min(len(all), maxSuggestions)]
}

// rankByUsage returns the values that people on the roster have in a field, most frequent first, followed by the
// unused entries of usual.
func rankByUsage(people []device.PersonRow, of func(device.PersonRow) string, usual []string) []string {
	count := map[string]int{}
	var out []string
	for _, p := range people {
		if s := of(p); s != "" {
			if count[s] == 0 {
				out = append(out, s)
			}
			count[s]++
		}
	}
	slices.SortStableFunc(out, func(a, b string) int { return count[b] - count[a] })
	for _, s := range usual {
		if count[s] == 0 {
			out = append(out, s)
		}
	}
	return out
}

func unitOf(p device.PersonRow) string     { return p.Unit }
func positionOf(p device.PersonRow) string { return p.Position }
