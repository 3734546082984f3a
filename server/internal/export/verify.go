package export

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/export/bundle"
	"phonghop/server/internal/export/hashzip"
	"phonghop/server/internal/export/sip"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Report is the result of Verify.
type Report struct {
	hashzip.Report
	SHA256 string // of the whole file
}

// Room is what an export is compared with.
type Room struct {
	Log bundle.RoomLog
	// MayExport reports whether a file's handling rules, in all meetings, let it go into a package.
	MayExport func(hash string) bool
}

// Verify checks a data export or an archive package, and compares it with the room unless that is zero. Differences are
// listed in the report, and the error is non-nil only if the file cannot be read or is neither of the two.
func Verify(path string, room Room) (Report, error) {
	f, err := os.Open(path) //nolint:gosec // the operator names the file
	if err != nil {
		return Report{}, err
	}
	defer func() { _ = f.Close() }() // read-only

	sum := sha256.New()
	size, err := io.Copy(sum, f)
	if err != nil {
		return Report{}, err
	}

	a, err := hashzip.Open(f, size)
	if err != nil {
		return Report{}, fmt.Errorf("%s is not a whole ZIP file; if its download was interrupted, export it again: %w", path, err)
	}

	if !bundle.Verify(a, room.Log) {
		header, ok := sip.Verify(a)
		switch {
		case !ok:
			return Report{}, fmt.Errorf("%s is neither a data export nor an archive package; check a backup with verify-log", path)
		case room.Log == nil:
			a.AddUnchecked("whether it has all documents of the meeting: a package has no event log, so give --data")
		default:
			comparePackage(a, header, room)
		}
	}

	return Report{a.Report, hex.EncodeToString(sum.Sum(nil))}, nil
}

// comparePackage requires the files that the meeting has now. It ignores the package's time, which a forger could set to
// before a removed document. Restricted items are optional.
func comparePackage(a *hashzip.Archive, header sip.Header, room Room) {
	s, entries, err := room.Log.Replay(header.Meeting, time.Time{})
	roomEntries, roomErr := room.Log(protocol.RoomStream)
	if err != nil || roomErr != nil {
		a.AddProblem("%v", errors.Join(err, roomErr))
		return
	}

	if s.Phase != meeting.Closed || s.IsCancelled() {
		a.AddProblem("the package names a meeting that has not been held")
	}

	a.AddUnchecked("whether this is the right dossier; it belongs to the meeting %q", s.Title)
	a.Logs, a.Events = 1, len(entries)

	isPresent := func(hash string) bool { return slices.Contains(header.Files, hash) }
	for _, f := range bundle.IssuedFiles(entries) {
		switch v, _ := s.OfficialDocument(f.Ref).Version(f.Version); {
		case isPresent(v.Scan.Hash) && !isPresent(v.SearchableFile().Hash):
			a.AddProblem("the package lacks the approved text of %s", f)
		case isPresent(f.Hashes[len(f.Hashes)-1]):
			// The package has the latest file.
		case slices.ContainsFunc(f.Hashes, isPresent):
			a.AddUnchecked("%s: the room has a newer timestamp or newer validation data for it", f)
		case !room.MayExport(f.Hashes[0]):
			a.AddUnchecked("%s: it is confidential, and was left out", f)
		case f.Ref.Item != "":
			a.AddUnchecked("%s: it belongs to a restricted item, and was left out", f)
		default:
			a.AddProblem("the package lacks %s; if the package is older than that, make a new one", f)
		}
	}

	checkMeetingDocuments(a, s, isPresent, func(hash string) bool { // the room's stream names only erased files
		return !room.MayExport(hash) ||
			slices.ContainsFunc(roomEntries, func(e engine.LogEntry) bool { return bytes.Contains(e.Body, []byte(hash)) })
	})

	isInLog := func(hash string) bool {
		return slices.ContainsFunc(entries, func(e engine.LogEntry) bool { return bytes.Contains(e.Body, []byte(hash)) })
	}
	generated := slices.DeleteFunc(slices.Clone(header.Files), isInLog)
	checkGeneratedCount(a, s, len(generated))
}

func checkMeetingDocuments(a *hashzip.Archive, s meeting.State, isPresent, mayBeOmitted func(hash string) bool) {
	for _, id := range s.Agenda {
		for _, d := range s.Contents[id].Documents {
			for _, v := range d.Versions {
				_, isArchived := versionRemark(s.Contents[id], d, v)
				if !isArchived || isPresent(v.Hash) {
					continue
				}

				if s.Items[id].Restricted || mayBeOmitted(v.Hash) {
					a.AddUnchecked("a document of item %s: it is restricted, confidential or erased, and was left out", s.ItemNumber(id))
				} else {
					a.AddProblem("the package lacks %q of item %s, version %d", d.Title, s.ItemNumber(id), v.Number)
				}
			}
		}
	}
}

// checkGeneratedCount requires enough files for the index and the unsigned vote records. The log does not have their hashes.
func checkGeneratedCount(a *hashzip.Archive, s meeting.State, count int) {
	want := 1
	for _, id := range s.Agenda {
		for _, v := range s.Contents[id].Votes {
			if !s.Items[id].Restricted && needsVoteRecord(s, id, v) {
				want++
			}
		}
	}

	if count < want {
		a.AddProblem("the package lacks its index or the record of a vote")
	}

	a.AddUnchecked("%d files that the log does not name, such as the index, unsigned vote records and copies of scans", count)
}
