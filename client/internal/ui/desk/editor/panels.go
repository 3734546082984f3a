package editor

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// JoinPanels returns a panel that shows the given panels one below the other.
func JoinPanels(panels ...VotesPanel) VotesPanel { return joinedPanels(panels) }

type joinedPanels []VotesPanel

func (j joinedPanels) Attach(stack *pane.Stack) {
	for _, p := range j {
		p.Attach(stack)
	}
}

func (j joinedPanels) Object() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, p := range j {
		objects = append(objects, p.Object())
	}
	return widget.Column(4, objects...)
}

func (j joinedPanels) Refresh(meetingID string, item agenda.ItemRow) (rebuilt bool) {
	for _, p := range j {
		rebuilt = p.Refresh(meetingID, item) || rebuilt
	}
	return rebuilt
}

// stepProvider is a panel that knows the secretary's next step during a sitting.
type stepProvider interface {
	NextStep(meetingID string) pane.Step
}

func (j joinedPanels) NextStep(meetingID string) pane.Step {
	for _, p := range j {
		if p, ok := p.(stepProvider); ok {
			return p.NextStep(meetingID)
		}
	}
	return pane.Step{}
}

func (j joinedPanels) Close() {
	for _, p := range j {
		p.Close()
	}
}

// VotesPanel is the component of the editor that shows the votes of one item.
type VotesPanel interface {
	// Attach sets the stack on which the panel opens its pages.
	Attach(stack *pane.Stack)
	Object() fyne.CanvasObject
	// Refresh shows the votes of an item and reports whether anything was rebuilt.
	Refresh(meetingID string, item agenda.ItemRow) bool
	Close()
}
