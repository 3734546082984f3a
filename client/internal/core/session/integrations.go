package session

import (
	"context"
	"net/http"

	"phonghop/shared/protocol"
)

// IntegrationRequest is a request about the room's service accounts or webhooks. The functions below create one. Its
// fields are exported for tests.
type IntegrationRequest struct {
	Method, Path string
	Body         any
}

const serviceAccountsPath, webhooksPath = "/v1/service-accounts/", "/v1/webhooks/"

// ListIntegrations changes nothing.
func ListIntegrations() IntegrationRequest {
	return IntegrationRequest{Method: http.MethodGet, Path: "/v1/integrations"}
}

// SaveServiceAccount creates or changes a service account, and makes the signed-in person its owner.
func SaveServiceAccount(id string, settings protocol.ServiceAccountSettings) IntegrationRequest {
	return IntegrationRequest{http.MethodPut, serviceAccountsPath + id, settings}
}

// DeleteServiceAccount deletes a service account with its keys.
func DeleteServiceAccount(id string) IntegrationRequest {
	return IntegrationRequest{Method: http.MethodDelete, Path: serviceAccountsPath + id}
}

// IssueAPIKey adds a key to a service account. The response has the key.
func IssueAPIKey(account string) IntegrationRequest {
	return IntegrationRequest{Method: http.MethodPost, Path: serviceAccountsPath + account + "/keys"}
}

// RevokeAPIKey revokes a key of a service account.
func RevokeAPIKey(account, key string) IntegrationRequest {
	return IntegrationRequest{Method: http.MethodDelete, Path: serviceAccountsPath + account + "/keys/" + key}
}

// SaveWebhook creates or changes a webhook. The response has the secret of a new one.
func SaveWebhook(id string, settings protocol.WebhookSettings) IntegrationRequest {
	return IntegrationRequest{http.MethodPut, webhooksPath + id, settings}
}

// DeleteWebhook deletes a webhook with its pending messages.
func DeleteWebhook(id string) IntegrationRequest {
	return IntegrationRequest{Method: http.MethodDelete, Path: webhooksPath + id}
}

// ReplaceWebhookSecret gives a webhook a new secret. The response has the secret.
func ReplaceWebhookSecret(id string) IntegrationRequest {
	return IntegrationRequest{Method: http.MethodPost, Path: webhooksPath + id + "/secret"}
}

// SendWebhookTest sends a test message. The result is the webhook's last attempt.
func SendWebhookTest(id string) IntegrationRequest {
	return IntegrationRequest{Method: http.MethodPost, Path: webhooksPath + id + "/test"}
}

// Integrations sends the request, and returns all service accounts and webhooks as they are afterwards.
func (s *Server) Integrations(ctx context.Context, r IntegrationRequest) (out protocol.Integrations, err error) {
	return out, s.callJSON(ctx, r.Method, r.Path, r.Body, &out)
}
