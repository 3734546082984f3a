package codec

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"time"

	"phonghop/shared/protocol"
)

// ChainHash is the hash of an entry in a hash-chained log: the SHA-256 of the previous hash and the entry's fields.
// Strings are prefixed with their length as an unsigned varint; integers are varints. Changing, removing or inserting
// an entry breaks the chain at that position.
type ChainHash [sha256.Size]byte

// ChainHasher computes chain hashes, reusing one buffer.
type ChainHasher struct{ buf []byte }

func (c *ChainHasher) begin(previous ChainHash) { c.buf = append(c.buf[:0], previous[:]...) }

func (c *ChainHasher) writeString(s string) {
	c.buf = binary.AppendUvarint(c.buf, uint64(len(s)))
	c.buf = append(c.buf, s...)
}

func (c *ChainHasher) writeInt(n int64) { c.buf = binary.AppendVarint(c.buf, n) }

func (c *ChainHasher) sum(body []byte) ChainHash {
	c.buf = binary.AppendUvarint(c.buf, uint64(len(body)))
	c.buf = append(c.buf, body...)
	return sha256.Sum256(c.buf)
}

// EventRow is the database row of an event log entry.
type EventRow struct {
	ID               int64 // in insertion order
	Owner, Stream    string
	Seq, At          int64 // At is in Unix milliseconds
	Command, By, For string
	Body, Hash       []byte // Hash is nil if the entry predates hash chains
}

// ScanDestinations returns the scan destinations: id, owner, stream, seq, command, at, by, for, body, hash.
func (e *EventRow) ScanDestinations() []any {
	return []any{&e.ID, &e.Owner, &e.Stream, &e.Seq, &e.Command, &e.At, &e.By, &e.For, &e.Body, &e.Hash}
}

// ComputeHash returns the chain hash of the event, given the previous hash.
func (e *EventRow) ComputeHash(previous ChainHash, c *ChainHasher) ChainHash {
	c.begin(previous)
	c.writeString(e.Owner)
	c.writeString(e.Stream)
	c.writeInt(e.Seq)
	c.writeString(e.Command)
	c.writeInt(e.At)
	c.writeString(e.By)
	c.writeString(e.For)
	return c.sum(e.Body)
}

// AuditRow is the database row of an audit record.
type AuditRow struct {
	ID, At     int64
	Person     string
	Refused    bool
	Body, Hash []byte

	Category, Search, Report string // empty in rows of earlier versions
}

// ScanDestinations returns the scan destinations: id, at, person, refused, body, hash, category, search, report.
func (row *AuditRow) ScanDestinations() []any {
	return []any{&row.ID, &row.At, &row.Person, &row.Refused, &row.Body, &row.Hash, &row.Category, &row.Search, &row.Report}
}

// ComputeHash returns the chain hash of the row, given the previous hash.
func (row *AuditRow) ComputeHash(previous ChainHash, c *ChainHasher) ChainHash {
	c.begin(previous)
	c.writeInt(row.ID)
	c.writeInt(row.At)
	c.writeString(row.Person)
	c.writeInt(map[bool]int64{true: 1}[row.Refused])
	if row.Category != "" || row.Search != "" || row.Report != "" {
		c.writeString(row.Category)
		c.writeString(row.Search)
		c.writeString(row.Report)
	}
	return c.sum(row.Body)
}

// NewAuditRow converts a record to a row, leaving ID, Hash and Search unset.
func NewAuditRow(r protocol.AuditRecord) (AuditRow, error) {
	row := AuditRow{At: r.At.UnixMilli(), Person: r.Person, Refused: r.What == protocol.SignInRefused, Category: string(r.Category), Report: r.ReportID}
	r.ID, r.At, r.Person, r.Hash = 0, time.Time{}, "", ""
	var err error
	row.Body, err = json.Marshal(r)
	return row, err
}

// Record decodes the row.
func (row *AuditRow) Record() (r protocol.AuditRecord, err error) {
	err = json.Unmarshal(row.Body, &r)
	r.ID, r.At, r.Person, r.Hash = row.ID, time.UnixMilli(row.At).UTC(), row.Person, hex.EncodeToString(row.Hash)
	return r, err
}
