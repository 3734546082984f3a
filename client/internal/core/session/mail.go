package session

import (
	"context"
	"net/http"

	"phonghop/shared/protocol"
)

// MailSettings returns the room's mail settings, without the password.
func (s *Server) MailSettings(ctx context.Context) (out protocol.MailSettings, err error) {
	return out, s.callJSON(ctx, http.MethodGet, "/v1/mail", nil, &out)
}

// SaveMailSettings replaces the room's mail settings.
func (s *Server) SaveMailSettings(ctx context.Context, in protocol.MailSettings) (out protocol.MailSettings, err error) {
	return out, s.callJSON(ctx, http.MethodPut, "/v1/mail", in, &out)
}

// SendTestMail sends a test message to an address, and returns the mail server's answer.
func (s *Server) SendTestMail(ctx context.Context, to string) (out protocol.MailTestResult, err error) {
	return out, s.callJSON(ctx, http.MethodPost, "/v1/mail/test", protocol.MailTest{To: to}, &out)
}
