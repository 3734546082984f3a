package settingsscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/account/guideview"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// helpPage lists the user guides, quick tips for each role and the keyboard shortcuts.
type helpPage struct {
	pane.BaseView
	shell.Env
	scroll *widget.Scroll
}

var _ = shell.Handle(openHelp)

// openHelp shows the help, unless it is already shown.
func openHelp(env shell.Env, _ route.Help) {
	if env.Shell.Options.ShowProjectorView || env.Agenda.CurrentUser().IsProjector {
		return
	}

	switch env.Shell.TopView().(type) {
	case *helpPage, *guidePage:
		return
	}
	env.Shell.Push(&helpPage{Env: env, scroll: pane.NewScroll()})
}

// helpTranslationKeysByRole maps each role to the translation keys of its help text.
var helpTranslationKeysByRole = map[string][]string{
	"role.delegate": {
		"help.delegate_follow", "help.delegate_apart", "help.delegate_search", "help.delegate_offline",
		"help.delegate_answer", "help.delegate_new", "help.delegate_comfort",
	},
	"role.presenter": {"help.presenter_ask", "help.presenter_turn", "help.presenter_present"},
	"role.chair":     {"help.chair_next", "help.chair_give", "help.chair_back"},
	"role.secretary": {
		"help.secretary_drop", "help.secretary_publish", "help.secretary_answers", "help.secretary_stand_in",
		"help.secretary_lists", "help.secretary_pin", "help.secretary_pins",
	},
	"role.projector": {"help.projector_start", "help.projector_alone"},
}

// keyboardShortcutHelpRows lists the keyboard shortcuts with the translation keys of their descriptions. Do not put a
// space after an arrow character. Fyne would draw the space in the arrow's font, and in the browser that font has no
// space character.
var keyboardShortcutHelpRows = [][2]string{
	{"←/→", "help.key_turn"},
	{"PgUp PgDn", "help.key_leaf"},
	{"↑/↓", "help.key_move"},
	{"Home End", "help.key_ends"},
	{"+ - 0", "help.key_zoom"},
	{"W", "help.key_fit"},
	{"Ctrl+F /", "help.key_search"},
	{"F3", "help.key_hit"},
	{"Alt+←/→", "help.key_back"},
	{"B", "help.key_bookmark"},
	{"T", "help.key_text"},
	{"G", "help.key_pages"},
	{"Esc", "help.key_escape"},
	{"F1 ?", "help.key_help"},
}

func (v *helpPage) Model() any { return v.roles() }

// roles returns the user's roles across all meetings, starting with the roles that everybody has.
func (v *helpPage) roles() []string {
	out := []string{"role.delegate", "role.presenter"}
	if v.Shell.Stage() != device.StageSignedIn {
		return out[:1]
	}

	m := v.Agenda.Meetings()
	has := func(f meeting.Role) bool {
		return slices.ContainsFunc(slices.Concat(m.Running, m.Upcoming, m.Past), func(r agenda.MeetingRow) bool {
			return slices.Contains(r.Roles, f)
		})
	}
	if has(meeting.Chair) {
		out = append(out, "role.chair")
	}
	if m.Me.IsAdmin || m.Me.Roles != "" || has(meeting.Secretary) {
		out = append(out, "role.secretary", "role.projector")
	}

	return out
}

func (v *helpPage) Title() string { return i18n.T("help.inside") }

func (v *helpPage) Draw() fyne.CanvasObject {
	top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
	return widget.NewTopMiddleBottomLayout(top, pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		sections := append(v.guideSection(), v.roleSections()...)
		if wide {
			shortcuts := widget.Column(theme.Gap, v.shortcutSection()...)
			keys := widget.NewScroll(widget.WithPadding(16, 20, shortcuts))
			return pane.WithSidebar(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, sections...), keys, 440)
		}
		return pane.FillScrollWithColumn(v.scroll, pane.ListWidth, append(sections, v.shortcutSection()...)...)
	}), nil)
}

// guideSection lists all guides, starting with those for the user's roles.
func (v *helpPage) guideSection() []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.NewText(i18n.T("help.guides"), widget.StyleHeading)}
	if i18n.CurrentLanguage() != i18n.Vietnamese {
		out = append(out, widget.NewText(i18n.T("help.guides_language"), widget.StyleBody))
	}

	var first []string
	roles := v.roles()
	if slices.Contains(roles, "role.chair") {
		first = append(first, guide.ChairGuideFile)
	}
	if slices.Contains(roles, "role.secretary") {
		first = append(first, guide.DeskGuideFile)
	}

	for _, g := range guide.All(append(first, guide.DelegateGuideFile, guide.SignIn)...) {
		card := widget.NewCard(
			widget.CardData{Badge: widget.Badge{Icon: icons.BookOpen}, Title: g.Title, ShowChevron: true},
			func() { openGuide(v.Env, guide.Link{File: g.File}) },
		)
		card.OnFocus(func() { v.scroll.ScrollIntoView(card) })
		out = append(out, card)
	}

	return out
}

func (v *helpPage) roleSections() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, role := range v.roles() {
		heading := widget.NewText(i18n.T(role), widget.StyleHeading)
		out = append(out, widget.WithPadding(0, 4, heading))
		for _, line := range helpTranslationKeysByRole[role] {
			out = append(out, widget.Row(
				10,
				1,
				widget.NewIcon(icons.Check, theme.AccentColor, 24),
				widget.NewText(i18n.T(line), widget.StyleBody),
			))
		}
	}

	return out
}

func (v *helpPage) shortcutSection() []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.NewText(i18n.T("help.keys"), widget.StyleHeading)}
	for _, k := range keyboardShortcutHelpRows {
		key := widget.NewChip(k[0], widget.ChipNeutral)
		action := widget.NewText(i18n.T(k[1]), widget.StyleSecondary)
		out = append(out, widget.Row(12, 1, key, action))
	}
	return out
}

// guidePage shows one user guide. It reuses the guide's widgets across redraws, so that the scroll position is
// unchanged when the user goes back to the guide.
type guidePage struct {
	pane.BaseView
	shell.Env
	view *guideview.View
}

func openGuide(env shell.Env, link guide.Link) {
	view := guideview.New(link, func(link guide.Link) { openGuide(env, link) })
	env.Shell.Push(&guidePage{Env: env, view: view})
	view.LoadPictures(env.Shell.ScreenHost())
}

func (v *guidePage) Model() any { return nil }

func (v *guidePage) Title() string { return i18n.T("help.inside") }

func (v *guidePage) TypedKey(e *fyne.KeyEvent) { v.view.HandleKey(e) }

func (v *guidePage) Draw() fyne.CanvasObject {
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), v.view, nil)
}
