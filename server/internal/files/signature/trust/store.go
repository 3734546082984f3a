// Package trust decides whether a room trusts the certificate of a PDF signature. Checks make no network requests.
//
// [Store] holds the trusted certificates and the revocation lists (RFC 5280) that administrators add. [Set] is a snapshot
// of them, which checks certificates. Results are never stored, so a change applies to all documents at once. The store also
// knows the room's timestamp server, and requests tokens from it.
package trust

import (
	"cmp"
	"context"
	"crypto/x509"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

// entryPrefix names the certificates and revocation lists that administrators added, in DER.
const entryPrefix kvstore.Prefix[[]byte] = kvstore.TrustKeyPrefix

// RejectedError is the reason why Store.Add did not accept a file: one of the protocol.TrustRejected constants.
type RejectedError string

func (e RejectedError) Error() string { return "trust: file rejected: " + string(e) }

// Store holds one room's trusted certificates and revocation lists. It is safe for concurrent use. It caches them, so it
// must be the only writer of its keys, which the room's lease ensures in a cluster.
type Store struct {
	kv  kvstore.Store
	dir string

	mu          sync.Mutex
	cached      *Set // nil after a change
	cachedFiles string
}

// NewStore returns a store that saves entries in kv. It also reads the files in dir, which need not exist and may be "".
func NewStore(kv kvstore.Store, dir string) *Store { return &Store{kv: kv, dir: dir} }

// Current returns the current entries, including changes to the files in the directory.
func (s *Store) Current(ctx context.Context) (*Set, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.load(ctx)
}

// load implements Current. The caller must hold s.mu.
func (s *Store) load(ctx context.Context) (*Set, error) {
	paths, state := s.listFiles()
	if s.cached != nil && s.cachedFiles == state {
		return s.cached, nil
	}

	byID := map[string]entry{}
	add := func(data []byte, fromFolder bool) {
		for _, e := range parseFile(data) {
			e.FromFolder = fromFolder
			other, ok := byID[e.ID]
			isNewest := !ok || e.ValidFrom.After(other.ValidFrom)
			isDelta := e.list != nil && e.list.isDelta
			if isNewest && !isDelta {
				byID[e.ID] = e
			}
		}
	}

	for _, path := range paths {
		if data, err := os.ReadFile(path); err == nil { //nolint:gosec // in the server's own directory
			add(data, true)
		}
	}

	stored, err := entryPrefix.All(ctx, s.kv)
	if err != nil {
		return nil, err
	}

	for _, id := range slices.Sorted(maps.Keys(stored)) {
		add(stored[id], false)
	}

	s.cached = newSet(byID)
	s.cachedFiles = state
	return s.cached, nil
}

func newSet(byID map[string]entry) *Set {
	set := &Set{roots: x509.NewCertPool(), entries: slices.SortedFunc(maps.Values(byID), func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})}
	for _, e := range set.entries {
		if e.certificate != nil {
			set.roots.AddCert(e.certificate)
		}
	}

	return set
}

// listFiles returns the files to read from the directory, and a text that changes when any of them changes.
func (s *Store) listFiles() (paths []string, state string) {
	files, _ := os.ReadDir(s.dir) // the directory is optional
	var b strings.Builder
	for _, f := range files[:min(len(files), protocol.MaxTrustedCertificates)] {
		path := filepath.Join(s.dir, f.Name())
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && info.Size() <= protocol.MaxTrustFileBytes {
			paths = append(paths, path)
			fmt.Fprintln(&b, f.Name(), info.Size(), info.ModTime().UnixNano())
		}
	}

	return paths, b.String()
}

// Add stores the certificates and revocation lists in a DER, PEM or PKCS #7 file. by is the ID of the person who adds
// them. A list replaces an older edition of itself, and adding an entry again changes nothing. If any entry is not acceptable, Add
// stores none and returns a RejectedError.
func (s *Store) Add(ctx context.Context, data []byte, by string, at time.Time) error {
	added := parseFile(data)
	s.mu.Lock()
	defer s.mu.Unlock()

	set, err := s.load(ctx)
	if err != nil {
		return err
	}
	if err := set.checkAddition(added); err != nil {
		return err
	}

	s.cached = nil
	slices.SortStableFunc(added, func(a, b entry) int { return a.ValidFrom.Compare(b.ValidFrom) }) // the newest edition wins
	for _, old := range set.entries {
		if slices.ContainsFunc(added, func(e entry) bool { return e.ID == old.ID && e.ValidFrom.After(old.ValidFrom) }) {
			if err := s.keepEdition(ctx, old, by, at); err != nil {
				return err
			}
		}
	}

	for _, e := range added {
		if err := entryPrefix.Key(e.ID).Put(ctx, s.kv, e.der, kvstore.Metadata{Title: e.Name, By: by, At: at}); err != nil {
			return err
		}
	}

	return nil
}

// checkAddition returns a RejectedError if the entries may not be added to the set.
func (s *Set) checkAddition(added []entry) error {
	if len(added) == 0 {
		return RejectedError(protocol.TrustRejectedFormat)
	}

	all := slices.Concat(s.entries, added)
	ids := map[string]map[string]bool{protocol.TrustCertificate: {}, protocol.TrustRevocationList: {}}
	for _, e := range all {
		ids[e.Kind][e.ID] = true
	}

	if len(ids[protocol.TrustCertificate]) > protocol.MaxTrustedCertificates ||
		len(ids[protocol.TrustRevocationList]) > protocol.MaxRevocationLists {
		return RejectedError(protocol.TrustRejectedLimit)
	}

	for _, e := range added {
		if e.list == nil {
			continue
		}

		switch {
		case e.list.isDelta:
			return RejectedError(protocol.TrustRejectedDelta)
		case !slices.ContainsFunc(all, func(ca entry) bool { return ca.certificate != nil && e.list.isSignedBy(ca.certificate) }):
			return RejectedError(protocol.TrustRejectedIssuer) // a forged list must not replace a real one
		case slices.ContainsFunc(s.entries, func(o entry) bool { return o.ID == e.ID && o.ValidFrom.After(e.ValidFrom) }):
			return RejectedError(protocol.TrustRejectedOlder)
		}
	}

	return nil
}

// Remove deletes a stored entry with its earlier editions. A missing entry is not an error. Files in the directory are never deleted.
func (s *Store) Remove(ctx context.Context, id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cached = nil
	if err := s.pruneEditions(ctx, id, 0); err != nil {
		return err
	}
	return entryPrefix.Key(id).Delete(ctx, s.kv)
}
