package homescreen

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// newDayLabel shows a weekday above the day of the month, for CardData.Leading. All labels have the same width.
func newDayLabel(day time.Time) fyne.CanvasObject {
	weekday := i18n.FormatWeekday(day)
	style := widget.StyleSmall.Colored(theme.SecondaryTextColor).Centered()
	width := float32(0)
	for i := range 7 {
		width = max(width, style.Measure(i18n.FormatWeekday(day.AddDate(0, 0, i))).Width+2)
	}
	lines := widget.Column(0, widget.NewText(weekday, style), widget.NewText(day.Format("02"), widget.StyleHeading.Centered()))
	return container.NewGridWrap(fyne.NewSize(width, widget.HeightFor(lines, width)), lines)
}
