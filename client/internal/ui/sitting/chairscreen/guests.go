package chairscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// maxGuestNamesPerGroup limits the names shown per guest group. The guest list page shows all of them.
const maxGuestNamesPerGroup = 8

// guestGroupAction describes the action that the chair can take next for a group of guests with the same attendance
// state, such as calling them into the room.
type guestGroupAction struct {
	namesTranslationKey  string // translation key of the text before the names
	buttonTranslationKey string // translation key of the button label
	nextPresence         attendance.Presence
	icon                 icons.Name
}

var guestActionsByPresence = map[attendance.Presence]guestGroupAction{
	"":                        {"guests.outside", "guests.call", attendance.CalledIntoRoom, icons.Users},
	attendance.CalledIntoRoom: {"guests.awaited", "guests.in", attendance.Present, icons.Check},
	attendance.Present:        {"guests.inside", "guests.dismiss", attendance.Left, icons.LogOut},
}

// presenceGroupOfGuest returns the presence state under which a guest is listed. A guest who has left is listed as
// outside the room.
func presenceGroupOfGuest(g rollcall.GuestRow) attendance.Presence {
	if g.Presence == attendance.Left {
		return ""
	}
	return g.Presence
}

// buildGuestsPanel lists the guests of the agenda item in progress in three groups: outside the room, called in, and
// inside the room. Each group has one action button.
func (s *Screen) buildGuestsPanel() fyne.CanvasObject {
	v := s.view.Guests
	var objects []fyne.CanvasObject
	for _, group := range []attendance.Presence{"", attendance.CalledIntoRoom, attendance.Present} {
		in := slices.DeleteFunc(slices.Clone(v.Rows), func(g rollcall.GuestRow) bool { return presenceGroupOfGuest(g) != group })
		if len(in) == 0 {
			continue
		}
		step := guestActionsByPresence[group]
		names := i18n.T(step.namesTranslationKey, guestNames(in))
		objects = append(objects, widget.NewText(names, widget.StyleBody))
		if v.CanCallIn {
			objects = append(objects, s.guestButton(step, in...))
		}
	}

	if v.CanCallIn && len(v.Rows) > 1 {
		objects = append(objects, widget.NewButton(i18n.T("guests.each"), widget.ButtonPlain, s.openGuestListPage))
	}

	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}

// guestButton returns the button that moves the given guests to their next attendance state, for example from outside
// the room to called in.
func (s *Screen) guestButton(step guestGroupAction, guests ...rollcall.GuestRow) fyne.CanvasObject {
	who := make([]meeting.PersonID, len(guests))
	for i, g := range guests {
		who[i] = g.ID
	}

	item := s.view.Guests.Item
	button := widget.NewButton(i18n.T(step.buttonTranslationKey), widget.ButtonTinted, func() {
		s.Shell.ShowCommandResult(s.submit(meeting.SetGuestPresence{Item: item, People: who, As: step.nextPresence}))
	}).WithIcon(step.icon)

	return widget.NewWrappingRow(theme.Gap, button)
}

func guestNames(guests []rollcall.GuestRow) string {
	var names []string
	for _, g := range guests[:min(len(guests), maxGuestNamesPerGroup)] {
		names = append(names, g.Name)
	}

	out := strings.Join(names, ", ")
	if n := len(guests) - len(names); n > 0 {
		out = i18n.T("guests.and_more", out, n)
	}

	return out
}

// openGuestListPage opens a page that lists each guest with their own button.
func (s *Screen) openGuestListPage() {
	s.pushPage(
		func() (any, bool) { return s.view.Guests, len(s.view.Guests.Rows) > 0 && s.view.Guests.CanCallIn },
		func() fyne.CanvasObject {
			v := s.view.Guests
			var objects []fyne.CanvasObject
			for _, g := range v.Rows {
				objects = append(objects,
					widget.Column(6, widget.NewText(g.Name, widget.StyleBody), widget.NewText(g.FullPosition(), widget.StyleSecondary),
						s.guestButton(guestActionsByPresence[presenceGroupOfGuest(g)], g)),
					widget.Divider(),
				)
			}
			return pane.FormLayout(i18n.T("guests.title", v.ItemNumber), s.closeTopPage, nil, objects...)
		},
	)
}
