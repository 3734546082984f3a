package meeting

import (
	"encoding/json"
	"iter"
	"slices"
)

// PersonSet is an immutable set of people, sorted by ID. With returns a copy that shares nearly all memory with the
// original. The zero value is empty. It is encoded as a JSON array.
type PersonSet struct{ all PersonMap[struct{}] }

// NewPersonSet creates a set of the given people.
func NewPersonSet(people ...PersonID) (p PersonSet) {
	for _, who := range people {
		p = p.With(who)
	}
	return p
}

// With returns a copy that includes the person.
func (p PersonSet) With(who PersonID) PersonSet {
	if p.Has(who) {
		return p
	}
	return PersonSet{p.all.With(who, struct{}{})}
}

// Without returns a copy that lacks the person. If it has to remove them, its cost is linear in Len.
func (p PersonSet) Without(who PersonID) PersonSet {
	if !p.Has(who) {
		return p
	}
	return NewPersonSet(slices.DeleteFunc(p.List(), func(other PersonID) bool { return other == who })...)
}

// Has reports whether the person is in the set.
func (p PersonSet) Has(who PersonID) bool {
	_, ok := p.all.Get(who)
	return ok
}

// Len returns the number of people.
func (p PersonSet) Len() int { return p.all.Len() }

// IsZero reports whether the set is empty. It supports the omitzero JSON option.
func (p PersonSet) IsZero() bool { return p.all.IsZero() }

// All iterates over the people in order of ID.
func (p PersonSet) All() iter.Seq[PersonID] {
	return func(yield func(PersonID) bool) {
		for who := range p.all.All() {
			if !yield(who) {
				return
			}
		}
	}
}

// List returns the people as a sorted slice, or nil if the set is empty.
func (p PersonSet) List() []PersonID {
	if p.Len() == 0 {
		return nil
	}
	return slices.AppendSeq(make([]PersonID, 0, p.Len()), p.All())
}

// MarshalJSON implements json.Marshaler.
func (p PersonSet) MarshalJSON() ([]byte, error) { return json.Marshal(p.List()) }

// UnmarshalJSON implements json.Unmarshaler.
func (p *PersonSet) UnmarshalJSON(data []byte) error {
	var all []PersonID
	if err := json.Unmarshal(data, &all); err != nil {
		return err
	}
	*p = NewPersonSet(all...)
	return nil
}
