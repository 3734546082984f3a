package roster

import (
	"maps"
	"slices"

	"phonghop/shared/text"
)

// ListName identifies one of the room's autocomplete lists. The entries are only suggestions; users may type anything.
type ListName string

// Autocomplete lists.
const (
	ListOfMeetingKinds  ListName = "meetings"  // kinds of meeting
	ListOfPositions     ListName = "positions" // job titles
	ListOfDocumentKinds ListName = "documents" // kinds of document
)

// ListNames returns all list names in display order.
func ListNames() []ListName {
	return []ListName{ListOfMeetingKinds, ListOfPositions, ListOfDocumentKinds}
}

// Limits on a list.
const (
	MaxEntries = 200 // entries per list
	MaxEntry   = 200 // runes per entry
)

// SetList is the command to replace the entries of an autocomplete list. If Defaults is true, it restores the built-in
// entries instead. Blank and duplicate entries are dropped; a list may be empty.
type SetList struct {
	List     ListName `json:"list"`
	Entries  []string `json:"entries,omitempty"`
	Defaults bool     `json:"defaults,omitempty"`
}

func (SetList) requiredRole() Role { return Secretary }

// ListSet is the event that replaces the entries of an autocomplete list. If Defaults is true, it removes the room's
// custom entries, so the built-in entries apply again.
type ListSet struct {
	List     ListName `json:"list"`
	Entries  []string `json:"entries,omitempty"`
	Defaults bool     `json:"defaults,omitempty"`
}

// Kind implements Event.
func (ListSet) Kind() string { return "list.set" }

var _ = eventTypes.Declare(ListSet{})

func (c SetList) decide(s State, _ Actor) ([]Event, error) {
	if !slices.Contains(ListNames(), c.List) {
		return nil, &Refusal{"invalid", "list"}
	}

	old, own := s.AutocompleteLists[c.List]
	if c.Defaults {
		if !own {
			return nil, nil
		}
		return []Event{ListSet{List: c.List, Defaults: true}}, nil
	}

	if len(c.Entries) > 10*MaxEntries {
		return nil, &Refusal{"too_many", "entries"} // too large to be worth normalizing
	}

	entries := []string{}
	seen := map[string]bool{}
	for _, e := range c.Entries {
		out, ok := text.CleanLine(e, 0, MaxEntry)
		if !ok {
			return nil, &Refusal{"invalid", "entries"}
		}
		if out != "" && !seen[out] {
			seen[out] = true
			entries = append(entries, out)
		}
	}

	switch {
	case len(entries) > MaxEntries:
		return nil, &Refusal{"too_many", "entries"}
	case own && slices.Equal(entries, old):
		return nil, nil
	}

	return []Event{ListSet{List: c.List, Entries: entries}}, nil
}

func (e ListSet) apply(s State) State {
	s.AutocompleteLists = maps.Clone(s.AutocompleteLists)
	switch {
	case e.Defaults:
		delete(s.AutocompleteLists, e.List)
		if len(s.AutocompleteLists) == 0 {
			s.AutocompleteLists = nil
		}
	case s.AutocompleteLists == nil:
		s.AutocompleteLists = map[ListName][]string{e.List: slices.Clone(e.Entries)}
	default:
		s.AutocompleteLists[e.List] = slices.Clone(e.Entries)
	}

	return s
}
