package engine

import (
	"context"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// FileAccess decides whether a person may read a meeting's file, or add a file to a meeting. It is safe for concurrent use.
type FileAccess struct {
	log     Log
	files   FileStore
	actors  *actorPool
	catalog *Catalog
	records *FileRecords
}

// MayReadFile reports whether the person may read a file, and returns the file's name. The file must be a version of a
// document in an agenda item that the person may see. A file that the person submitted, or that was submitted to the
// person, is also readable. So are the files of official documents, under the rules of official.Viewer.
func (a *FileAccess) MayReadFile(ctx context.Context, person, id, item, hash string) (name string, ok bool, err error) {
	f, ok, err := a.FindFile(ctx, person, id, item, hash)
	return f.Name, ok, err
}

// FoundFile is the result of FindFile.
type FoundFile struct {
	Name string
	// Title is the title of the file's document, or "" if the file is not a document of an item.
	Title string
	// LaterDrafts has the hashes of the files that have followed an earlier draft of an official document. It is empty for other files.
	LaterDrafts []string
}

// FindFile is like MayReadFile, for callers that send the file's content.
func (a *FileAccess) FindFile(ctx context.Context, person, id, item, hash string) (f FoundFile, ok bool, err error) {
	s, err := a.actors.committedStateOf(ctx, id)
	if err != nil {
		return f, false, err
	}

	who := meeting.PersonID(person)
	itemID := meeting.ItemID(item)
	if s.MaySeeItem(who, itemID) {
		if v := findDocumentVersionByHash(s.Contents[itemID], hash); v.Hash != "" {
			return FoundFile{Name: v.Name, Title: titleOfFile(s.Contents[itemID], hash)}, true, nil
		}
	}

	if submission, ok := s.FindSubmission(who, itemID, hash); ok && submission.Hash != "" {
		return FoundFile{Name: submission.Name}, true, nil
	}
	if name, ok := s.AnswerFileName(who, hash); ok && itemID == meeting.ConsultationItem {
		return FoundFile{Name: name}, true, nil
	}
	if name, ok := s.EntryScanName(who, hash); ok && itemID == official.RouteItem {
		return FoundFile{Name: name}, true, nil
	}
	if v, ok := s.FindOfficialFile(who, itemID, hash); ok {
		f.Name = protocol.OfficialFileName(s, v)
		if at := slices.IndexFunc(v.EarlierDrafts, func(d official.EarlierDraft) bool { return d.Hash == hash }); at >= 0 {
			f.LaterDrafts = []string{v.File.Hash}
			for _, d := range v.EarlierDrafts[at+1:] {
				f.LaterDrafts = append(f.LaterDrafts, d.Hash)
			}
		}
		return f, true, nil
	}

	return f, false, nil
}

func titleOfFile(c meeting.Content, hash string) string {
	for _, d := range c.Documents {
		for _, v := range d.Versions {
			if v.Hash == hash {
				return d.Title
			}
		}
	}
	return ""
}

// findDocumentVersionByHash returns the newest document version with the given hash.
func findDocumentVersionByHash(c meeting.Content, hash string) (out meeting.Version) {
	for _, d := range c.Documents {
		for _, v := range d.Versions {
			if v.Hash == hash {
				out = v
			}
		}
	}
	return out
}

// ReadableFile identifies a document version that a person may read.
type ReadableFile struct {
	Item     meeting.ItemID
	Document meeting.DocumentID
	Version  int
	Hash     string
	// Official is set instead of Document for a file of an official document.
	Official meeting.OfficialRef
}

// ReadableFiles lists the newest version of each document that the person may read, in agenda order and without
// duplicate files. If hash is not empty, only that file is listed, even if it is an older version. If item is not
// empty, only that agenda item's files are listed. ok is false if the person may not see the meeting, item or file.
func (a *FileAccess) ReadableFiles(ctx context.Context, person, id, item, hash string) (files []ReadableFile, ok bool, err error) {
	s, err := a.actors.committedStateOf(ctx, id)
	if err != nil {
		return nil, false, err
	}

	who := meeting.PersonID(person)
	isAgendaItem := item != "" && item != official.RouteItem
	if !s.MaySeeMeeting(who) || (isAgendaItem && !s.MaySeeItem(who, meeting.ItemID(item))) {
		return nil, false, nil
	}

	files = readableFiles(s, who, meeting.ItemID(item), hash)
	return files, hash == "" || len(files) > 0, nil
}

func readableFiles(s meeting.State, person meeting.PersonID, item meeting.ItemID, hash string) (out []ReadableFile) {
	seen := map[string]bool{}
	add := func(i meeting.ItemID, d meeting.Document, v meeting.Version) {
		if v.Hash != "" && !seen[v.Hash] {
			seen[v.Hash] = true
			out = append(out, ReadableFile{Item: i, Document: d.ID, Version: v.Number, Hash: v.Hash})
		}
	}

	for _, i := range s.Agenda {
		if (item != "" && i != item) || !s.MaySeeItem(person, i) {
			continue
		}

		for _, d := range s.Contents[i].Documents {
			if hash == "" {
				add(i, d, d.LatestVersion())
				continue
			}
			for _, v := range d.Versions {
				if v.Hash == hash {
					add(i, d, v)
				}
			}
		}
	}

	for _, f := range searchableOfficialFiles(s, person, item, hash) {
		if !seen[f.Hash] {
			out = append(out, f)
		}
	}

	return out
}

// searchableOfficialFiles is the counterpart of readableFiles for official documents. Without a hash it lists the
// versions in force.
func searchableOfficialFiles(s meeting.State, who meeting.PersonID, item meeting.ItemID, hash string) (out []ReadableFile) {
	add := func(v meeting.OfficialVersion, hash string) {
		out = append(out, ReadableFile{Item: v.Ref.RouteItem(), Version: v.Version.Version, Hash: hash, Official: v.Ref})
	}
	if hash != "" {
		if v, ok := s.FindOfficialFile(who, item, hash); ok {
			add(v, hash)
		}
		return out
	}

	for _, v := range s.ReadableOfficialVersions(who) {
		if v.State == official.Issued && (item == "" || item == v.Ref.RouteItem()) {
			add(v, v.SearchableFile().Hash)
		}
	}

	return out
}
