package integrations

import (
	"testing"

	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

// secretServer answers every request with a secret.
type secretServer struct{}

func (secretServer) Send(_ protocol.Call, reply any, done func(error)) {
	reply.(*protocol.Integrations).Secret = "secret"
	done(nil)
}

// The window shows nothing of what is checked here. The tests of package adminscreen check the page with the secret.
func TestSecretIsPassedOnButNotKept(t *testing.T) {
	uitest.App(theme.Options{})
	t.Cleanup(mainthread.ReplaceRunner(func(f func()) { f() }))
	host := pane.NewHost(pane.NewStack(), func() {})
	host.Server = secretServer{}
	p := New(host, nil, nil)

	expectOnlyPassedOn := func(request string, send func(onSuccess func(secret string))) {
		t.Helper()
		passed := ""
		send(func(secret string) { passed = secret })
		if passed != "secret" || p.all.Value.Secret != "" {
			t.Errorf("%s: %q was passed on, and %q is kept", request, passed, p.all.Value.Secret)
		}
	}

	expectOnlyPassedOn("a new key", func(onSuccess func(string)) { p.send(protocol.IssueAPIKey.At("a"), onSuccess) })
	expectOnlyPassedOn("a new webhook", func(onSuccess func(string)) {
		f := form.New(host, "webhook", "")
		f.Open("", "")
		p.submit(f, protocol.SaveWebhook.With(protocol.WebhookSettings{}, "w"), nil, onSuccess)
	})
}
