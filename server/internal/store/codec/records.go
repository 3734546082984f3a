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

// Names of the records' entries in the event log. No client can subscribe to them.
const (
	RecordsOwner = "records"
	// BaselineStream lists the records that existed before the chain covered them. It
	// is written once, and its presence marks the room as covered.
	BaselineStream = "records/baseline"
	// ChangesStream lists every later change.
	ChangesStream = "records/changes"
)

// Scan copies the columns of the current row, as sql.Rows.Scan does.
type Scan func(dest ...any) error

// Query runs a SELECT with $1-style parameters and calls row for each result. The SQL
// must be valid in SQLite and PostgreSQL. row must not run another query.
type Query func(sql string, args []any, row func(Scan) error) error

// Scope selects a set of records.
type Scope struct {
	kind           string
	sql            string // selects the key and then the content
	contentColumns int    // number of columns after the key
	args           []any
}

const (
	pageKey = `d.hash || '/' || CAST(p.number AS text)`
	// The other files in the key-value store are secrets or statistics, and are not part of any document.
	templatesAndPassagesSQL = `(name LIKE '` + kvstore.TemplatePrefix + `%' OR name LIKE '` + kvstore.PassagePrefix + `%')`
)

var (
	kvFileScope   = Scope{kind: "drawer", contentColumns: 4, sql: `SELECT name, title, by, at, data FROM drawer WHERE ` + templatesAndPassagesSQL}
	documentScope = Scope{kind: "document", contentColumns: 3, sql: `SELECT d.hash, d.bytes, d.pages, d.info FROM document d WHERE true`}
	originalScope = Scope{kind: "original", contentColumns: 3, sql: `SELECT d.hash, o.hash, o.name, o.bytes FROM document d JOIN original o ON o.document = d.id WHERE true`}
	pageScope     = Scope{kind: "page", contentColumns: 2, sql: `SELECT ` + pageKey + `, p.edition, p.words FROM document d JOIN page p ON p.document = d.id WHERE true`}
)

func (s Scope) where(condition string, args ...any) Scope {
	s.sql, s.args = s.sql+" AND "+condition, args
	return s
}

// AllRecords selects every record of a room.
func AllRecords() []Scope { return []Scope{kvFileScope, documentScope, originalScope, pageScope} }

// KVRecord selects a file in the key-value store. It selects nothing unless the file is a template or holds edited passages.
func KVRecord(name string) []Scope { return []Scope{kvFileScope.where(`name = $1`, name)} }

// DocumentRecord selects a document's metadata and the reference to its original file.
func DocumentRecord(hash string) []Scope {
	return []Scope{documentScope.where(`d.hash = $1`, hash), originalScope.where(`d.hash = $1`, hash)}
}

// PageRecord selects the text of one page, numbered from 1.
func PageRecord(hash string, page int) []Scope {
	return []Scope{pageScope.where(`d.hash = $1 AND p.number = $2`, hash, page)}
}

// DocumentRecords selects everything that is deleted with a document.
func DocumentRecords(hash string) []Scope {
	return append(DocumentRecord(hash), pageScope.where(`d.hash = $1`, hash))
}

// Digests maps the key of a record, such as "drawer/form/minutes", to the SHA-256 of
// its content in hexadecimal.
type Digests map[string]string

// ReadDigests returns the digests of the records in the scopes.
func ReadDigests(query Query, scopes []Scope) (Digests, error) {
	out := Digests{}
	for _, s := range scopes {
		var key string
		values, dest := make([]any, s.contentColumns), []any{&key}
		for i := range values {
			dest = append(dest, &values[i])
		}
		err := query(s.sql, s.args, func(scan Scan) error {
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

// digest hashes column values so that both databases give the same result: a room
// keeps its chain when it moves from SQLite to PostgreSQL.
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

// Change is one change of a record. An empty digest means that the record is absent.
type Change struct {
	Key string `json:"key"`
	// OldDigest is the digest of the row that was overwritten. Without it, a legitimate edit of a tampered row would
	// carry the tampering into the chain unnoticed.
	OldDigest string `json:"old,omitempty"`
	NewDigest string `json:"new,omitempty"`
}

// Diff returns the changes that lead from before to after, sorted by key.
func Diff(before, after Digests) (out []Change) {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		if before[key] != after[key] {
			out = append(out, Change{key, before[key], after[key]})
		}
	}
	return out
}

// Track runs write and returns how it changed the records in the scopes. query must
// read inside write's transaction.
func Track(query Query, scopes []Scope, write func() error) ([]Change, error) {
	before, err := ReadDigests(query, scopes)
	if err != nil {
		return nil, err
	}
	if err := write(); err != nil {
		return nil, err
	}
	after, err := ReadDigests(query, scopes)
	return Diff(before, after), err
}

type changesBody struct {
	Kind    string   `json:"kind"`
	Version int      `json:"v"`
	Data    []Change `json:"data"`
}

// ChangesEntry returns the log entry for changes, dated now.
func ChangesEntry(stream string, seq uint64, changes []Change) (engine.Entry, error) {
	body, err := json.Marshal(changesBody{"records.changed", 1, changes})
	return engine.Entry{Stream: stream, Seq: seq, At: time.Now().UTC().Truncate(time.Millisecond), Body: body}, err
}

// ReadChanges decodes the body of an entry made by ChangesEntry.
func ReadChanges(body []byte) ([]Change, error) {
	var b changesBody
	err := json.Unmarshal(body, &b)
	return b.Data, err
}
