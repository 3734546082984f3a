package meeting

import (
	"math"
	"slices"

	"phonghop/shared/domain/official"
)

// DocumentOfLayer returns the document that a person's notes with an ID are about (SPEC [W7]). For a file that is not a document of an
// item, it has the hash as its ID, and that file is its latest version. The earlier versions of an official file are those that it has
// followed, from its first draft. The By of a draft is who returned it. The Pages of any other file are math.MaxInt.
func (s State) DocumentOfLayer(who PersonID, id LayerID) Document {
	if d, ok := s.Contents[id.Item].Document(id.Document); ok {
		return d
	}

	out := Document{ID: id.Document}
	hash := string(id.Document)
	add := func(v Version) {
		v.Number = len(out.Versions) + 1
		out.Versions = append(out.Versions, v)
	}

	last, isOfficial := s.FindOfficialFile(who, id.Item, hash)
	for _, v := range s.ReadableOfficialVersions(who) {
		if !isOfficial || v.Ref != last.Ref {
			continue
		}

		for _, f := range slices.Concat(s.readableDraftsOf(who, v), submissionsOf(v.Version)) {
			add(Version{Hash: f.Hash, Pages: f.Pages, At: f.Submitted, By: f.ReturnedBy})
			if f.Hash == hash {
				return out
			}
		}
	}

	out.Versions = nil
	add(Version{Hash: hash, Pages: math.MaxInt})
	return out
}

// submissionsOf returns the files of a version in the form of its drafts.
func submissionsOf(v official.Version) (out []official.EarlierDraft) {
	for _, f := range v.Files() {
		out = append(out, official.EarlierDraft{File: f, Submitted: v.Submitted.At})
	}
	return out
}

// readableDraftsOf returns the earlier drafts that a person gets of one of their ReadableOfficialVersions.
func (s State) readableDraftsOf(who PersonID, v OfficialVersion) []official.EarlierDraft {
	w := s.OfficialViewer(who, v.Ref)
	return slices.DeleteFunc(slices.Clone(v.EarlierDrafts), func(d official.EarlierDraft) bool {
		isHiddenSince := func(item ItemID) bool {
			return !s.Items[item].RestrictedAt.Before(d.Submitted) && !s.MaySeeItem(who, item)
		}
		mayRead := w.IsSecretary || w.IsChair || (w.IsMember && d.WasCirculated)
		return !mayRead || slices.ContainsFunc(s.Agenda, isHiddenSince)
	})
}

// VersionWithFile returns the latest version with a hash, or the zero Version.
func (d Document) VersionWithFile(hash string) Version {
	for _, v := range slices.Backward(d.Versions) {
		if v.Hash == hash {
			return v
		}
	}
	return Version{}
}

// IsFile reports whether DocumentOfLayer has made the document for a file.
func (d Document) IsFile() bool { return d.ID != "" && string(d.ID) == d.LatestVersion().Hash }

// LayerIDs returns the IDs under which notes on a result of DocumentOfLayer are stored: one for each version of a file, and otherwise one.
func (d Document) LayerIDs(item ItemID) (out []LayerID) {
	if !d.IsFile() {
		return []LayerID{{item, d.ID}}
	}
	for _, v := range d.Versions {
		out = append(out, LayerID{item, DocumentID(v.Hash)})
	}
	return out
}
