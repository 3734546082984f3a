package signinscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/account/settingsscreen"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// NewJoinPage returns the screen for choosing a room.
func NewJoinPage(env shell.Env) pane.View { return &joinPage{Env: env, scroll: pane.NewScroll()} }

// joinPage is the screen for choosing a room (server).
type joinPage struct {
	pane.BaseView
	shell.Env
	roomsView                 device.RoomsView
	lastChosenRoomIDOrAddress string // key or address of the room chosen last
	scroll                    *widget.Scroll
	address                   *input.TextField
	language                  i18n.Language
	// serverKeyWarningDismissed is true after the user has closed the warning that the server's key has changed.
	serverKeyWarningDismissed bool
}

type joinModel struct {
	Rooms                     device.RoomsView
	LastChosenRoomIDOrAddress string
	ServerKeyWarningDismissed bool
}

func (j *joinPage) Model() any {
	j.roomsView = j.Device.Rooms()
	if j.roomsView.ErrorCode == "" {
		j.serverKeyWarningDismissed = false
	}
	return joinModel{
		Rooms:                     j.roomsView,
		LastChosenRoomIDOrAddress: j.lastChosenRoomIDOrAddress,
		ServerKeyWarningDismissed: j.serverKeyWarningDismissed,
	}
}

func (j *joinPage) Title() string { return i18n.T("join.title") }

// Back dismisses the key-changed warning.
func (j *joinPage) Back() bool {
	if j.showsServerKeyWarning() {
		j.serverKeyWarningDismissed = true
		j.Shell.Redraw()
		return true
	}
	return false
}

func (j *joinPage) showsServerKeyWarning() bool {
	return j.roomsView.ErrorCode == session.CodeKeyChanged && !j.serverKeyWarningDismissed
}

func (j *joinPage) Draw() fyne.CanvasObject {
	top := widget.NewTopBar("", nil, i18n.T("app.title"), languageButton(j.Env), settingsscreen.SettingsButton(j.Env))
	if j.showsServerKeyWarning() {
		return widget.NewTopMiddleBottomLayout(top, j.drawServerKeyWarning(), nil)
	}

	objects := []fyne.CanvasObject{widget.NewText(i18n.T("join.title"), widget.StyleTitle)}
	switch {
	case j.roomsView.JoiningRowKey != "":
		objects = append(objects, widget.NewBanner(widget.BannerInfo, i18n.T("join.connecting"), "", nil))
	case j.roomsView.ErrorCode != "":
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.Refusal(j.roomsView.ErrorCode), "", nil))
		objects = append(objects, shell.UpdateBanners(j.roomsView.UpdateURL)...)
	}

	objects = append(objects, j.drawRooms()...)
	objects = append(objects, widget.WithPadding(0, 8, widget.Divider()), j.addressField(),
		widget.NewWrappingRow(
			theme.Gap,
			widget.NewButton(i18n.T("join.enter"), widget.ButtonTinted, func() { j.submitAddress(j.address.Text()) }).WithIcon(icons.LogIn),
		))

	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(j.scroll, pane.ListWidth, objects...), nil)
}

// addressField returns the text field for the server address. The field is reused across redraws, because the user may
// be typing in it.
func (j *joinPage) addressField() fyne.CanvasObject {
	if j.address == nil || j.language != i18n.CurrentLanguage() {
		written := ""
		if j.address != nil {
			written = j.address.Text()
		}
		j.language = i18n.CurrentLanguage()
		j.address = input.NewTextField(i18n.T("join.address"), i18n.T("join.address_hint"))
		j.address.SetText(written)
		j.address.OnSubmitted = j.submitAddress
		j.address.OnWheel(j.scroll.Scrolled)
		j.address.OnCancelled = j.Shell.Window.Canvas().Unfocus
	}

	return j.address
}

func (j *joinPage) drawRooms() []fyne.CanvasObject {
	if len(j.roomsView.Rooms) == 0 {
		if j.roomsView.Searching {
			return []fyne.CanvasObject{widget.EmptyState(icons.Wifi, i18n.T("join.searching"), i18n.T("join.none_help"), nil)}
		}
		return []fyne.CanvasObject{widget.EmptyState(icons.WifiOff, i18n.T("join.none"), i18n.T("join.none_help"), nil)}
	}

	out := []fyne.CanvasObject{widget.NewText(i18n.T("join.found"), widget.StyleSecondary)}
	names := map[string]int{}
	for _, r := range j.roomsView.Rooms {
		names[r.Name]++
	}

	for _, r := range j.roomsView.Rooms {
		out = append(out, j.roomCard(r, names[r.Name] > 1))
	}

	return out
}

func (j *joinPage) roomCard(r device.RoomRow, hasDuplicateName bool) fyne.CanvasObject {
	data := widget.CardData{
		Badge:       widget.Badge{Icon: icons.Monitor},
		Title:       r.Name,
		Selected:    r.Key == j.roomsView.JoiningRowKey,
		ShowChevron: true,
	}

	var last, address, place string
	if r.LastUserName != "" {
		last = i18n.T("join.last_person", r.LastUserName)
	}
	if !r.FoundOnNetwork {
		place = i18n.T("join.remembered")
	}
	if hasDuplicateName && r.Address != r.Name {
		address = r.Address
	}

	data.Subtitle = display.JoinWithDots(last, place, address)
	switch {
	case r.Key == j.roomsView.JoiningRowKey:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("state.connecting"), widget.ChipAccent)}
	case r.KeyMismatch:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("join.was_other_key"), widget.ChipNegative).WithIcon(icons.TriangleAlert)}
	case r.Status == device.RoomReachable:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("join.answers"), widget.ChipPositive)}
	case r.Status == device.RoomUnreachable:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("join.silent"), widget.ChipOffline)}
	}

	return widget.NewCard(data, func() {
		j.lastChosenRoomIDOrAddress = r.Key
		j.serverKeyWarningDismissed = false
		j.Device.ChooseRoom(r.Key)
		j.Shell.Update()
	})
}

func (j *joinPage) submitAddress(text string) {
	j.serverKeyWarningDismissed = false
	if err := j.Device.JoinRoomAtAddress(text); err != nil {
		j.address.SetError(i18n.T("join.address_bad"))
		j.Shell.Redraw() // the error text under the field changes the layout
		return
	}
	j.lastChosenRoomIDOrAddress = text
	j.Shell.Update()
}

// drawServerKeyWarning warns that the key of the room's server differs from the key that this device saved earlier. To
// continue, the user must remove the saved room, after confirming a dialog that explains the risk.
func (j *joinPage) drawServerKeyWarning() fyne.CanvasObject {
	other := widget.NewButton(i18n.T("join.other_room"), widget.ButtonFilled, func() { j.Back() }).WithHeight(widget.ButtonHeightLarge)
	state := widget.EmptyState(icons.TriangleAlert, i18n.T("join.key_changed_title"), i18n.T("join.key_changed_help"), other)

	objects := []fyne.CanvasObject{state}
	if key := j.roomIDWithRejectedServerKey(); key != "" {
		objects = append(objects, widget.MaxWidth(320, widget.NewButton(
			i18n.T("join.forget"),
			widget.ButtonPlain,
			func() { j.confirmForgetRoom(key) },
		)))
	}

	return pane.FillScrollWithColumn(j.scroll, pane.ListWidth, objects...)
}

// roomIDWithRejectedServerKey returns the ID, in the room list, of the room whose server key this device rejected. It
// returns "" if that room is not in the list.
func (j *joinPage) roomIDWithRejectedServerKey() string {
	if j.roomsView.MismatchedRoom != "" {
		return j.roomsView.MismatchedRoom
	}

	for _, r := range j.roomsView.Rooms {
		if r.Remembered && (r.Key == j.lastChosenRoomIDOrAddress || r.Address == j.lastChosenRoomIDOrAddress) {
			return r.Key
		}
	}

	return ""
}

func (j *joinPage) confirmForgetRoom(key string) {
	j.Shell.Confirm(widget.Confirmation{
		Title:       i18n.T("join.forget_ask"),
		HelpText:    i18n.T("join.forget_help"),
		YesLabel:    i18n.T("join.forget"),
		Destructive: true,
	}, func() {
		j.Device.ForgetRoom(key)
		j.serverKeyWarningDismissed = true
		j.Shell.Update()
		j.Shell.Redraw()
	})
}

// languageButton returns the button that switches between Vietnamese and English. Its label is written in the language
// that it switches to.
func languageButton(env shell.Env) fyne.CanvasObject {
	return widget.NewIconButton(icons.Languages, i18n.T("language.switch"), func() {
		p := env.Shell.Preferences()
		if i18n.CurrentLanguage() == i18n.English {
			p.Language = i18n.Vietnamese
		} else {
			p.Language = i18n.English
		}
		env.Shell.SetPreferences(p)
	}).WithLabelBeside()
}
