package uitest

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/widget"
)

// ReferenceSizes are the windows in which the rules for screens are checked: a small tablet, in portrait, and a phone.
var ReferenceSizes = []fyne.Size{{Width: 1024, Height: 768}, {Width: 768, Height: 1024}, {Width: 360, Height: 740}}

func isMessage(o fyne.CanvasObject) bool {
	switch o.(type) {
	case *widget.Floating, *widget.NoticeSummary, *widget.ShortMessage:
		return true
	}
	return false
}

func inspectContent(c fyne.Canvas, skipsMessages bool) *layoutChecker {
	l := &layoutChecker{window: rectOf(fyne.Position{}, c.Size()), skipsMessages: skipsMessages}
	l.walk(c.Content(), fyne.Position{}, ancestorLayoutContext{clip: l.window})
	return l
}

// CountMessages returns the number of visible toasts and groups of notices.
func CountMessages(c fyne.Canvas) int {
	return len(slices.DeleteFunc(inspectContent(c, true).messages, rect.empty))
}

// MessageProblems calls show, and lists the controls that this moves, or that a new toast or notice covers.
func MessageProblems(c fyne.Canvas, show func()) (problems []string) {
	before := inspectContent(c, true)
	withNotices := inspectContent(c, false)
	show()

	after := inspectContent(c, true)
	for _, control := range before.controls {
		if !slices.ContainsFunc(after.controls, func(now paintedItem) bool { return now.bounds == control.bounds }) {
			problems = append(problems, fmt.Sprintf("the message moves %s at %v", control.name, control.bounds))
		}
	}

	for _, control := range withNotices.controls {
		if slices.ContainsFunc(before.messages, func(m rect) bool {
			return m.contains(control.bounds, 0.5) && slices.Contains(after.messages, m)
		}) {
			after.controls = append(after.controls, control) // a button of a notice that is still shown
		}
	}

	for _, message := range after.messages {
		if slices.Contains(before.messages, message) {
			continue
		}
		if !after.window.contains(message, 0.5) {
			problems = append(problems, fmt.Sprintf("the message at %v is not on the screen", message))
		}

		for _, control := range after.controls {
			// A clamped title only shows itself whole, and a layer over a document is as large as the document.
			isTitle := strings.HasPrefix(control.name, "widget.titleButton") || strings.HasPrefix(control.name, "widget.BarTitle")
			isLayer := control.bounds.bottomRight.Y-control.bounds.topLeft.Y > c.Size().Height/2
			if !isTitle && !isLayer && !control.bounds.intersect(message).empty() {
				problems = append(problems, fmt.Sprintf("the message at %v covers %s at %v", message, control.name, control.bounds))
			}
		}
	}

	return problems
}
