package settingsscreen

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/roster"
)

var _ = shell.Handle(openSettings)

// openSettings shows the settings.
func openSettings(env shell.Env, _ route.Settings) {
	env.Shell.Push(&settingsPage{Env: env, scroll: pane.NewScroll()})
}

// settingsPage shows the signed-in user and the display settings.
type settingsPage struct {
	pane.BaseView
	shell.Env
	scroll      *widget.Scroll
	currentUser device.PersonRow
	roomName    string
}

type settingsModel struct {
	CurrentUser device.PersonRow
	Room        string
	Preferences shell.Preferences
}

func (v *settingsPage) Model() any {
	v.currentUser = device.PersonRow{}
	v.roomName = ""
	switch v.Shell.Stage() {
	case device.StageSignedIn:
		v.currentUser = v.Agenda.Meetings().Me
		v.roomName = v.Shell.RoomName()
	case device.StageSignIn:
		v.roomName = v.Device.SignIn().RoomName
	}

	return settingsModel{CurrentUser: v.currentUser, Room: v.roomName, Preferences: v.Shell.Preferences()}
}

func (v *settingsPage) Title() string { return i18n.T("common.settings") }

func (v *settingsPage) Draw() fyne.CanvasObject {
	top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
	var objects []fyne.CanvasObject
	if v.currentUser.ID != "" {
		objects = append(objects, widget.NewText(v.currentUser.Name, widget.StyleHeading),
			widget.NewText(
				display.JoinWithDots(v.currentUser.FullPosition(), v.roomName),
				widget.StyleSecondary,
			))
	}

	objects = append(objects,
		pane.WithLabelAbove("language.label", v.languageChoice()),
		pane.WithLabelAbove("common.text_size", v.buildTextScaleChoice()),
		pane.WithLabelAbove("common.appearance", v.themeChoice()),
		pane.WithLabelAbove("settings.contrast", v.buildOnOffChoice(
			"settings.contrast_usual",
			"settings.contrast_high",
			v.Shell.Preferences().Contrast,
			func(p *shell.Preferences, on bool) { p.Contrast = on },
		)),
		pane.WithLabelAbove("settings.density", v.buildOnOffChoice("settings.density_touch", "settings.density_mouse",
			v.Shell.Preferences().Mouse, func(p *shell.Preferences, on bool) { p.Mouse = on })),
		pane.WithLabelAbove("settings.hand", v.buildOnOffChoice(
			"settings.right_hand",
			"settings.left_hand",
			v.Shell.Preferences().LeftHand,
			func(p *shell.Preferences, on bool) { p.LeftHand = on },
		)),
		pane.WithLabelAbove("settings.motion", v.buildOnOffChoice(
			"settings.motion_on",
			"settings.motion_off",
			v.Shell.Preferences().Still,
			func(p *shell.Preferences, on bool) { p.Still = on },
		)))
	if v.Shell.Options.ToggleFullScreen != nil {
		objects = append(objects, widget.NewWrappingRow(
			theme.Gap,
			widget.NewButton(i18n.T("settings.full_screen"), widget.ButtonTinted, v.Shell.Options.ToggleFullScreen).
				WithIcon(icons.Maximize),
		))
	}

	if v.currentUser.ID == "" { // there is no account menu yet
		objects = append(objects, widget.NewWrappingRow(
			theme.Gap,
			widget.NewButton(i18n.T("help.inside"), widget.ButtonTinted, func() { v.Shell.Go(route.Help{}) }).WithIcon(icons.Info),
		))
	}

	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, 640, objects...), nil)
}

// buildOnOffChoice builds a two-option choice for a boolean preference. offKey and onKey are translation keys.
func (v *settingsPage) buildOnOffChoice(offKey, onKey string, value bool, set func(*shell.Preferences, bool)) fyne.CanvasObject {
	at := 0
	if value {
		at = 1
	}

	return input.NewChoice([]string{i18n.T(offKey), i18n.T(onKey)}, at, func(i int) {
		p := v.Shell.Preferences()
		set(&p, i == 1)
		v.Shell.SetPreferences(p)
	})
}

func (v *settingsPage) languageChoice() fyne.CanvasObject {
	here := i18n.T("language.name")
	other := i18n.T("language.switch")
	names := []string{here, other}

	at := 0
	if i18n.CurrentLanguage() == i18n.English {
		names = []string{other, here}
		at = 1
	}

	return input.NewChoice(names, at, func(i int) {
		p := v.Shell.Preferences()
		p.Language = []i18n.Language{i18n.Vietnamese, i18n.English}[i]
		v.Shell.SetPreferences(p)
	})
}

// textScales lists the selectable text scales.
var textScales = []float32{1, 1.25, 1.5, 1.75, 2}

func (v *settingsPage) buildTextScaleChoice() fyne.CanvasObject {
	names := make([]string, len(textScales))
	at := 0
	for i, s := range textScales {
		names[i] = fmt.Sprintf("%d%%", int(s*100))
		if v.Shell.Preferences().Scale >= s {
			at = i
		}
	}

	return input.NewChoice(names, at, func(i int) {
		p := v.Shell.Preferences()
		p.Scale = textScales[i]
		v.Shell.SetPreferences(p)
	})
}

func (v *settingsPage) themeChoice() fyne.CanvasObject {
	names := []string{i18n.T("common.as_device"), i18n.T("common.light"), i18n.T("common.dark")}
	return input.NewChoice(names, int(v.Shell.Preferences().Mode), func(i int) {
		p := v.Shell.Preferences()
		p.Mode = theme.Mode(i)
		v.Shell.SetPreferences(p)
	})
}

// OpenAccountMenu shows the actions that concern the signed-in user.
func OpenAccountMenu(env shell.Env) {
	var items []widget.MenuItem
	add := func(icon icons.Name, key string, run func()) {
		if run != nil {
			items = append(items, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	add(icons.Settings, "common.settings", func() { env.Shell.Go(route.Settings{}) })
	add(icons.Info, "help.inside", func() { env.Shell.Go(route.Help{}) })
	add(icons.KeyRound, "signin.change_pin", func() { env.Shell.Push(newChangePINPage(env)) })

	if me := env.Agenda.Meetings().Me; !me.IsOutsider {
		add(icons.ShieldCheck, "bindings.title", func() { env.Shell.Go(route.SigningKeys{}) })
		add(icons.Download, "export.all", func() { env.Shell.Go(route.Exports{}) })
		if !me.Has(roster.Secretary) {
			add(icons.Trash2, "erase.own_title", func() { openErasePage(env) })
		}
	}

	add(icons.MapPin, "join.other_room", env.Shell.LeaveRoomAction())
	add(icons.LogOut, "signin.sign_out", func() { confirmSignOut(env) })
	widget.ShowMenu(env.Shell.Window.Canvas(), items...)
}

func confirmSignOut(env shell.Env) {
	q := widget.Confirmation{
		Title:       i18n.T("signin.sign_out_ask"),
		HelpText:    i18n.T("signin.sign_out_help"),
		YesLabel:    i18n.T("signin.sign_out"),
		Destructive: true,
	}
	if lines := unsentDataWarnings(env); len(lines) > 0 {
		q.Title = i18n.T("signin.unsent_ask")
		q.HelpText = strings.Join(lines, "\n")
		q.YesLabel = i18n.T("signin.unsent_out")
		q.NoLabel = i18n.T("signin.unsent_stay")
	}

	env.Shell.Confirm(q, func() {
		env.Device.SignOut()
		env.Shell.Update()
	})
}

// unsentDataWarnings describes the data that has not reached the server and what signing out does to it. It returns
// nil if everything is sent.
func unsentDataWarnings(env shell.Env) (lines []string) {
	u := env.Votes.CountUnsent()
	if u.BallotCount > 0 {
		lines = append(lines, i18n.N("signin.unsent_ballots", u.BallotCount))
	}
	if u.OtherCommandCount > 0 {
		lines = append(lines, i18n.N("signin.unsent_wishes", u.OtherCommandCount))
	}
	if len(lines) > 0 {
		lines = append(lines, i18n.T("signin.unsent_help"))
	}
	if env.Tasks.HasWaitingStep() {
		lines = append(lines, i18n.T("signin.unsent_report"))
	}

	if env.Shell.HasUnsentBallot() {
		lines = append(lines, i18n.T("signin.unsent_draft"))
	}

	return lines
}

// SettingsButton returns the button that opens the settings before sign-in.
func SettingsButton(env shell.Env) fyne.CanvasObject {
	return widget.NewIconButton(icons.Settings, i18n.T("common.settings"), func() { env.Shell.Go(route.Settings{}) }).WithLabelBeside()
}
