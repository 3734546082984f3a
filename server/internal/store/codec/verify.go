package codec

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"
)

// HashChainReport is the result of verifying the hash chain of a log.
type HashChainReport struct {
	EntryCount int
	HeadHash   string // hash of the last entry; "" if there is none
	FirstBreak *HashChainBreak
	// EntryCountByFoundHead has a key for each hash that was passed to NewHashChainVerifier and found in the chain.
	// The value is the number of log entries up to that hash.
	EntryCountByFoundHead map[string]int
}

// HashChainBreak identifies the first entry that was modified or that follows a missing one.
type HashChainBreak struct {
	Index       int // 1-based
	Description string
	At          time.Time
}

// HashChainReports holds the reports for a room's event log and audit log.
type HashChainReports struct{ Events, AuditLog HashChainReport }

// errChainBroken stops the reading of a log whose chain is broken.
var errChainBroken = errors.New("broken")

// HashChainVerifier checks a hash chain one entry at a time.
type HashChainVerifier struct {
	report          HashChainReport
	hasher          ChainHasher
	lastHash        ChainHash
	knownHeadHashes []string
}

// NewHashChainVerifier returns a verifier at the start of a chain. knownHeadHashes lists hashes that were once the
// last hash of the chain; the verifier looks for them.
func NewHashChainVerifier(knownHeads []string) *HashChainVerifier {
	return &HashChainVerifier{knownHeadHashes: knownHeads}
}

// StartAfterPrunedEntry is for a log whose oldest entries were deleted. prunedHash is the hash of the last deleted
// entry, and verification continues from that hash. If prunedHash is nil, verification starts at the beginning of the
// chain.
func (v *HashChainVerifier) StartAfterPrunedEntry(prunedHash []byte) {
	copy(v.lastHash[:], prunedHash)
}

// AddEvent checks the next event log entry. The caller must stop reading on error.
func (v *HashChainVerifier) AddEvent(e EventRow) error {
	return v.addEntry(e.ComputeHash(v.lastHash, &v.hasher), e.Hash, e.At, fmt.Sprintf("%s, number %d", e.Stream, e.Seq))
}

// AddAuditRow checks the next audit log entry. The caller must stop reading on error.
func (v *HashChainVerifier) AddAuditRow(row AuditRow) error {
	return v.addEntry(row.ComputeHash(v.lastHash, &v.hasher), row.Hash, row.At, fmt.Sprintf("number %d", row.ID))
}

// addEntry compares the stored hash of the next entry with the computed hash, want.
func (v *HashChainVerifier) addEntry(want ChainHash, stored []byte, at int64, description string) error {
	c := &v.report
	c.EntryCount++
	if !bytes.Equal(stored, want[:]) {
		c.FirstBreak = &HashChainBreak{Index: c.EntryCount, Description: description, At: time.UnixMilli(at).UTC()}
		return errChainBroken
	}

	v.lastHash = want
	if len(v.knownHeadHashes) > 0 {
		if head := hex.EncodeToString(want[:]); slices.Contains(v.knownHeadHashes, head) {
			v.recordHeadIfKnown(head)
		}
	}

	return nil
}

func (v *HashChainVerifier) recordHeadIfKnown(head string) {
	if v.report.EntryCountByFoundHead == nil {
		v.report.EntryCountByFoundHead = map[string]int{}
	}
	v.report.EntryCountByFoundHead[head] = v.report.EntryCount
}

// Finish returns the report. err is the error that ended the reading, if any.
func (v *HashChainVerifier) Finish(err error) (HashChainReport, error) {
	if errors.Is(err, errChainBroken) {
		return v.report, nil
	}
	if v.report.EntryCount > 0 {
		v.report.HeadHash = hex.EncodeToString(v.lastHash[:])
	}
	return v.report, err
}
