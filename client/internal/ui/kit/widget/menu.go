package widget

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
)

// MenuItem is one action of a menu.
type MenuItem struct {
	Icon  icons.Name
	Label string
	// Run is called after the menu has closed.
	Run func()
}

// ShowMenu shows actions as a list: at the pointer after a click with a mouse, and otherwise in a sheet.
func ShowMenu(c fyne.Canvas, items ...MenuItem) {
	if theme.HasMouseDensity() && time.Since(lastTap.time).Abs() < DoubleTapGuardDelay {
		ShowContextMenu(c, lastTap.at, items...)
		return
	}
	ShowMenuBelow(c, nil, items...)
}

// ShowContextMenu shows actions in a list with a corner at a position of the canvas. It does nothing without items. The
// arrow keys move through the list.
func ShowContextMenu(c fyne.Canvas, at fyne.Position, items ...MenuItem) {
	if len(items) == 0 {
		return
	}

	const width = 360
	rows := Column(0)
	menu := NewDialog(NewScroll(rows), width)
	menu.isSheet = true
	menu.corner = &at

	for _, item := range items {
		rows.Add(menu.newMenuRow(item))
	}

	menu.ShowOn(c)
}

func (s *Dialog) newMenuRow(item MenuItem) *Card {
	return NewCard(CardData{Badge: Badge{Icon: item.Icon}, Title: item.Label, Compact: true}, func() {
		s.Hide()
		item.Run()
	})
}

// ShowMenuBelow is like ShowMenu, with other controls above the list. It returns the sheet.
func ShowMenuBelow(c fyne.Canvas, top []fyne.CanvasObject, items ...MenuItem) *Dialog {
	rows := Column(0, top...)
	sheet := NewSheet(rows)
	for _, item := range items {
		rows.Add(sheet.newMenuRow(item))
		rows.Add(Divider())
	}

	rows.Add(NewButton(i18n.T("common.close"), ButtonPlain, sheet.Hide))
	sheet.ShowOn(c)
	return sheet
}

// NewSheet returns a dialog that is at the bottom edge of a phone and in the middle of a wider canvas. Its content scrolls.
func NewSheet(content fyne.CanvasObject) *Dialog {
	sheet := NewDialog(NewScroll(content), 460)
	sheet.isSheet = true
	return sheet
}
