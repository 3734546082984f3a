// Package logbook remembers the last warnings and errors of the server's log,
// for who looks after the room and has no terminal at hand. It lies in memory:
// the log itself is where it was.
package logbook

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

// What is kept.
const (
	most     = protocol.MaxLogEntries // lines, the newest
	alike    = 20                     // of them that say the same with other details
	longSays = 300                    // runes of what a line says
	longMore = 1_000                  // and of its details
)

// Handler hands every record on, and remembers warnings and errors. It
// implements slog.Handler.
type Handler struct {
	next   slog.Handler
	book   *book
	before []string // attributes that came with With
	group  string
}

type book struct {
	mu    sync.Mutex
	lines []protocol.LogEntry // the oldest first
}

// New makes a Handler before another one.
func New(next slog.Handler) *Handler { return &Handler{next: next, book: &book{}} }

// Of returns what a logger remembers, the newest first; nil where its handler is
// not one of these.
func Of(log *slog.Logger) []protocol.LogEntry {
	h, ok := log.Handler().(*Handler)
	if !ok {
		return nil
	}
	h.book.mu.Lock()
	defer h.book.mu.Unlock()
	out := slices.Clone(h.book.lines)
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
		h.book.add(h.line(r))
	}
	if !h.next.Enabled(ctx, r.Level) {
		return nil
	}
	return h.next.Handle(ctx, r)
}

// WithAttrs implements slog.Handler.
func (h *Handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	out := *h
	out.next, out.before = h.next.WithAttrs(attrs), slices.Clone(h.before)
	for _, a := range attrs {
		out.before = append(out.before, h.told(a))
	}
	return &out
}

// WithGroup implements slog.Handler.
func (h *Handler) WithGroup(name string) slog.Handler {
	out := *h
	out.next, out.group = h.next.WithGroup(name), h.group+name+"."
	return &out
}

func (h *Handler) line(r slog.Record) protocol.LogEntry {
	more := slices.Clone(h.before)
	r.Attrs(func(a slog.Attr) bool {
		more = append(more, h.told(a))
		return true
	})
	return protocol.LogEntry{
		At: r.Time.UTC().Truncate(time.Second), Error: r.Level >= slog.LevelError, Count: 1,
		Message: cut(r.Message, longSays), Details: cut(strings.Join(more, " · "), longMore),
	}
}

func (h *Handler) told(a slog.Attr) string {
	return h.group + a.Key + ": " + a.Value.Resolve().String()
}

// cut makes one bounded line of a text, without mail addresses: the log has no
// names, but what another server answers may repeat to whom a letter was.
func cut(s string, most int) string {
	words := strings.Fields(strings.ToValidUTF8(s, "?"))
	for i, w := range words {
		if at := strings.IndexByte(w, '@'); at > 0 && at < len(w)-1 {
			words[i] = "…@…"
		}
	}
	runes := []rune(strings.Join(words, " "))
	if len(runes) > most {
		runes = append(runes[:most-1], '…')
	}
	out, _ := text.CleanLine(string(runes), 0, most)
	return out
}

// add puts a line at the end. One that says the same as the last of its kind
// takes its place: a disk that is full for an hour must not push the rest out.
func (b *book) add(line protocol.LogEntry) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if at := slices.IndexFunc(b.lines, func(l protocol.LogEntry) bool {
		return l.Message == line.Message && l.Details == line.Details && l.Error == line.Error
	}); at >= 0 {
		line.Count += b.lines[at].Count
		b.lines = slices.Delete(b.lines, at, at+1)
	}
	b.thin(line)
	if len(b.lines) >= most {
		b.lines = slices.Delete(b.lines, 0, 1)
	}
	b.lines = append(b.lines, line)
}

// thin drops the oldest line that says the same with other details, where there
// are many: a thousand damaged documents must not push the rest out either.
func (b *book) thin(line protocol.LogEntry) {
	oldest, n := 0, 0
	for i, l := range slices.Backward(b.lines) {
		if l.Message == line.Message && l.Error == line.Error {
			oldest, n = i, n+1
		}
	}
	if n >= alike {
		b.lines = slices.Delete(b.lines, oldest, oldest+1)
	}
}
