package engine

import (
	"iter"
	"maps"
	"slices"
	"sync"

	"phonghop/shared/domain/meeting"
)

// ConfidentialFile is a version of a document that has handling rules. The meeting list holds these, so that the rules
// of a file are known without loading any meeting.
type ConfidentialFile struct {
	Meeting  string           `json:"meeting"`
	Item     meeting.ItemID   `json:"item"`
	Hash     string           `json:"hash"`
	Handling meeting.Handling `json:"handling"`
	Recalled bool             `json:"recalled,omitempty"`
	// Secret is the file's entry in the register of state secrets, if it has a grade.
	Secret meeting.SecretRecord `json:"secret,omitzero"`
}

// confidentialFilesOf lists a meeting's confidential files, each once per item. A graded file stays in the list, as
// recalled, after its document or item is removed.
func confidentialFilesOf(id string, s meeting.State) (out []ConfidentialFile) {
	for _, item := range slices.Sorted(maps.Keys(s.Contents)) {
		start := len(out)
		entry := func(hash string, isRecalled bool) *ConfidentialFile {
			at := slices.IndexFunc(out[start:], func(f ConfidentialFile) bool { return f.Hash == hash })
			if at < 0 {
				at = len(out) - start
				out = append(out, ConfidentialFile{Meeting: id, Item: item, Hash: hash, Recalled: isRecalled})
			}
			return &out[start+at]
		}

		_, isOnAgenda := s.Items[item]
		for _, d := range s.Contents[item].Documents {
			for _, v := range d.Versions {
				if d.Handling.IsConfidential() && isOnAgenda && !s.IsDiscarded() {
					f := entry(v.Hash, false)
					f.Handling = d.Handling.Merge(f.Handling)
					f.Recalled = f.Recalled || s.IsRecalled(item, d.Handling)
				}
			}
		}

		for _, record := range s.Contents[item].Secrets {
			f := entry(record.Hash, true)
			f.Handling.Grade = meeting.GradeSecret
			f.Secret = record
			f.Handling = f.Handling.WithImpliedRules()
		}
	}

	return out
}

// hasRules reports whether a file belongs to a confidential document of an item.
func hasRules(c meeting.Content, hash string) bool {
	return slices.ContainsFunc(c.Documents, func(d meeting.Document) bool {
		return d.Handling.IsConfidential() && d.HasFile(hash)
	})
}

// officialFilesOf lists the hashes of each official version that has several files. They include the own text and the
// adopted draft that the version was made from, which may get rules after the submission.
func officialFilesOf(s meeting.State) (out [][]string) {
	for _, ref := range s.RecordedOfficialRefs() {
		_, adopted, wasAdopted := s.AdoptedText(ref)
		for _, v := range s.OfficialDocument(ref).Versions {
			hashes := slices.Clone(v.EarlierExtensions)
			for _, f := range v.Files() {
				hashes = append(hashes, f.Hash)
			}

			if v.Source.Hash != "" {
				hashes = append(hashes, v.Source.Hash)
				if wasAdopted && adopted.Hash != v.Source.Hash {
					hashes = append(hashes, adopted.Hash)
				}
			}

			if len(hashes) > 1 {
				out = append(out, hashes)
			}
		}
	}

	return out
}

// ConfidentialFiles finds the handling rules that a file has anywhere in the room. It is safe for concurrent use.
type ConfidentialFiles struct {
	mu sync.Mutex
	// The slices in these maps are never modified.
	usesByHash map[string][]ConfidentialFile
	// versionsByHash has the files of each official version that a file belongs to. They have the same text, apart from filled blanks.
	versionsByHash     map[string][][]string
	highestSecretOrder int // see meeting.SecretPosition.Order
}

func newConfidentialFiles() *ConfidentialFiles {
	return &ConfidentialFiles{usesByHash: map[string][]ConfidentialFile{}, versionsByHash: map[string][][]string{}}
}

// replace replaces the entries of one meeting.
func (c *ConfidentialFiles) replace(old, current meetingSummaryBody) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, f := range old.Confidential {
		removeFromIndex(c.usesByHash, f.Hash, func(o ConfidentialFile) bool { return o.Meeting == f.Meeting })
	}

	for _, f := range current.Confidential {
		c.usesByHash[f.Hash] = append(slices.Clip(c.usesByHash[f.Hash]), f)
		c.highestSecretOrder = max(c.highestSecretOrder, f.Secret.Order)
	}

	for _, version := range old.OfficialFiles {
		for _, hash := range version {
			removeFromIndex(c.versionsByHash, hash, func(o []string) bool { return slices.Equal(o, version) })
		}
	}

	for _, version := range current.OfficialFiles {
		for _, hash := range version {
			c.versionsByHash[hash] = append(slices.Clip(c.versionsByHash[hash]), version)
		}
	}
}

// removeFromIndex removes only the first match, because another meeting may have an equal entry.
func removeFromIndex[T any](index map[string][]T, key string, matches func(T) bool) {
	if at := slices.IndexFunc(index[key], matches); at >= 0 {
		index[key] = slices.Concat(index[key][:at], index[key][at+1:])
	}
	if len(index[key]) == 0 {
		delete(index, key)
	}
}

// nextSecretOrder returns the meeting.SecretPosition.Order of the next state secret.
func (c *ConfidentialFiles) nextSecretOrder() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.highestSecretOrder + 1
}

// ConfidentialUses lists the agenda items, in all meetings, in which a file, or a file that official versions link to it, is
// confidential. The caller must not modify the result. See [A23].
func (c *ConfidentialFiles) ConfidentialUses(hash string) []ConfidentialFile {
	c.mu.Lock()
	defer c.mu.Unlock()

	// The links are followed transitively, because a correction may be made from the same draft.
	uses := slices.Clip(c.usesByHash[hash])
	linked := []string{hash}
	seen := map[string]bool{hash: true}
	for n := 0; n < len(linked); n++ {
		for _, other := range slices.Concat(c.versionsByHash[linked[n]]...) {
			if !seen[other] {
				seen[other] = true
				uses = append(uses, c.usesByHash[other]...)
				linked = append(linked, other)
			}
		}
	}

	return uses
}

// ConfidentialIn returns a function like ConfidentialFiles.IsConfidential for a stored meeting list.
func ConfidentialIn(list iter.Seq[StoredMeetingSummary]) (func(hash string) bool, error) {
	files := newConfidentialFiles()
	for s := range list {
		entry, err := decodeSummary(s)
		if err != nil {
			return nil, err
		}
		files.replace(meetingSummaryBody{}, entry.body)
	}

	return files.IsConfidential, nil
}

// IsConfidential reports whether a file has handling rules anywhere in the room. Neither such a file nor its text may
// leave the server. The answer may be older or newer than a meeting state that the caller holds, so a caller that finds
// the file in such a state must also check the rules of its document there.
func (c *ConfidentialFiles) IsConfidential(hash string) bool {
	return len(c.ConfidentialUses(hash)) > 0
}

// SecretFiles lists the files that have a grade, in no particular order.
func (c *ConfidentialFiles) SecretFiles() (out []ConfidentialFile) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, uses := range c.usesByHash {
		for _, f := range uses {
			if f.Secret.Hash != "" {
				out = append(out, f)
			}
		}
	}

	return out
}

// inheritHandling adds to h the rules that a file has anywhere in the room.
func (c *ConfidentialFiles) inheritHandling(h meeting.Handling, hash string) meeting.Handling {
	for _, f := range c.ConfidentialUses(hash) {
		h = h.Merge(f.Handling)
	}
	return h
}
