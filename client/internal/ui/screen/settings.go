package screen

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// settingsPage shows the signed-in user and the display settings.
type settingsPage struct {
	baseView
	shell  *Shell
	scroll *widget.Scroll
	me     device.PersonRow
	room   string
}

func newSettingsPage(s *Shell) *settingsPage { return &settingsPage{shell: s, scroll: newScroll()} }

type settingsModel struct {
	Me     device.PersonRow
	Room   string
	Chosen Preferences
}

func (v *settingsPage) model() any {
	v.me, v.room = device.PersonRow{}, ""
	switch v.shell.stage {
	case device.StageSignedIn:
		v.me, v.room = v.shell.actions.Meetings().Me, v.shell.actions.Projector().Room
	case device.StageSignIn:
		v.room = v.shell.actions.SignIn().Room
	}
	return settingsModel{v.me, v.room, v.shell.prefs}
}

func (v *settingsPage) name() string { return i18n.T("common.settings") }

func (v *settingsPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.pop, i18n.T("common.settings"))
	var objects []fyne.CanvasObject
	if v.me.ID != "" {
		objects = append(objects, widget.NewText(v.me.Name, widget.StyleHeading),
			widget.NewText(joinWithDots(v.me.Position, v.me.Unit, v.room), widget.StyleSecondary.Colored(theme.Secondary)))
		if v.me.Desk && v.shell.options.Consoles.Machine != nil {
			objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("machine.title"), widget.Outlined, v.shell.openServerConsole).WithIcon(icons.Monitor)))
		}
	}
	objects = append(objects,
		labelled("language.label", v.languageChoice()),
		labelled("common.text_size", v.scaleChoice()),
		labelled("common.appearance", v.themeChoice()),
		labelled("settings.contrast", v.boolChoice("settings.contrast_usual", "settings.contrast_high", v.shell.prefs.Contrast, func(p *Preferences, on bool) { p.Contrast = on })),
		labelled("settings.hand", v.boolChoice("settings.right_hand", "settings.left_hand", v.shell.prefs.LeftHand, func(p *Preferences, on bool) { p.LeftHand = on })),
		labelled("settings.motion", v.boolChoice("settings.motion_on", "settings.motion_off", v.shell.prefs.Still, func(p *Preferences, on bool) { p.Still = on })))
	if v.shell.options.ToggleFullScreen != nil {
		objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("settings.full_screen"), widget.Outlined, v.shell.options.ToggleFullScreen).WithIcon(icons.Maximize)))
	}
	if v.me.ID != "" {
		objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("help.inside"), widget.Outlined, v.shell.openHelp).WithIcon(icons.Info),
			widget.NewButton(i18n.T("signin.change_pin"), widget.Outlined, func() { v.shell.push(newChangePINPage(v.shell)) }).WithIcon(icons.KeyRound)))
		out := widget.NewButton(i18n.T("signin.sign_out"), widget.Danger, v.confirmSignOut).WithIcon(icons.LogOut)
		objects = append(objects, widget.Inset(0, 8, widget.Divider()), widget.Flow(theme.Gap, out))
	}
	return widget.Frame(top, scrollBody(v.scroll, 640, objects...), nil)
}

func labelled(key string, o fyne.CanvasObject) fyne.CanvasObject {
	return widget.Inset(0, 6, widget.Column(8, widget.NewText(i18n.T(key), widget.StyleStrong), o))
}

// boolChoice builds a two-option choice for a boolean preference. off and on are translation keys.
func (v *settingsPage) boolChoice(off, on string, chosen bool, set func(*Preferences, bool)) fyne.CanvasObject {
	at := 0
	if chosen {
		at = 1
	}
	return input.NewChoice([]string{i18n.T(off), i18n.T(on)}, at, func(i int) {
		p := v.shell.prefs
		set(&p, i == 1)
		v.shell.setPreferences(p)
	})
}

func (v *settingsPage) languageChoice() fyne.CanvasObject {
	here, other := i18n.T("language.name"), i18n.T("language.switch")
	names, at := []string{here, other}, 0
	if i18n.Current() == i18n.English {
		names, at = []string{other, here}, 1
	}
	return input.NewChoice(names, at, func(i int) {
		p := v.shell.prefs
		p.Language = []i18n.Language{i18n.Vietnamese, i18n.English}[i]
		v.shell.setPreferences(p)
	})
}

// textScales lists the selectable text scales.
var textScales = []float32{1, 1.25, 1.5, 1.75, 2}

func (v *settingsPage) scaleChoice() fyne.CanvasObject {
	names, at := make([]string, len(textScales)), 0
	for i, s := range textScales {
		names[i] = fmt.Sprintf("%d%%", int(s*100))
		if v.shell.prefs.Scale >= s {
			at = i
		}
	}
	return input.NewChoice(names, at, func(i int) {
		p := v.shell.prefs
		p.Scale = textScales[i]
		v.shell.setPreferences(p)
	})
}

func (v *settingsPage) themeChoice() fyne.CanvasObject {
	names := []string{i18n.T("common.as_device"), i18n.T("common.light"), i18n.T("common.dark")}
	return input.NewChoice(names, int(v.shell.prefs.Mode), func(i int) {
		p := v.shell.prefs
		p.Mode = theme.Mode(i)
		v.shell.setPreferences(p)
	})
}

func (v *settingsPage) confirmSignOut() {
	q := widget.Confirmation{Title: i18n.T("signin.sign_out_ask"), Help: i18n.T("signin.sign_out_help"),
		Yes: i18n.T("signin.sign_out"), No: i18n.T("common.cancel"), Destructive: true}
	if lines := v.shell.unsentWarnings(); len(lines) > 0 {
		q.Title, q.Help = i18n.T("signin.unsent_ask"), strings.Join(lines, "\n")
		q.Yes, q.No = i18n.T("signin.unsent_out"), i18n.T("signin.unsent_stay")
	}
	v.shell.confirm(q, func() {
		v.shell.actions.SignOut()
		v.shell.Update()
	})
}

// unsentWarnings describes the data that has not reached the server and what signing out does to it. It returns nil if
// everything is sent.
func (s *Shell) unsentWarnings() (lines []string) {
	u := s.actions.Unsent()
	if u.Ballots > 0 {
		lines = append(lines, i18n.N("signin.unsent_ballots", u.Ballots))
	}
	if u.Commands > 0 {
		lines = append(lines, i18n.N("signin.unsent_wishes", u.Commands))
	}
	if len(lines) > 0 {
		lines = append(lines, i18n.T("signin.unsent_help"))
	}
	if s.ballot != nil && s.ballot.HasUnsentInput() {
		lines = append(lines, i18n.T("signin.unsent_draft"))
	}
	return lines
}
