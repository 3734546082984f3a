package sms

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"phonghop/shared/protocol"
)

// Placeholders in the settings.
const (
	toField     = "{to}"
	textField   = "{text}"
	secretField = "{secret}"
)

// newRequest fills the templates of the settings. Placeholders in the message stay as they are.
func newRequest(ctx context.Context, s protocol.SMSSettings, to, message string) (*http.Request, error) {
	fill := func(template string, escape func(string) string) string {
		return strings.NewReplacer(toField, escape(to), textField, escape(message), secretField, escape(s.Secret)).Replace(template)
	}

	method := http.MethodPost
	contentType := "application/x-www-form-urlencoded"
	body := fill(s.Body, escapeURL)
	switch {
	case s.Body == "":
		method = http.MethodGet
	case isJSON(s.Body):
		contentType = "application/json"
		body = fill(s.Body, escapeJSON)
	}

	r, err := http.NewRequestWithContext(ctx, method, fill(s.URL, escapeURL), strings.NewReader(body))
	if err != nil {
		return nil, err
	}

	r.Close = true // net/http repeats a GET that fails on a reused connection, which could send the message twice
	if body != "" {
		r.Header.Set("Content-Type", contentType)
	}
	if name, value, ok := strings.Cut(s.Header, ":"); ok {
		r.Header.Set(name, strings.ReplaceAll(strings.TrimSpace(value), secretField, s.Secret))
	}
	return r, nil
}

func isJSON(body string) bool { return strings.HasPrefix(body, "{") || strings.HasPrefix(body, "[") }

// escapeURL escapes a value for a query, a form or a path.
func escapeURL(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }

// escapeJSON returns s as the content of a JSON string.
func escapeJSON(s string) string {
	quoted, _ := json.Marshal(s) //nolint:errchkjson // a string never fails
	return string(quoted[1 : len(quoted)-1])
}

func quotesSecret(reply, secret string) bool {
	forms := []string{secret, escapeURL(secret), url.QueryEscape(secret), escapeJSON(secret)}
	return secret != "" && slices.ContainsFunc(forms, func(form string) bool { return strings.Contains(reply, form) })
}
