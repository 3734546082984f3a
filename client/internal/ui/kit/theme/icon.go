package theme

import (
	"bytes"
	"fmt"
	"image/color"

	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"

	"phonghop/assets/icons"
)

// Icon returns an icon resource in a theme colour, for Fyne's own widgets; this project's widgets use DrawIcon. The
// colour is resolved at draw time, so the resource stays correct after a theme change. An unknown icon draws nothing.
func Icon(name icons.Name, c fyne.ThemeColorName) fyne.Resource {
	return iconResource{name: name, color: c}
}

type iconResource struct {
	name  icons.Name
	color fyne.ThemeColorName
}

// Name returns a resource name that includes the colour and the scale. Fyne caches rendered icons by name, so each
// colour and scale needs a different name.
func (r iconResource) Name() string {
	return fmt.Sprintf("%s-%s-%g.svg", r.name, colorToHex(Color(r.color)), Scale())
}

// Content returns the icon as SVG. The SVG uses only straight lines, because Fyne draws some arcs incorrectly. Content
// scales the stroke width, because Fyne scales only the coordinates of a path.
func (r iconResource) Content() []byte {
	var b bytes.Buffer
	fmt.Fprintf(
		&b,
		`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %g %g" fill="none" stroke="%s" stroke-width="%g" stroke-linecap="round" stroke-linejoin="round">`,
		icons.GridSize,
		icons.GridSize,
		colorToHex(Color(r.color)),
		icons.StrokeWidth*Scale(),
	)

	for _, stroke := range icons.Strokes(r.name) {
		b.WriteString(`<path d="`)
		for i, p := range stroke {
			fmt.Fprintf(&b, "%s%.2f %.2f", [2]string{"M", "L"}[min(i, 1)], p.X, p.Y)
		}
		b.WriteString(`"/>`)
	}

	b.WriteString("</svg>")
	return b.Bytes()
}

func colorToHex(c color.Color) string {
	n, _ := color.NRGBAModel.Convert(c).(color.NRGBA)
	return fmt.Sprintf("#%02x%02x%02x", n.R, n.G, n.B)
}

// fyneIcons maps the icons that Fyne draws itself (in fields, menus and dialogs) to ours.
var fyneIcons = map[fyne.ThemeIconName]icons.Name{
	fynetheme.IconNameCancel:        icons.X,
	fynetheme.IconNameConfirm:       icons.Check,
	fynetheme.IconNameDelete:        icons.Trash2,
	fynetheme.IconNameSearch:        icons.Search,
	fynetheme.IconNameMenuExpand:    icons.ChevronRight,
	fynetheme.IconNameArrowDropDown: icons.ChevronDown,
	fynetheme.IconNameArrowDropUp:   icons.ChevronUp,
	fynetheme.IconNameNavigateBack:  icons.ChevronLeft,
	fynetheme.IconNameNavigateNext:  icons.ChevronRight,
	fynetheme.IconNameMoveDown:      icons.ArrowDown,
	fynetheme.IconNameMoveUp:        icons.ArrowUp,
	fynetheme.IconNameVisibility:    icons.Eye,
	fynetheme.IconNameVisibilityOff: icons.EyeOff,
	fynetheme.IconNameContentAdd:    icons.Plus,
	fynetheme.IconNameContentRemove: icons.Minus,
	fynetheme.IconNameContentUndo:   icons.Undo2,
	fynetheme.IconNameContentRedo:   icons.Redo2,
	fynetheme.IconNameContentCopy:   icons.Copy,
	fynetheme.IconNameContentClear:  icons.X,
	fynetheme.IconNameInfo:          icons.Info,
	fynetheme.IconNameWarning:       icons.TriangleAlert,
	fynetheme.IconNameError:         icons.TriangleAlert,
	fynetheme.IconNameSettings:      icons.Settings,
	fynetheme.IconNameAccount:       icons.User,
	fynetheme.IconNameCalendar:      icons.Calendar,
	fynetheme.IconNameFolderOpen:    icons.FolderOpen,
	fynetheme.IconNameUpload:        icons.Upload,
	fynetheme.IconNameDownload:      icons.Download,
	fynetheme.IconNameViewRefresh:   icons.RefreshCw,
	fynetheme.IconNameViewZoomIn:    icons.ZoomIn,
	fynetheme.IconNameViewZoomOut:   icons.ZoomOut,
}

// Icon implements fyne.Theme. Unmapped icons keep Fyne's default.
func (t *Theme) Icon(name fyne.ThemeIconName) fyne.Resource {
	if ours, ok := fyneIcons[name]; ok {
		return Icon(ours, Foreground)
	}
	return fynetheme.DefaultTheme().Icon(name)
}
