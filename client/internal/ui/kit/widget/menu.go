package widget

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
)

// MenuItem is one action of a menu.
type MenuItem struct {
	Icon  icons.Name
	Label string
	// Run is called after the menu has closed.
	Run func()
}

// ShowMenu shows actions as a list in a sheet.
func ShowMenu(c fyne.Canvas, items ...MenuItem) { ShowMenuBelow(c, nil, items...) }

// ShowMenuBelow is like ShowMenu, with other controls above the list. It returns the sheet.
func ShowMenuBelow(c fyne.Canvas, top []fyne.CanvasObject, items ...MenuItem) *Dialog {
	rows := Column(0, top...)
	sheet := NewSheet(rows)
	for _, item := range items {
		rows.Add(NewCard(CardData{Badge: Badge{Icon: item.Icon}, Title: item.Label, Compact: true}, func() {
			sheet.Hide()
			item.Run()
		}))
		rows.Add(Divider())
	}
	rows.Add(NewButton(i18n.T("common.close"), ButtonPlain, sheet.Hide).IgnoringSecondTap())
	sheet.ShowOn(c)
	return sheet
}

// NewSheet returns a dialog that is at the bottom edge of a phone and in the middle of a wider canvas. Its content scrolls.
func NewSheet(content fyne.CanvasObject) *Dialog {
	sheet := NewDialog(NewScroll(content), 460)
	sheet.isSheet = true
	return sheet
}

// IsSheet reports whether NewSheet created the dialog.
func (s *Dialog) IsSheet() bool { return s.isSheet }
