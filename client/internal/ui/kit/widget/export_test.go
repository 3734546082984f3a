package widget

import "fyne.io/fyne/v2"

// StartWithoutAnimation marks list as scrolling. Fyne's test driver would finish an animation at once.
func StartWithoutAnimation(list fyne.CanvasObject, origin fyne.Position, size fyne.Size) (isStopped func() bool) {
	s := &inertialScroll{list: list, origin: origin, size: size}
	activeInertialScroll.Store(s)
	return s.stopped.Load
}
