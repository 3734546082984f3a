// Package doctor runs health checks on a room's server and its host, and reports problems with suggested fixes in
// Vietnamese or English.
package doctor

import (
	"context"
	"crypto/x509"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"phonghop/server/internal/files/convert/office"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/ops/backup"
	"phonghop/shared/protocol"
)

// Finding is the result of one check.
type Finding struct {
	CheckID        string // ID of the check
	State          string // protocol.HealthCheckGood and so on
	messageKey     string // message key within the check's ID
	args           []any  // values for the message's placeholders
	messageVariant string // selects a variant of the message, such as "ufw"
}

// Config describes the server to check.
type Config struct {
	DataDir        string   // the data directory; "" if unknown
	BackupDir      string   // the backup directory; "" if backups are off
	ListenAddr     string   // the server's address, host:port or :port
	HostNames      []string // configured host names of the server
	CertFile       string   // the institution's certificate (PEM file); "" for the room's own
	AnnounceMDNS   bool     // whether mDNS is on
	ProgramVersion string   // name and version of this program

	// Live is set inside the running server, and nil in a separate process.
	Live *RunningServerState

	Now func() time.Time
}

// RunningServerState provides the state that only the running server knows.
type RunningServerState struct {
	BackupStatus       func() (last time.Time, problem backup.Problem) // nil if backups are off
	LastPostgresBackup func(context.Context) (time.Time, error)        // zero if none was recorded; nil with SQLite
	OfficeCapabilities func() office.Capabilities
	// OCRCapabilities holds what the server found for text recognition when it started.
	OCRCapabilities  ocr.Capabilities
	PingDB           func(context.Context) error
	DamagedDocuments func() int
	// InstitutionCert returns the institution's certificate (nil if there is none) and whether that certificate is
	// renewed automatically. The field is nil if this information is not available.
	InstitutionCert func() (cert *x509.Certificate, renews bool)
	HasRemoteClient func() bool                 // whether another machine has connected since startup
	Mail            MailServer                  // may be nil
	Jobs            func() []protocol.JobStatus // may be nil
}

// Time limits for running the checks.
const (
	resultCacheTTL = 15 * time.Second // how long a result is reused
	runTimeout     = 6 * time.Second  // checks that take longer are reported as stuck
)

// Doctor runs the checks for one server. It is safe for concurrent use.
type Doctor struct {
	checks func() []check
	now    func() time.Time

	runs       singleflight.Group
	lastResult Result // used only in a call of runs

	mu              sync.Mutex
	runningCheckIDs map[string]bool // checks that have not returned yet, by ID
}

// Result holds the findings of one run of all checks.
type Result struct {
	At       time.Time
	Findings []Finding // in report order
}

// check is one health check. It may block forever on a hung disk.
type check struct {
	id                     string
	run                    func(ctx context.Context) Finding
	stateToReportOnTimeout string // the state to report on timeout
}

// messageKeyCheckStuck is the message key for a check that did not finish.
const messageKeyCheckStuck = "stuck"

// runSafely runs the check and recovers from a panic, so that a bug in it cannot crash the server.
func (c check) runSafely(ctx context.Context) (f Finding) {
	defer func() {
		if recover() != nil {
			f = unknownFinding(c.id, messageKeyCheckStuck)
		}
	}()
	return c.run(ctx)
}

// New returns a Doctor. It runs no checks yet.
func New(c Config) *Doctor {
	return &Doctor{checks: c.checks, now: c.Now, runningCheckIDs: map[string]bool{}}
}

// RunChecks runs all checks, or returns a result that is less than resultCacheTTL old. It takes at most runTimeout.
// Concurrent callers share one run.
func (d *Doctor) RunChecks(ctx context.Context) (Result, error) {
	shared := d.runs.DoChan("", func() (any, error) {
		if age := d.now().Sub(d.lastResult.At); age < 0 || age >= resultCacheTTL {
			d.lastResult = d.run(context.WithoutCancel(ctx))
		}
		return d.lastResult, nil
	})

	select {
	case result := <-shared:
		return result.Val.(Result), nil
	case <-ctx.Done():
		return Result{}, ctx.Err()
	}
}

func (d *Doctor) run(ctx context.Context) Result {
	ctx, cancel := context.WithTimeout(ctx, runTimeout)
	defer cancel()

	all := d.checks()
	found := make(chan Finding, len(all))
	results := map[string]Finding{}
	pending := 0
	for _, c := range all {
		results[c.id] = Finding{CheckID: c.id, State: c.stateToReportOnTimeout, messageKey: messageKeyCheckStuck}
		if !d.markCheckRunning(c.id) {
			continue
		}

		pending++
		go func() {
			f := c.runSafely(ctx)
			f.CheckID = c.id // also if there is nothing to report
			d.markCheckFinished(c.id)
			found <- f
		}()
	}

	for ; pending > 0 && ctx.Err() == nil; pending-- {
		select {
		case f := <-found:
			results[f.CheckID] = f
		case <-ctx.Done():
		}
	}

	out := Result{At: d.now()}
	for _, c := range all {
		if f := results[c.id]; f.State != "" {
			out.Findings = append(out.Findings, f)
		}
	}

	return out
}

// markCheckRunning marks a check as running. It returns false if an earlier run of it is still hanging.
func (d *Doctor) markCheckRunning(id string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.runningCheckIDs[id] {
		return false
	}
	d.runningCheckIDs[id] = true
	return true
}

func (d *Doctor) markCheckFinished(id string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.runningCheckIDs, id)
}

// HasFailures reports whether any check has failed. Warnings do not count.
func HasFailures(r protocol.HealthReport) bool {
	return slices.ContainsFunc(r.Checks, func(c protocol.HealthCheck) bool { return c.State == protocol.HealthCheckBad })
}

func okFinding(id, key string, args ...any) Finding {
	return Finding{CheckID: id, State: protocol.HealthCheckGood, messageKey: key, args: args}
}

func warningFinding(id, key string, args ...any) Finding {
	return Finding{CheckID: id, State: protocol.HealthCheckWarning, messageKey: key, args: args}
}

func failedFinding(id, key string, args ...any) Finding {
	return Finding{CheckID: id, State: protocol.HealthCheckBad, messageKey: key, args: args}
}

func unknownFinding(id, key string, args ...any) Finding {
	return Finding{CheckID: id, State: protocol.HealthCheckUnknown, messageKey: key, args: args}
}
