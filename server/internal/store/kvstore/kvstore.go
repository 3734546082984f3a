// Package kvstore stores a tenant's small named files, such as templates and edited text, outside the meeting logs.
// Each file is replaced as a whole.
//
// Use [Key] for one setting or record, and [Prefix] for a collection of records. Only implementations and wrappers of
// [Store] use [File] and call the methods of Store directly.
package kvstore

import (
	"context"
	"time"
)

// These name prefixes mark the files that affect the text of official documents or how their signatures are shown. The
// event log's hash chain covers only these files.
const (
	TemplateKeyPrefix      = "template/"   // custom DOCX templates
	EditedPassageKeyPrefix = "passages/"   // passages edited by hand
	TrustKeyPrefix         = "trust/"      // certificates and revocation lists for PDF signatures
	StatisticsKeyPrefix    = "statistics/" // the statistics of each closed meeting
)

// SecretKeyPrefix starts the names of the files that hold a password or a token. Package secretkey encrypts them.
const SecretKeyPrefix = "secret/"

// File is a stored file with its metadata.
type File struct {
	Name string
	// Title is the display name, By is the ID of the person who stored it, and At is when.
	Title, By string
	At        time.Time
	Data      []byte
}

// Store persists files. Put and Delete are durable when they return.
type Store interface {
	// List returns the files whose names start with prefix, sorted by name and without data.
	List(ctx context.Context, prefix string) ([]File, error)
	// Open returns a file. ok reports whether it exists.
	Open(ctx context.Context, name string) (f File, ok bool, err error)
	// Put creates or replaces a file.
	Put(ctx context.Context, f File) error
	// Delete removes a file. A missing file is not an error.
	Delete(ctx context.Context, name string) error
}
