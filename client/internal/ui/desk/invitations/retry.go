package invitations

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// retryAllButton returns a button that sends again every e-mail that was refused or waits after a failure. It returns
// nothing if there is no such e-mail.
func (inv *Pages) retryAllButton(m sideModel) []fyne.CanvasObject {
	request := protocol.SendInvitations{Withdraw: m.status.Withdrawn}
	for _, p := range m.status.People {
		isDeferred := p.State == protocol.EmailWaiting && p.Code != ""
		if p.Mail != "" && (p.State == protocol.EmailRefused || isDeferred) {
			request.People = append(request.People, p.Person)
		}
	}

	if len(request.People) == 0 {
		return nil
	}

	retry := widget.NewButton(i18n.N("emails.retry_all", len(request.People)), widget.ButtonTinted, func() {
		inv.sendInvitationEmails(request)
	}).WithIcon(icons.RefreshCw)
	retry.SetEnabled(!m.isPending)

	return []fyne.CanvasObject{widget.NewWrappingRow(0, retry)}
}
