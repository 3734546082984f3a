// Package logbuffer keeps the server's recent warnings and errors in memory, for administrators without terminal
// access. Records still go to the normal log.
package logbuffer

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Buffer limits.
const (
	maxEntries        = protocol.MaxLogEntries
	maxSimilarEntries = 20 // same message, different details
	maxMessageRunes   = 300
	maxDetailRunes    = 1_000
)

// Handler is a slog.Handler that forwards all records and also buffers warnings and errors.
type Handler struct {
	next   slog.Handler
	buffer *buffer
	attrs  []string // formatted attributes from WithAttrs
	group  string
}

type buffer struct {
	mu      sync.Mutex
	entries []protocol.LogEntry // oldest first
}

// New returns a Handler that wraps next.
func New(next slog.Handler) *Handler { return &Handler{next: next, buffer: &buffer{}} }

// Entries returns a logger's buffered entries, newest first, or nil if its handler is not a Handler.
func Entries(log *slog.Logger) []protocol.LogEntry {
	h, ok := log.Handler().(*Handler)
	if !ok {
		return nil
	}

	h.buffer.mu.Lock()
	defer h.buffer.mu.Unlock()

	out := slices.Clone(h.buffer.entries)
	slices.Reverse(out)
	return out
}

// Enabled implements slog.Handler.
func (h *Handler) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn || h.next.Enabled(ctx, level)
}

// Handle implements slog.Handler.
func (h *Handler) Handle(ctx context.Context, r slog.Record) error {
	if r.Level >= slog.LevelWarn {
		defer h.buffer.add(h.newEntry(r)) // last, so that a line in the buffer is already in the log
	}
	if !h.next.Enabled(ctx, r.Level) {
		return nil
	}
	return h.next.Handle(ctx, r)
}

// WithAttrs implements slog.Handler.
func (h *Handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	out := *h
	out.next = h.next.WithAttrs(attrs)
	out.attrs = slices.Clone(h.attrs)
	for _, a := range attrs {
		out.attrs = append(out.attrs, h.formatAttr(a))
	}
	return &out
}

// WithGroup implements slog.Handler.
func (h *Handler) WithGroup(name string) slog.Handler {
	out := *h
	out.next = h.next.WithGroup(name)
	out.group = h.group + name + "."
	return &out
}

func (h *Handler) newEntry(r slog.Record) protocol.LogEntry {
	details := slices.Clone(h.attrs)
	r.Attrs(func(a slog.Attr) bool {
		details = append(details, h.formatAttr(a))
		return true
	})

	return protocol.LogEntry{
		At:      r.Time.UTC().Truncate(time.Second),
		Error:   r.Level >= slog.LevelError,
		Count:   1,
		Message: sanitize(r.Message, maxMessageRunes),
		Details: sanitize(strings.Join(details, " · "), maxDetailRunes),
	}
}

func (h *Handler) formatAttr(a slog.Attr) string {
	return h.group + a.Key + ": " + a.Value.Resolve().String()
}

// sanitize returns s as one truncated line with e-mail addresses masked. This program logs no personal names, but a
// logged reply from a mail server may contain a recipient's address.
func sanitize(s string, limit int) string {
	words := strings.Fields(strings.ToValidUTF8(s, "?"))
	for i, w := range words {
		if index := strings.IndexByte(w, '@'); index > 0 && index < len(w)-1 {
			words[i] = "…@…"
		}
	}

	runes := []rune(strings.Join(words, " "))
	if len(runes) > limit {
		runes = append(runes[:limit-1], '…')
	}

	out, _ := text.CleanLine(string(runes), 0, limit)
	return out
}

// add appends an entry. It merges identical entries, so that one repeating error does not evict the others.
func (b *buffer) add(entry protocol.LogEntry) {
	b.mu.Lock()
	defer b.mu.Unlock()

	if index := slices.IndexFunc(b.entries, func(l protocol.LogEntry) bool {
		return l.Message == entry.Message && l.Details == entry.Details && l.Error == entry.Error
	}); index >= 0 {
		entry.Count += b.entries[index].Count
		b.entries = slices.Delete(b.entries, index, index+1)
	}

	b.dropExcessSimilarEntries(entry)
	if len(b.entries) >= maxEntries {
		b.entries = slices.Delete(b.entries, 0, 1)
	}

	b.entries = append(b.entries, entry)
}

// dropExcessSimilarEntries limits the number of buffered entries that have the same message text as entry, by dropping
// the oldest of them. Many variants of one error therefore cannot push unrelated errors out of the buffer.
func (b *buffer) dropExcessSimilarEntries(entry protocol.LogEntry) {
	oldest, n := 0, 0
	for i, l := range slices.Backward(b.entries) {
		if l.Message == entry.Message && l.Error == entry.Error {
			oldest = i
			n++
		}
	}

	if n >= maxSimilarEntries {
		b.entries = slices.Delete(b.entries, oldest, oldest+1)
	}
}
