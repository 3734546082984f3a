package admin

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/shared/protocol"
)

// TrustFileExtensions lists the usual extensions of certificates and revocation lists.
var TrustFileExtensions = []string{".cer", ".crt", ".der", ".pem", ".p7b", ".crl"}

// AddSignatureTrust uploads a file with certificates or revocation lists. done is called once, on any goroutine, with all
// entries. If the server rejects the file, the error is a *session.Error whose Detail is a protocol.TrustRejected constant.
func (svc *RoomService) AddSignatureTrust(file desk.File, done func(protocol.SignatureTrust, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.SignatureTrust, error) {
		data, err := readSmallFile(file, protocol.MaxTrustFileBytes, protocol.CodeTooLarge)
		if err != nil {
			return protocol.SignatureTrust{}, err
		}
		return session.Fetch(ctx, s, protocol.AddSignatureTrust.With(protocol.File{Data: data}))
	})
}

// SaveTemplate uploads a DOCX template for a kind of generated document, shared by all secretaries. done is called
// once, on any goroutine.
func (svc *RoomService) SaveTemplate(kind string, file desk.File, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error {
		data, err := readSmallFile(file, protocol.MaxTemplate, device.CodeTemplateTooLarge)
		if err != nil {
			return err
		}
		return s.Send(ctx, protocol.SaveTemplate.With(protocol.File{Data: data}, kind).Query("name", file.Name).Call, nil)
	})
}

func readSmallFile(file desk.File, maxBytes int, tooLargeCode string) ([]byte, error) {
	return session.UploadFile{Open: file.Open}.ReadAll(maxBytes, tooLargeCode)
}
