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

// Verify checks a data export or an archive package, and compares it with the room's log unless that is nil. Differences are
// listed in the report, and the error is non-nil only if the file cannot be read or is neither of the two.
func Verify(path string, room bundle.RoomLog) (Report, error) {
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
	if !bundle.Verify(a, room) {
		header, ok := sip.Verify(a)
		switch {
		case !ok:
			return Report{}, fmt.Errorf("%s is neither a data export nor an archive package; check a backup with verify-log", path)
		case room == nil:
			a.AddUnchecked("whether it has all documents of the meeting: a package has no event log, so give --data")
		default:
			comparePackage(a, header, room)
		}
	}
	return Report{a.Report, hex.EncodeToString(sum.Sum(nil))}, nil
}

// comparePackage requires the files that the meeting had when the package was made. Restricted items are optional.
func comparePackage(a *hashzip.Archive, header sip.Header, room bundle.RoomLog) {
	s, entries, err := room.Replay(header.Meeting, header.Created.Add(time.Second)) // the package states whole seconds
	roomEntries, roomErr := room(protocol.RoomStream)
	if err != nil || roomErr != nil {
		a.AddProblem("%v", errors.Join(err, roomErr))
		return
	}
	if s.Phase != meeting.Closed {
		a.AddProblem("the meeting was not closed at the time that the package states")
	}
	a.Logs, a.Events = 1, len(entries)
	isPresent := func(hash string) bool { return slices.Contains(header.Files, hash) }
	for _, f := range bundle.IssuedFiles(entries) {
		switch {
		case slices.ContainsFunc(f.Hashes, isPresent):
		case f.At.After(header.Created):
			a.AddUnchecked("%s: it is newer than the package", f)
		case f.Ref.Item != "":
			a.AddUnchecked("%s: it belongs to a restricted item, and was left out", f)
		default:
			a.AddProblem("the package lacks %s", f)
		}
	}
	for _, id := range s.Agenda {
		for _, d := range s.Contents[id].Documents {
			v, _ := s.Contents[id].VersionOfRecord(d)
			namesFile := func(e engine.LogEntry) bool { return bytes.Contains(e.Body, []byte(v.Hash)) } // the room's stream names only erased files
			switch {
			case isPresent(v.Hash):
			case s.Items[id].Restricted, d.Handling.IsConfidential(), slices.ContainsFunc(roomEntries, namesFile):
				a.AddUnchecked("a document of item %s: it is restricted, confidential or erased, and was left out", s.ItemNumber(id))
			default:
				a.AddProblem("the package lacks %q of item %s", d.Title, s.ItemNumber(id))
			}
		}
	}
	if generated := slices.DeleteFunc(slices.Clone(header.Files), func(hash string) bool {
		return slices.ContainsFunc(entries, func(e engine.LogEntry) bool { return bytes.Contains(e.Body, []byte(hash)) })
	}); len(generated) > 0 {
		a.AddUnchecked("%d files that the log does not name, such as the index, unsigned vote records and copies of scans", len(generated))
	}
}
