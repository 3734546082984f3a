package app

import (
	"phonghop/client/internal/feature/signing"
	"phonghop/client/internal/ui/consultationscreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// connectConsultations connects the screens for written opinions with the other areas, which must be set up already.
func (a *App) connectConsultations(services consultationscreen.Services) {
	c := &a.Consultations
	*c = consultationscreen.Area{Shell: a.Shell, Services: services, OpenDocument: a.Reader.OpenDocument,
		OfficialSection: a.Reports.ConsultationSection, OpenSecretaryConsole: a.Home.OpenSecretaryConsole}
	if a.Signing.CanSign() {
		c.OpenSignDialog = func(id string, target protocol.SigningTarget, title string) {
			a.Signing.Open(signing.Document{MeetingID: id, Ref: meeting.AnswerRef, SigningTarget: target}, title)
		}
	}
	a.Home.ConsultationSection, a.Home.ConsultationButtons, a.Home.OpenConsultation = c.HomeSection, c.RegisterButtons, c.Open
	openAgenda, openItem := a.Reports.OpenAgenda, a.Reader.OpenItem
	a.Reports.OpenAgenda = func(id string) {
		if c.IsConsultation(id) {
			c.Open(id)
		} else {
			openAgenda(id)
		}
	}
	a.Reader.OpenItem = func(id string, item meeting.ItemID) {
		if c.IsConsultation(id) {
			c.Open(id)
		} else {
			openItem(id, item)
		}
	}
}
