//go:build !js

package controller

import (
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

func TestAdministratorManagesKeysAndWebhooks(t *testing.T) {
	secretary := startDeviceWith(t, device.Options{CacheDir: t.TempDir(), DeviceName: "tablet"}, nil)
	secretary.signIn(servertest.New(t), servertest.Secretary, false)
	send := func(r session.IntegrationRequest) protocol.Integrations {
		return awaitResult(t, func(done func(protocol.Integrations, error)) { secretary.RoomAdmin.Integrations(r, done) })
	}
	send(session.SaveServiceAccount("a", protocol.ServiceAccountSettings{Name: "Lịch", Scopes: protocol.Scopes()}))
	issued := send(session.IssueAPIKey("a"))
	keyID := issued.Accounts[0].Keys[0].ID
	if !strings.HasPrefix(issued.Secret, protocol.APIKeyPrefix+keyID) || send(session.RevokeAPIKey("a", keyID)).Accounts[0].Keys[0].Revoked.IsZero() {
		t.Errorf("the key was not issued or not revoked: %+v", issued)
	}
	created := send(session.SaveWebhook("w", protocol.WebhookSettings{URL: "http://127.0.0.1:1", Events: protocol.WebhookEventTypes()}))
	if replaced := send(session.ReplaceWebhookSecret("w")); created.Secret == "" || replaced.Secret == "" || created.Secret == replaced.Secret {
		t.Errorf("secrets: %q, then %q", created.Secret, replaced.Secret)
	}
	if send(session.SendWebhookTest("w")).Webhooks[0].LastAttempt.Error == "" {
		t.Error("a test of a closed port succeeded")
	}
	send(session.DeleteServiceAccount("a"))
	send(session.DeleteWebhook("w"))
	if left := send(session.ListIntegrations()); len(left.Accounts)+len(left.Webhooks) > 0 {
		t.Errorf("after deleting: %+v", left)
	}
}
