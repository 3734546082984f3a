package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/protocol"
)

const signatureTrustPath = "/v1/signature-trust"

// SignatureTrust returns the certificates and revocation lists that the room checks PDF signatures against.
func (s *Server) SignatureTrust(ctx context.Context) (out protocol.SignatureTrust, err error) {
	return out, s.callJSON(ctx, http.MethodGet, signatureTrustPath, nil, &out)
}

// AddSignatureTrust uploads a file with certificates or revocation lists, and returns all entries.
func (s *Server) AddSignatureTrust(ctx context.Context, data []byte) (out protocol.SignatureTrust, err error) {
	return out, s.sendFile(ctx, http.MethodPost, signatureTrustPath, data, &out)
}

// RemoveSignatureTrust deletes a certificate or a revocation list, and returns the remaining entries.
func (s *Server) RemoveSignatureTrust(ctx context.Context, id string) (out protocol.SignatureTrust, err error) {
	return out, s.callJSON(ctx, http.MethodDelete, signatureTrustPath+"/"+url.PathEscape(id), nil, &out)
}
