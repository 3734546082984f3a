package roster

import (
	"maps"
)

// MaxErasedFiles limits State.ErasedFiles.
const MaxErasedFiles = 10_000

// FileErased is the event that erases a file everywhere in the room. Devices get it without its fields; see EventForDevices.
type FileErased struct {
	Hash string `json:"hash"`
	// Original is the hash of the uploaded file that the PDF was converted from, if any. It is erased too.
	Original string `json:"original,omitempty"`
	// RequestedBy is who asked for the erasure. The event's sender is who approved it, or the same person.
	RequestedBy PersonID `json:"requested_by"`
}

// Kind implements Event.
func (FileErased) Kind() string { return "file.erased" }

var _ = eventTypes.Declare(FileErased{})

// EraseFile is the command to record an erasure. Only the server sends it, after it has checked the sender's rights.
type EraseFile FileErased

func (EraseFile) requiredRole() Role { return Administrator }

func (c EraseFile) decide(s State, a Actor) ([]Event, error) {
	switch {
	case !a.IsOwner:
		return nil, &Refusal{"not_allowed", "file"}
	case s.ErasedFiles[c.Hash]:
		return nil, nil
	case len(s.ErasedFiles) >= MaxErasedFiles:
		return nil, &Refusal{"too_many", "erased files"}
	}

	return []Event{FileErased(c)}, nil
}

func (e FileErased) apply(s State) State {
	if e.Hash == "" {
		return s
	}

	erased := map[string]bool{e.Hash: true}
	if e.Original != "" {
		erased[e.Original] = true
	}
	maps.Copy(erased, s.ErasedFiles)
	s.ErasedFiles = erased
	return s
}

// FileRestored is the event that ends the erasure of one hash, because its bytes were uploaded again with permission.
type FileRestored struct {
	Hash string `json:"hash"`
}

// Kind implements Event.
func (FileRestored) Kind() string { return "file.restored" }

var _ = eventTypes.Declare(FileRestored{})

// RestoreFile is the command to record a FileRestored. Only the server sends it.
type RestoreFile FileRestored

func (RestoreFile) requiredRole() Role { return Administrator }

func (c RestoreFile) decide(s State, a Actor) ([]Event, error) {
	switch {
	case !a.IsOwner:
		return nil, &Refusal{"not_allowed", "file"}
	case !s.ErasedFiles[c.Hash]:
		return nil, nil
	}
	return []Event{FileRestored(c)}, nil
}

func (e FileRestored) apply(s State) State {
	s.ErasedFiles = maps.Clone(s.ErasedFiles)
	delete(s.ErasedFiles, e.Hash)
	return s
}

// ForDevices returns the roster as devices get it. A device learns only the states of its own files (SPEC [A25]).
func (s State) ForDevices() State {
	s.ErasedFiles = nil
	return s
}

// EventForDevices returns the form of an event that keeps the result of ForDevices current, and whether that form differs.
func EventForDevices(e Event) (_ Event, isRedacted bool) {
	switch e.(type) {
	case FileErased:
		return FileErased{}, true
	case FileRestored:
		return FileRestored{}, true
	}
	return e, false
}
