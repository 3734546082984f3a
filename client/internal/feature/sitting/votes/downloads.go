package votes

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/protocol"
)

// Download fetches a document about a vote. done is called once, on any goroutine.
func (svc *Service) Download(request protocol.Request[protocol.File], done func(protocol.File, error)) {
	var file protocol.File
	svc.device.Send(request.Call, &file, func(err error) { done(file, err) })
}

// OwnOpinionForm returns the request for the form with the user's written opinion.
func (svc *Service) OwnOpinionForm(ref agenda.VoteRef) protocol.Request[protocol.File] {
	return protocol.GetOpinionForm.At(ref.Args(string(svc.device.SessionView().Me.ID))...)
}
