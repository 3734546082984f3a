package widget

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
)

// NewDayLabel shows a weekday above the day of the month, for CardData.Leading. All labels have the same width.
func NewDayLabel(day time.Time) fyne.CanvasObject {
	weekday, style, width := i18n.FormatWeekday(day), StyleSmall.Colored(theme.SecondaryTextColor).Centered(), float32(0)
	for i := range 7 {
		width = max(width, style.Measure(i18n.FormatWeekday(day.AddDate(0, 0, i))).Width+2)
	}
	lines := Column(0, NewText(weekday, style), NewText(day.Format("02"), StyleHeading.Centered()))
	return container.NewGridWrap(fyne.NewSize(width, HeightFor(lines, width)), lines)
}
