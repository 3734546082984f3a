package uitest

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/widget"
)

// ReferenceSizes are the windows in which the rules for screens are checked: a small tablet, in portrait, and a phone.
var ReferenceSizes = []fyne.Size{{Width: 1024, Height: 768}, {Width: 768, Height: 1024}, {Width: 360, Height: 740}}

// MessageProblems calls show, which must show a toast, and lists the controls that this moves or covers.
func MessageProblems(c fyne.Canvas, show func()) (problems []string) {
	controls := func(root fyne.CanvasObject) []paintedItem {
		l := &layoutChecker{window: rectOf(fyne.Position{}, c.Size())}
		l.walk(root, fyne.Position{}, ancestorLayoutContext{clip: l.window})
		return l.controls
	}
	var toast *fyne.Container // holds the screen, and then the message
	for _, o := range test.LaidOutObjects(c.Content()) {
		if box, ok := o.(*fyne.Container); ok {
			if _, ok := box.Layout.(*widget.Toast); ok {
				toast = box
			}
		}
	}
	before := controls(toast.Objects[0])
	show()
	if !slices.Equal(before, controls(toast.Objects[0])) {
		problems = append(problems, "the message moves controls")
	}
	message := rectOf(toast.Objects[1].Position(), toast.Objects[1].Size())
	if message.empty() || !rectOf(fyne.Position{}, toast.Size()).contains(message, 0.5) {
		problems = append(problems, fmt.Sprintf("the message at %v is not on the screen", message))
	}
	for _, control := range before {
		// A clamped title only shows itself whole, and a layer over a document is as large as the document.
		isTitle := strings.HasPrefix(control.name, "widget.titleButton")
		isLayer := control.bounds.bottomRight.Y-control.bounds.topLeft.Y > c.Size().Height/2
		if !isTitle && !isLayer && !control.bounds.intersect(message).empty() {
			problems = append(problems, fmt.Sprintf("the message at %v covers %s at %v", message, control.name, control.bounds))
		}
	}
	return problems
}
