// Package verifylog checks that everything a room serves follows from its hash-chained
// event log. It replays the events and compares the result with the snapshots, the
// meeting and task lists, the records (see package codec), the lists of secret ballots
// and the document files. docs/admin/verify-log.md lists what is not covered.
package verifylog

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/codec"
)

// Report is the result of Verify.
type Report struct {
	// These fields count the compared items of each kind.
	Snapshots, ListRows, Records, BallotLists, Files int
	// Problems describes everything that differs from the log. It is empty if nothing was tampered with.
	Problems []string
	// OverwrittenAt maps each of the Problems that is over to the time at which the server saved over the changed record.
	// The log keeps such a finding for good.
	OverwrittenAt map[string]time.Time
	// Unchecked describes what could not be compared.
	Unchecked []string
	// HasOutdatedLists is true if all list rows are of another program version. That is normal only until this version starts.
	HasOutdatedLists bool

	fileHashes []string // for CheckFiles
}

type verifier struct {
	codec.View
	Report
}

// Verify compares the contents of a database with its event log. The caller must first verify the log's hash chain.
// Verify does not check document files; Report.CheckFiles does. Differences are listed in the report, and the error is
// non-nil only if something cannot be read.
func Verify(view codec.View) (Report, error) {
	a := &verifier{View: view, Report: Report{OverwrittenAt: map[string]time.Time{}}}
	for _, step := range []func() error{
		a.checkAllStreamOwners,
		a.checkNotes,
		a.reportSkippedSnapshots,
		a.checkRecordDigests,
		a.checkIndexes,
		a.collectFileHashes,
	} {
		if err := step(); err != nil {
			return a.Report, err
		}
	}

	return a.Report, nil
}

func (r *Report) addProblem(format string, args ...any) {
	r.Problems = append(r.Problems, fmt.Sprintf(format, args...))
}

// reportSkippedSnapshots adds to the report the snapshots that this program version ignores. They are worth reporting
// because a server of another version may still load them.
func (a *verifier) reportSkippedSnapshots() error {
	return a.Query(`SELECT (SELECT count(*) FROM snapshot) + (SELECT count(*) FROM note_snapshot)`, nil, func(scan codec.ScanFunc) error {
		var stored int
		err := scan(&stored)
		if skipped := stored - a.Snapshots; skipped > 0 {
			a.Unchecked = append(a.Unchecked, fmt.Sprintf("%d snapshots of another program version, which this version never serves",
				skipped))
		}
		return err
	})
}

func (a *verifier) checkIndexes() error {
	bad, err := a.ListCorruptIndexes()
	a.Problems = append(a.Problems, bad...)
	return err
}

// checkRecordDigests checks that every database record has a matching digest in the event log, and that every digest
// in the log has a matching record.
func (a *verifier) checkRecordDigests() error {
	logged := codec.RecordDigests{}
	err := forEachEntry(a.Query, codec.RecordDigestStreamOwner, func(e engine.LogEntry) error {
		changes, err := codec.ReadChanges(e.Body)
		for _, c := range changes {
			if c.OldDigest != logged[c.Key] {
				a.addProblem("record %q was changed outside the server before %s", c.Key, e.At.Format(time.DateTime+" MST"))
				a.OverwrittenAt[a.Problems[len(a.Problems)-1]] = e.At
			}
			logged[c.Key] = c.NewDigest
		}
		return err
	})
	if err != nil {
		return err
	}

	stored, err := codec.ReadDigests(a.Query, codec.AllRecords())
	if err != nil {
		return err
	}

	a.Records = len(stored)
	for _, c := range codec.DiffRecordDigests(logged, stored) {
		switch {
		case c.OldDigest == "":
			a.addProblem("record %q is not in the log", c.Key)
		case c.NewDigest == "":
			a.addProblem("record %q is missing", c.Key)
		default:
			a.addProblem("record %q differs from the log", c.Key)
		}
	}

	return nil
}

// collectFileHashes collects the hashes of all documents and original files. checkRecordDigests has already verified
// these hashes against the event log.
func (a *verifier) collectFileHashes() error {
	documents, err := queryColumn(a.Query, `SELECT hash FROM document ORDER BY hash`)
	if err != nil {
		return err
	}
	originals, err := queryColumn(a.Query, `SELECT DISTINCT hash FROM original_file ORDER BY hash`)
	a.fileHashes = slices.Concat(documents, originals)
	return err
}

// CheckFiles adds the check of every document file to the report. It is separate from
// Verify so that no database transaction stays open while gigabytes are read.
//
// check gets a SHA-256 in hexadecimal, and returns an error that wraps blob.ErrDamaged or
// fs.ErrNotExist if that file is wrong or missing. It may be nil if the files are not available.
func (r *Report) CheckFiles(check func(hash string) error) error {
	if check == nil && len(r.fileHashes) > 0 {
		r.Unchecked = append(r.Unchecked, fmt.Sprintf("%d document files: give --data or --files as for serve", len(r.fileHashes)))
		return nil
	}

	for _, hash := range r.fileHashes {
		r.Files++
		switch err := check(hash); {
		case errors.Is(err, fs.ErrNotExist):
			r.addProblem("file %q is missing", hash)
		case errors.Is(err, blob.ErrDamaged), errors.Is(err, blob.ErrBadHash):
			r.addProblem("file %q does not have that hash", hash)
		case err != nil:
			return fmt.Errorf("read file %s: %w", hash, err)
		}
	}

	return nil
}

// queryColumn returns the single text column of a query's result.
func queryColumn(query codec.Query, sql string, args ...any) (out []string, err error) {
	err = query(sql, args, func(scan codec.ScanFunc) error {
		out = append(out, "")
		return scan(&out[len(out)-1])
	})
	return out, err
}

// forEachEntry calls the function do for each event log entry of owner (for example a meeting), in log order.
func forEachEntry(query codec.Query, owner string, do func(engine.LogEntry) error) error {
	const sql = `SELECT s.name, e.seq, e.at, e.by, e."for", e.body
		FROM owner o JOIN stream s ON s.owner = o.id JOIN entry e ON e.stream = s.id WHERE o.name = $1 ORDER BY e.id`
	return query(sql, []any{owner}, func(scan codec.ScanFunc) error {
		var e engine.LogEntry
		var at int64
		if err := scan(&e.Stream, &e.Seq, &at, &e.By, &e.For, &e.Body); err != nil {
			return err
		}
		e.At = time.UnixMilli(at).UTC()
		return do(e)
	})
}

const allOwnersSQL = `SELECT name FROM owner ORDER BY name`

// Entries returns the log entries of one owner of streams, in order.
func Entries(view codec.View, owner string) (entries []engine.LogEntry, err error) {
	err = forEachEntry(view.Query, owner, func(e engine.LogEntry) error {
		entries = append(entries, e)
		return nil
	})
	return entries, err
}
