package consultation

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
)

// Offers proposes the results of consultations for the agenda of a meeting.
type Offers struct {
	Desk   consultations.Desk
	isBusy bool // a request is running, so a second tap must not add a second item
}

// Build returns one banner per result of Desk.Offers. showResult is called on the main goroutine after the user has taken an offer.
func (o *Offers) Build(meetingID string, offers []consultations.Row, showResult func(error)) (out []fyne.CanvasObject) {
	for _, offer := range offers {
		textKey := "consultation.offer"
		if offer.SummaryHash == "" {
			textKey = "consultation.offer_without_summary"
		}

		text := i18n.T(textKey, offer.Title)
		if n := offer.NotPassed(); n > 0 {
			text += ". " + i18n.T("consultation.offer_not_passed", n, offer.Questions)
		}

		out = append(out, widget.NewBanner(widget.BannerNotice, text, i18n.T("consultation.add_to_agenda"), func() {
			if o.isBusy {
				return
			}
			o.isBusy = true
			o.Desk.AddToAgenda(meetingID, offer, func(err error) {
				mainthread.DoAfterTap(func() {
					o.isBusy = false
					showResult(err)
				})
			})
		}))
	}

	return out
}
