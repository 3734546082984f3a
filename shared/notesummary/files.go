package notesummary

import (
	"crypto/sha256"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// files returns the files of an item, other than its documents, on which the person has notes. The notes on such a file are
// stored under its hash (SPEC [W7]). Those on the drafts of an official document are listed with its latest file.
func (s Source) files(item meeting.ItemID, pagesOf PagesOf) (out []Document) {
	for _, id := range s.Notes.LayerIDsWithBookmarks() {
		hash := string(id.Document)
		if _, isDocument := s.State.Contents[item].Document(id.Document); id.Item != item || isDocument || len(hash) != 2*sha256.Size {
			continue
		}

		id.Document = meeting.DocumentID(s.latestFile(item, hash))
		if slices.ContainsFunc(out, func(d Document) bool { return d.ID == id.Document }) {
			continue
		}
		pages := pagesOf(id, s.State.DocumentOfLayer(s.Person, id))
		if d, ok := s.withPages(s.describeFile(item, string(id.Document)), item, string(id.Document), pages); ok {
			out = append(out, d)
		}
	}

	return out
}

// latestFile returns the hash of the last file that follows one, which may be that file itself.
func (s Source) latestFile(item meeting.ItemID, hash string) string {
	v, ok := s.State.FindOfficialFile(s.Person, item, hash)
	if !ok {
		return hash
	}

	files := v.Files()
	latest := meeting.LayerID{Item: item, Document: meeting.DocumentID(files[len(files)-1].Hash)}
	if !s.State.DocumentOfLayer(s.Person, latest).HasFile(hash) {
		return hash
	}
	return string(latest.Document)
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

	out.ID = meeting.DocumentID(hash)
	out.IsFile = true
	out.IsReplaced = out.Title == ""
	return out
}
