package document

import (
	"errors"
	"io/fs"
	"maps"
	"slices"

	"phonghop/server/internal/store/blob"
)

// blobPath returns the path of a document's file.
func (s *Service) blobPath(hash string) (string, error) {
	path, err := s.config.Blobs.Path(hash)
	return path, s.updateDamagedMark(hash, err)
}

// updateDamagedMark records the result of reading a document's file. If err means that the file is missing or corrupt,
// it marks the document as damaged and returns a refusal with CodeDamaged. If err is nil, it removes the mark.
// Uploading the file again repairs the document.
func (s *Service) updateDamagedMark(hash string, err error) error {
	if err == nil {
		s.clearDamaged(hash)
	}
	if !errors.Is(err, blob.ErrDamaged) && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := s.CheckNotErased(hash); err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if _, known := s.damagedHashes[hash]; !known {
		s.config.Log.Error("document file is corrupt or missing; upload the same file again", "document", hash, "error", err)
		s.damagedHashes[hash] = struct{}{}
	}

	return Refuse(CodeDamaged, "%s", hash)
}

// clearDamaged marks a document's file as intact and reports whether it was marked as damaged.
func (s *Service) clearDamaged(hash string) (wasDamaged bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, wasDamaged = s.damagedHashes[hash]
	delete(s.damagedHashes, hash)
	return wasDamaged
}

// Reverify checks a document's file against its hash, ignoring any cached result.
func (s *Service) Reverify(hash string) {
	s.config.Blobs.MarkUnverified(hash)
	_, _ = s.blobPath(hash) // records any damage
}

// DamagedHashes returns the hashes of the documents whose files were found corrupt or missing since startup. It omits
// documents that have since been uploaded again.
func (s *Service) DamagedHashes() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Sorted(maps.Keys(s.damagedHashes))
}
