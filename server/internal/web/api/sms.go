package api

import (
	"errors"
	"net/http"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (h *RoomHandler) registerSMS(r *httpx.Router) {
	httpx.Handle(r, protocol.GetSMSSettings, h.serveSMSSettings, httpx.Route{Summary: "Get the SMS settings", Role: roster.Administrator})
	httpx.Handle(r, protocol.SaveSMSSettings, h.saveSMSSettings,
		httpx.Route{Summary: "Replace the SMS settings", Role: roster.Administrator})
	httpx.Handle(r, protocol.SendTestSMS, h.sendTestSMS, httpx.Route{Summary: "Send a test SMS", Role: roster.Administrator})
}

// serveSMSSettings returns the SMS settings, without the secret.
func (h *RoomHandler) serveSMSSettings(httpx.Request) (protocol.SMSSettings, error) {
	out := h.SMS.Settings()
	if out.URL != "" {
		out.Failure = h.Mail.FailureCode(protocol.BySMS)
	}
	return out, nil
}

func (h *RoomHandler) saveSMSSettings(r httpx.Request, body protocol.SMSSettings) (out protocol.SMSSettings, err error) {
	err = h.SMS.SaveSettings(r.Context(), body, kvstore.Metadata{By: string(r.Caller.Person.ID), At: h.Registry.Now()})
	if field, invalid := errors.AsType[sendqueue.InvalidSettingError](err); invalid {
		return out, httpx.NewBadRequestError(string(field))
	}
	if err != nil {
		return out, err
	}

	h.Mail.RetryNow()
	return h.SMS.Settings(), nil
}

// sendTestSMS sends a test message and returns the gateway's answer.
func (h *RoomHandler) sendTestSMS(r httpx.Request, body protocol.MailTest) (out protocol.MailTestResult, err error) {
	to := h.SMS.AddressOf("", roster.Contact{Phone: body.To})
	switch {
	case to == "":
		return out, httpx.NewBadRequestError("to")
	case !h.Mail.HasChannel(protocol.BySMS):
		return out, httpx.NewError(http.StatusConflict, string(meeting.BadState), "sms")
	}

	if f := h.SMS.SendTest(r.Context(), to); f != nil {
		out = protocol.MailTestResult{Code: f.Code, ServerReply: f.ServerReply}
	} else {
		h.Mail.RetryNow()
	}
	return out, nil
}
