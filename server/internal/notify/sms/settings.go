package sms

import (
	"context"
	"encoding/json"
	"fmt"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"unicode"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

// settingsKey names the stored settings, which include the secret.
const settingsKey kvstore.Key[protocol.SMSSettings] = kvstore.SecretKeyPrefix + "sms"

var (
	headerPattern = regexp.MustCompile(`^[A-Za-z0-9-]+:.*\{secret\}`)
	// literalPassword finds a password that was typed into a template, where every administrator could read it.
	literalPassword = regexp.MustCompile(`(?i)\b(pass|password|pwd)(=|"\s*:\s*")[^{&"]`)
)

// Settings returns the settings in use, without the secret.
func (g *Gateway) Settings() protocol.SMSSettings {
	out := g.savedSettings()
	out.Secret = ""
	return out
}

func (g *Gateway) savedSettings() protocol.SMSSettings {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.saved
}

// SaveSettings stores and applies new settings. An empty URL turns SMS off. It fails with a sendqueue.InvalidSettingError or the store's
// error.
func (g *Gateway) SaveSettings(ctx context.Context, in protocol.SMSSettings, change kvstore.Metadata) error {
	g.saveMu.Lock()
	defer g.saveMu.Unlock()

	in = normalizeSettings(in, g.savedSettings())
	if field := invalidField(in); in.URL != "" && field != "" {
		return sendqueue.InvalidSettingError(field)
	}
	if err := settingsKey.Put(ctx, g.kv, in, change); err != nil {
		return fmt.Errorf("save the SMS settings: %w", err)
	}

	g.log.Info("SMS settings changed", "by", change.By, "enabled", in.URL != "")
	g.mu.Lock()
	defer g.mu.Unlock()
	g.saved = in
	return nil
}

func normalizeSettings(in, old protocol.SMSSettings) protocol.SMSSettings {
	in.Failure = ""
	in.URL = strings.TrimSpace(in.URL)
	in.Body = strings.TrimSpace(in.Body)
	in.Header = strings.TrimSpace(in.Header)
	switch {
	case in.URL == "":
		return protocol.SMSSettings{}
	case !usesSecret(in):
		in.Secret = ""
	case in.Secret == "" && in.URL == old.URL && in.Body == old.Body && in.Header == old.Header:
		in.Secret = old.Secret // another request could reveal it, to a server or in an SMS
	}

	return in
}

func usesSecret(s protocol.SMSSettings) bool {
	return strings.Contains(s.URL+s.Body+s.Header, secretField)
}

// invalidField returns the JSON name of the first invalid field, or "".
func invalidField(s protocol.SMSSettings) string {
	hasMessage := strings.Contains(s.URL+s.Body, toField) && strings.Contains(s.URL+s.Body, textField)
	switch {
	case !isLine(s.URL), !isAllowedURL(s.URL), literalPassword.MatchString(s.URL), !hasMessage && s.Body == "":
		return "url"
	case !isValidBody(s.Body), !hasMessage:
		return "body"
	case !isLine(s.Header), s.Header != "" && !headerPattern.MatchString(s.Header):
		return "header"
	case !isLine(s.Secret), usesSecret(s) && s.Secret == "":
		return "secret"
	case !isLine(s.Success):
		return "success"
	}

	return ""
}

func isLine(s string) bool {
	return len(s) <= protocol.MaxSMSSetting && !strings.ContainsFunc(s, unicode.IsControl)
}

// isValidBody requires quotation marks around the placeholders of a JSON body.
func isValidBody(body string) bool {
	return len(body) <= protocol.MaxSMSSetting && !literalPassword.MatchString(body) && (!isJSON(body) || json.Valid([]byte(body)))
}

// isAllowedURL allows plain HTTP only to this machine and to private IP addresses. A placeholder is not valid in the host.
func isAllowedURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.User != nil || strings.ContainsAny(address, " #") {
		return false
	}

	ip, err := netip.ParseAddr(u.Hostname())
	return webhook.IsAllowedURL(address) || (u.Scheme == "http" && err == nil && ip.IsPrivate())
}
