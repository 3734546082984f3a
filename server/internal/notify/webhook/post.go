// Package webhook sends signed HTTP callbacks in the format of the Standard Webhooks specification
// (https://www.standardwebhooks.com). Post sends one message. Service holds the webhooks that administrators have set
// up, and delivers events to them from a durable queue.
package webhook

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"time"

	"phonghop/server/internal/neterror"
)

// SecretPrefix precedes the base64 form of a signing key.
const SecretPrefix = "whsec_"

const requestTimeout = 10 * time.Second

// IsAllowedURL reports whether address is an HTTPS URL, or an HTTP URL of this machine, without a user name.
func IsAllowedURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || u.User != nil {
		return false
	}

	ip, err := netip.ParseAddr(u.Hostname())
	isLoopback := u.Hostname() == "localhost" || (err == nil && ip.IsLoopback())
	return u.Scheme == "https" || (u.Scheme == "http" && isLoopback)
}

// NewClient returns a client with a timeout. It follows no redirects, because data must go only to the configured URL.
func NewClient() *http.Client {
	return &http.Client{
		Timeout:       requestTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Message is one attempt to deliver a JSON body. All attempts for the same body must have the same ID.
type Message struct {
	URL    string
	Secret []byte // signing key
	ID     string
	SentAt time.Time
	Body   []byte
}

// Post sends a message. It returns the HTTP status, or 0 if there was no response. The error is nil only for a 2xx
// status. It never contains the URL, which may contain a credential, or any text of the response.
func Post(ctx context.Context, client *http.Client, m Message) (status int, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, m.URL, bytes.NewReader(m.Body))
	if err != nil {
		return 0, errors.New("invalid URL")
	}

	timestamp := strconv.FormatInt(m.SentAt.Unix(), 10)
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Webhook-Id", m.ID)
	r.Header.Set("Webhook-Timestamp", timestamp)
	r.Header.Set("Webhook-Signature", Sign(m.Secret, m.ID, timestamp, m.Body))

	resp, err := client.Do(r)
	if err != nil {
		return 0, neterror.Redact(err)
	}

	_, _ = io.CopyN(io.Discard, resp.Body, 64<<10) // allows connection reuse
	_ = resp.Body.Close()
	if resp.StatusCode/100 != 2 {
		err = fmt.Errorf("HTTP %d %s", resp.StatusCode, http.StatusText(resp.StatusCode))
	}

	return resp.StatusCode, err
}

// Sign returns the value of the Webhook-Signature header.
func Sign(secret []byte, id, timestamp string, body []byte) string {
	h := hmac.New(sha256.New, secret)
	_, _ = fmt.Fprintf(h, "%s.%s.%s", id, timestamp, body)
	return "v1," + base64.StdEncoding.EncodeToString(h.Sum(nil))
}
