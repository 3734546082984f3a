package gate

import (
	"context"
	"fmt"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// sourcesSinceKey has, as its time, the first start of a release that records the sources of files.
const sourcesSinceKey kvstore.Key[struct{}] = "file-sources-since"

// addEarlierSources records, once, the sources of the files that release 0.1.0 has made. It may be repeated after a crash.
func (g *Gate) addEarlierSources(ctx context.Context, config Config) error {
	if _, isDone, err := sourcesSinceKey.Record(ctx, config.KV); err != nil || isDone {
		return err
	}

	uses, err := g.registry.FileUsage().FileUses(ctx)
	if err != nil {
		return err
	}

	for _, use := range uses {
		if use.Source == "" {
			continue
		}
		if err := g.sources.add(ctx, use.Hash, Source{Hash: use.Source, By: FairCopy}, g.now()); err != nil {
			return err
		}
	}

	if err := g.addEarlierTurnedCopies(ctx, config.AuditLog, uses); err != nil {
		return err
	}

	return sourcesSinceKey.Put(ctx, config.KV, struct{}{}, kvstore.Metadata{At: g.now()})
}

// addEarlierTurnedCopies finds turned copies by elimination, because release 0.1.0 did not log the request. Only an upload and a turn
// gave a file an uploader, and only an upload was written to the audit log.
//
// A wrong source would erase a corrected version, so a doubtful file gets none. The audit log must still have the upload of the
// document's first version, or it may have lost the later one too. The document must have had no other upload before the turn, because
// nothing tells which version was turned.
func (g *Gate) addEarlierTurnedCopies(ctx context.Context, log *audit.Log, uses []engine.FileUse) error {
	wasUploaded, err := uploadsIn(ctx, log)
	if err != nil {
		return err
	}

	type documentKey struct {
		stream protocol.StreamName
		id     meeting.DocumentID
	}
	latestOfOnlyUpload := map[documentKey]string{} // "" once the document's versions may come from several uploads
	wasUsed := map[string]bool{}

	for _, use := range uses {
		isNew := !wasUsed[use.Hash]
		wasUsed[use.Hash] = true
		if !use.IsDocument || use.IsRepeat {
			continue
		}

		key := documentKey{use.Stream, use.Document}
		previous, hasVersions := latestOfOnlyUpload[key]
		latestOfOnlyUpload[key] = ""
		if !hasVersions && wasUploaded[use.Hash] {
			latestOfOnlyUpload[key] = use.Hash
		}

		isReplacement := use.Event == meeting.DocumentReplaced{}.Kind()
		if previous == "" || !isReplacement || !isNew || wasUploaded[use.Hash] {
			continue
		}
		if wasTurned, err := g.documents.UploadedBy(ctx, use.Hash, use.By); err != nil {
			return err
		} else if !wasTurned {
			continue
		}

		if err := g.sources.add(ctx, use.Hash, Source{Hash: previous, By: TurnedCopy}, g.now()); err != nil {
			return err
		}
		latestOfOnlyUpload[key] = use.Hash
	}

	return nil
}

// uploadsIn returns the set of the hashes whose upload is in the audit log.
func uploadsIn(ctx context.Context, log *audit.Log) (map[string]bool, error) {
	hashes := map[string]bool{}
	query := audit.Query{Categories: []protocol.AuditCategory{protocol.AuditDocuments}, OldestFirst: true, Limit: 5000}
	for {
		records, err := log.Find(ctx, query)
		if err != nil {
			return nil, fmt.Errorf("read the audit log: %w", err)
		}
		if len(records) == 0 {
			return hashes, nil
		}

		for _, r := range records {
			if r.What == protocol.AuditUploaded {
				hashes[r.Object] = true
			}
		}
		query.AfterID = records[len(records)-1].ID
	}
}
