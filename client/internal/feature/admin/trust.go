package admin

import (
	"context"
	"io"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// TrustFileExtensions lists the usual extensions of certificates and revocation lists.
var TrustFileExtensions = []string{".cer", ".crt", ".der", ".pem", ".p7b", ".crl"}

// SignatureTrust fetches the certificates and revocation lists that the room checks PDF signatures against. done is
// called once, on any goroutine.
func (svc *RoomService) SignatureTrust(done func(protocol.SignatureTrust, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.SignatureTrust, error) {
		return s.SignatureTrust(ctx)
	})
}

// AddSignatureTrust uploads a file with certificates or revocation lists. done is called once, on any goroutine, with all
// entries. If the server rejects the file, the error is a *session.Error whose Detail is a protocol.TrustRejected constant.
func (svc *RoomService) AddSignatureTrust(file File, done func(protocol.SignatureTrust, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.SignatureTrust, error) {
		data, err := readSmallFile(file, protocol.MaxTrustFileBytes, protocol.CodeTooLarge)
		if err != nil {
			return protocol.SignatureTrust{}, err
		}
		return s.AddSignatureTrust(ctx, data)
	})
}

// RemoveSignatureTrust deletes a certificate or a revocation list. done is called once, on any goroutine, with the
// remaining entries.
func (svc *RoomService) RemoveSignatureTrust(id string, done func(protocol.SignatureTrust, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.SignatureTrust, error) {
		return s.RemoveSignatureTrust(ctx, id)
	})
}

// readSmallFile reads a whole file. It fails with tooLargeCode if the file has more than maxBytes.
func readSmallFile(file File, maxBytes int, tooLargeCode string) ([]byte, error) {
	in, err := file.Open()
	if err != nil {
		return nil, &session.Error{Code: session.CodeFileUnreadable, Err: err}
	}
	defer func() { _ = in.Close() }() // read-only
	data, err := io.ReadAll(io.LimitReader(in, int64(maxBytes)+1))
	switch {
	case err != nil:
		return nil, &session.Error{Code: session.CodeFileUnreadable, Err: err}
	case len(data) > maxBytes:
		return nil, device.NewError(tooLargeCode)
	}
	return data, nil
}
