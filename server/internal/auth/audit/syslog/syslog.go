// Package syslog forwards a room's audit log to a syslog server or SIEM, as RFC 5424 messages over TLS (RFC 5425).
// Forwarder is the main type.
//
// The audit log itself is the queue: the forwarder stores the ID of the last record sent, and continues there after an
// outage or a restart. Syslog has no acknowledgements, so a record counts as sent only if the connection is still open
// some time after it was written. A record may therefore arrive twice; its ID tells the receiver so.
package syslog

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

// Config names the receiving server.
type Config struct {
	Address string // host:port
	TLS     *tls.Config
	// Dial connects to Address and completes the TLS handshake. If it is nil, TCP is used with the settings in TLS.
	Dial func(ctx context.Context) (net.Conn, error)
}

// positionKey names the ID of the last record that counts as sent.
const positionKey kvstore.Key[int64] = "audit/syslog-position"

const (
	batchSize    = 500
	pollInterval = 2 * time.Second
	retryDelay   = 10 * time.Second
	ioTimeout    = 20 * time.Second
	// confirmDelay is how long a connection must stay open after a write. It is longer than TCP keep-alive needs to
	// detect a dead peer on an idle connection.
	confirmDelay = 3 * time.Minute
)

// Forwarder sends the records of one room. Set the exported fields, then run its Job. Status is safe for concurrent
// use.
type Forwarder struct {
	Config
	Log    *audit.Log
	KV     kvstore.Store
	RoomID string

	lastError atomic.Pointer[string]
}

// Status returns the state of forwarding, or nil if f is nil.
func (f *Forwarder) Status() *protocol.AuditForwarding {
	if f == nil {
		return nil
	}
	status := &protocol.AuditForwarding{Server: f.Address}
	if text := f.lastError.Load(); text != nil {
		status.Error = *text
	}
	return status
}

// Job returns the job that forwards records, and reconnects after a failure. The records are kept meanwhile.
func (f *Forwarder) Job() jobs.Job {
	return jobs.Job{Name: "audit-forwarding", Retry: retryDelay, Run: func(ctx context.Context) error {
		err := f.forward(ctx)
		text := err.Error()
		f.lastError.Store(&text)
		return fmt.Errorf("forward the audit log to %s: %w", f.Address, err)
	}}
}

func (f *Forwarder) dial(ctx context.Context) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, ioTimeout)
	defer cancel()
	if f.Dial != nil {
		return f.Dial(ctx)
	}
	return (&tls.Dialer{Config: f.TLS}).DialContext(ctx, "tcp", f.Address)
}

// forward sends records on one connection, until that fails or ctx is done. It always returns an error.
func (f *Forwarder) forward(ctx context.Context) error {
	sentID, _, err := positionKey.Get(ctx, f.KV) // 0 if missing or unreadable: the whole log is sent
	if err != nil && !errors.Is(err, kvstore.ErrDecode) {
		return err
	}

	conn, err := f.dial(ctx)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	context.AfterFunc(ctx, func() { _ = conn.Close() })
	go func() { // the receiver sends nothing, so the read ends only when the connection does
		_, err := io.Copy(io.Discard, conn)
		cancel(fmt.Errorf("the connection was closed: %w", cmp.Or(err, io.EOF)))
	}()

	confirmedID := sentID
	unconfirmedID := sentID
	confirmAt := time.Now()
	for {
		before := sentID
		if sentID, err = f.sendBatch(ctx, conn, sentID); err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}

		if sentID == before {
			select {
			case <-ctx.Done():
				return context.Cause(ctx)
			case <-time.After(pollInterval):
			}
			f.lastError.Store(nil)
		}

		if unconfirmedID > confirmedID && !time.Now().Before(confirmAt) {
			err := positionKey.Put(ctx, f.KV, unconfirmedID, kvstore.Metadata{At: time.Now()})
			if err != nil {
				return err
			}
			confirmedID = unconfirmedID
		}

		if unconfirmedID == confirmedID {
			unconfirmedID = sentID
			confirmAt = time.Now().Add(confirmDelay)
		}
	}
}

// sendBatch writes some of the records after afterID. It returns the ID of the last one, or afterID if there is none.
func (f *Forwarder) sendBatch(ctx context.Context, conn net.Conn, afterID int64) (int64, error) {
	records, err := f.Log.Stored(ctx, afterID, batchSize)
	if err != nil || len(records) == 0 {
		return afterID, err
	}

	host, _ := os.Hostname() // an unknown name is sent as "-"
	var frames bytes.Buffer
	for _, r := range records {
		message := Format(r, host, f.RoomID)
		fmt.Fprintf(&frames, "%d %s", len(message), message)
	}

	_ = conn.SetWriteDeadline(time.Now().Add(ioTimeout)) // fails only on a closed connection, as the write then does
	_, err = conn.Write(frames.Bytes())
	return records[len(records)-1].ID, err
}

// Priorities of RFC 5424: the facility "log audit" with the severities "warning" and "informational".
const priorityWarning, priorityInfo = 13*8 + 4, 13*8 + 6

// Format returns a record as an RFC 5424 message, whose text is a list of key="value" pairs in ASCII. It omits the
// names of documents and meetings, because the receiver is outside the room's access control.
func Format(r protocol.AuditRecord, host, roomID string) string {
	priority := priorityInfo
	if r.Category == protocol.AuditAlerts || r.Category == protocol.AuditGuessing || r.What == protocol.SignInRefused {
		priority = priorityWarning
	}

	var out strings.Builder
	fmt.Fprintf(&out, "<%d>1 %s %s phonghop - %s - id=%d",
		priority, r.At.UTC().Format("2006-01-02T15:04:05.000Z"), headerField(host, 255), headerField(r.What, 32), r.ID)
	add := func(key, value string) {
		if value != "" {
			out.WriteString(" " + key + "=" + strconv.QuoteToASCII(value))
		}
	}

	add("room", roomID)
	add("action", r.What)
	add("category", cmp.Or(string(r.Category), protocol.AuditSignInsFilter))
	add("account", r.Person)
	add("by", r.By)
	add("src", r.Address)
	add("device", r.Device.ID)
	add("object", r.Object)
	add("meeting", r.Meeting)
	add("code", r.Code)

	if r.HasRoleList() {
		add("roles", r.Detail)
	}
	if r.Times > 1 {
		add("times", strconv.Itoa(r.Times))
	}
	if !r.DeviceTime.IsZero() {
		add("device_time", r.DeviceTime.UTC().Format(time.RFC3339))
	}

	add("hash", r.Hash)
	return out.String()
}

// headerField returns s as at most maxLength printable ASCII characters without spaces, or "-" if none remain.
func headerField(s string, maxLength int) string {
	s = strings.Map(func(r rune) rune {
		if r <= ' ' || r > '~' {
			return -1
		}
		return r
	}, s)
	return cmp.Or(s[:min(len(s), maxLength)], "-")
}
