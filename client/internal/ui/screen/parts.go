package screen

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Column widths at 100 % scale.
const (
	formWidth    = 420
	listWidth    = 760
	sideWidth    = 360
	minWideWidth = 960 // from this width, a sidebar is shown beside the list
)

// setScrollContent replaces the content of a scroll container and keeps its offset.
func setScrollContent(s *widget.Scroll, content fyne.CanvasObject) {
	at := s.Offset
	s.SetColumn(content)
	s.Offset = at
	s.Refresh()
}

// scrollBody fills s with a padded column of limited width, the standard body of a screen, and returns s.
func scrollBody(s *widget.Scroll, width float32, objects ...fyne.CanvasObject) *widget.Scroll {
	setScrollContent(s, widget.MaxWidth(width, widget.Inset(16, 20, widget.Column(theme.Gap, objects...))))
	return s
}

func newScroll() *widget.Scroll { return widget.NewScroll(widget.Column(0)) }

// joinWithDots joins the non-empty parts with " · ".
func joinWithDots(parts ...string) string {
	full := parts[:0:0]
	for _, p := range parts {
		if p != "" {
			full = append(full, p)
		}
	}
	return strings.Join(full, " · ")
}

// initials returns the first letters of the last two words of a name, which distinguish Vietnamese names best.
func initials(name string) string {
	parts := strings.Fields(name)
	if len(parts) > 2 {
		parts = parts[len(parts)-2:]
	}
	out := ""
	for _, p := range parts {
		for _, r := range p {
			out += string(r)
			break
		}
	}
	return strings.ToUpper(out)
}

// userButton returns the button that shows the user's name and opens the settings.
func (s *Shell) userButton() fyne.CanvasObject {
	return widget.NewIconButton(icons.User, s.actions.Meetings().Me.Name, func() { s.push(newSettingsPage(s)) }).WithLabelBeside()
}

// languageButton returns the button that switches to the other language and is labelled in that language.
func (s *Shell) languageButton() fyne.CanvasObject {
	return widget.NewIconButton(icons.Languages, i18n.T("language.switch"), func() {
		p := s.prefs
		if i18n.Current() == i18n.English {
			p.Language = i18n.Vietnamese
		} else {
			p.Language = i18n.English
		}
		s.setPreferences(p)
	}).WithLabelBeside()
}

func (s *Shell) settingsButton() fyne.CanvasObject {
	return widget.NewIconButton(icons.Settings, i18n.T("common.settings"), func() { s.push(newSettingsPage(s)) }).WithLabelBeside()
}

// bannerStack stacks banners for the bottom edge of the scroll area, where they can appear without moving any button.
// It returns nil if there are none.
func bannerStack(banners []fyne.CanvasObject) fyne.CanvasObject {
	if len(banners) == 0 {
		return nil
	}
	return widget.Inset(16, 8, widget.Column(8, banners...))
}

// statusBanners returns banners for connection problems, a server restore and storage failures. The result is empty if
// all is well.
func (s *Shell) statusBanners(st agenda.Status) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	switch st.Link {
	case session.Offline:
		if s.window.Canvas().Size().Width < theme.Scaled(phoneWidthThreshold) {
			out = append(out, offlineLine(st.Pending))
			break
		}
		text := i18n.T("state.offline_reading")
		if st.Pending > 0 {
			text += " " + i18n.N("state.pending", st.Pending)
		}
		out = append(out, widget.NewBanner(widget.BannerOffline, text, "", nil))
	case session.Ended:
		out = append(out, s.endedBanner(st.WhyCode))
	}
	if st.Restored > 0 || st.Lacks != "" {
		text := []string{i18n.T("restored.server")}
		if st.Restored > 0 {
			text = append(text, i18n.N("restored.notes", st.Restored))
		}
		if st.Lacks != "" {
			text = append(text, i18n.T("restored.lacks", st.Lacks))
		}
		if st.More > 0 {
			text = append(text, i18n.N("restored.more", st.More))
		}
		out = append(out, widget.NewBanner(widget.BannerNotice, strings.Join(text, " "), i18n.T("restored.understood"), s.actions.DismissRestoreReport))
	}
	if st.Unkept {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("state.unkept"), "", nil))
	}
	return out
}

// offlineLine returns a one-line offline indicator, which saves space on a phone.
func offlineLine(pending int) fyne.CanvasObject {
	text := i18n.T("state.offline_line")
	if pending > 0 {
		text = i18n.T("state.offline_waits", pending)
	}
	return widget.Row(8, 1, widget.NewIcon(icons.CloudOff, theme.Secondary, 20), widget.NewText(text, widget.StyleSecondary))
}

// endedBanner explains why the session has ended. After a server key change it does not offer sign-in, so that the
// user never sends a PIN to an untrusted server; it leads to the room list instead.
func (s *Shell) endedBanner(why string) fyne.CanvasObject {
	if session.IsVersionMismatch(why) { // signing in again would not help, and could lose pending commands
		return widget.NewBanner(widget.BannerError, i18n.Refusal(why), i18n.T("common.retry"), s.actions.Wake)
	}
	if why != session.CodeKeyChanged {
		return widget.NewBanner(widget.BannerError, i18n.Refusal(why), i18n.T("signin.title"), s.actions.SignOut)
	}
	leave := s.leaveRoomAction()
	if leave == nil {
		return widget.NewBanner(widget.BannerError, i18n.Refusal(why), "", nil)
	}
	return widget.NewBanner(widget.BannerError, i18n.Refusal(why), i18n.T("join.other_room"), leave)
}

// tinyWidthThreshold is the width at 100 % scale below which a line fits only about one word, as on a phone at 200 %.
const tinyWidthThreshold = 240

func (s *Shell) isTinyWidth() bool {
	return s.window.Canvas().Size().Width < theme.Scaled(tinyWidthThreshold)
}

// connectionChip returns a chip with the connection state, or nil while connected.
func connectionChip(st agenda.Status) fyne.CanvasObject {
	switch st.Link {
	case session.Offline, session.Ended:
		return widget.NewChip(i18n.T("state.offline_short"), widget.ChipOffline)
	case session.Connecting:
		return widget.NewChip(i18n.T("state.connecting"), widget.ChipNeutral)
	}
	return nil
}

// fillLayout gives every object the full size. Its minimum size fits a small phone, because all content wraps and
// scrolls.
type fillLayout struct{}

func (fillLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(280, 200) }

func (fillLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		o.Move(fyne.NewPos(0, 0))
		o.Resize(size)
	}
}

// responsive is a widget that rebuilds its content when its width crosses the wide/narrow breakpoint.
type responsive struct {
	fynewidget.BaseWidget
	build  func(wide bool) fyne.CanvasObject
	holder *fyne.Container
	wide   bool
}

func newResponsive(build func(wide bool) fyne.CanvasObject) *responsive {
	a := &responsive{build: build, holder: container.NewStack()}
	a.ExtendBaseWidget(a)
	return a
}

// Resize implements fyne.CanvasObject.
func (a *responsive) Resize(size fyne.Size) {
	wide := size.Width >= theme.Scaled(minWideWidth)
	if len(a.holder.Objects) == 0 || wide != a.wide {
		a.wide = wide
		a.holder.Objects = []fyne.CanvasObject{a.build(wide)}
		a.holder.Refresh()
	}
	a.BaseWidget.Resize(size)
}

// MinSize implements fyne.CanvasObject. The minimum is fixed; the widget fills the space it is given.
func (a *responsive) MinSize() fyne.Size { return fyne.NewSize(280, 120) }

// CreateRenderer implements fyne.Widget.
func (a *responsive) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(a.holder)
}

// handedRow builds a toolbar row with the page buttons on the side of the user's dominant hand.
func handedRow(turn fyne.CanvasObject, tools ...fyne.CanvasObject) fyne.CanvasObject {
	if theme.LeftHanded() {
		return widget.Row(4, 1, append([]fyne.CanvasObject{turn, widget.Column(0)}, tools...)...)
	}
	return widget.Row(4, len(tools), append(append([]fyne.CanvasObject{}, tools...), widget.Column(0), turn)...)
}

// withSidebar places a fixed-width sidebar to the right of main, or to the left in left-handed mode.
func withSidebar(main, side fyne.CanvasObject, width float32) fyne.CanvasObject {
	return container.New(&sidebarLayout{width}, main, side)
}

type sidebarLayout struct{ width float32 }

func (l *sidebarLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(280, 120) }

func (l *sidebarLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	w := min(theme.Scaled(l.width), size.Width/2)
	main, side := float32(0), size.Width-w
	if theme.LeftHanded() {
		main, side = w, 0
	}
	objects[0].Move(fyne.NewPos(main, 0))
	objects[0].Resize(fyne.NewSize(size.Width-w, size.Height))
	objects[1].Move(fyne.NewPos(side, 0))
	objects[1].Resize(fyne.NewSize(w, size.Height))
}

// newFirstFit returns a container that shows the first object that fits its width, or else the last. Pass the objects
// from widest to narrowest. They are measured once, so rebuild the container if their sizes change.
func newFirstFit(objects ...fyne.CanvasObject) fyne.CanvasObject {
	return container.New(&firstFitLayout{}, objects...)
}

type firstFitLayout struct{ sizes []fyne.Size }

func (l *firstFitLayout) measure(objects []fyne.CanvasObject) []fyne.Size {
	if len(l.sizes) != len(objects) {
		l.sizes = l.sizes[:0]
		for _, o := range objects {
			l.sizes = append(l.sizes, o.MinSize())
		}
	}
	return l.sizes
}

func (l *firstFitLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	var m fyne.Size
	for _, least := range l.measure(objects) {
		m = fyne.NewSize(least.Width, max(m.Height, least.Height))
	}
	return m
}

func (l *firstFitLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	show := firstFitting(l.measure(objects), size.Width)
	for i, o := range objects {
		if i != show {
			o.Hide()
		}
	}
	objects[show].Show()
	objects[show].Resize(size)
}

// minSizes returns the minimum size of each object.
func minSizes(objects []fyne.CanvasObject) []fyne.Size { return (&firstFitLayout{}).measure(objects) }

// firstFitting returns the index of the first size that fits width, or the last index if none does.
func firstFitting(sizes []fyne.Size, width float32) int {
	for i, least := range sizes {
		if least.Width <= width {
			return i
		}
	}
	return len(sizes) - 1
}

// truncate shortens text to at most limit runes, ending with an ellipsis. It cuts at a word boundary where possible.
func truncate(text string, limit int) string {
	letters := []rune(text)
	if len(letters) <= limit {
		return text
	}
	cut := string(letters[:limit-1])
	if i := strings.LastIndexByte(cut, ' '); i > len(cut)/2 {
		cut = cut[:i]
	}
	return cut + "…"
}
