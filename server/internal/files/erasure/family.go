package erasure

import (
	"context"
	"slices"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// inventory holds the room's files and their uses at one moment.
type inventory struct {
	usesByHash   map[string][]engine.FileUse
	storedHashes []string // sorted
}

func (s *Service) loadInventory(ctx context.Context) (all inventory, err error) {
	if all.usesByHash, err = s.usesByHash(ctx); err != nil {
		return all, err
	}
	all.storedHashes, err = s.config.Documents.ListHashes(ctx)
	return all, err
}

// family is a file, and then the others that come from the same upload. See [H60a].
type family []member

type member struct {
	hash   string
	origin protocol.FileOrigin
	uses   []engine.FileUse // none if it was stored but never added anywhere
	isKept bool             // see engine.FileUsage.IsProtected
}

// familyOf returns a file with those of its relatives that still exist. The files in beingErased count as existing. It looks for
// protection in the newest maxUses of each file.
func (s *Service) familyOf(ctx context.Context, all inventory, hash string, beingErased []string, maxUses int) (f family, err error) {
	erased := s.room().ErasedFiles
	for _, h := range s.config.Gate.FilesOfSameUpload(hash) {
		m := member{hash: h, origin: protocol.OriginUpload, uses: all.usesByHash[h]}
		_, isStored := slices.BinarySearch(all.storedHashes, h)
		exists := !erased[h] && (isStored || len(m.uses) > 0)
		if !exists && h != hash && !slices.Contains(beingErased, h) {
			continue
		}

		if source, ok := s.config.Gate.SourceOf(h); ok {
			m.origin = protocol.FileOrigin(source.By)
		}
		if m.isKept = isRecord(m.uses); !m.isKept {
			if m.isKept, err = s.config.Registry.FileUsage().IsProtected(ctx, m.uses[max(0, len(m.uses)-maxUses):]); err != nil {
				return nil, err
			}
		}

		f = append(f, m)
	}

	return f, nil
}

func isRecord(uses []engine.FileUse) bool {
	return slices.ContainsFunc(uses, func(u engine.FileUse) bool { return u.IsRecord })
}

// erasedUses returns the uses of the first file, and of the others that are erased with it.
func (f family) erasedUses() (uses []engine.FileUse) {
	for i, m := range f {
		if i == 0 || !m.isKept {
			uses = append(uses, m.uses...)
		}
	}
	return uses
}

// mayQualify reports whether a person could erase the file with these uses if it had no relatives and no protection.
func (s *Service) mayQualify(ctx context.Context, p roster.Person, uses []engine.FileUse) (bool, error) {
	if len(uses) == 0 {
		return false, nil
	}

	isOwn, err := s.isOwnFile(ctx, p, uses[0].Hash, uses)
	if err != nil || isOwn || !p.IsSecretary() {
		return isOwn, err
	}

	_, manages, err := s.describe(ctx, p, uses, false)
	return manages, err
}

// describeFamily returns what a person may know about erasing the first file. ok is false unless the person is a room secretary who
// manages a use of that file, or all that would be erased is their own.
func (s *Service) describeFamily(ctx context.Context, p roster.Person, f family) (file protocol.ErasableFile, ok bool, err error) {
	uses := f.erasedUses()
	isOwn, err := s.isOwnFile(ctx, p, f[0].hash, uses)
	if err != nil || (!isOwn && !p.IsSecretary()) {
		return file, false, err
	}
	if file, ok, err = s.describe(ctx, p, f[0].uses, isOwn); err != nil || !ok {
		return file, false, err
	}

	file.Places = max(countPlaces(uses, ""), 1)
	for _, isKept := range []bool{true, false} {
		for _, m := range f[1:] {
			if m.isKept != isKept || len(file.Related) == protocol.ErasureListLength {
				continue
			}

			related, _, err := s.describe(ctx, p, m.uses, isOwn && !m.isKept)
			if err != nil {
				return file, false, err
			}
			file.Related = append(file.Related, protocol.RelatedFile{Name: related.Name, Origin: m.origin, IsKept: m.isKept})
		}
	}

	return file, true, nil
}
