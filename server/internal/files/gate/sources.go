package gate

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
)

// Derivation is how the server has made a PDF from another one. The file that a PDF was converted from is not listed here, because
// it is only ever read through that PDF; see File.OpenOriginal.
type Derivation string

// Derivations. The values are stored, and are those of protocol.FileOrigin.
const (
	TurnedCopy     Derivation = "turned"
	FairCopy       Derivation = "fair_copy"
	SignedRevision Derivation = "signed" // with signatures, or with what keeps them verifiable
)

// Source is what a file was made from.
type Source struct {
	Hash string     `json:"hash"`
	By   Derivation `json:"by"`
}

const sourceKeyPrefix kvstore.Prefix[Source] = "file-source/" // followed by the hash of the derived file

// sourceTable holds all sources in memory, and writes each change to the key-value store first.
type sourceTable struct {
	kv      kvstore.Store
	records *engine.FileRecords

	mu            sync.Mutex
	sourceByHash  map[string]Source
	derivedByHash map[string][]string
}

func openSourceTable(ctx context.Context, kv kvstore.Store, records *engine.FileRecords) (*sourceTable, error) {
	t := &sourceTable{kv: kv, records: records, sourceByHash: map[string]Source{}, derivedByHash: map[string][]string{}}
	stored, err := sourceKeyPrefix.All(ctx, kv)
	if err != nil {
		return nil, fmt.Errorf("load the sources of files: %w", err)
	}

	for hash, source := range stored {
		t.remember(hash, source)
	}

	return t, nil
}

// remember is called with mu held, or before the table is shared.
func (t *sourceTable) remember(hash string, source Source) {
	t.sourceByHash[hash] = source
	t.derivedByHash[source.Hash] = append(t.derivedByHash[source.Hash], hash)
	t.records.AddSource(hash, source.Hash)
}

// add records the source of a file, unless it has one.
func (t *sourceTable) add(ctx context.Context, hash string, source Source, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()

	if _, hasSource := t.sourceByHash[hash]; hasSource || hash == source.Hash {
		return nil
	}
	if err := sourceKeyPrefix.Key(hash).Put(ctx, t.kv, source, kvstore.Metadata{At: now}); err != nil {
		return fmt.Errorf("record the source of a file: %w", err)
	}

	t.remember(hash, source)
	return nil
}

// StoreDerived stores a PDF that was made from this file; see document.Service.Upload. From then on, the two share their rules, and
// are erased together.
func (f File) StoreDerived(ctx context.Context, by Derivation, name string, content io.Reader) (document.Document, error) {
	if err := f.check(meeting.FormExact); err != nil {
		return document.Document{}, err
	}

	d, err := f.gate.documents.Upload(ctx, name, content)
	if err != nil {
		return d, err
	}

	if err := f.gate.sources.add(context.WithoutCancel(ctx), d.Hash, Source{Hash: f.Hash, By: by}, f.gate.now()); err != nil {
		return d, err
	}

	return d, f.check(meeting.FormExact) // an erasure during the upload did not know of the new file
}

// SourceOf returns what a file was made from. ok is false for an upload or a generated document.
func (g *Gate) SourceOf(hash string) (source Source, ok bool) {
	g.sources.mu.Lock()
	defer g.sources.mu.Unlock()
	source, ok = g.sources.sourceByHash[hash]
	return source, ok
}

// FilesOfSameUpload returns a file, and then all others that were made from the same upload, including that upload. Some of them
// may have been erased or deleted since.
func (g *Gate) FilesOfSameUpload(hash string) []string {
	g.sources.mu.Lock()
	defer g.sources.mu.Unlock()

	all := []string{hash}
	for n := 0; n < len(all); n++ {
		source := g.sources.sourceByHash[all[n]].Hash
		for _, other := range append([]string{source}, g.sources.derivedByHash[all[n]]...) {
			if other != "" && !slices.Contains(all, other) {
				all = append(all, other)
			}
		}
	}

	return all
}
