package pane

import (
	"strconv"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// NavigationItem is the button of a NavigationEntry.
type NavigationItem struct {
	widget.Pressable
	entry NavigationEntry
	form  NavigationForm
	label *widget.Text
}

// Lengths at 100 % scale.
const countSize, sidebarIndent = 24, 46

func newItem(e NavigationEntry, form NavigationForm, onPress func()) *NavigationItem {
	i := &NavigationItem{entry: e, form: form}
	style := widget.StyleSmall.Centered()
	if form == NavigationSidebar {
		style = widget.StyleBody
	}

	_, style.Color = i.colors()
	style.Bold = e.IsSelected
	i.label = widget.NewText(e.Label, style)
	i.OnPress = onPress
	i.ExtendBaseWidget(i)

	return i
}

// Selected reports whether the entry's place is shown.
func (i *NavigationItem) Selected() bool { return i.entry.IsSelected }

// Label returns the name of the place.
func (i *NavigationItem) Label() string { return i.entry.Label }

func (i *NavigationItem) colors() (fill, text fyne.ThemeColorName) {
	switch {
	case i.form == NavigationBottomBar && i.Selected():
		return theme.AccentBackground, theme.AccentColor
	case i.form == NavigationBottomBar:
		return "", theme.Foreground
	case i.Selected():
		return theme.PageBackground, theme.NavigationBackground
	}

	return "", theme.TextOnNavigation
}

// HeightFor implements widget.HeightForWidthProvider. It measures the label in bold, so that selecting moves nothing.
func (i *NavigationItem) HeightFor(width float32) float32 {
	style := i.label.Style()
	style.Bold = true

	bold := widget.NewText(i.entry.Label, style)
	switch i.form {
	case NavigationBottomBar:
		return theme.Scaled(bottomBarHeight-8) - 1
	case NavigationSidebar:
		return max(theme.ScaledControl(51), bold.HeightFor(width-theme.Scaled(sidebarIndent))+theme.Scaled(8))
	}

	return bold.HeightFor(width) + theme.Scaled(theme.IconSize+21)
}

// CreateRenderer implements fyne.Widget.
func (i *NavigationItem) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	icon := render.NewIconRaster()
	circle := render.NewRect()
	count := &canvas.Text{}

	layout := func(size fyne.Size) {
		background.Resize(size)
		side := theme.Scaled(theme.IconSize)
		countSide := theme.Scaled(countSize)

		countAt := fyne.NewPos(size.Width/2+side/2, theme.Scaled(3))
		if indent := theme.Scaled(sidebarIndent); i.form == NavigationSidebar {
			h := i.label.HeightFor(size.Width - indent)
			render.Place(icon, (indent-side)/2, (size.Height-side)/2, side, side)
			render.Place(i.label, indent, (size.Height-h)/2, size.Width-indent, h)
			countAt = fyne.NewPos(size.Width-1.4*countSide, (size.Height-countSide)/2)
		} else {
			h := i.label.HeightFor(size.Width)
			top := (size.Height - side - h) / 2
			render.Place(icon, (size.Width-side)/2, top, side, side)
			render.Place(i.label, 0, top+side+theme.Scaled(3), size.Width, h)
		}

		render.Place(circle, countAt.X, countAt.Y, countSide, countSide)
		render.Place(count, countAt.X, countAt.Y, countSide, countSide)
		if w := count.MinSize().Width; i.entry.Shortcut != "" {
			i.label.Resize(i.label.Size().SubtractWidthHeight(w+countSide/2, 0))
			render.Place(count, size.Width-w-countSide/2, countAt.Y, w, countSide)
		}
	}

	refresh := func() {
		fill, ink := i.colors()
		var focusRing fyne.ThemeColorName
		if i.HasFocus {
			focusRing = map[bool]fyne.ThemeColorName{true: theme.AccentColor, false: theme.CountBackground}[i.form == NavigationBottomBar]
		}

		render.StyleRect(background, fill, focusRing, 3, 10)
		render.StyleRect(circle, theme.CountBackground, "", 0, countSize/2)
		icon.Set(i.entry.Icon, ink)
		style := widget.Style{Size: theme.SmallTextSize, Bold: true, Color: theme.NavigationBackground}

		mark := strconv.Itoa(min(i.entry.Count, 99))
		if i.entry.HasAlert {
			mark = "!"
		}

		widget.SetCanvasText(count, mark, style.Centered())
		circle.Hidden = mark == "0"
		count.Hidden = mark == "0" && i.entry.Shortcut == ""

		if i.entry.Shortcut != "" {
			widget.SetCanvasText(count, i.entry.Shortcut, widget.Style{Size: theme.SmallTextSize, Color: ink})
		}
	}

	minSize := func() fyne.Size { return fyne.NewSize(theme.ControlSize(), i.HeightFor(i.Size().Width)) }
	return render.NewRenderer(i, layout, minSize, refresh, background, icon.Raster, i.label, circle, count)
}
