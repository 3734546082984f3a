package app

import (
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/ui/office/consultationscreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// connectConsultations connects the screens for written opinions with the other areas, which must be set up already.
func (a *App) connectConsultations(services consultationscreen.Services) {
	c := &a.Consultations
	*c = consultationscreen.Area{
		Shell:           a.Shell,
		Services:        services,
		OpenDocument:    a.Reader.OpenDocument,
		OpenFile:        a.Reader.OpenFile,
		OfficialSection: a.Official.ConsultationSection,
		OpenEditor:      a.openPollEditor,
	}

	if a.Signing.CanSign() {
		c.OpenSignDialog = func(id string, target protocol.SigningTarget, title string) {
			a.Signing.Open(signing.Document{MeetingID: id, Ref: meeting.AnswerRef, SigningTarget: target}, title, nil)
		}
	}
}
