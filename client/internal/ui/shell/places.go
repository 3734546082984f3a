package shell

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// PlaceID names a place. Its address is "/" and the ID.
type PlaceID string

// The places that every user has.
const (
	PlaceHome      PlaceID = "home"
	PlaceMeetings  PlaceID = "meetings"
	PlaceOpinions  PlaceID = "opinions"
	PlaceDocuments PlaceID = "documents"
	PlaceTasks     PlaceID = "tasks"
	PlaceLibrary   PlaceID = "library"
	PlaceNotes     PlaceID = "notes"
	PlaceSearch    PlaceID = "search" // only the sidebar lists it; otherwise home has a button
)

// The places that a role adds.
const (
	PlaceStatistics     PlaceID = "statistics"
	PlaceAdministration PlaceID = "admin"
)

// Place is an entry of the navigation.
type Place struct {
	ID       PlaceID
	Icon     icons.Name
	LabelKey string
	// Count is the number of things that wait for the user there.
	Count int
	// HasAlert marks a place where something is wrong, without a number.
	HasAlert bool
	// Open pushes the place's view. It is nil for home.
	Open func()
}

// PlacedView is a View that belongs to a place, from wherever it was opened. Beside a rail it has no back button.
type PlacedView interface{ Place() PlaceID }

// OpenPlace opens a place over the first view, so that Back leads home; see EnterPlace.
func (s *Shell) OpenPlace(id PlaceID) bool { return s.EnterPlace(id, nil) }

// EnterPlace closes all screens except the first, and calls open to push the view of a place; nil means the place's own function. It
// stops at a form that asks about unsaved input. It reports whether the place is open; it is not if the user has no such place.
func (s *Shell) EnterPlace(id PlaceID, open func()) bool {
	places := s.router.Places()
	at := slices.IndexFunc(places, func(p Place) bool { return p.ID == id })
	if at < 0 {
		return false
	}
	if open == nil {
		open = places[at].Open
	}

	s.Window.Canvas().Unfocus() // not afterwards: a place may focus its field
	defer s.Redraw()
	defer s.startNavigation()()

	for s.stack.Len() > 1 {
		before := s.stack.Len()
		if !s.stack.HandleEscape() {
			s.closeScreen().Close()
		}
		if s.stack.Len() >= before {
			return false
		}
	}

	s.openedPlace = id
	render.CallIfSet(open)
	if len(s.Views()) == 1 {
		s.openedPlace = ""
	}

	return true
}

// Section is a part of a place. Its address is that of the place, "/" and the ID.
type Section struct{ ID, LabelKey string }

// FindPlaces returns the user's places, except the search, in whose name a word starts with the phrase. Accents do not matter.
func (s *Shell) FindPlaces(phrase string) []Place {
	return slices.DeleteFunc(s.router.Places(), func(p Place) bool { return p.ID == PlaceSearch || !isNamed(p.LabelKey, phrase) })
}

// FindSections is like FindPlaces for the sections of the administration.
func (s *Shell) FindSections(user agenda.MeetingsView, phrase string) (out []Section) {
	for _, found := range s.router.AdministrationSections(user) {
		if isNamed(found.LabelKey, phrase) && !slices.ContainsFunc(out, func(other Section) bool { return other.ID == found.ID }) {
			out = append(out, found)
		}
	}

	return out
}

func isNamed(labelKey, phrase string) bool {
	phrase = " " + text.LowerWithoutAccents(strings.TrimSpace(phrase))
	return phrase != " " && strings.Contains(" "+text.LowerWithoutAccents(i18n.T(labelKey)), phrase)
}

// CurrentPlace returns the place that the top view belongs to.
func (s *Shell) CurrentPlace() PlaceID {
	for _, v := range slices.Backward(s.Views()) {
		if placed, ok := v.(PlacedView); ok {
			return placed.Place()
		}
	}
	return cmp.Or(s.openedPlace, PlaceHome)
}

// isAtPlace reports whether the top view is the first one of a place.
func (s *Shell) isAtPlace() bool {
	return len(s.Views()) == 1 || (len(s.Views()) == 2 && s.openedPlace != "")
}

// Header builds the header of the top view. It chooses the form for the window, and adds a back button unless the
// navigation replaces that.
func (s *Shell) Header(h widget.PageHeader) fyne.CanvasObject {
	h.IsCompact = s.IsCompact()
	_, isPlaced := s.TopView().(PlacedView)
	needsBackButton := h.IsCompact || !isPlaced
	if h.OnBack == nil && !s.isAtPlace() && needsBackButton {
		h.OnBack = s.GoBack
	}
	return h.Build(s.Window.Canvas())
}

// ColumnPage lays out a page with a title above a scrolling column, which is at most width wide.
func (s *Shell) ColumnPage(title string, scroll *widget.Scroll, width float32, objects ...fyne.CanvasObject) fyne.CanvasObject {
	header := s.Header(widget.PageHeader{Title: title})
	return widget.NewTopMiddleBottomLayout(header, pane.FillScrollWithColumn(scroll, width, objects...), nil)
}

// IsCompact reports whether the window is too narrow for a rail. The top view is drawn again when this changes.
func (s *Shell) IsCompact() bool { return s.navigationForm() == pane.NavigationBottomBar }

// FitsWidth reports whether the window has at least the given width, which is stated for 100 % scale.
func (s *Shell) FitsWidth(width float32) bool {
	return s.Window.Canvas().Size().Width >= theme.Scaled(width)
}

func (s *Shell) navigationForm() pane.NavigationForm {
	return pane.NavigationFormFor(s.Window.Canvas().Size().Width, s.prefs.Mouse)
}

func (s *Shell) showsNavigation() bool {
	if s.signInStage != device.StageSignedIn || s.fillsWindow() {
		return false
	}
	return !s.IsCompact() || (s.isAtPlace() && s.stack.Depth() == 0)
}

// helpEntryID is that of the navigation's entry for the help, which is no place: it opens over the page that it explains.
const helpEntryID = "help"

func (s *Shell) navigationModel() *pane.NavigationModel {
	if !s.showsNavigation() {
		return nil
	}

	m := &pane.NavigationModel{Form: s.frame.form, Size: s.frame.box.Size()}
	name := s.services.Agenda.CurrentUser().Name
	m.Office, m.Emblem = s.services.Chair.Office()

	if m.Form == pane.NavigationRail {
		name = name[strings.LastIndexByte(name, ' ')+1:] // the given name, by which people are addressed
	}

	m.Account = pane.NavigationEntry{Icon: icons.CircleUser, Label: cmp.Or(name, i18n.T("common.settings"))}
	m.Help = pane.NavigationEntry{ID: helpEntryID, Icon: icons.Info, Label: i18n.T("help.title")}
	for _, p := range s.router.Places() {
		e := pane.NavigationEntry{
			ID:         string(p.ID),
			Icon:       p.Icon,
			Label:      i18n.T(p.LabelKey),
			Count:      p.Count,
			HasAlert:   p.HasAlert,
			IsSelected: p.ID == s.CurrentPlace(),
			IsFrequent: p.ID == PlaceHome || p.ID == PlaceMeetings || p.ID == PlaceTasks,
		}
		if p.ID != PlaceSearch {
			m.Entries = append(m.Entries, e)
		} else if m.Form == pane.NavigationSidebar {
			e.Shortcut = "Ctrl K"
			if fyne.KeyModifierShortcutDefault != fyne.KeyModifierControl {
				e.Shortcut = "Cmd K"
			}
			m.Entries = append([]pane.NavigationEntry{e}, m.Entries...)
		}
	}

	return m
}

func (s *Shell) refreshNavigation() {
	f := s.frame
	if form := s.navigationForm(); form != f.form {
		f.form = form
		s.stack.Invalidate()
	}

	fillsWindow := s.TopView().Placement() == pane.FullWindow
	if f.size.Width != f.drawnWidth && !fillsWindow { // otherwise the next update would rearrange the page
		f.drawnWidth = f.size.Width
		s.stack.Invalidate()
	}

	m := s.navigationModel()
	changed := f.navigation.RebuildIfChanged(themedNavigation{m, s.appliedTheme}, func() fyne.CanvasObject {
		if m == nil {
			return nil
		}

		return pane.NewNavigation(*m, s.Window.Canvas(), func(id string) {
			switch id {
			case "":
				s.router.OpenAccountMenu()
			case helpEntryID:
				s.Go(route.Help{})
			default:
				s.OpenPlace(PlaceID(id))
			}
		})
	})
	if changed {
		f.Layout(f.box.Objects, f.box.Size())
	}
}

type themedNavigation struct {
	model *pane.NavigationModel
	theme theme.Options
}

// frame lays out the pages beside the navigation. The pages come first in the order of the Tab key.
type frame struct {
	pane.FillLayout
	box        *fyne.Container
	navigation *pane.Component
	form       pane.NavigationForm
	size       fyne.Size
	drawnWidth float32
	onResized  func()
}

func newFrame(pages fyne.CanvasObject, onResized func()) *frame {
	f := &frame{navigation: pane.NewSpaceFillingComponent(), onResized: onResized}
	f.box = &fyne.Container{Layout: f, Objects: []fyne.CanvasObject{pages, f.navigation.Object()}}
	return f
}

// Layout implements fyne.Layout.
func (f *frame) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	pages := objects[0]
	bar := objects[1]
	t := f.form.Thickness()
	switch {
	case !bar.Visible():
		render.Fill(pages, size)
	case f.form == pane.NavigationBottomBar:
		render.Place(pages, 0, 0, size.Width, size.Height-t)
		render.Place(bar, 0, size.Height-t, size.Width, t)
	default:
		render.Place(pages, t, 0, size.Width-t, size.Height)
		render.Place(bar, 0, 0, t, size.Height)
	}

	if size != f.size {
		f.size = size
		f.onResized()
	}
}
