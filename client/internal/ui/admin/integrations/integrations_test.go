package integrations

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[*Pages]

const sampleKey = "phk_x5tb6wne_EXAMPLEEXAMPLEEXAMPLEEXAMP"

var suite = desktest.Suite[*Pages](func(f *desktest.Fake) (*Pages, *pane.Host) {
	at := desktest.SampleMeetingStartTime
	owner := device.PersonRow{ID: "admin", Name: "Trần Thu Vân", IsAdmin: true}
	f.Roster.People = append(slices.Clip(f.Roster.People), owner)

	f.IntegrationList = protocol.Integrations{
		Accounts: []protocol.ServiceAccount{
			{
				ID:    "a",
				Owner: "admin",
				ServiceAccountSettings: protocol.ServiceAccountSettings{
					Name:   "Phần mềm quản lý văn bản",
					Scopes: []protocol.Scope{protocol.ScopeMeetingsRead, protocol.ScopeDocumentsRead, protocol.ScopeMeetingsWrite},
				},
				Keys: []protocol.APIKey{
					{ID: "k3v7q2ma", Created: at.AddDate(0, -2, 0), LastUsed: at.Add(-time.Hour), Revoked: at},
					{ID: "x5tb6wne", Created: at, LastUsed: at.Add(time.Hour)},
				},
			},
			{
				ID:    "b",
				Owner: "gone",
				ServiceAccountSettings: protocol.ServiceAccountSettings{
					Name:   "Lịch công tác",
					Scopes: []protocol.Scope{protocol.ScopeMeetingsWrite},
				},
			},
		},
		Webhooks: []protocol.Webhook{{
			ID: "w",
			WebhookSettings: protocol.WebhookSettings{
				URL:    "https://qlvb.hailam.gov.vn/phong-hop/su-kien",
				Events: protocol.WebhookEventTypes(),
			},
			Pending:     2,
			LastAttempt: protocol.WebhookAttempt{At: at, Error: "HTTP 503 Service Unavailable"},
		}},
	}

	h := desktest.NewHost(f)
	p := New(h, f, nil)
	p.Accounts().Push(h, i18n.T("integrations.accounts"))
	return p, h
})

func run(t *testing.T, test func(harness)) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, test)
}

// lastRequest returns the method and the path of the latest request.
func lastRequest(b harness) []string {
	last := b.Fake.Requests[len(b.Fake.Requests)-1]
	return []string{last.Template.Method(), last.Path}
}

func respond(b harness, err error) { b.Fake.PendingCallbacks[len(b.Fake.PendingCallbacks)-1](err) }

func wantText(b harness, text string) {
	b.T.Helper()
	if !b.ShowsText(text) {
		b.T.Errorf("%q is not shown", text)
	}
}

func TestNewAccountShowsItsKeyOnce(t *testing.T) {
	run(t, func(b harness) {
		b.PressButton(i18n.T("integrations.add_account"))
		b.TextFieldAt(0).SetText("Cổng thông tin")
		b.PressButton(i18n.T("common.save"))
		wantText(b, i18n.T("refusal.nothing_selected"))
		b.AssertCalls()

		b.TapIconButton(i18n.T("integrations.scope.tasks_read"))
		b.PressButton(i18n.T("common.save"))
		saved := lastRequest(b)
		list := &b.Fake.IntegrationList
		list.Accounts = append(list.Accounts, protocol.ServiceAccount{ID: strings.TrimPrefix(saved[1], "/v1/service-accounts/")})
		respond(b, nil)
		b.AssertCalls("PUT /v1/service-accounts/ID {Name:Cổng thông tin Scopes:[tasks:read]}", "POST /v1/service-accounts/ID/keys")
		list.Secret = sampleKey
		respond(b, nil)
		wantText(b, sampleKey)
		b.PressButton(i18n.T("integrations.copy"))
		if input.ClipboardText() != sampleKey {
			t.Errorf("the clipboard has %q", input.ClipboardText())
		}

		b.PressButton(i18n.T("common.done"))
		if b.ShowsText(sampleKey) || b.UI.all.Value.Secret != "" {
			t.Error("the key is kept after its page was closed")
		}

		wantText(b, i18n.T("integrations.keys"))
	})
}

func TestRevokeKeyShowsFailure(t *testing.T) {
	run(t, func(b harness) {
		b.TapCard("Phần mềm quản lý văn bản")
		b.PressButton(i18n.T("integrations.revoke"))
		b.AssertCalls()
		b.PressButton(i18n.T("integrations.revoke_key"))
		b.AssertCalls("DELETE /v1/service-accounts/a/keys/x5tb6wne")
		respond(b, device.NewError("network"))
		wantText(b, i18n.ErrorMessage(device.NewError("network")))
	})
}

func TestDeletingClosesThePage(t *testing.T) {
	run(t, func(b harness) {
		b.TapCard("Lịch công tác")
		wantText(b, i18n.T("integrations.owner_invalid"))
		b.PressButton(i18n.T("common.delete"))
		b.PressButton(i18n.T("integrations.delete_forever"))
		b.AssertCalls("DELETE /v1/service-accounts/b")
		b.Fake.IntegrationList.Accounts = nil
		respond(b, nil)
		wantText(b, i18n.T("integrations.accounts"))
	})
}

func TestNewWebhookGetsASecretAfterALostResponse(t *testing.T) {
	run(t, func(b harness) {
		b.UI.Webhooks().Push(b.Host, "")
		b.PressButton(i18n.T("integrations.add_webhook"))
		b.TextFieldAt(0).SetText("http://example.vn")
		b.PressButton(i18n.T("common.save"))
		path := lastRequest(b)[1]
		respond(b, &session.Error{Code: protocol.CodeInvalid, Detail: "url"})
		wantText(b, i18n.T("integrations.bad_url"))

		b.TextFieldAt(0).SetText("https://example.vn")
		b.PressButton(i18n.T("common.save"))
		list := &b.Fake.IntegrationList
		list.Webhooks = append(list.Webhooks, protocol.Webhook{ID: strings.TrimPrefix(path, "/v1/webhooks/")})
		respond(b, nil)
		if lastRequest(b)[1] != path+"/secret" {
			t.Fatalf("requests: %q", b.Fake.RecordedCalls)
		}

		list.Secret = "whsec_c2VjcmV0"
		respond(b, nil)
		wantText(b, list.Secret)
		b.PressButton(i18n.T("common.done"))
		b.PressButton(i18n.T("integrations.test"))
		if lastRequest(b)[1] != path+"/test" {
			t.Errorf("requests: %q", b.Fake.RecordedCalls)
		}
	})
}

func TestEveryScopeAndEventHasALabel(t *testing.T) {
	for _, label := range append(labels(scopeKeyPrefix, protocol.Scopes()), labels(eventKeyPrefix, protocol.WebhookEventTypes())...) {
		if strings.Contains(label, "integrations") {
			t.Errorf("no text for %s", label)
		}
	}
}

var openerByPage = map[string]func(harness){
	"list":         nil,
	"account":      func(b harness) { b.UI.openAccount("a") },
	"account-form": func(b harness) { b.UI.openAccountForm(b.UI.all.Value.Accounts[1]) },
	"key":          func(b harness) { b.UI.showSecret(i18n.T("integrations.new_key"), sampleKey) },
	"webhook":      func(b harness) { b.UI.openWebhook("w") },
	"webhook-form": func(b harness) { b.UI.openWebhookForm(protocol.Webhook{}) },
}

func TestPagesFitPhone(t *testing.T) { suite.AssertFitsPhone(t, openerByPage) }

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	small := fyne.NewSize(1024, 768)
	for _, page := range []string{"list", "account", "account-form"} {
		suite.TakeScreenshot(t, "integrations-"+page, fake, small, i18n.Vietnamese, desktest.LightTheme, openerByPage[page])
	}

	suite.TakeScreenshot(
		t,
		"integrations-key-phone-dark",
		fake,
		desktest.PhoneWindowSize,
		i18n.Vietnamese,
		desktest.DarkTheme,
		openerByPage["key"],
	)

	suite.TakeScreenshot(
		t,
		"integrations-webhook-phone",
		fake,
		desktest.PhoneWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		openerByPage["webhook"],
	)

	suite.TakeScreenshot(
		t,
		"integrations-webhook-en-200",
		fake,
		desktest.WideWindowSize,
		i18n.English,
		desktest.LargeTextTheme,
		openerByPage["webhook"],
	)
}
