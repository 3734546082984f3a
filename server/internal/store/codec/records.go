package codec

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/kvstore"
)

// A record is a table row that affects what is served but is not derived from events: an edited passage, a template, a
// document's metadata or the text of a page. Every change of a record appends its digest to the event log in the same
// transaction, so the hash chain covers it.

// These are the owner and stream name under which the event log stores record digests. No client can subscribe to
// this stream.
const (
	RecordDigestStreamOwner = "records"
	// RecordChangesStream lists every change of a record.
	RecordChangesStream = "records/changes"
)

// ScanFunc copies the columns of the current row, as sql.Rows.Scan does.
type ScanFunc func(dest ...any) error

// Query runs a SELECT with $1-style parameters and calls the callback row for each result row. The SQL must be valid in
// both SQLite and PostgreSQL. The callback must not run another query.
type Query func(sql string, args []any, row func(ScanFunc) error) error

// RecordSelector selects a set of records.
type RecordSelector struct {
	kind               string
	sql                string // selects the key and then the content
	contentColumnCount int    // number of columns after the key
	args               []any
}

const (
	pageKeySQL = `d.hash || '/' || CAST(p.number AS text)`
	// Only templates, passages and trust entries are selected. The other files in the key-value store are secrets or
	// statistics, and do not affect any document.
	chainedFilesSQL = `(name LIKE '` + kvstore.TemplateKeyPrefix + `%' OR name LIKE '` + kvstore.EditedPassageKeyPrefix +
		`%' OR name LIKE '` + kvstore.TrustKeyPrefix + `%'` +
		` OR name LIKE '` + kvstore.StatisticsKeyPrefix + `%')`
)

var (
	kvFileSelector = RecordSelector{
		kind:               "kv",
		contentColumnCount: 4,
		sql:                `SELECT name, title, by, at, data FROM kv_file WHERE ` + chainedFilesSQL,
	}
	documentSelector = RecordSelector{
		kind:               "document",
		contentColumnCount: 3,
		sql:                `SELECT d.hash, d.size_bytes, d.pages, d.info FROM document d WHERE true`,
	}
	originalFileSelector = RecordSelector{
		kind:               "original",
		contentColumnCount: 3,
		sql:                `SELECT d.hash, o.hash, o.name, o.size_bytes FROM document d JOIN original_file o ON o.document = d.id WHERE true`,
	}
	pageTextSelector = RecordSelector{
		kind:               "page",
		contentColumnCount: 2,
		sql: `SELECT ` + pageKeySQL +
			`, p.renderer_version, p.encoded_text FROM document d JOIN page p ON p.document = d.id WHERE true`,
	}
)

func (s RecordSelector) where(condition string, args ...any) RecordSelector {
	s.sql = s.sql + " AND " + condition
	s.args = args
	return s
}

// AllRecords selects every record of a room.
func AllRecords() []RecordSelector {
	return []RecordSelector{kvFileSelector, documentSelector, originalFileSelector, pageTextSelector}
}

// SelectKVRecord selects a file in the key-value store. It selects nothing unless the hash chain covers the file.
func SelectKVRecord(name string) []RecordSelector {
	return []RecordSelector{kvFileSelector.where(`name = $1`, name)}
}

// SelectDocumentMetadata selects a document's metadata and the reference to its original file.
func SelectDocumentMetadata(hash string) []RecordSelector {
	return []RecordSelector{documentSelector.where(`d.hash = $1`, hash), originalFileSelector.where(`d.hash = $1`, hash)}
}

// SelectPageText selects the text of one page, numbered from 1.
func SelectPageText(hash string, page int) []RecordSelector {
	return []RecordSelector{pageTextSelector.where(`d.hash = $1 AND p.number = $2`, hash, page)}
}

// SelectAllRecordsOfDocument selects everything that is deleted with a document.
func SelectAllRecordsOfDocument(hash string) []RecordSelector {
	return append(SelectDocumentMetadata(hash), pageTextSelector.where(`d.hash = $1`, hash))
}

// RecordDigests maps the key of a record, such as "kv/template/minutes", to the SHA-256 of its content in hexadecimal.
type RecordDigests map[string]string

// ReadDigests returns the digests of the records that the selectors in scopes match.
func ReadDigests(query Query, scopes []RecordSelector) (RecordDigests, error) {
	out := RecordDigests{}
	for _, s := range scopes {
		var key string
		values := make([]any, s.contentColumnCount)
		dest := []any{&key}
		for i := range values {
			dest = append(dest, &values[i])
		}

		err := query(s.sql, s.args, func(scan ScanFunc) error {
			err := scan(dest...)
			out[s.kind+"/"+key] += digest(values) // two rows with one key must match nothing
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("read %s records: %w", s.kind, err)
		}
	}

	return out, nil
}

// digest hashes the column values of a row. The result is identical for SQLite and PostgreSQL, so a room's hash chain
// stays valid when the room moves from SQLite to PostgreSQL.
func digest(values []any) string {
	sum := sha256.New()
	for _, v := range values {
		var data []byte
		switch v := v.(type) {
		case nil: // how the SQLite driver returns an empty blob
		case []byte:
			data = v
		case string:
			data = []byte(strings.ReplaceAll(strings.ToValidUTF8(v, "\uFFFD"), "\x00", "")) // as PostgreSQL stores it
		default:
			data = fmt.Append(nil, v)
		}

		sum.Write(fmt.Appendf(nil, "%d:", len(data)))
		sum.Write(data)
	}

	return hex.EncodeToString(sum.Sum(nil))
}

// RecordChange is one change of a record. An empty digest means that the record is absent.
type RecordChange struct {
	Key string `json:"key"`
	// OldDigest is the digest of the row before this change. If someone tampered with the row, OldDigest differs from
	// the previously logged digest. Tampering is thus detected even after a normal edit has overwritten the row.
	OldDigest string `json:"old_digest,omitempty"`
	NewDigest string `json:"new_digest,omitempty"`
}

// DiffRecordDigests returns the changes that lead from before to after, sorted by key.
func DiffRecordDigests(before, after RecordDigests) (out []RecordChange) {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		if before[key] != after[key] {
			out = append(out, RecordChange{Key: key, OldDigest: before[key], NewDigest: after[key]})
		}
	}
	return out
}

// TrackRecordChanges calls the function write and returns its changes to the records that scopes selects. The functions
// query and write must use one transaction.
func TrackRecordChanges(query Query, scopes []RecordSelector, write func() error) ([]RecordChange, error) {
	before, err := ReadDigests(query, scopes)
	if err != nil {
		return nil, err
	}
	if err := write(); err != nil {
		return nil, err
	}

	after, err := ReadDigests(query, scopes)
	return DiffRecordDigests(before, after), err
}

type recordChangesEventBody struct {
	Kind string         `json:"kind"`
	V    int            `json:"v"`
	Data []RecordChange `json:"data"`
}

// NewChangesEntry returns the log entry for changes, dated now.
func NewChangesEntry(seq uint64, changes []RecordChange) (engine.LogEntry, error) {
	body, err := json.Marshal(recordChangesEventBody{Kind: "records.changed", V: 1, Data: changes})
	return engine.LogEntry{
		Stream: RecordChangesStream,
		Seq:    seq,
		At:     time.Now().UTC().Truncate(time.Millisecond),
		Body:   body,
	}, err
}

// ReadChanges decodes the body of an entry made by NewChangesEntry.
func ReadChanges(body []byte) ([]RecordChange, error) {
	var b recordChangesEventBody
	err := json.Unmarshal(body, &b)
	return b.Data, err
}
