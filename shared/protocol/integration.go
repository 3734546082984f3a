package protocol

import "time"

// Endpoints for service accounts and webhooks, for administrators. See [I2] and [I10].
const (
	ListIntegrations     Endpoint[None, Integrations]                   = "GET /v1/integrations"
	SaveServiceAccount   Endpoint[ServiceAccountSettings, Integrations] = "PUT /v1/service-accounts/{account}"
	DeleteServiceAccount Endpoint[None, Integrations]                   = "DELETE /v1/service-accounts/{account}"
	IssueAPIKey          Endpoint[None, Integrations]                   = "POST /v1/service-accounts/{account}/keys"
	RevokeAPIKey         Endpoint[None, Integrations]                   = "DELETE /v1/service-accounts/{account}/keys/{key}"
	SaveWebhook          Endpoint[WebhookSettings, Integrations]        = "PUT /v1/webhooks/{webhook}"
	DeleteWebhook        Endpoint[None, Integrations]                   = "DELETE /v1/webhooks/{webhook}"
	ReplaceWebhookSecret Endpoint[None, Integrations]                   = "POST /v1/webhooks/{webhook}/secret"
	TestWebhook          Endpoint[None, Integrations]                   = "POST /v1/webhooks/{webhook}/test"
)

// Limits on service accounts and webhooks.
const (
	MaxServiceAccounts = 50   // per room
	MaxAPIKeys         = 10   // per service account; a new key displaces the oldest revoked one
	MaxWebhooks        = 10   // per room
	MaxWebhookURL      = 1000 // bytes
)

// Error codes of the API for other systems.
const (
	CodeAPIKeyInvalid       = "api_key_invalid"       // no key, or an unknown one
	CodeAPIKeyRevoked       = "api_key_revoked"       // an administrator revoked the key
	CodeAPIScopeMissing     = "api_scope_missing"     // the service account lacks the route's scope
	CodeAPIOwnerNotAllowed  = "api_owner_not_allowed" // the account's owner may not make this change
	CodeIdempotencyConflict = "idempotency_conflict"  // the Idempotency-Key was used for a different request
)

// Event types in the sign-in audit log for service accounts and webhooks. See SPEC.md for the fields of these records.
const (
	ServiceAccountSaved   = "service_account_saved"
	ServiceAccountDeleted = "service_account_deleted"
	APIKeyIssued          = "api_key_issued" //nolint:gosec // the name of an action
	APIKeyRevoked         = "api_key_revoked"
	APIReadRequested      = "api_read"
	APIWriteRequested     = "api_write"
	WebhookSaved          = "webhook_saved"
	WebhookDeleted        = "webhook_deleted"
)

const (
	// APIKeyPrefix starts every API key, so that secret scanners can recognise one.
	APIKeyPrefix = "phk_"
	// ServiceAccountLogPrefix precedes an account's ID in SignInRecord.Person. No person's ID contains a colon.
	ServiceAccountLogPrefix = "api:"
)

// Scope is a permission of a service account.
type Scope string

// Scopes. A scope for writing does not include the one for reading.
const (
	ScopeMeetingsRead   Scope = "meetings:read"
	ScopeDocumentsRead  Scope = "documents:read"
	ScopeDecisionsRead  Scope = "decisions:read"
	ScopeTasksRead      Scope = "tasks:read"
	ScopeMeetingsWrite  Scope = "meetings:write"
	ScopeDocumentsWrite Scope = "documents:write"
)

// Scopes returns all scopes in display order.
func Scopes() []Scope {
	return []Scope{ScopeMeetingsRead, ScopeDocumentsRead, ScopeDecisionsRead, ScopeTasksRead, ScopeMeetingsWrite, ScopeDocumentsWrite}
}

// WebhookEventType is the kind of event that a webhook reports.
type WebhookEventType string

// Webhook event types.
const (
	EventMeetingPublished   WebhookEventType = "meeting.published"
	EventMeetingRescheduled WebhookEventType = "meeting.rescheduled" // the planned start or end changed
	EventMeetingClosed      WebhookEventType = "meeting.closed"
	EventMeetingCancelled   WebhookEventType = "meeting.cancelled"
	EventMeetingReopened    WebhookEventType = "meeting.reopened"  // a closing or a cancellation was taken back
	EventDocumentReplaced   WebhookEventType = "document.replaced" // an agenda item's document has a new version
	EventDocumentIssued     WebhookEventType = "document.issued"
	EventWebhookTest        WebhookEventType = "webhook.test" // sent only when an administrator asks for it
)

// WebhookEventTypes returns the types that a webhook can subscribe to, in display order.
func WebhookEventTypes() []WebhookEventType {
	return []WebhookEventType{EventMeetingPublished, EventMeetingRescheduled, EventMeetingClosed, EventMeetingCancelled,
		EventMeetingReopened, EventDocumentReplaced, EventDocumentIssued}
}

type (
	// Integrations is the response of all routes that manage service accounts and webhooks.
	Integrations struct {
		Accounts []ServiceAccount `json:"accounts"` // by name
		Webhooks []Webhook        `json:"webhooks"` // by URL
		// Secret is the API key or the webhook secret that this request created. It is never sent again.
		Secret string `json:"secret,omitempty"`
	}

	// ServiceAccountSettings is what an administrator enters for a service account.
	ServiceAccountSettings struct {
		Name   string  `json:"name"`
		Scopes []Scope `json:"scopes"`
	}

	// ServiceAccount is the identity of another system.
	ServiceAccount struct {
		ID string `json:"id"`
		ServiceAccountSettings
		// Owner is the ID of the administrator who saved the account last. The account's changes to meetings are made
		// in that person's name and with that person's permissions.
		Owner string   `json:"owner"`
		Keys  []APIKey `json:"keys,omitempty"` // oldest first
	}

	// APIKey describes a key without its secret. The key's text starts with APIKeyPrefix, the ID and "_".
	APIKey struct {
		ID       string    `json:"id"`
		Created  time.Time `json:"created"`
		LastUsed time.Time `json:"last_used,omitzero"` // may be up to an hour too early after a restart
		Revoked  time.Time `json:"revoked,omitzero"`
	}

	// WebhookSettings is what an administrator enters for a webhook.
	WebhookSettings struct {
		URL    string             `json:"url"`
		Events []WebhookEventType `json:"events"`
	}

	// Webhook is an address that the server posts events to.
	Webhook struct {
		ID string `json:"id"`
		WebhookSettings
		Pending     int            `json:"pending,omitempty"` // messages that the receiver has not accepted yet
		Expired     int            `json:"expired,omitempty"` // messages of the last 30 days that were given up
		LastAttempt WebhookAttempt `json:"last_attempt,omitzero"`
	}

	// WebhookAttempt is the result of posting to a webhook.
	WebhookAttempt struct {
		At    time.Time `json:"at"`
		Error string    `json:"error,omitempty"` // an HTTP status or a network error, in English; empty after a success
	}
)
