package api

import (
	"context"
	"net/http"
	"net/url"
	"strings"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

func (h *IntegrationHandler) integrations(secret string) protocol.Integrations {
	return protocol.Integrations{Accounts: h.Keys.Accounts(), Webhooks: h.Webhooks.Webhooks(), Secret: secret}
}

func (h *IntegrationHandler) listIntegrations(http.ResponseWriter, *http.Request, httpx.Caller) (int, any, error) {
	return http.StatusOK, h.integrations(""), nil
}

// logChange writes an administrator's change to the audit log, and returns the response. A record without a name is
// about something that did not exist, and is not written.
func (h *IntegrationHandler) logChange(r *http.Request, caller httpx.Caller, record protocol.SignInRecord, secret string) (int, any, error) {
	if record.Name == "" {
		return http.StatusOK, h.integrations(secret), nil
	}
	record.By, record.Unencrypted = caller.Person.Name, httpx.IsPlainHTTP(r)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), httpx.CommandTimeout)
	defer cancel()
	return http.StatusOK, h.integrations(secret), h.AuditLog.RecordSignIn(ctx, record, r.RemoteAddr)
}

// accountRecord returns an audit record about the account in the URL path. It names the key, or else the scopes.
func (h *IntegrationHandler) accountRecord(r *http.Request, what, keyID string) protocol.SignInRecord {
	record := protocol.SignInRecord{What: what, Device: protocol.Device{ID: keyID, Name: keyID}}
	for _, a := range h.Keys.Accounts() {
		if a.ID != r.PathValue("account") {
			continue
		}
		if record.Person, record.Name = protocol.ServiceAccountLogPrefix+a.ID, a.Name; keyID == "" {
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
func (h *IntegrationHandler) webhookRecord(r *http.Request, what string) protocol.SignInRecord {
	record := protocol.SignInRecord{What: what}
	for _, hook := range h.Webhooks.Webhooks() {
		if u, err := url.Parse(hook.URL); err == nil && hook.ID == r.PathValue("webhook") {
			record.Name = u.Host
		}
	}
	return record
}

func (h *IntegrationHandler) saveAccount(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.ServiceAccountSettings](w, r)
	if err == nil {
		err = h.Keys.Save(r.Context(), r.PathValue("account"), body, caller.Person.ID)
	}
	if err != nil {
		return 0, nil, err
	}
	return h.logChange(r, caller, h.accountRecord(r, protocol.ServiceAccountSaved, ""), "")
}

func (h *IntegrationHandler) deleteAccount(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	record := h.accountRecord(r, protocol.ServiceAccountDeleted, "")
	if err := h.Keys.Delete(r.Context(), r.PathValue("account")); err != nil {
		return 0, nil, err
	}
	return h.logChange(r, caller, record, "")
}

func (h *IntegrationHandler) issueKey(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if httpx.IsPlainHTTP(r) {
		return 0, nil, errTLSRequired
	}
	keyID, key, err := h.Keys.IssueKey(r.Context(), r.PathValue("account"))
	if err != nil {
		return 0, nil, err
	}
	return h.logChange(r, caller, h.accountRecord(r, protocol.APIKeyIssued, keyID), key)
}

func (h *IntegrationHandler) revokeKey(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if err := h.Keys.RevokeKey(r.Context(), r.PathValue("account"), r.PathValue("key")); err != nil {
		return 0, nil, err
	}
	return h.logChange(r, caller, h.accountRecord(r, protocol.APIKeyRevoked, r.PathValue("key")), "")
}

func (h *IntegrationHandler) saveWebhook(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if httpx.IsPlainHTTP(r) {
		return 0, nil, errTLSRequired
	}
	body, err := httpx.ReadJSON[protocol.WebhookSettings](w, r)
	if err != nil {
		return 0, nil, err
	}
	secret, err := h.Webhooks.Save(r.Context(), r.PathValue("webhook"), body)
	if err != nil {
		return 0, nil, err
	}
	return h.logChange(r, caller, h.webhookRecord(r, protocol.WebhookSaved), secret)
}

func (h *IntegrationHandler) deleteWebhook(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	record := h.webhookRecord(r, protocol.WebhookDeleted)
	if err := h.Webhooks.Delete(r.Context(), r.PathValue("webhook")); err != nil {
		return 0, nil, err
	}
	return h.logChange(r, caller, record, "")
}

func (h *IntegrationHandler) replaceWebhookSecret(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if httpx.IsPlainHTTP(r) {
		return 0, nil, errTLSRequired
	}
	secret, err := h.Webhooks.ReplaceSecret(r.Context(), r.PathValue("webhook"))
	if err != nil {
		return 0, nil, err
	}
	return h.logChange(r, caller, h.webhookRecord(r, protocol.WebhookSaved), secret)
}

// testWebhook sends a test message. The receiver's answer is the webhook's last attempt.
func (h *IntegrationHandler) testWebhook(_ http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	err := h.Webhooks.SendTest(r.Context(), r.PathValue("webhook"))
	return http.StatusOK, h.integrations(""), err
}
