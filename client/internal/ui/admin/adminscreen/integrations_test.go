package adminscreen_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// addServiceAccount adds an account with one key.
func addServiceAccount(r *apptest.Room, owner meeting.PersonID, name string, scopes ...protocol.Scope) {
	r.T.Helper()
	id := fmt.Sprint("account-", len(integrations(r).Accounts))
	apptest.Fetch(r, owner, protocol.SaveServiceAccount.With(protocol.ServiceAccountSettings{Name: name, Scopes: scopes}, id))
	apptest.Fetch(r, owner, protocol.IssueAPIKey.At(id))
}

func integrations(r *apptest.Room) protocol.Integrations {
	r.T.Helper()
	return apptest.Fetch(r, apptest.Secretary, protocol.ListIntegrations.At())
}

// shownSecret returns the text on the page that begins with a prefix.
func shownSecret(w *apptest.Window, prefix string) string {
	w.T.Helper()
	w.ExpectText(i18n.T("integrations.secret_help"))
	for _, text := range w.Texts() {
		if strings.HasPrefix(text, prefix) {
			return text
		}
	}

	w.T.Fatalf("no secret among %q", w.Texts())
	return ""
}

// failWebhook changes a reply as if the receiver, which is another system, had refused the messages.
func failWebhook(all *protocol.Integrations) {
	all.Webhooks[0].Pending = 2
	all.Webhooks[0].LastAttempt = protocol.WebhookAttempt{At: apptest.StartTime, Error: "HTTP 503 Service Unavailable"}
}

func TestNewAccountShowsItsKeyOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("connections")
		w.Tap(i18n.T("integrations.add_account"))
		w.Fill(i18n.T("integrations.name"), "Cổng thông tin")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("refusal.nothing_selected"))

		w.Tap(i18n.T("integrations.scope.tasks_read"))
		w.Tap(i18n.T("common.save"))
		accounts := integrations(r).Accounts
		if len(accounts) != 1 || len(accounts[0].Keys) != 1 {
			r.T.Fatalf("accounts = %+v", accounts)
		}
		if a := accounts[0]; a.Name != "Cổng thông tin" || !slices.Equal(a.Scopes, []protocol.Scope{protocol.ScopeTasksRead}) {
			r.T.Errorf("account = %+v", a)
		}

		key := shownSecret(w, protocol.APIKeyPrefix+accounts[0].Keys[0].ID)
		w.Tap(i18n.T("integrations.copy"))
		if input.ClipboardText() != key {
			r.T.Errorf("the clipboard has %q", input.ClipboardText())
		}

		w.Tap(i18n.T("common.done"))
		w.ExpectText(i18n.T("integrations.keys"))
		w.ExpectNoText(key)
	})
}

func TestRevokingAKeyAsksFirstAndShowsAFailure(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addServiceAccount(r, apptest.Secretary, "Lịch công tác", protocol.ScopeMeetingsRead)
		isRevoked := func() bool { return !integrations(r).Accounts[0].Keys[0].Revoked.IsZero() }
		w := r.OpenSection("connections")
		w.PressCell("Lịch công tác", 0)

		w.Tap(i18n.T("integrations.revoke"))
		if isRevoked() {
			r.T.Fatal("the key was revoked without a confirmation")
		}

		r.Disconnect()
		w.Tap(i18n.T("integrations.revoke_key"))
		w.ExpectText(i18n.Refusal("network"))

		r.Reconnect()
		w.Tap(i18n.T("integrations.revoke"))
		w.Tap(i18n.T("integrations.revoke_key"))
		if !isRevoked() {
			r.T.Error("the key is still valid")
		}
	})
}

func TestDeletingAnAccountWithoutOwnerClosesItsPage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SetRoles(apptest.Member, roster.SetupRoles()...)
		addServiceAccount(r, apptest.Member, "Lịch công tác", protocol.ScopeMeetingsWrite)
		r.ChangeRoster(roster.RemovePerson{Person: apptest.Member})

		w := r.OpenSection("connections")
		w.ExpectRow("Lịch công tác", i18n.T("integrations.needs_owner"))
		w.PressCell("Lịch công tác", 0)
		w.ExpectText(i18n.T("integrations.owner_invalid"))

		w.Tap(i18n.T("common.delete"))
		w.Tap(i18n.T("integrations.delete_forever"))
		w.ExpectText(i18n.T("integrations.accounts_help"))
		if accounts := integrations(r).Accounts; len(accounts) > 0 {
			r.T.Errorf("accounts = %+v", accounts)
		}
	})
}

func TestNewWebhookGetsASecretAfterALostResponse(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("webhooks")
		w.Tap(i18n.T("integrations.add_webhook"))
		w.Fill(i18n.T("integrations.url"), "http://example.vn")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("integrations.bad_url"))

		r.LoseReplies(protocol.SaveWebhook)
		w.Fill(i18n.T("integrations.url"), "https://example.vn")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.Refusal("network"))

		r.Intercept(protocol.SaveWebhook, nil)
		w.Tap(i18n.T("common.save"))
		shownSecret(w, "whsec_")
		all := integrations(r)
		if len(all.Webhooks) != 1 {
			r.T.Fatalf("webhooks = %+v", all.Webhooks)
		}

		failWebhook(&all)
		r.Intercept(protocol.TestWebhook, apptest.Reply(http.StatusOK, all))
		w.Tap(i18n.T("common.done"))
		w.Tap(i18n.T("integrations.test"))
		w.ExpectText("HTTP 503 Service Unavailable", i18n.T("integrations.pending", "2"))
		if requests := requestsTo(w, "POST /v1/webhooks/"+all.Webhooks[0].ID+"/test"); len(requests) != 1 {
			r.T.Errorf("tests = %q", requests)
		}
	})
}

func TestEveryScopeAndEventHasALabel(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("connections")
		for _, formKey := range []string{"integrations.add_account", "integrations.add_webhook"} {
			w.Tap(i18n.T(formKey))
			w.ExpectNoText("integrations.") // a missing text shows its key
			w.Back()
		}
	})
}

func TestIntegrationLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const account, address = "Phần mềm quản lý văn bản", "https://qlvb.hailam.gov.vn/phong-hop/su-kien"
		addServiceAccount(r, apptest.Secretary, account, protocol.ScopeMeetingsRead, protocol.ScopeMeetingsWrite)
		first := integrations(r).Accounts[0]
		apptest.Fetch(r, apptest.Secretary, protocol.RevokeAPIKey.At(first.ID, first.Keys[0].ID))

		webhook := protocol.WebhookSettings{URL: address, Events: protocol.WebhookEventTypes()}
		apptest.Fetch(r, apptest.Secretary, protocol.SaveWebhook.With(webhook, "w"))
		apptest.Amend(r, protocol.ListIntegrations, failWebhook)
		r.Intercept(protocol.GetIdentityProvider, apptest.Reply(http.StatusOK, sampleProvider()))

		w := r.OpenSection("connections", apptest.Size(1024, 768))
		w.ExpectRow(account, i18n.T("integrations.no_key"))
		w.ExpectRow(address, i18n.T("integrations.failing"))
		tapInAccount := func(labelKey string) func() {
			return func() {
				w.PressCell(account, 0)
				w.Tap(i18n.T(labelKey))
			}
		}
		tapInAccount("common.edit")()
		w.ExpectSnapshot("integrations-account-form")

		checkPage(w, "integrations-key", "connections", tapInAccount("integrations.issue_key"))
		checkPage(w, "integrations-list", "connections", nil)
		checkPage(w, "integrations-account", "connections", func() { w.PressCell(account, 0) })
		checkPage(w, "integrations-account-form", "connections", tapInAccount("common.edit"))
		checkPage(w, "integrations-webhook", "connections", func() { w.PressCell(address, 0) })
		checkPage(w, "integrations-webhook-form", "connections", func() { w.Tap(i18n.T("integrations.add_webhook")) })
	})
}
