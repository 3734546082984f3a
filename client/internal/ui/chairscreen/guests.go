package chairscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
)

// fewGuests is how many names of a group stand on the console; the others are on the page with each.
const fewGuests = 8

// guestStep is what comes next for the guests of a group.
type guestStep struct {
	names string // key of the words before their names
	do    string // key of the button
	to    attendance.Presence
	icon  icons.Name
}

var guestSteps = map[attendance.Presence]guestStep{
	"":                 {"guests.outside", "guests.call", attendance.Called, icons.Users},
	attendance.Called:  {"guests.awaited", "guests.in", attendance.Present, icons.Check},
	attendance.Present: {"guests.inside", "guests.dismiss", attendance.Left, icons.LogOut},
}

// groupOf is the group of a guest: who has left is outside again.
func groupOf(g attending.GuestRow) attendance.Presence {
	if g.As == attendance.Left {
		return ""
	}
	return g.As
}

// buildGuests has the guests of the running item: who is outside, called or in, each group with one tap for all of it.
func (s *Screen) buildGuests() fyne.CanvasObject {
	v := s.view.Guests
	if len(v.Rows) == 0 {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T("guests.title", v.Number), widget.StyleStrong.Colored(theme.Secondary))}
	for _, group := range []attendance.Presence{"", attendance.Called, attendance.Present} {
		in := slices.DeleteFunc(slices.Clone(v.Rows), func(g attending.GuestRow) bool { return groupOf(g) != group })
		if len(in) == 0 {
			continue
		}
		step := guestSteps[group]
		objects = append(objects, widget.NewText(words.T(step.names, namesOf(in)), widget.StyleBody))
		if v.CanCall {
			objects = append(objects, s.guestButton(step, in...))
		}
	}
	if v.CanCall && len(v.Rows) > 1 {
		objects = append(objects, widget.NewButton(words.T("guests.each"), widget.Plain, s.openGuests))
	}
	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}

// guestButton takes all of them one step on.
func (s *Screen) guestButton(step guestStep, in ...attending.GuestRow) fyne.CanvasObject {
	who := make([]meeting.PersonID, len(in))
	for i, g := range in {
		who[i] = g.ID
	}
	item := s.view.Guests.Item
	button := widget.NewButton(words.T(step.do), widget.Outlined, func() { s.took(s.actions.SetGuestPresence(s.id, item, step.to, who...)) }).WithIcon(step.icon)
	return widget.Flow(theme.Gap, button)
}

func namesOf(in []attending.GuestRow) string {
	var names []string
	for _, g := range in[:min(len(in), fewGuests)] {
		names = append(names, g.Name)
	}
	out := strings.Join(names, ", ")
	if n := len(in) - len(names); n > 0 {
		out = words.T("guests.and_more", out, n)
	}
	return out
}

// openGuests lists each guest; a tap takes him one step on.
func (s *Screen) openGuests() {
	s.push(func() (any, bool) { return s.view.Guests, len(s.view.Guests.Rows) > 0 && s.view.Guests.CanCall }, func() fyne.CanvasObject {
		v := s.view.Guests
		var objects []fyne.CanvasObject
		for _, g := range v.Rows {
			objects = append(objects, widget.Column(6, widget.NewText(g.Name, widget.StyleStrong), widget.NewText(joined(g.Position, g.Unit), widget.StyleSecondary),
				s.guestButton(guestSteps[groupOf(g)], g)), widget.Divider())
		}
		return pane.FormLayout(words.T("guests.title", v.Number), s.back, nil, objects...)
	})
}
