package erasure

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// usesByHash returns the uses of each file, oldest first.
func (s *Service) usesByHash(ctx context.Context) (map[string][]engine.FileUse, error) {
	uses, err := s.config.Registry.FileUses(ctx)
	byHash := map[string][]engine.FileUse{}
	for _, use := range uses {
		byHash[use.Hash] = append(byHash[use.Hash], use)
	}
	return byHash, err
}

func isRecord(uses []engine.FileUse) bool {
	return slices.ContainsFunc(uses, func(u engine.FileUse) bool { return u.IsRecord })
}

// describe returns what a person may know about a file with these uses. ok is false if they manage none of the uses.
func (s *Service) describe(ctx context.Context, p roster.Person, uses []engine.FileUse) (file protocol.ErasableFile, ok bool, err error) {
	places := map[[2]string]bool{}
	for _, use := range uses {
		if use.IsTask {
			places[[2]string{}] = true
		} else {
			places[[2]string{use.Stream.Meeting, string(use.Stream.Item)}] = true
		}
		title, manages, err := s.config.Registry.ManagesFileUse(ctx, p, use)
		if err != nil {
			return file, false, err
		}
		if !manages {
			continue
		}
		ok, file.Hash, file.Name, file.At = true, use.Hash, cmp.Or(use.Name, file.Name), use.At
		if title != "" && !slices.Contains(file.Meetings, title) {
			file.Meetings = append(file.Meetings, title)
		}
	}
	file.Places = len(places)
	return file, ok, nil
}

// FindFiles returns the files that a room secretary may ask to erase, and whose names contain all words of query,
// regardless of case and accents. It includes earlier versions and removed documents.
func (s *Service) FindFiles(ctx context.Context, viewer roster.Person, query string) (protocol.ErasableFiles, error) {
	room := s.room()
	out := protocol.ErasableFiles{Files: []protocol.ErasableFile{}, SecondPerson: room.Profile.Policy().SecondPersonForErasing}
	if !viewer.IsSecretary() {
		return out, refuse(protocol.CodeNotAllowed, "")
	}
	usesByHash, err := s.usesByHash(ctx)
	if err != nil {
		return out, err
	}
	words := strings.Fields(text.LowerWithoutAccents(query))
	matches := func(name string) bool {
		name = text.LowerWithoutAccents(name)
		return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(name, w) })
	}
	newestFirst := slices.SortedFunc(maps.Values(usesByHash), func(a, b []engine.FileUse) int {
		return cmp.Or(b[len(b)-1].At.Compare(a[len(a)-1].At), cmp.Compare(a[0].Hash, b[0].Hash))
	})
	for _, uses := range newestFirst {
		// describe loads meetings, so the cheap checks come first.
		if room.ErasedFiles[uses[0].Hash] || isRecord(uses) || !slices.ContainsFunc(uses, func(u engine.FileUse) bool { return matches(u.Name) }) {
			continue
		}
		file, ok, err := s.describe(ctx, viewer, uses)
		if err != nil {
			return out, err
		}
		if ok && matches(file.Name) {
			out.Files = append(out.Files, file)
		}
		if len(out.Files) == protocol.ErasureListLength {
			break
		}
	}
	return out, nil
}
