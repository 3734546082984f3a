// Package sms sends text messages through the office's HTTP gateway, such as Kannel or a provider's API (SPEC [H34c]).
package sms

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/nyaruka/phonenumbers"
	"golang.org/x/text/unicode/norm"

	"phonghop/server/internal/neterror"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	region        = "VN"
	countryCode   = "84"
	maxReplyBytes = 16 << 10
	maxShownReply = 200 // runes
	// shutdownGrace lets a request finish when the server stops, so that its message is not sent again.
	shutdownGrace = 3 * time.Second
)

// Gateway implements sendqueue.Gateway. It is off until it has settings, and is safe for concurrent use.
type Gateway struct {
	kv     kvstore.Store
	client *http.Client
	log    *slog.Logger

	saveMu sync.Mutex // orders calls of SaveSettings

	mu    sync.Mutex
	saved protocol.SMSSettings
}

// Open returns a Gateway with the stored settings.
func Open(ctx context.Context, kv kvstore.Store, log *slog.Logger) (*Gateway, error) {
	g := &Gateway{kv: kv, client: webhook.NewClient(), log: log}
	saved, _, err := settingsKey.Get(ctx, kv)
	switch {
	case errors.Is(err, kvstore.ErrDecode):
		log.Error("cannot read the SMS settings; enter them again", "err", err) // meetings work without SMS
	case err != nil:
		return nil, fmt.Errorf("read the SMS settings: %w", err)
	default:
		g.saved = saved
	}

	return g, nil
}

// Enabled implements sendqueue.Gateway.
func (g *Gateway) Enabled() bool { return g.savedSettings().URL != "" }

// AddressOf returns a valid Vietnamese mobile number in the form 0912345678. It returns "" for a landline, a retired number and a foreign
// one.
func (*Gateway) AddressOf(_ roster.PersonID, c roster.Contact) string {
	if c.Phone == "" {
		return ""
	}

	n, err := phonenumbers.Parse(c.Phone, region)
	if err != nil || !phonenumbers.IsValidNumberForRegion(n, region) || phonenumbers.GetNumberType(n) != phonenumbers.MOBILE {
		return ""
	}
	return "0" + phonenumbers.GetNationalSignificantNumber(n)
}

// Send implements sendqueue.Gateway. Its errors have no text of the reply, which may quote the secret or a person's link.
func (g *Gateway) Send(ctx context.Context, m sendqueue.Outgoing) error {
	requestCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(shutdownGrace, cancel) })
	defer stop()

	if _, f := g.send(requestCtx, g.savedSettings(), m.To.Address, m.Short); f != nil {
		return f
	}
	return nil
}

// testMessage has accents and needs two parts, so it shows whether the gateway keeps both.
const testMessage = "Tin nhắn thử của Phòng họp không giấy. Nếu đọc được đủ dấu và đến hết câu này, cổng SMS đã được cài đặt đúng."

// SendTest sends a test message at once to a result of AddressOf. It returns nil if the gateway accepted the message. A failure has the
// start of the gateway's reply, unless that quotes the secret.
func (g *Gateway) SendTest(ctx context.Context, to string) *sendqueue.SendFailure {
	s := g.savedSettings()
	reply, f := g.send(ctx, s, to, testMessage)
	if f != nil && reply != "" && !quotesSecret(reply, s.Secret) {
		f.ServerReply += ": " + text.Truncate(strings.Join(strings.Fields(strings.ToValidUTF8(reply, "?")), " "), maxShownReply)
	}
	return f
}

func (g *Gateway) send(ctx context.Context, s protocol.SMSSettings, to, message string) (reply string, f *sendqueue.SendFailure) {
	request, err := newRequest(ctx, s, countryCode+strings.TrimPrefix(to, "0"), norm.NFC.String(message))
	if err != nil {
		return "", outage(protocol.MailNoServer, "invalid URL")
	}

	response, err := g.client.Do(request)
	if err != nil {
		return "", outage(protocol.MailNoServer, neterror.Redact(err).Error())
	}
	defer func() { _ = response.Body.Close() }()

	body, _ := io.ReadAll(io.LimitReader(response.Body, maxReplyBytes)) // a part of it may be enough
	reply = string(body)
	return reply, classify(response.StatusCode, strings.Contains(reply, s.Success))
}

// classify returns nil if the gateway has accepted a message.
func classify(status int, hasSuccessText bool) *sendqueue.SendFailure {
	reply := fmt.Sprintf("HTTP %d %s", status, http.StatusText(status))
	switch status {
	case http.StatusUnauthorized, http.StatusForbidden:
		return outage(protocol.MailSignInFailed, reply)
	case http.StatusBadRequest, http.StatusRequestEntityTooLarge, http.StatusRequestURITooLong, http.StatusUnprocessableEntity:
		return &sendqueue.SendFailure{Code: protocol.MailRefused, ServerReply: reply}
	case http.StatusInternalServerError:
		return &sendqueue.SendFailure{Code: protocol.MailTryAgainLater, ServerReply: reply, Temporary: true}
	}

	switch {
	case status/100 != 2:
		return outage(protocol.MailNoServer, reply)
	case !hasSuccessText: // not retried, because the gateway may have sent the message after all
		return &sendqueue.SendFailure{Code: protocol.MailRefused, ServerReply: reply + ", without the text for success"}
	}
	return nil
}

func outage(code, reply string) *sendqueue.SendFailure {
	return &sendqueue.SendFailure{Code: code, ServerReply: reply, Temporary: true, AffectsAll: true}
}
