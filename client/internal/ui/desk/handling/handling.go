// Package handling has the pages for confidential documents: a document's rules, the devices that received it, the
// removed ones, the register of state secrets, and the independent LAN mode. [Pages] opens them.
package handling

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// Pages opens the pages on a host. Use it only on the main goroutine.
type Pages struct {
	Host *pane.Host
}

func help(key string, values ...any) fyne.CanvasObject {
	return widget.NewText(i18n.T(key, values...), widget.StyleSecondary)
}
