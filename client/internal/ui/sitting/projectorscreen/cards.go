package projectorscreen

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/datefmt"
	"phonghop/shared/discovery"
)

// This file builds the projector screens that have no document page: welcome, agenda, recess and conclusion. Each uses
// the largest text size that fits.

// cardTextSizeCount is the number of text sizes to try for a card. Size 0 is the largest.
const cardTextSizeCount = 5

// headlineStyle returns the style of a card's main text for a size index.
func headlineStyle(sizeIndex int) widget.Style {
	return []widget.Style{
		widget.StyleLargeNumber,
		widget.StyleLargeNumber.Scaled(0.8),
		widget.StyleTitle,
		widget.StyleHeading,
		widget.StyleCardTitle,
	}[min(sizeIndex, cardTextSizeCount-1)]
}

// cardFrame places a card between the meeting title and the clock.
func (p *Page) cardFrame(title string, build func(sizeIndex int) fyne.CanvasObject) fyne.CanvasObject {
	var top fyne.CanvasObject
	if title != "" {
		style := projectorTitleStyle(title).Colored(theme.SecondaryTextColor)
		top = widget.WithPadding(40, 16, p.withEmblem(widget.NewText(title, style)))
	}

	return widget.NewTopMiddleBottomLayout(
		top,
		pane.FitToProjector(p.slideIndex(), cardTextSizeCount, func(size int) fyne.CanvasObject {
			return widget.WithPadding(40, 12, build(size))
		}),
		p.footer(),
	)
}

// messageCard shows a single centered message.
func (p *Page) messageCard(title, headline, help string) fyne.CanvasObject {
	if title == "" && len(p.projectorView.Emblem) > 0 {
		title = p.projectorView.RoomName // the emblem is shown beside the title
	}

	return p.cardFrame(title, func(size int) fyne.CanvasObject {
		// Limit the width, so that a single word is not left alone on the second line.
		objects := []fyne.CanvasObject{widget.MaxWidth(760, widget.NewText(headline, headlineStyle(size).Centered()))}
		if help != "" {
			objects = append(objects, widget.NewText(help, widget.StyleTitle.Centered().Colored(theme.SecondaryTextColor)))
		}
		return widget.Column(20, objects...)
	})
}

// buildBreakCard shows a break, with the resume time in the largest type.
func (p *Page) buildBreakCard() fyne.CanvasObject {
	v := p.projectorView
	switch {
	case v.BreakEndsAt.IsZero():
		return p.messageCard(v.Title, i18n.T("projector.paused"), "")
	case !v.Now.Before(v.BreakEndsAt):
		return p.messageCard(v.Title, i18n.T("projector.come_in"), "")
	}

	return p.cardFrame(v.Title, func(size int) fyne.CanvasObject {
		return widget.Column(4, widget.NewText(i18n.T("projector.break"), widget.StyleTitle.Centered().Colored(theme.AccentColor)),
			widget.NewText(i18n.T("projector.resumes"), widget.StyleTitle.Centered()),
			widget.NewText(datefmt.Time(v.BreakEndsAt.Local()), widget.StyleLargeNumber.Scaled(4-0.7*float32(size)).Centered()))
	})
}

// agendaCard shows the remaining agenda, with the running or next item in large type.
func (p *Page) agendaCard() fyne.CanvasObject {
	v := p.projectorView
	if len(v.Items) == 0 {
		return p.messageCard("", v.Title, "")
	}

	return p.cardFrame(v.Title, func(size int) fyne.CanvasObject {
		first := v.Items[0]
		rest := v.Items[1:]

		key := "projector.next_item"
		if first.IsCurrent {
			key = "agenda.running"
		}

		objects := []fyne.CanvasObject{
			widget.NewText(i18n.T(key), widget.StyleTitle.Colored(theme.AccentColor)),
			widget.NewText(numberedTitle(first), headlineStyle(size)),
		}
		if first.Unit != "" {
			objects = append(objects, widget.NewText(first.Unit, widget.StyleHeading.Colored(theme.SecondaryTextColor)))
		}

		if limit := cardTextSizeCount - 1 - size; len(rest) > 0 && limit > 0 {
			shown := rest[:min(limit, len(rest))]
			objects = append(objects,
				widget.Divider(),
				widget.NewText(i18n.T("projector.then"), widget.StyleHeading.Colored(theme.SecondaryTextColor)),
			)
			for _, i := range shown {
				objects = append(objects, widget.NewText(numberedTitle(i), widget.StyleHeading))
			}

			if more := len(rest) - len(shown); more > 0 {
				objects = append(objects, widget.NewText(
					i18n.T("projector.more_items", more),
					widget.StyleHeading.Colored(theme.SecondaryTextColor),
				))
			}
		}

		return widget.Column(14, objects...)
	})
}

// conclusionCard shows the conclusion of the item, so that the room can read it before approval.
func (p *Page) conclusionCard() fyne.CanvasObject {
	v := p.projectorView
	is := v.Item.Conclusion
	return p.cardFrame(numberedTitle(v.Item), func(size int) fyne.CanvasObject {
		state := widget.NewText(i18n.T("conclusion.open"), widget.StyleHeading.Colored(theme.NoticeColor))
		if !is.ApprovedAt.IsZero() {
			state = widget.NewText(i18n.T("conclusion.approved"), widget.StyleHeading.Colored(theme.AccentColor))
		}
		styles := []widget.Style{widget.StyleTitle.Scaled(1.2), widget.StyleTitle, widget.StyleHeading, widget.StyleCardTitle}
		return widget.Column(
			14,
			widget.Row(20, 0, widget.NewText(i18n.T("conclusion.title"), widget.StyleTitle), state),
			pane.Paragraphs(is.Text, styles[min(size, len(styles)-1)]),
		)
	})
}

// questionsCard shows the questions that the speaker is answering.
func (p *Page) questionsCard() fyne.CanvasObject {
	v := p.projectorView
	return p.cardFrame(numberedTitle(v.Item), func(size int) fyne.CanvasObject {
		var objects []fyne.CanvasObject
		for _, q := range v.Questions {
			objects = append(objects, widget.NewText(i18n.T("question.of", q.AskerName), widget.StyleHeading.Colored(theme.AccentColor)),
				pane.Paragraphs(q.Text, headlineStyle(size+2)))
		}
		return widget.Column(14, objects...)
	})
}

// maxAttendeeNames is how many expected attendees the projector shows at once.
const maxAttendeeNames = 9

// welcomeCard shows the room, the meeting, the expected attendees and how to join, before the meeting starts.
func (p *Page) welcomeCard() fyne.CanvasObject {
	v := p.projectorView
	return p.cardFrame("", func(size int) fyne.CanvasObject {
		joinObjects := p.buildJoinInstructions()
		if v.Title == "" {
			room := p.withEmblem(widget.NewText(v.RoomName, headlineStyle(size).Centered()))
			return widget.Column(20, append([]fyne.CanvasObject{room}, joinObjects...)...)
		}

		name := widget.NewText(v.Title, headlineStyle(min(size+1, 2))) // always the largest text
		objects := []fyne.CanvasObject{
			p.withEmblem(widget.NewText(v.RoomName, widget.StyleHeading.Colored(theme.SecondaryTextColor))),
			name,
		}
		if when := p.startTimeAndVenueText(); when != "" {
			objects = append(objects, widget.NewText(when, widget.StyleHeading.Colored(theme.AccentColor)))
		}

		objects = append(objects, expectedAttendees(v, max(maxAttendeeNames-size, 3), p.slideIndex())...)
		if len(joinObjects) == 0 {
			return widget.Column(12, objects...)
		}

		return widget.Row(40, 0, widget.Column(12, objects...), widget.Column(10, joinObjects...))
	})
}

// startTimeAndVenueText returns the start time and venue.
func (p *Page) startTimeAndVenueText() string {
	if p.projectorView.Starts.IsZero() {
		return p.projectorView.Place
	}
	return display.JoinWithDots(datefmt.Time(p.projectorView.Starts.Local()), p.projectorView.Place)
}

// expectedAttendees lists the people who are expected at the meeting. A list with more than limit names is split into
// parts, and slide selects the part to show.
func expectedAttendees(v chair.ProjectorView, limit, slide int) []fyne.CanvasObject {
	if len(v.ExpectedAttendees) == 0 && v.GuestCount == 0 {
		return nil
	}

	part, from := voteview.PaginateSlide(v.ExpectedAttendees, limit, slide)
	out := []fyne.CanvasObject{
		widget.Divider(),
		widget.NewText(i18n.T("projector.expected"), widget.StyleHeading.Colored(theme.SecondaryTextColor)),
	}

	var names []fyne.CanvasObject
	for _, e := range part {
		name := e.Name
		if e.StandInFor != "" {
			name = i18n.T("projector.stands_in", e.Name, e.StandInFor)
		}
		names = append(names, widget.NewText(display.JoinWithDots(name, e.Position), widget.StyleCardTitle))
	}

	if v.GuestCount > 0 {
		names = append(names, widget.NewText(
			i18n.T("projector.guests", v.GuestCount),
			widget.StyleCardTitle.Colored(theme.SecondaryTextColor),
		))
	}

	names = append(names, voteview.SlidePageIndicator(from, len(part), len(v.ExpectedAttendees))...)
	return append(out, widget.Column(3, names...))
}

// buildJoinInstructions returns the QR code, the server address and the key fingerprint to compare.
func (p *Page) buildJoinInstructions() (out []fyne.CanvasObject) {
	v := p.projectorView
	if code := p.qrCode(); code != nil {
		out = append(out, code, widget.NewText(i18n.T("projector.join_help"), widget.StyleCardTitle.Centered()))
	}
	if v.JoinURL != "" {
		out = append(out, widget.NewText(v.JoinURL, widget.StyleCardTitle.Centered()))
	}

	if v.ShortKeyFingerprint != "" {
		out = append(out, widget.NewText(
			i18n.T("projector.code")+": "+v.ShortKeyFingerprint,
			widget.StyleCardTitle.Centered().Colored(theme.SecondaryTextColor),
		))
	}

	return out
}

// qrCodeSize is the side length of the QR code at 100 % scale.
const qrCodeSize = 280

func (p *Page) qrCode() fyne.CanvasObject {
	link := p.projectorView.QRCodeLink
	if link == "" {
		return nil
	}

	if link != p.joinURL {
		img, err := discovery.QRImage(link, 8)
		if err != nil {
			return nil
		}
		p.joinURL = link
		p.qrImage = img
	}

	picture := canvas.NewImageFromImage(p.qrImage)
	picture.ScaleMode = canvas.ImageScalePixels
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSquareSize(theme.Scaled(qrCodeSize)))

	return picture
}

// stripItemDetails returns a copy of the items without the fields that the projector does not show.
func stripItemDetails(items []agenda.ItemRow) []agenda.ItemRow {
	out := slices.Clone(items)
	for i := range out {
		out[i].UsedTime = 0
		out[i].ExceedsPlannedTime = false
		out[i].Documents = nil
		out[i].Votes = nil
	}
	return out
}
