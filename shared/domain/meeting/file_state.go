package meeting

import "slices"

// withheldCodes lists the reasons why a file is withheld, by precedence, the weakest first.
var withheldCodes = []Code{"", ConfidentialElsewhere, HeldAfterRestore, Recalled, DocumentErased}

// FileState is what applies to a file in one place: an agenda item, a folder or a task. The zero value means an ordinary file.
// See SPEC [A23] and [A24].
type FileState struct {
	// Handling holds the rules under which the file is read there.
	Handling Handling `json:"handling,omitzero"`
	// Withheld is the reason why nobody may read the file there, or "".
	Withheld Code `json:"withheld,omitempty"`
}

// FileStates returns the state of a file in an item of one meeting.
type FileStates func(item ItemID, hash string) FileState

// IsOrdinary reports whether the file and its text are available without any rule.
func (f FileState) IsOrdinary() bool { return f == FileState{} }

// IsErased reports whether the file was erased.
func (f FileState) IsErased() bool { return f.Withheld == DocumentErased }

// IsWithdrawn reports whether the file was recalled or erased. Lists of things to read then leave it out.
func (f FileState) IsWithdrawn() bool { return f.Withheld == Recalled || f.IsErased() }

// MayBeStored reports whether a device may keep the file's pages.
func (f FileState) MayBeStored() bool { return f.Withheld == "" && !f.Handling.NoOffline }

// Merge returns the state that has the restrictions of both. The time of recall is that of f, if it has one.
func (f FileState) Merge(other FileState) FileState {
	f.Handling = f.Handling.Merge(other.Handling)
	if slices.Index(withheldCodes, other.Withheld) > slices.Index(withheldCodes, f.Withheld) {
		f.Withheld = other.Withheld
	}
	return f
}

// FileState returns the state that the item's own documents give a file. Other items, other meetings and an erasure can add to it.
func (s State) FileState(item ItemID, hash string) (out FileState) {
	for f := range s.ConfidentialFiles(item) {
		if f.Hash == hash {
			out = f.FileState.Merge(out)
		}
	}
	return out
}
