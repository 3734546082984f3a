// Package doctor looks whether a room's server and its machine are well, and
// says what is the matter and what to do, in Vietnamese and English.
package doctor

import (
	"context"
	"crypto/x509"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/backup"
	"phonghop/server/internal/office"
	"phonghop/shared/protocol"
)

// Finding is what one check found.
type Finding struct {
	ID    string // of the check
	State string // protocol.CheckGood and so on
	words string // below the id, the key of what is said of it
	with  []any  // the values in that
	by    string // a program, or a way, for which there is something else to do
}

// Config says what is looked at, and what is known already.
type Config struct {
	Data     string   // the data folder; "": nobody knows
	Backups  string   // where the daily backups are; "": none are made
	Listen   string   // the server's address, host:port or :port
	Names    []string // by which devices reach the server, as the operator said
	Cert     string   // the institution's certificate, a PEM file; "": the room's own
	Announce bool     // by mDNS
	Program  string   // this one, with its version

	// What only the running server knows; nil where another program looks.
	Inside *Inside

	Now func() time.Time
}

// Inside is what the running server knows of itself.
type Inside struct {
	Backup  func() (last time.Time, problem backup.Problem) // nil: none are made
	Office  func() office.Capabilities
	Ask     func(context.Context) error // the database something
	Damaged func() int                  // documents
	// Institution is the certificate beside the room's own, nil where there is none, and
	// whether it is renewed by itself; nil: nobody knows.
	Institution func() (cert *x509.Certificate, renews bool)
	Reached     func() bool // by other machines, since it started
}

// Bounds of an examination.
const (
	fresh  = 15 * time.Second // for so long it is not made again
	within = 6 * time.Second  // what has not ended then is told as it is
)

// Doctor examines one server. Its methods may be called from any goroutine.
type Doctor struct {
	checks func() []check
	now    func() time.Time

	mu      sync.Mutex
	last    Examination
	running chan struct{}   // closed when the examination under way ends
	stuck   map[string]bool // checks of an earlier one that have not ended yet
}

// Examination is what all checks found.
type Examination struct {
	At       time.Time
	Findings []Finding // in the order in which they are to be read
}

// check is one look. It may take for ever, where a disk does not answer.
type check struct {
	id   string
	look func(ctx context.Context) Finding
	late string // the state where it has not ended in time
}

// stuck are the words of a check that has not ended.
const stuck = "stuck"

// safely looks, and keeps a mistake in the check from the meetings.
func (c check) safely(ctx context.Context) (f Finding) {
	defer func() {
		if recover() != nil {
			f = unknown(c.id, stuck)
		}
	}()
	return c.look(ctx)
}

// New makes a Doctor, which does nothing yet.
func New(c Config) *Doctor {
	return &Doctor{checks: c.checks, now: c.Now, stuck: map[string]bool{}}
}

// Examine looks at everything, or gives what was found some seconds ago. It takes
// a few seconds at the most; one examination serves all who ask meanwhile.
func (d *Doctor) Examine(ctx context.Context) (Examination, error) {
	d.mu.Lock()
	if since := d.now().Sub(d.last.At); d.running == nil && since >= 0 && since < fresh {
		defer d.mu.Unlock()
		return d.last, nil
	}
	if d.running == nil {
		d.running = make(chan struct{})
		go d.run(context.WithoutCancel(ctx), d.running)
	}
	running := d.running
	d.mu.Unlock()
	select {
	case <-running:
	case <-ctx.Done():
		return Examination{}, ctx.Err()
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.last, nil
}

func (d *Doctor) run(ctx context.Context, ended chan struct{}) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	all := d.checks()
	found := make(chan Finding, len(all))
	results, under := map[string]Finding{}, 0
	for _, c := range all {
		results[c.id] = Finding{ID: c.id, State: c.late, words: stuck}
		if !d.begin(c.id) {
			continue
		}
		under++
		go func() {
			f := c.safely(ctx)
			f.ID = c.id // also if there is nothing to report
			d.end(c.id)
			found <- f
		}()
	}
	for ; under > 0 && ctx.Err() == nil; under-- {
		select {
		case f := <-found:
			results[f.ID] = f
		case <-ctx.Done():
		}
	}
	out := Examination{At: d.now()}
	for _, c := range all {
		if f := results[c.id]; f.State != "" {
			out.Findings = append(out.Findings, f)
		}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.last, d.running = out, nil
	close(ended)
}

// begin says whether a check may be started: one that hangs is not started anew.
func (d *Doctor) begin(id string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.stuck[id] {
		return false
	}
	d.stuck[id] = true
	return true
}

func (d *Doctor) end(id string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.stuck, id)
}

// Bad says whether something is, and not only to be seen to.
func Bad(r protocol.HealthReport) bool {
	return slices.ContainsFunc(r.Checks, func(c protocol.HealthCheck) bool { return c.State == protocol.CheckBad })
}

func good(id, words string, with ...any) Finding {
	return Finding{ID: id, State: protocol.CheckGood, words: words, with: with}
}

func warning(id, words string, with ...any) Finding {
	return Finding{ID: id, State: protocol.CheckWarning, words: words, with: with}
}

func bad(id, words string, with ...any) Finding {
	return Finding{ID: id, State: protocol.CheckBad, words: words, with: with}
}

func unknown(id, words string, with ...any) Finding {
	return Finding{ID: id, State: protocol.CheckUnknown, words: words, with: with}
}
