//go:build !js

package controller

import (
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

func TestAdministratorManagesKeysAndWebhooks(t *testing.T) {
	secretary := startDeviceWith(t, device.Options{CacheDir: t.TempDir(), DeviceName: "tablet"}, nil)
	secretary.signIn(servertest.New(t), servertest.Secretary, false)
	send := func(r protocol.Request[protocol.Integrations]) protocol.Integrations {
		return mustFetch(secretary, r)
	}
	send(protocol.SaveServiceAccount.With(protocol.ServiceAccountSettings{Name: "Lịch", Scopes: protocol.Scopes()}, "a"))
	issued := send(protocol.IssueAPIKey.At("a"))

	keyID := issued.Accounts[0].Keys[0].ID
	if !strings.HasPrefix(issued.Secret, protocol.APIKeyPrefix+keyID) ||
		send(protocol.RevokeAPIKey.At("a", keyID)).Accounts[0].Keys[0].Revoked.IsZero() {
		t.Errorf("the key was not issued or not revoked: %+v", issued)
	}

	created := send(protocol.SaveWebhook.With(
		protocol.WebhookSettings{URL: "http://127.0.0.1:1", Events: protocol.WebhookEventTypes()},
		"w",
	))

	replaced := send(protocol.ReplaceWebhookSecret.At("w"))
	if created.Secret == "" || replaced.Secret == "" || created.Secret == replaced.Secret {
		t.Errorf("secrets: %q, then %q", created.Secret, replaced.Secret)
	}
	if send(protocol.TestWebhook.At("w")).Webhooks[0].LastAttempt.Error == "" {
		t.Error("a test of a closed port succeeded")
	}

	send(protocol.DeleteServiceAccount.At("a"))
	send(protocol.DeleteWebhook.At("w"))
	if left := send(protocol.ListIntegrations.At()); len(left.Accounts)+len(left.Webhooks) > 0 {
		t.Errorf("after deleting: %+v", left)
	}
}
