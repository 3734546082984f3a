package erasure

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// A use is examined by loading its meeting, and a standing document may be in hundreds. So a file is described by the newest
// maxDescribedUses that the person manages, and FindFiles looks for protection in its newest maxCheckedUses. A request checks all.
const maxDescribedUses, maxCheckedUses = 5, 20

// usesByHash returns the uses of each file, oldest first.
func (s *Service) usesByHash(ctx context.Context) (map[string][]engine.FileUse, error) {
	uses, err := s.config.Registry.FileUsage().FileUses(ctx)
	byHash := map[string][]engine.FileUse{}
	for _, use := range uses {
		byHash[use.Hash] = append(byHash[use.Hash], use)
	}
	return byHash, err
}

// describe returns what a person may know about the file with these uses, without its Places. ok is false unless they manage a use,
// or isOwn is true.
func (s *Service) describe(
	ctx context.Context,
	p roster.Person,
	uses []engine.FileUse,
	isOwn bool,
) (file protocol.ErasableFile, ok bool, err error) {
	described := 0
	officialTitle := ""
	for _, use := range slices.Backward(uses) {
		title, manages, err := s.config.Registry.FileUsage().ManagesFileUse(ctx, p, use)
		if err != nil {
			return file, false, err
		} else if !manages && !isOwn {
			continue
		}

		file.Hash = use.Hash
		file.Name = cmp.Or(file.Name, use.Name)
		file.At = cmp.Or(file.At, use.At)
		officialTitle = cmp.Or(officialTitle, use.OfficialTitle)

		if manages && title != "" && !slices.Contains(file.Meetings, title) {
			file.Meetings = slices.Insert(file.Meetings, 0, title)
		}

		described++
		if described >= maxDescribedUses && file.Name != "" {
			break
		}
	}

	file.Name = cmp.Or(file.Name, officialTitle)
	return file, described > 0, nil
}

// countPlaces counts the items and folders outside the meeting or shelf except. All tasks count as one place.
func countPlaces(uses []engine.FileUse, except string) int {
	places := map[[2]string]bool{}
	for _, use := range uses {
		if use.IsTask {
			places[[2]string{}] = true
		} else if use.Stream.Kind != meeting.StreamInbox && use.Stream.Meeting != except { // an inbox repeats an item's event
			places[[2]string{use.Stream.Meeting, string(use.Stream.Item)}] = true
		}
	}

	return len(places)
}

// isOwnFile reports whether a person uploaded a file and nobody else has any of the uses, which include those of the files that are
// erased with it. Besides their private shelf these may be in one place, and if they are documents there, the person must still manage
// them, and the meeting must not be closed.
func (s *Service) isOwnFile(ctx context.Context, p roster.Person, hash string, uses []engine.FileUse) (bool, error) {
	if len(uses) == 0 || slices.ContainsFunc(uses, func(u engine.FileUse) bool { return u.By != string(p.ID) && !u.IsRepeat }) ||
		countPlaces(uses, meeting.PrivateShelfID(p.ID)) > 1 {
		return false, nil
	}

	for _, use := range uses {
		if !use.IsDocument {
			continue
		}
		if _, manages, err := s.config.Registry.FileUsage().ManagesFileUse(ctx, p, use); err != nil || !manages {
			return false, err
		}

		m, err := s.config.Registry.Meetings().UnfilteredState(ctx, use.Stream.Meeting)
		if err != nil || m.Phase == meeting.Closed || m.WasReopened() {
			return false, err
		}
	}

	return s.config.Documents.UploadedBy(ctx, hash, string(p.ID))
}

// erasableOriginal returns the hash of the file that a document was converted from. It returns "" if there is none, or if another
// conversion of it is in use, which erasing the original would delete.
func (s *Service) erasableOriginal(ctx context.Context, hash string, usesByHash map[string][]engine.FileUse) (string, error) {
	original, err := s.config.Documents.OriginalHash(ctx, hash)
	if err != nil || original == "" {
		return "", err
	}

	converted, err := s.config.Documents.ConvertedFrom(ctx, original)
	if slices.ContainsFunc(converted, func(h string) bool { return h != hash && len(usesByHash[h]) > 0 && !s.room().ErasedFiles[h] }) {
		return "", nil
	}

	return original, err
}

// FindFiles returns the files that a person may ask to erase, and whose names contain all words of query,
// regardless of case and accents. It includes earlier versions and removed documents. The files from one upload are
// one entry, which is the newest that qualifies.
func (s *Service) FindFiles(ctx context.Context, viewer roster.Person, query string) (protocol.ErasableFiles, error) {
	room := s.room()
	out := protocol.ErasableFiles{Files: []protocol.ErasableFile{}, SecondPerson: room.Profile.Policy().SecondPersonForErasing}

	all, err := s.loadInventory(ctx)
	if err != nil {
		return out, err
	}

	words := strings.Fields(text.LowerWithoutAccents(query))
	matches := func(name string) bool {
		name = text.LowerWithoutAccents(name)
		return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(name, w) })
	}
	newestFirst := slices.SortedFunc(maps.Values(all.usesByHash), func(a, b []engine.FileUse) int {
		lastA, lastB := a[len(a)-1], b[len(b)-1]
		// An own text comes before the fair copy that was submitted with it.
		return cmp.Or(lastB.At.Compare(lastA.At), cmp.Compare(lastA.Source, lastB.Source), cmp.Compare(lastA.Hash, lastB.Hash))
	})

	isListed := map[string]bool{}
	for _, uses := range newestFirst {
		hash := uses[0].Hash
		hasMatchingName := slices.ContainsFunc(uses, func(u engine.FileUse) bool { return matches(cmp.Or(u.Name, u.OfficialTitle)) })
		if isListed[hash] || room.ErasedFiles[hash] || isRecord(uses) || !hasMatchingName {
			continue
		}

		// This loads only the viewer's meetings, so it comes before the search for protection.
		if mayQualify, err := s.mayQualify(ctx, viewer, uses); err != nil {
			return out, err
		} else if !mayQualify {
			continue
		}

		f, err := s.familyOf(ctx, all, hash, nil, maxCheckedUses)
		if err != nil {
			return out, err
		}
		if f[0].isKept {
			continue
		}

		file, ok, err := s.describeFamily(ctx, viewer, f)
		if err != nil {
			return out, err
		}
		if !ok || !matches(file.Name) {
			continue
		}

		out.Files = append(out.Files, file)
		for _, m := range f {
			isListed[m.hash] = true
		}

		if len(out.Files) == protocol.ErasureListLength {
			break
		}
	}

	return out, nil
}
