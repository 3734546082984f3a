package projectorscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// floorLine shows who speaks, their time if the chair has turned the clock on, and who speaks next. It is empty if
// nobody speaks or waits.
func (p *Page) floorLine() fyne.CanvasObject {
	v := p.projectorView
	if v.Phase != meeting.Open || v.Mode == meeting.ProjectorTitle {
		return widget.Column(0)
	}

	var parts []fyne.CanvasObject
	if v.SpeakerName != "" {
		parts = append(parts, widget.Row(
			8,
			-1,
			widget.NewIcon(icons.Hand, theme.Foreground, 22),
			widget.NewText(i18n.T("projector.speaks", v.SpeakerName), widget.StyleStrong),
		))
	}

	if v.SpeakerClock != nil {
		parts = append(parts, p.speakerTime)
	}

	if v.NextSpeakerName != "" {
		parts = append(parts, widget.NewText(
			i18n.T("projector.next_speaker", v.NextSpeakerName),
			widget.StyleStrong.Colored(theme.AccentColor),
		))
	}

	return widget.NewWrappingRow(20, parts...)
}

// floorLineBelowPage returns the floor line, or nil if it is empty and the page can have its height.
func (p *Page) floorLineBelowPage() fyne.CanvasObject {
	if p.projectorView.SpeakerName == "" && p.projectorView.NextSpeakerName == "" {
		return nil
	}
	return widget.WithPadding(24, 4, p.floorLine())
}
