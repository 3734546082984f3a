package api

import (
	"context"
	"errors"
	"net/http"
	"time"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// mailTestTimeout is short enough for the result to arrive before a client gives up on the request.
const mailTestTimeout = 12 * time.Second

// serveMailSettings returns the mail settings, without the password.
func (h *RoomHandler) serveMailSettings(http.ResponseWriter, *http.Request, httpx.Caller) (int, any, error) {
	return http.StatusOK, h.Mail.Settings(), nil
}

// saveMailSettings replaces the mail settings.
func (h *RoomHandler) saveMailSettings(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.MailSettings](w, r)
	if err != nil {
		return 0, nil, err
	}
	err = h.Mail.SaveSettings(r.Context(), body, caller.Person.ID)
	if field, invalid := errors.AsType[mailqueue.InvalidSettingError](err); invalid {
		return 0, nil, httpx.NewBadRequestError(string(field))
	} else if errors.Is(err, mailqueue.ErrFixedSettings) {
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), "fixed")
	}
	return http.StatusOK, h.Mail.Settings(), err
}

// sendTestMail sends a test message and returns the mail server's answer.
func (h *RoomHandler) sendTestMail(w http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.MailTest](w, r)
	switch {
	case err != nil:
		return 0, nil, err
	case !mailqueue.IsAddress(body.To):
		return 0, nil, httpx.NewBadRequestError("to")
	case !h.Mail.Enabled():
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), "mail")
	}
	ctx, cancel := context.WithTimeout(r.Context(), mailTestTimeout)
	defer cancel()
	var out protocol.MailTestResult
	if f := h.Mail.SendTest(ctx, body.To); f != nil {
		out = protocol.MailTestResult{Code: f.Code, ServerReply: f.ServerReply, Certificate: f.Certificate}
	}
	return http.StatusOK, out, nil
}
