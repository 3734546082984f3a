package api

import (
	"context"
	"net/url"
	"strings"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// isRoomSecretary guards the setup of keys and webhooks, because they deliver the content of meetings.
func isRoomSecretary(caller httpx.Caller) bool { return caller.Person.Has(roster.Secretary) }

func (h *IntegrationHandler) registerIntegrationAdmin(r *httpx.Router) {
	httpx.Handle(r, protocol.ListIntegrations, h.listIntegrations,
		httpx.Route{Summary: "List service accounts and webhooks", Role: roster.Administrator})
	httpx.Handle(r, protocol.SaveServiceAccount, h.saveAccount,
		httpx.Route{Summary: "Save a service account", Role: roster.Administrator, Allow: isRoomSecretary})
	httpx.Handle(r, protocol.DeleteServiceAccount, h.deleteAccount,
		httpx.Route{Summary: "Delete a service account", Role: roster.Administrator})
	httpx.Handle(r, protocol.IssueAPIKey, h.issueKey,
		httpx.Route{Summary: "Issue an API key", Role: roster.Administrator, Allow: isRoomSecretary})
	httpx.Handle(r, protocol.RevokeAPIKey, h.revokeKey, httpx.Route{Summary: "Revoke an API key", Role: roster.Administrator})
	httpx.Handle(r, protocol.SaveWebhook, h.saveWebhook,
		httpx.Route{Summary: "Save a webhook", Role: roster.Administrator, Allow: isRoomSecretary})
	httpx.Handle(r, protocol.DeleteWebhook, h.deleteWebhook, httpx.Route{Summary: "Delete a webhook", Role: roster.Administrator})
	httpx.Handle(r, protocol.ReplaceWebhookSecret, h.replaceWebhookSecret,
		httpx.Route{Summary: "Replace a webhook's secret", Role: roster.Administrator})
	httpx.Handle(r, protocol.TestWebhook, h.testWebhook,
		httpx.Route{Summary: "Send a test message to a webhook", Role: roster.Administrator})
}

func (h *IntegrationHandler) integrations(secret string) protocol.Integrations {
	return protocol.Integrations{Accounts: h.Keys.Accounts(), Webhooks: h.Webhooks.Webhooks(), Secret: secret}
}

func (h *IntegrationHandler) listIntegrations(httpx.Request) (protocol.Integrations, error) {
	return h.integrations(""), nil
}

// logChange writes an administrator's change to the audit log, and returns the response. A record without a name is
// about something that did not exist, and is not written.
func (h *IntegrationHandler) logChange(r httpx.Request, record protocol.SignInRecord, secret string) (protocol.Integrations, error) {
	if record.Name == "" {
		return h.integrations(secret), nil
	}
	record.By = r.Caller.Person.Name
	record.Unencrypted = httpx.IsPlainHTTP(r.Request)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
	defer cancel()
	return h.integrations(secret), h.AuditLog.RecordSignIn(ctx, record, r.RemoteAddr)
}

// accountRecord returns an audit record about the account in the URL path. It names the key, or else the scopes.
func (h *IntegrationHandler) accountRecord(r httpx.Request, what, keyID string) protocol.SignInRecord {
	record := protocol.SignInRecord{What: what, Device: protocol.Device{ID: keyID, Name: keyID}}
	for _, a := range h.Keys.Accounts() {
		if a.ID != r.PathValue("account") {
			continue
		}

		record.Person = protocol.ServiceAccountLogPrefix + a.ID
		record.Name = a.Name
		if keyID == "" {
			var scopes []string
			for _, scope := range a.Scopes {
				scopes = append(scopes, string(scope))
			}
			record.Device.Name = strings.Join(scopes, " ")
		}
	}

	return record
}

// webhookRecord returns an audit record about the webhook in the URL path. It has only the host of the webhook's URL,
// because the rest may contain a credential.
func (h *IntegrationHandler) webhookRecord(r httpx.Request, what string) protocol.SignInRecord {
	record := protocol.SignInRecord{What: what}
	for _, hook := range h.Webhooks.Webhooks() {
		if u, err := url.Parse(hook.URL); err == nil && hook.ID == r.PathValue("webhook") {
			record.Name = u.Host
		}
	}
	return record
}

func (h *IntegrationHandler) saveAccount(r httpx.Request, body protocol.ServiceAccountSettings) (out protocol.Integrations, err error) {
	if err := h.Keys.Save(r.Context(), r.PathValue("account"), body, r.Caller.Person.ID); err != nil {
		return out, err
	}
	return h.logChange(r, h.accountRecord(r, protocol.ServiceAccountSaved, ""), "")
}

func (h *IntegrationHandler) deleteAccount(r httpx.Request) (out protocol.Integrations, err error) {
	record := h.accountRecord(r, protocol.ServiceAccountDeleted, "")
	if err := h.Keys.Delete(r.Context(), r.PathValue("account")); err != nil {
		return out, err
	}
	return h.logChange(r, record, "")
}

func (h *IntegrationHandler) issueKey(r httpx.Request) (out protocol.Integrations, err error) {
	if httpx.IsPlainHTTP(r.Request) {
		return out, errTLSRequired
	}
	keyID, key, err := h.Keys.IssueKey(r.Context(), r.PathValue("account"))
	if err != nil {
		return out, err
	}
	return h.logChange(r, h.accountRecord(r, protocol.APIKeyIssued, keyID), key)
}

func (h *IntegrationHandler) revokeKey(r httpx.Request) (out protocol.Integrations, err error) {
	if err := h.Keys.RevokeKey(r.Context(), r.PathValue("account"), r.PathValue("key")); err != nil {
		return out, err
	}
	return h.logChange(r, h.accountRecord(r, protocol.APIKeyRevoked, r.PathValue("key")), "")
}

func (h *IntegrationHandler) saveWebhook(r httpx.Request) (out protocol.Integrations, err error) {
	if httpx.IsPlainHTTP(r.Request) {
		return out, errTLSRequired
	}

	body, err := httpx.ReadJSON[protocol.WebhookSettings](r)
	if err != nil {
		return out, err
	}

	secret, err := h.Webhooks.Save(r.Context(), r.PathValue("webhook"), body)
	if err != nil {
		return out, err
	}

	return h.logChange(r, h.webhookRecord(r, protocol.WebhookSaved), secret)
}

func (h *IntegrationHandler) deleteWebhook(r httpx.Request) (out protocol.Integrations, err error) {
	record := h.webhookRecord(r, protocol.WebhookDeleted)
	if err := h.Webhooks.Delete(r.Context(), r.PathValue("webhook")); err != nil {
		return out, err
	}
	return h.logChange(r, record, "")
}

func (h *IntegrationHandler) replaceWebhookSecret(r httpx.Request) (out protocol.Integrations, err error) {
	if httpx.IsPlainHTTP(r.Request) {
		return out, errTLSRequired
	}
	secret, err := h.Webhooks.ReplaceSecret(r.Context(), r.PathValue("webhook"))
	if err != nil {
		return out, err
	}
	return h.logChange(r, h.webhookRecord(r, protocol.WebhookSaved), secret)
}

// testWebhook sends a test message. The receiver's answer is the webhook's last attempt.
func (h *IntegrationHandler) testWebhook(r httpx.Request) (protocol.Integrations, error) {
	err := h.Webhooks.SendTest(r.Context(), r.PathValue("webhook"))
	return h.integrations(""), err
}
