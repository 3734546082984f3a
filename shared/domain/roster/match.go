package roster

import (
	"slices"
	"strings"

	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// Matcher finds the people whom the rows of a pasted or imported list name, so that nobody gets a second account.
type Matcher struct {
	byFoldedName map[string][]Person
	posts        map[PersonID][]org.Post
}

// Match is the result for one row. A row without candidates names a new person.
type Match struct {
	// Person is set if the row certainly names this person. Otherwise the user must choose a candidate, or declare a namesake.
	Person Person
	// Candidates have the same name, or one that differs only by missing accents.
	Candidates []Person
}

// NewMatcher returns a matcher for people with their past, present and future positions. It ignores projectors
// and outsiders.
func NewMatcher(structure org.State, people []Person) *Matcher {
	m := &Matcher{map[string][]Person{}, map[PersonID][]org.Post{}}
	for _, p := range people {
		if p.Kind == KindProjector || p.IsOutsider() {
			continue
		}

		shown := org.Post{Title: p.Position, Unit: org.Unit{Name: p.Unit}}
		for _, x := range structure.PositionsOf(p.ID) {
			unit := structure.Units[x.Unit]
			m.Add(p, org.Post{Title: x.Title, Unit: unit})
			if unit.Name == p.Unit {
				shown.Unit = unit
			}
		}

		m.Add(p, shown)
	}

	return m
}

// Add makes a person, or a further post of theirs, known for the following rows. The person must have an ID.
func (m *Matcher) Add(p Person, post org.Post) {
	if m.posts[p.ID] == nil {
		key := text.FoldedForm(PersonKey(p.Name))
		m.byFoldedName[key] = append(m.byFoldedName[key], p)
	}
	m.posts[p.ID] = append(m.posts[p.ID], post)
}

// PersonKey returns the form in which people's names are compared: org.NameKey without a form of address.
func PersonKey(name string) string {
	bare, _ := ParseName(name, "")
	return org.NameKey(bare)
}

// Match looks up a row. The post's unit has only a name if it is not in the tree. The match is certain if exactly one
// person of that name has or had the post, or else a position in its unit.
func (m *Matcher) Match(name string, post org.Post) (out Match) {
	key := PersonKey(name)
	var inPost, inUnit []Person
	for _, p := range m.byFoldedName[text.FoldedForm(key)] {
		other := PersonKey(p.Name)
		if mayBeSameName(key, other) {
			out.Candidates = append(out.Candidates, p)
		}
		if other == key && m.HasHeld(p.ID, post) {
			inPost = append(inPost, p)
		}
		if other == key && slices.ContainsFunc(m.posts[p.ID], func(held org.Post) bool { return isSameUnit(held.Unit, post.Unit) }) {
			inUnit = append(inUnit, p)
		}
	}

	if len(inPost) == 1 {
		out.Person = inPost[0]
	} else if len(inUnit) == 1 {
		out.Person = inUnit[0]
	}

	return out
}

// mayBeSameName compares two results of PersonKey. A word without accents matches the same letters with any accents. That
// holds for the given name only if the whole name has no accents, because An and Ân are different names.
func mayBeSameName(a, b string) bool {
	if a[strings.LastIndex(a, " ")+1:] != b[strings.LastIndex(b, " ")+1:] {
		return a == text.FoldedForm(b) || b == text.FoldedForm(a)
	}
	return slices.EqualFunc(strings.Fields(a), strings.Fields(b), func(x, y string) bool {
		return x == y || x == text.FoldedForm(y) || y == text.FoldedForm(x)
	})
}

// HasNamesake reports whether a Matcher for the roster would find a candidate for a name.
func (s State) HasNamesake(name string) bool {
	key := PersonKey(name)
	for _, p := range s.People {
		if p.Kind != KindProjector && !p.IsOutsider() && mayBeSameName(key, PersonKey(p.Name)) {
			return true
		}
	}
	return false
}

// HasHeld reports whether a post agrees with one that a person has at any time.
func (m *Matcher) HasHeld(person PersonID, post org.Post) bool {
	return slices.ContainsFunc(m.posts[person], func(held org.Post) bool { return Agrees(post, held) })
}

// Agrees reports whether a row's post says nothing other than a held one. The row may leave out the title or the unit,
// and either title may include the unit.
func Agrees(row, held org.Post) bool {
	if row.Unit.Name != "" && !isSameUnit(row.Unit, held.Unit) {
		return false
	}

	full := func(title string) string { return org.UnitKey(org.TitleWithUnit(title, held.Unit.Name)) }
	return row.Title == "" || full(row.Title) == full(held.Title)
}

func isSameUnit(a, b org.Unit) bool {
	if a.ID != "" && b.ID != "" {
		return a.ID == b.ID
	}
	return a.Name != "" && b.IsCalled(a.Name)
}
