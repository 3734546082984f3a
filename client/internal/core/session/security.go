package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// SecurityRequest reads or changes the room's security settings. Create it with one of the functions below.
type SecurityRequest struct {
	Method, Path string
	Body         any // nil for none
}

// ReadSecurity changes nothing.
func ReadSecurity() SecurityRequest {
	return SecurityRequest{Method: http.MethodGet, Path: "/v1/security"}
}

// SetProfile chooses the security profile.
func SetProfile(p security.Profile) SecurityRequest {
	return SecurityRequest{http.MethodPut, "/v1/security", roster.SetProfile{Profile: p}}
}

// ReplaceRecoveryCodes creates new recovery codes for the signed-in administrator.
func ReplaceRecoveryCodes() SecurityRequest {
	return SecurityRequest{Method: http.MethodPost, Path: "/v1/security/recovery-codes"}
}

// ApproveDevice approves a device. id is a protocol.DeviceApproval.ID.
func ApproveDevice(id string) SecurityRequest {
	return SecurityRequest{Method: http.MethodPut, Path: "/v1/security/devices/" + url.PathEscape(id)}
}

// RemoveDevice rejects a pending device, or withdraws an approval.
func RemoveDevice(id string) SecurityRequest {
	return SecurityRequest{Method: http.MethodDelete, Path: ApproveDevice(id).Path}
}

// Security sends the request, and returns the security settings as they are afterwards.
func (s *Server) Security(ctx context.Context, r SecurityRequest) (out protocol.Security, err error) {
	return out, s.callJSON(ctx, r.Method, r.Path, r.Body, &out)
}

// AccountListFile returns the list of all accounts as CSV.
func (s *Server) AccountListFile(ctx context.Context) ([]byte, error) {
	return s.fetch(ctx, "/v1/accounts?form=csv", maxResponseBytes)
}

// CheckPIN checks the signed-in user's PIN or password.
func (s *Server) CheckPIN(ctx context.Context, request protocol.UnlockRequest) error {
	return s.callJSON(ctx, http.MethodPost, "/v1/sessions/current/unlock", request, nil)
}
