package widget

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// PageHeader describes the top of a page. Only Title is required.
type PageHeader struct {
	Title, Subtitle string
	// Context is a line above the title that says where the page is. Chip follows the title, and may be nil.
	Context string
	Chip    *Chip
	// OnBack adds a back button.
	OnBack func()
	// Actions are at the top right, the filled button last. In a compact header they are below the title.
	Actions []fyne.CanvasObject
	// Menu holds the rare and the destructive actions.
	Menu []MenuItem
	// Tabs, SelectedTab and OnTab are the arguments of NewTabs.
	Tabs        []string
	SelectedTab int
	OnTab       func(int)
	// OneLineTitle clamps the title to one line, so that the tabs do not move when the actions change their width.
	OneLineTitle bool
	// IsCompact selects the form for a phone.
	IsCompact bool
}

// minWidthForTitleBesideButtons is at 100 % scale. Only a phone with large text is narrower.
const minWidthForTitleBesideButtons = 260

// Build returns the header. Its menu opens on c, which may be nil if that is not known yet. A title of more than two
// lines is clamped, and the menu shows it whole.
func (h PageHeader) Build(c fyne.Canvas) fyne.CanvasObject {
	var header *Panel
	style := StyleTitle
	padX := float32(24)

	padY := float32(10)
	if h.IsCompact {
		style = StyleCardTitle
		padX = 16
		padY = 4
	}

	style.MaxLines = 2
	if h.OneLineTitle {
		style.MaxLines = 1
	}

	length := utf8.RuneCountInString(h.Title)
	if length > maxWholeTitle {
		style.Size = theme.CardTitleTextSize
		if h.IsCompact {
			style.Size = theme.BodyTextSize
		}
	}

	if length > maxWholeTitle*style.MaxLines/2 {
		h.Menu = append(slices.Clip(h.Menu), MenuItem{
			Icon:  icons.Info,
			Label: i18n.T("common.whole_title"),
			Run:   func() { ShowWholeText(header, h.Title) },
		})
	}

	titles := Column(0, NewText(h.Title, style), NewText(h.Subtitle, StyleSecondary))
	if h.Chip != nil {
		titles.Objects[0] = Row(theme.Gap, -1, titles.Objects[0], h.Chip)
	}

	if h.Context != "" {
		context := StyleSecondary
		context.MaxLines = 1
		titles.Objects = slices.Insert(titles.Objects, 0, fyne.CanvasObject(NewText(h.Context, context)))
	}

	row := []fyne.CanvasObject{container.New(headerTitleLayout{}, titles)}
	titleAt := 0
	if h.OnBack != nil {
		back := NewIconButton(icons.ChevronLeft, i18n.T("common.back"), h.OnBack).WithoutLabel()
		row = slices.Insert(row, 0, fyne.CanvasObject(back))
		titleAt = 1
		padX -= 12
	}

	if !h.IsCompact {
		row = append(row, h.Actions...)
	}

	if len(h.Menu) > 0 {
		row = append(row, NewIconButton(icons.Ellipsis, i18n.T("common.more_actions"), func() {
			if c := cmp.Or(c, fyne.CurrentApp().Driver().CanvasForObject(header)); c != nil {
				ShowMenu(c, h.Menu...)
			}
		}).WithoutLabel())
	}

	top := Row(padY, titleAt, row...)
	if len(row) > 1 && c != nil && c.Size().Width < theme.Scaled(minWidthForTitleBesideButtons) {
		row[titleAt] = Column(0)
		padX = 4
		top = Column(0, Row(0, titleAt, row...), WithPadding(padX, 0, titles))
	}

	rows := []fyne.CanvasObject{WithPadding(padX, padY, top)}
	if h.IsCompact && len(h.Actions) > 0 {
		rows = append(rows, WithPadding(16, 6, NewWrappingRow(8, h.Actions...)))
	}
	if len(h.Tabs) > 0 {
		rows = append(rows, WithPadding(padY, 0, newTabRow(h.Tabs, h.SelectedTab, h.OnTab)))
	}

	rows = append(rows, Divider())
	header = NewBar(Column(0, rows...))
	return header
}

// headerTitleLayout makes a title at least as high as a button, so that a header keeps its height when a button goes.
type headerTitleLayout struct{}

func (headerTitleLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	return max(HeightFor(objects[0], width), theme.ControlSize())
}

func (headerTitleLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return objects[0].MinSize().Max(fyne.NewSize(minTextWidthBesideChips, theme.ControlSize()))
}

func (headerTitleLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	h := HeightFor(objects[0], size.Width)
	render.Place(objects[0], 0, (size.Height-h)/2, size.Width, h)
}
