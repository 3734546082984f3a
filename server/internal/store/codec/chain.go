package codec

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"time"

	"phonghop/shared/protocol"
)

// ChainHash is the hash of an entry in a hash-chained log: the SHA-256 of the previous hash, a byte that names the log,
// and the entry's fields. Strings are prefixed with their length as an unsigned varint; integers are varints. Changing,
// removing or inserting an entry breaks the chain at that position.
type ChainHash [sha256.Size]byte

// ChainHasher computes chain hashes, reusing one buffer.
type ChainHasher struct{ buf []byte }

// Each log has its own tag, so that a forged row of one log cannot have the hash of a row of the other.
const eventLogTag, auditLogTag = 'E', 'A'

func (c *ChainHasher) begin(previous ChainHash, tag byte) {
	c.buf = append(append(c.buf[:0], previous[:]...), tag)
}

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
	Body, Hash       []byte
}

// ScanDestinations returns the scan destinations: id, owner, stream, seq, command, at, by, for, body, hash.
func (e *EventRow) ScanDestinations() []any {
	return []any{&e.ID, &e.Owner, &e.Stream, &e.Seq, &e.Command, &e.At, &e.By, &e.For, &e.Body, &e.Hash}
}

// ComputeHash returns the chain hash of the event, given the previous hash.
func (e *EventRow) ComputeHash(previous ChainHash, c *ChainHasher) ChainHash {
	c.begin(previous, eventLogTag)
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

	Category, Search, ReportID string // copies of parts of Body, for filtering
}

// ScanDestinations returns the scan destinations: id, at, person, refused, body, hash, category, search, report_id.
func (row *AuditRow) ScanDestinations() []any {
	return []any{&row.ID, &row.At, &row.Person, &row.Refused, &row.Body, &row.Hash, &row.Category, &row.Search, &row.ReportID}
}

// ComputeHash returns the chain hash of the row, given the previous hash.
func (row *AuditRow) ComputeHash(previous ChainHash, c *ChainHasher) ChainHash {
	c.begin(previous, auditLogTag)
	c.writeInt(row.ID)
	c.writeInt(row.At)
	c.writeString(row.Person)
	c.writeInt(map[bool]int64{true: 1}[row.Refused])
	c.writeString(row.Category)
	c.writeString(row.Search)
	c.writeString(row.ReportID)

	return c.sum(row.Body)
}

// NewAuditRow converts a record to a row, leaving ID, Hash and Search unset.
func NewAuditRow(r protocol.AuditRecord) (AuditRow, error) {
	row := AuditRow{
		At:       r.At.UnixMilli(),
		Person:   r.Person,
		Refused:  r.What == protocol.SignInRefused,
		Category: string(r.Category),
		ReportID: r.ReportID,
	}

	r.ID = 0
	r.At = time.Time{}
	r.Person = ""
	r.Hash = ""
	var err error
	row.Body, err = json.Marshal(r)

	return row, err
}

// Record decodes the row.
func (row *AuditRow) Record() (r protocol.AuditRecord, err error) {
	err = json.Unmarshal(row.Body, &r)
	r.ID = row.ID
	r.At = time.UnixMilli(row.At).UTC()
	r.Person = row.Person
	r.Hash = hex.EncodeToString(row.Hash)
	return r, err
}
