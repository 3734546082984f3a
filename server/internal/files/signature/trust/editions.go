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

func editionPrefix(id string) string { return "replaced-list/" + id + "/" }

// editionKey returns a key that sorts by the time at which an edition was issued.
func editionKey(id string, issued time.Time) string {
	return editionPrefix(id) + issued.UTC().Format(time.RFC3339)
}

// keepEdition stores a list that is about to be replaced.
func (s *Store) keepEdition(ctx context.Context, old entry, by string, at time.Time) error {
	err := s.kv.Put(ctx, kvstore.File{
		Name:  editionKey(old.ID, old.ValidFrom),
		Title: old.Name,
		By:    by,
		At:    at,
		Data:  old.der,
	})
	if err != nil {
		return err
	}

	return s.pruneEditions(ctx, old.ID, maxEarlierEditions)
}

func (s *Store) pruneEditions(ctx context.Context, id string, keep int) error {
	all, err := s.kv.List(ctx, editionPrefix(id))
	for ; err == nil && len(all) > keep; all = all[1:] {
		err = s.kv.Delete(ctx, all[0].Name)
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

		editions, err := s.kv.List(ctx, editionPrefix(e.ID))
		if err != nil {
			return nil, err
		}

		next := editionKey(e.ID, e.ValidFrom)
		for _, f := range slices.Backward(editions) {
			wasNewest := slices.ContainsFunc(times, func(t time.Time) bool {
				return f.Name <= editionKey(e.ID, t) && editionKey(e.ID, t) < next
			})
			next = f.Name

			if !wasNewest {
				continue
			}
			if f, _, err = s.kv.Open(ctx, f.Name); err != nil {
				return nil, err
			}

			if size := len(e.der) + len(f.Data); totalBytes+size <= maxEditionBytes {
				totalBytes += size
				out.entries = append(out.entries, parseFile(f.Data)...)
			}
		}
	}

	return out, nil
}
