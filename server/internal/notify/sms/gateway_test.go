package sms_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"strings"
	"testing"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sms"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	secret = `bí&mật "1"`
	query  = "/send?password={secret}&to={to}&text={text}"
)

func newGateway(t *testing.T, settings protocol.SMSSettings) *sms.Gateway {
	t.Helper()
	g, err := sms.Open(t.Context(), sqlitetest.New(t).KVStore(), slog.New(slog.DiscardHandler))
	if err == nil {
		err = g.SaveSettings(t.Context(), settings, kvstore.Metadata{})
	}
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func serve(t *testing.T, handler http.HandlerFunc) (url string) {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

func message(text string) sendqueue.Outgoing {
	return sendqueue.Outgoing{Message: sendqueue.Message{To: mail.Address{Address: "0912345678"}, Short: text}}
}

// describe returns the code of a failure, followed by who waits because of it.
func describe(err error) string {
	switch f, ok := errors.AsType[*sendqueue.SendFailure](err); {
	case err == nil:
		return "sent"
	case !ok:
		return err.Error()
	case f.Temporary && f.AffectsAll:
		return f.Code + ", all wait"
	case f.Temporary:
		return f.Code + ", it waits"
	default:
		return f.Code
	}
}

func TestOnlyValidMobileNumbersGetAnSMS(t *testing.T) { // [H34c]
	for phone, want := range map[string]string{
		"0912345678":    "0912345678",
		"+84912345678":  "0912345678",
		"0362 345 678":  "0362345678",
		"01662345678":   "", // retired in 2018
		"02438251234":   "", // a landline
		"+447911123456": "",
		"113":           "",
		"":              "",
	} {
		if got := new(sms.Gateway).AddressOf("an", roster.Contact{Phone: phone}); got != want {
			t.Errorf("AddressOf(%q) = %q, want %q", phone, got, want)
		}
	}
}

func TestTemplatesAreFilledAndEscaped(t *testing.T) { // [H34c]
	requests := make(chan string, 1)
	url := serve(t, func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		requests <- strings.Join([]string{r.Method, r.RequestURI, r.Header.Get("Content-Type"), r.Header.Get("X-Key"), string(body)}, "|")
	})

	const escaped = "h%E1%BB%8Dp%20%22%26%22%20%7Bsecret%7D"
	for want, settings := range map[string]protocol.SMSSettings{
		"GET|/send?password=a%26b&to=84912345678&text=" + escaped + "|||": {URL: url + query},
		"POST|/|application/x-www-form-urlencoded||to=84912345678&text=" + escaped: {
			URL:  url,
			Body: "to={to}&text={text}",
		},
		`POST|/|application/json|Key a&b|{"to":"84912345678","text":"họp \"\u0026\" {secret}"}`: {
			URL:    url,
			Body:   `{"to":"{to}","text":"{text}"}`,
			Header: "X-Key: Key {secret}",
		},
	} {
		settings.Secret = "a&b"
		if err := newGateway(t, settings).Send(t.Context(), message("ho\u0323p \"&\" {secret}")); err != nil {
			t.Fatal(err)
		}
		if got := <-requests; got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestFailuresAreClassifiedAndOmitTheSecret(t *testing.T) { // [H34c]
	for status, want := range map[int]string{
		200: "refused", // the reply lacks the text for success
		202: "sent",
		302: "no_server, all wait",
		400: "refused",
		403: "sign_in, all wait",
		404: "no_server, all wait",
		429: "no_server, all wait",
		500: "later, it waits",
		503: "no_server, all wait",
	} {
		url := serve(t, func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/elsewhere" {
				t.Error("a redirect was followed")
			}
			w.Header().Set("Location", "/elsewhere")
			w.WriteHeader(status)
			_, _ = io.WriteString(w, map[bool]string{true: "0: Accepted", false: r.RequestURI}[status == http.StatusAccepted])
		})

		g := newGateway(t, protocol.SMSSettings{URL: url + query, Secret: secret, Success: "Accepted"})
		err := g.Send(t.Context(), message("Mời họp"))
		if got := describe(err); got != want || err != nil && strings.Contains(err.Error(), "password") {
			t.Errorf("status %d: %s, want %s; %v", status, got, want, err)
		}
		if f := g.SendTest(t.Context(), "0912345678"); f != nil && strings.Contains(f.ServerReply, "password") {
			t.Errorf("status %d: %v", status, f)
		}
	}

	err := newGateway(t, protocol.SMSSettings{URL: "http://127.0.0.1:1" + query, Secret: secret}).Send(t.Context(), message("Mời họp"))
	if describe(err) != "no_server, all wait" || strings.Contains(err.Error(), "password") {
		t.Error(err)
	}
}

func TestMessageInFlightFinishesWhenTheServerStops(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	url := serve(t, func(http.ResponseWriter, *http.Request) { stop() })
	if err := newGateway(t, protocol.SMSSettings{URL: url + query, Secret: secret}).Send(ctx, message("Mời họp")); err != nil {
		t.Error(err)
	}
}

func TestInvalidSettingsAreRefused(t *testing.T) { // [H34c]
	const url = "https://sms.example.vn"
	valid := protocol.SMSSettings{URL: "http://192.168.1.5:13013" + query, Secret: secret}
	g := newGateway(t, valid)
	for in, want := range map[protocol.SMSSettings]sendqueue.InvalidSettingError{
		{URL: "http://sms.example.vn" + query, Secret: secret}:                 "url",
		{URL: "https://an:pw@sms.example.vn/?to={to}&text={text}"}:             "url",
		{URL: "https://{to}.example.vn/?text={text}"}:                          "url",
		{URL: url + "/?to={to}"}:                                               "url",
		{URL: url + "/?password=123&to={to}&text={text}"}:                      "url",
		{URL: url, Body: `{"to":{to},"text":"{text}"}`}:                        "body",
		{URL: url, Body: `{"password":"123","to":"{to}","text":"{text}"}`}:     "body",
		{URL: url + query, Secret: secret, Header: "Authorization: Bearer 12"}: "header",
		{URL: url + query, Secret: "a\r\nb"}:                                   "secret",
		{URL: url + query}:                                                     "secret", // would get the stored one
		{URL: valid.URL + "{secret}"}:                                          "secret",
	} {
		if err := g.SaveSettings(t.Context(), in, kvstore.Metadata{}); !errors.Is(err, want) {
			t.Errorf("%+v: %v, want %v", in, err, want)
		}
	}

	if err := g.SaveSettings(t.Context(), g.Settings(), kvstore.Metadata{}); err != nil || g.Settings().Secret != "" {
		t.Errorf("saving the settings unchanged: %v, %+v", err, g.Settings())
	}
}
