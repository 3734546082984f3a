package engine

import (
	"maps"
	"slices"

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
				at, out = len(out)-start, append(out, ConfidentialFile{Meeting: id, Item: item, Hash: hash, Recalled: isRecalled})
			}
			return &out[start+at]
		}
		_, isOnAgenda := s.Items[item]
		for _, d := range s.Contents[item].Documents {
			for _, v := range d.Versions {
				if d.Handling.IsConfidential() && isOnAgenda && !s.IsDiscarded() {
					f := entry(v.Hash, false)
					f.Handling, f.Recalled = d.Handling.Merge(f.Handling), f.Recalled || s.IsRecalled(item, d.Handling)
				}
			}
		}
		for _, record := range s.Contents[item].Secrets {
			f := entry(record.Hash, true)
			f.Handling.Grade, f.Secret = meeting.GradeSecret, record
			f.Handling = f.Handling.WithImpliedRules()
		}
	}
	return out
}

// hasRules reports whether a file belongs to a confidential document of an item.
func hasRules(c meeting.Content, hash string) bool {
	return slices.ContainsFunc(c.Documents, func(d meeting.Document) bool {
		return d.Handling.IsConfidential() && slices.ContainsFunc(d.Versions, func(v meeting.Version) bool { return v.Hash == hash })
	})
}

// indexConfidentialFiles replaces the entries of one meeting. The caller holds reg.mu.
func (reg *Registry) indexConfidentialFiles(id string, files []ConfidentialFile) {
	for _, old := range reg.summaryByMeeting[id].body.Confidential {
		rest := slices.DeleteFunc(slices.Clone(reg.confidentialByHash[old.Hash]), func(f ConfidentialFile) bool { return f.Meeting == id })
		if reg.confidentialByHash[old.Hash] = rest; len(rest) == 0 {
			delete(reg.confidentialByHash, old.Hash)
		}
	}
	for _, f := range files {
		reg.options.highestSecretOrder.Store(max(reg.options.highestSecretOrder.Load(), int64(f.Secret.Order)))
		reg.confidentialByHash[f.Hash] = append(slices.Clip(reg.confidentialByHash[f.Hash]), f)
	}
}

// ConfidentialUses lists the agenda items, in all meetings, in which a file is confidential. The caller must not modify
// the result.
func (reg *Registry) ConfidentialUses(hash string) []ConfidentialFile {
	reg.mu.Lock()
	defer reg.mu.Unlock()
	return reg.confidentialByHash[hash]
}

// IsConfidential reports whether a file has handling rules anywhere in the room. Neither such a file nor its text may
// leave the server. The answer may be older or newer than a meeting state that the caller holds, so a caller that finds
// the file in such a state must also check the rules of its document there.
func (reg *Registry) IsConfidential(hash string) bool { return len(reg.ConfidentialUses(hash)) > 0 }

// SecretFiles lists the files that have a grade, in no particular order.
func (reg *Registry) SecretFiles() (out []ConfidentialFile) {
	reg.mu.Lock()
	defer reg.mu.Unlock()
	for _, uses := range reg.confidentialByHash {
		for _, f := range uses {
			if f.Secret.Hash != "" {
				out = append(out, f)
			}
		}
	}
	return out
}

// inheritHandling adds to h the rules that a file has anywhere in the room.
func (reg *Registry) inheritHandling(h meeting.Handling, hash string) meeting.Handling {
	for _, f := range reg.ConfidentialUses(hash) {
		h = h.Merge(f.Handling)
	}
	return h
}

// mayCopyFrom reports whether a person who may read a file in a meeting may also add it to another one. Only the
// meeting's secretaries may do so with a confidential file, because a copy has its own audience and recall.
func (reg *Registry) mayCopyFrom(person, id, hash string) bool {
	reg.mu.Lock()
	defer reg.mu.Unlock()
	uses := reg.confidentialByHash[hash]
	return len(uses) == 0 || slices.ContainsFunc(uses, func(f ConfidentialFile) bool { return f.Meeting == id }) &&
		slices.Contains(reg.summaryByMeeting[id].body.RolesByPerson[person], string(meeting.Secretary))
}
