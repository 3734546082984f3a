package deskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// emblemButton returns the button that opens the page for the office's emblem. It is hidden if there is no such page.
func (s *Screen) emblemButton() fyne.CanvasObject {
	button := widget.NewButton(i18n.T("emblem.title"), widget.ButtonTinted, func() { s.callbacks.OpenEmblem(s.host) }).WithIcon(icons.Tv)
	if s.callbacks.OpenEmblem == nil {
		button.Hide()
	}
	return button
}
