package widget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Touch targets are large enough for a finger at every scale.
func TestMinimumTouchTargets(t *testing.T) {
	app := test.NewTempApp(t)
	for _, scale := range []float32{1, 1.5, 2} {
		theme.Apply(app, theme.Options{Scale: scale})
		for name, o := range map[string]fyne.CanvasObject{
			"button":         widget.NewButton("A", widget.ButtonTinted, nil),
			"icon":           widget.NewIconButton("x", "", nil),
			"icon with word": widget.NewIconButton("x", "Xóa", nil),
			"card":           widget.NewCard(widget.CardData{Title: "A"}, nil),
			"compact card":   widget.NewCard(widget.CardData{Title: "A", Compact: true}, nil),
			"choice":         input.NewChoice([]string{"A", "B"}, 0, nil),
			"field":          input.NewTextField("", ""),
		} {
			if m := o.MinSize(); m.Height < theme.MinTouchTarget*scale || m.Width < theme.MinTouchTarget*scale {
				t.Errorf("%s at %g: %v", name, scale, m)
			}
		}
	}
}

func TestMouseDensity(t *testing.T) {
	theme.Apply(test.NewTempApp(t), theme.Options{Mouse: true})
	button := widget.NewButton("Lưu", widget.ButtonTinted, nil)
	row := widget.NewCard(widget.CardData{Title: "Báo cáo"}, nil)
	if got := [3]float32{button.HeightFor(300), row.HeightFor(300), theme.Size(theme.BodyTextSize)}; got != [3]float32{32, 34, 14} {
		t.Errorf("button, row and text have the heights %v", got)
	}
}
