package screen

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/votescreen"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/discovery"
)

// What the wall shows while it has no page: who comes, what comes, when it goes on. Each is set as large as it fits.

// cardSizes counts the sizes of a card: 0 is the largest.
const cardSizes = 5

// largest is the style of a card's one thing, by the size that fits.
func largest(size int) widget.Style {
	return []widget.Style{widget.StyleFigure, widget.StyleFigure.Scaled(0.8), widget.StyleTitle, widget.StyleHeading, widget.StyleLead}[min(size, cardSizes-1)]
}

// framed puts a card between the meeting's title and the clock.
func (p *projector) framed(title string, build func(size int) fyne.CanvasObject) fyne.CanvasObject {
	var top fyne.CanvasObject
	if title != "" {
		top = widget.Inset(40, 16, widget.NewText(title, titleOnWall(title).Colored(theme.Secondary)))
	}
	return widget.Frame(top, votescreen.OnWall(p.turn(), cardSizes, func(size int) fyne.CanvasObject { return widget.Inset(40, 12, build(size)) }), p.foot())
}

// card says one thing in the middle.
func (p *projector) card(title, what, help string) fyne.CanvasObject {
	return p.framed(title, func(size int) fyne.CanvasObject {
		// Not the whole width: one word alone on the second line looks like a mistake.
		objects := []fyne.CanvasObject{widget.MaxWidth(760, widget.NewText(what, largest(size).Centered()))}
		if help != "" {
			objects = append(objects, widget.NewText(help, widget.StyleTitle.Centered().Colored(theme.Secondary)))
		}
		return widget.Column(20, objects...)
	})
}

// recess is a break: when it ends is the largest thing on any wall.
func (p *projector) recess() fyne.CanvasObject {
	v := p.seen
	switch {
	case v.Resumes.IsZero():
		return p.card(v.Title, words.T("projector.paused"), "")
	case !v.Now.Before(v.Resumes):
		return p.card(v.Title, words.T("projector.come_in"), "")
	}
	return p.framed(v.Title, func(size int) fyne.CanvasObject {
		return widget.Column(4, widget.NewText(words.T("projector.break"), widget.StyleTitle.Centered().Colored(theme.Accent)),
			widget.NewText(words.T("projector.resumes"), widget.StyleTitle.Centered()),
			widget.NewText(words.Clock(v.Resumes.Local()), widget.StyleFigure.Scaled(4-0.7*float32(size)).Centered()))
	})
}

// agenda is what is still to come, the running or next item large.
func (p *projector) agenda() fyne.CanvasObject {
	v := p.seen
	if len(v.Items) == 0 {
		return p.card("", v.Title, "")
	}
	return p.framed(v.Title, func(size int) fyne.CanvasObject {
		first, rest := v.Items[0], v.Items[1:]
		key := "projector.next_item"
		if first.Current {
			key = "agenda.running"
		}
		objects := []fyne.CanvasObject{widget.NewText(words.T(key), widget.StyleTitle.Colored(theme.Accent)), widget.NewText(numbered(first), largest(size))}
		if first.Unit != "" {
			objects = append(objects, widget.NewText(first.Unit, widget.StyleHeading.Colored(theme.Secondary)))
		}
		if most := cardSizes - 1 - size; len(rest) > 0 && most > 0 {
			shown := rest[:min(most, len(rest))]
			objects = append(objects, widget.Divider(), widget.NewText(words.T("projector.then"), widget.StyleHeading.Colored(theme.Secondary)))
			for _, i := range shown {
				objects = append(objects, widget.NewText(numbered(i), widget.StyleHeading))
			}
			if more := len(rest) - len(shown); more > 0 {
				objects = append(objects, widget.NewText(words.T("projector.more_items", more), widget.StyleHeading.Colored(theme.Secondary)))
			}
		}
		return widget.Column(14, objects...)
	})
}

// conclusion is what the item came to, for the room to read before it is approved.
func (p *projector) conclusion() fyne.CanvasObject {
	v := p.seen
	is := v.Item.Conclusion
	return p.framed(numbered(v.Item), func(size int) fyne.CanvasObject {
		state := widget.NewText(words.T("conclusion.open"), widget.StyleHeading.Colored(theme.Notice))
		if !is.Approved.IsZero() {
			state = widget.NewText(words.T("conclusion.approved"), widget.StyleHeading.Colored(theme.Accent))
		}
		styles := []widget.Style{widget.StyleTitle.Scaled(1.2), widget.StyleTitle, widget.StyleHeading, widget.StyleLead}
		return widget.Column(14, widget.Row(20, 0, widget.NewText(words.T("conclusion.title"), widget.StyleTitle), state), paragraphs(is.Text, styles[min(size, len(styles)-1)]))
	})
}

// mostExpected is how many names stand on the wall at once.
const mostExpected = 9

// welcome is what stands there before the meeting: which room this is, what is on, who comes, and how to come in.
func (p *projector) welcome() fyne.CanvasObject {
	v := p.seen
	return p.framed("", func(size int) fyne.CanvasObject {
		door := p.door()
		if v.Title == "" {
			return widget.Column(20, append([]fyne.CanvasObject{widget.NewText(v.Room, largest(size).Centered())}, door...)...)
		}
		objects := []fyne.CanvasObject{widget.NewText(v.Room, widget.StyleHeading.Colored(theme.Secondary)), widget.NewText(v.Title, largest(size+1))}
		if when := p.begins(); when != "" {
			objects = append(objects, widget.NewText(when, widget.StyleTitle.Colored(theme.Accent)))
		}
		objects = append(objects, expected(v, max(mostExpected-size, 3), p.turn())...)
		if len(door) == 0 {
			return widget.Column(12, objects...)
		}
		return widget.Row(40, 0, widget.Column(12, objects...), widget.Column(10, door...))
	})
}

// begins is when and where.
func (p *projector) begins() string {
	if p.seen.Starts.IsZero() {
		return p.seen.Place
	}
	return dotted(words.Clock(p.seen.Starts.Local()), p.seen.Place)
}

// expected names who comes; many come part by part.
func expected(v running.ProjectorView, most, turn int) []fyne.CanvasObject {
	if len(v.Expected) == 0 && v.Guests == 0 {
		return nil
	}
	part, from := votescreen.Share(v.Expected, most, turn)
	out := []fyne.CanvasObject{widget.Divider(), widget.NewText(words.T("projector.expected"), widget.StyleHeading.Colored(theme.Secondary))}
	var names []fyne.CanvasObject
	for _, e := range part {
		name := e.Name
		if e.For != "" {
			name = words.T("projector.stands_in", e.Name, e.For)
		}
		names = append(names, widget.NewText(dotted(name, e.Position), widget.StyleLead))
	}
	if v.Guests > 0 {
		names = append(names, widget.NewText(words.T("projector.guests", v.Guests), widget.StyleLead.Colored(theme.Secondary)))
	}
	return append(out, widget.Column(3, append(names, votescreen.PartOf(from, len(part), len(v.Expected))...)...))
}

// door is how to come in: the QR code, the address, and the code to compare.
func (p *projector) door() (out []fyne.CanvasObject) {
	v := p.seen
	if code := p.code(); code != nil {
		out = append(out, code, widget.NewText(words.T("projector.join_help"), widget.StyleLead.Centered()))
	}
	if v.JoinURL != "" {
		out = append(out, widget.NewText(v.JoinURL, widget.StyleLead.Centered()))
	}
	if v.KeyCode != "" {
		out = append(out, widget.NewText(words.T("projector.code")+": "+v.KeyCode, widget.StyleLead.Centered().Colored(theme.Secondary)))
	}
	return out
}

// qrSide is the side of the QR code at 100 %.
const qrSide = 280

func (p *projector) code() fyne.CanvasObject {
	link := p.seen.JoinLink
	if link == "" {
		return nil
	}
	if link != p.link {
		img, err := discovery.QRImage(link, 8)
		if err != nil {
			return nil
		}
		p.link, p.qr = link, img
	}
	picture := canvas.NewImageFromImage(p.qr)
	picture.ScaleMode = canvas.ImageScalePixels
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSquareSize(theme.Scaled(qrSide)))
	return picture
}

// coarseItems is what of the agenda is seen on the wall.
func coarseItems(all []agenda.ItemRow) []agenda.ItemRow {
	out := slices.Clone(all)
	for i := range out {
		out[i].Used, out[i].Overtime, out[i].Documents, out[i].Votes = 0, false, nil, nil
	}
	return out
}
