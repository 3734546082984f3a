package notesummary

import (
	"crypto/sha256"
	"math"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// files returns the files of an item, other than its documents, on which the person has notes. The notes on such a file are
// stored under its hash (SPEC [W7]).
func (s Source) files(item meeting.ItemID) (out []Document) {
	for _, id := range s.Notes.LayerIDsWithBookmarks() {
		hash := string(id.Document)
		if _, isDocument := s.State.Contents[item].Document(id.Document); id.Item != item || isDocument || len(hash) != 2*sha256.Size {
			continue
		}
		file := meeting.Document{ID: id.Document, Versions: []meeting.Version{{Number: 1, Hash: hash, Pages: math.MaxInt}}}
		if d, ok := s.withPages(s.describeFile(item, hash), item, s.Pages(id, file, nil)); ok {
			out = append(out, d)
		}
	}

	return out
}

// describeFile returns a Document without pages.
func (s Source) describeFile(item meeting.ItemID, hash string) (out Document) {
	for _, d := range s.State.Contents[item].Documents {
		if d.HasFile(hash) {
			out.Title = d.Title
		}
	}

	for _, v := range s.State.ReadableOfficialVersions(s.Person) {
		if v.Ref.RouteItem() == item && slices.ContainsFunc(v.Files(), func(f official.File) bool { return f.Hash == hash }) {
			out.Title = s.State.OfficialTitleWithSubject(v)
		}
	}

	if submission, ok := s.State.FindSubmission(s.Person, item, hash); ok && out.Title == "" {
		out.Title = submission.Name
	}
	if name, ok := s.State.AnswerFileName(s.Person, hash); ok && out.Title == "" {
		out.Title = name
	}
	if name, ok := s.State.EntryScanName(s.Person, hash); ok && out.Title == "" {
		out.Title = name
	}

	out.IsFile, out.IsReplaced = true, out.Title == ""
	return out
}
