package trust

import (
	"context"
	"slices"
	"time"

	"phonghop/server/internal/store/kvstore"
)

// maxEarlierEditions is how many replaced editions of each revocation list are kept: a quarter's worth of weekly ones.
const maxEarlierEditions = 13

// maxEditionBytes limits the editions that CurrentAndAt adds, together with the current ones of the same lists. All must fit into one
// request to a worker.
const maxEditionBytes = 8 << 20

// editionPrefix names the replaced editions of the list with this ID, in DER.
func editionPrefix(id string) kvstore.Prefix[[]byte] {
	return kvstore.Prefix[[]byte]("replaced-list/" + id + "/")
}

// editionID returns an ID that sorts by the time at which an edition was issued.
func editionID(issued time.Time) string { return issued.UTC().Format(time.RFC3339) }

// keepEdition stores a list that is about to be replaced.
func (s *Store) keepEdition(ctx context.Context, old entry, by string, at time.Time) error {
	key := editionPrefix(old.ID).Key(editionID(old.ValidFrom))
	if err := key.Put(ctx, s.kv, old.der, kvstore.Metadata{Title: old.Name, By: by, At: at}); err != nil {
		return err
	}

	return s.pruneEditions(ctx, old.ID, maxEarlierEditions)
}

func (s *Store) pruneEditions(ctx context.Context, id string, keep int) error {
	all, err := editionPrefix(id).IDs(ctx, s.kv)
	for ; err == nil && len(all) > keep; all = all[1:] {
		err = editionPrefix(id).Key(all[0]).Delete(ctx, s.kv)
	}
	return err
}

// CurrentAndAt is like Current, and adds the replaced revocation lists that were the newest at each of the times, as far as they
// were kept and are not too large. Some verifiers ignore a list that was issued after a signature. Use the
// result only for validation data.
func (s *Store) CurrentAndAt(ctx context.Context, times []time.Time) (*Set, error) {
	current, err := s.Current(ctx)
	if err != nil {
		return nil, err
	}

	out := &Set{roots: current.roots, entries: slices.Clone(current.entries)}
	totalBytes := 0
	for _, e := range current.entries {
		if e.list == nil || !slices.ContainsFunc(times, e.ValidFrom.After) {
			continue
		}

		editions, err := editionPrefix(e.ID).IDs(ctx, s.kv)
		if err != nil {
			return nil, err
		}

		next := editionID(e.ValidFrom)
		for _, edition := range slices.Backward(editions) {
			wasNewest := slices.ContainsFunc(times, func(t time.Time) bool {
				return edition <= editionID(t) && editionID(t) < next
			})
			next = edition

			if !wasNewest {
				continue
			}

			der, _, err := editionPrefix(e.ID).Key(edition).Get(ctx, s.kv)
			if err != nil {
				return nil, err
			}

			size := len(e.der) + len(der)
			if totalBytes+size <= maxEditionBytes {
				totalBytes += size
				out.entries = append(out.entries, parseFile(der)...)
			}
		}
	}

	return out, nil
}
