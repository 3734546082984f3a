package api

import (
	"context"
	"errors"
	"net/http"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// mailTestTimeout is short enough for the result to arrive before a client gives up on the request.
const mailTestTimeout = 12 * time.Second

func (h *RoomHandler) registerMail(r *httpx.Router) {
	httpx.Handle(r, protocol.GetMailSettings, h.serveMailSettings,
		httpx.Route{Summary: "Get the mail settings", Role: roster.Administrator})
	httpx.Handle(r, protocol.SaveMailSettings, h.saveMailSettings,
		httpx.Route{Summary: "Replace the mail settings", Role: roster.Administrator})
	httpx.Handle(r, protocol.SendTestMail, h.sendTestMail, httpx.Route{Summary: "Send a test e-mail", Role: roster.Administrator})
	httpx.Handle(r, protocol.ReleaseMail, h.releaseMail,
		httpx.Route{Summary: "Send or discard the e-mails that wait after a restore", Role: roster.Administrator})
}

func (h *RoomHandler) releaseMail(r httpx.Request, body protocol.MailRelease) error {
	defer h.Registry.Roster().NotifyMeetingListChanged()
	return h.Mail.Release(r.Context(), body.Send)
}

// serveMailSettings returns the mail settings, without the password.
func (h *RoomHandler) serveMailSettings(httpx.Request) (protocol.MailSettings, error) {
	out := h.Mail.Settings()
	out.Failure = h.Mail.FailureCode(protocol.ByEmail)
	return out, nil
}

// saveMailSettings replaces the mail settings.
func (h *RoomHandler) saveMailSettings(r httpx.Request, body protocol.MailSettings) (out protocol.MailSettings, err error) {
	err = h.Mail.SaveSettings(r.Context(), body, r.Caller.Person.ID)
	if field, invalid := errors.AsType[sendqueue.InvalidSettingError](err); invalid {
		return out, httpx.NewBadRequestError(string(field))
	} else if errors.Is(err, sendqueue.ErrFixedSettings) {
		return out, httpx.NewError(http.StatusConflict, string(meeting.BadState), "fixed")
	}
	return h.Mail.Settings(), err
}

// sendTestMail sends a test message and returns the mail server's answer.
func (h *RoomHandler) sendTestMail(r httpx.Request, body protocol.MailTest) (out protocol.MailTestResult, err error) {
	switch {
	case !sendqueue.IsAddress(body.To):
		return out, httpx.NewBadRequestError("to")
	case !h.Mail.HasChannel(protocol.ByEmail):
		return out, httpx.NewError(http.StatusConflict, string(meeting.BadState), "mail")
	}

	ctx, cancel := context.WithTimeout(r.Context(), mailTestTimeout)
	defer cancel()

	if f := h.Mail.SendTest(ctx, body.To); f != nil {
		out = protocol.MailTestResult{Code: f.Code, ServerReply: f.ServerReply, Certificate: f.Certificate}
	}

	return out, nil
}
