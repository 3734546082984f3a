package widget

import "fyne.io/fyne/v2"

// Composite widgets list their focusable children with Parts, so that a screen can scroll the focused one into view.

// Parts returns the back button and the trailing controls.
func (b *TopBar) Parts() []fyne.CanvasObject {
	if b.back == nil {
		return b.trailingObjects
	}
	return append([]fyne.CanvasObject{b.back}, b.trailingObjects...)
}

// Parts returns the panel's content.
func (p *Panel) Parts() []fyne.CanvasObject { return []fyne.CanvasObject{p.content} }

// Parts returns the banner's button, if any.
func (b *Banner) Parts() []fyne.CanvasObject {
	if b.action == nil {
		return nil
	}
	return []fyne.CanvasObject{b.action}
}
