package readerscreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/shared/domain/ink"
)

// areaNavigator takes the user to a box on a page or on its writing space.
type areaNavigator struct {
	*readerCore
	reflow *reflowView

	requestedPage agenda.Position
	requestedBox  ink.Box
	// frames are pointed out whenever framedPage is shown.
	framedPage agenda.Position
	frames     [][4]float64
}

// ShowArea opens a page for this user only, and scrolls to the top of box once it has loaded. It unfolds the margin if the
// box is there.
func (n *areaNavigator) ShowArea(at agenda.Position, box ink.Box) {
	var err error
	if at != n.position.current().Position {
		err = n.position.Open(at)
	}

	n.reflow.disable()
	n.requestedPage = at
	n.requestedBox = box
	n.shell.Redraw()
	n.position.pauseFollowing()
	n.shell.ShowCommandResult(err)
}

// ShowMarkedArea is like ShowArea, and also points out the route's frames.
func (n *areaNavigator) ShowMarkedArea(to route.MarkedArea) {
	n.framedPage = to.At
	n.frames = to.Frames
	n.ShowArea(to.At, to.Box)
}

// ShowBoxes is ShowArea for the lines of a change on a 1-based page of the shown version.
func (n *areaNavigator) ShowBoxes(page int, boxes [][4]float64) {
	at := n.position.current().Position
	at.Place.Page = page
	n.ShowArea(at, areaOf(boxes))
}

func areaOf(boxes [][4]float64) ink.Box {
	if len(boxes) == 0 {
		return ink.Box{}
	}
	b := boxes[0]
	return ink.Box{MinX: b[0], MinY: b[1], MaxX: b[2], MaxY: max(b[3], boxes[len(boxes)-1][3])}
}

// takeRequest returns the box of the last ShowArea, once. It returns false if another page is shown.
func (n *areaNavigator) takeRequest() (box ink.Box, ok bool) {
	box = n.requestedBox
	ok = n.requestedPage == n.position.current().Position
	n.requestedPage = agenda.Position{}
	n.requestedBox = ink.Box{}
	return box, ok
}
