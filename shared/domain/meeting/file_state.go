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

// FileForm is a form in which a file is given to somebody.
type FileForm int

// Forms of a file, from the one that reveals most.
const (
	// FormExact is the stored file, its original, its text, or anything made from these without a watermark. An e-mail or another
	// system gets only files that are available in this form.
	FormExact FileForm = iota
	// FormCopy is a PDF to save or print, alone or in a meeting pack.
	FormCopy
	// FormStored is FormPages, kept on a device for reading without a connection.
	FormStored
	// FormPages is page images, and the page sizes and other data that a reader needs to show them.
	FormPages
	// FormEntry is the title in a list of things to read, with the person's own notes.
	FormEntry
	// FormReference is a step that waits for the file, such as its approval.
	FormReference
)

// Refusal returns why the file is not available in a form, or "" if it is. It is the rule of both gates, and other code must ask it
// instead of testing the state. It checks no permissions. See SPEC [A22] to [A24].
func (f FileState) Refusal(form FileForm) Code {
	switch {
	case f.IsErased():
		return DocumentErased
	case form == FormReference, form == FormEntry && f.Withheld != Recalled:
		return ""
	case f.Withheld != "":
		return f.Withheld
	case form == FormExact && f.Handling.IsConfidential(),
		form == FormCopy && f.Handling.NoDownload,
		form == FormStored && f.Handling.NoOffline:
		return Confidential
	}

	return ""
}

// Allows reports whether the file is available in a form.
func (f FileState) Allows(form FileForm) bool { return f.Refusal(form) == "" }

// IsOrdinary reports whether the file and its text are available without any rule.
func (f FileState) IsOrdinary() bool { return f == FileState{} }

// IsErased reports whether the file was erased.
func (f FileState) IsErased() bool { return f.Withheld == DocumentErased }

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
