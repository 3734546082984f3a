package consultation

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/office/consultationscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// ItemPolls is the part of the secretary's panel of an agenda item that lists its consultations and creates one.
type ItemPolls struct {
	Env shell.Env
	// Lifecycle is that of the screen. A draft that is created after its end is not opened.
	Lifecycle *pane.Lifecycle

	isBusy bool // a request is running, so a second tap must not create a second draft
}

// Build returns a card for each of an item's consultations and, with canCreate, the button for a new one.
func (p *ItemPolls) Build(subject meeting.Subject, rows []consultations.Row, canCreate bool) (out []fyne.CanvasObject) {
	for _, row := range rows {
		out = append(out, consultationscreen.Card(p.Env, row))
	}

	if canCreate {
		button := widget.NewButton(i18n.T("consultation.for_item"), widget.ButtonPlain, func() { p.create(subject) })
		out = append(out, widget.NewWrappingRow(4, button.WithIcon(icons.MessageSquareText)))
	}

	return out
}

func (p *ItemPolls) create(subject meeting.Subject) {
	if p.isBusy {
		return
	}

	p.isBusy = true
	consultations.Desk{Service: p.Env.Consultations}.CreateForItem(subject, func(id string, err error) {
		p.Lifecycle.RunOnMainThread(func() {
			p.isBusy = false
			if id != "" {
				p.Env.Shell.Go(route.PollEditor{ID: id})
			}
			p.Env.Shell.ShowCommandResult(err)
		})
	})
}
