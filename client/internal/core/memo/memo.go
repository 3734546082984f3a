// Package memo keeps the latest results of pure functions, so that a view model is rebuilt only when its input changes.
// See docs/adr/0010-work-follows-change.md.
package memo

import (
	"maps"
	"reflect"
	"sync"
)

// Table holds the results for one signed-in user. It is safe for concurrent use. The zero value is empty, and a nil
// Table keeps nothing.
type Table struct {
	mu      sync.Mutex
	entries map[slot]entry
	builds  map[string]int
	clears  int
}

type slot struct{ name, key string }

type entry struct{ in, out any }

// Clear drops all results and the inputs that they refer to. Results that are being built are not kept either.
func (t *Table) Clear() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.entries = nil
	t.clears++
}

// Builds returns how often each Func has been run, by its name.
func (t *Table) Builds() map[string]int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.builds)
}

// Func is a memoised function. Declare it as a package variable, so that it can read nothing but its input.
type Func[In, Out any] struct {
	name  string
	build func(In) Out
}

var names = map[string]bool{}

// New declares a memoised function. It panics if the name is in use. Nothing that an input refers to may ever be
// modified, and an input must contain no function.
func New[In, Out any](name string, build func(In) Out) Func[In, Out] {
	if names[name] {
		panic("memo: duplicate name " + name)
	}
	names[name] = true
	return Func[In, Out]{name, build}
}

// Get returns the result for in, which the caller must not modify. It keeps one result for each key, such as a meeting's
// ID. Inputs are compared with reflect.DeepEqual, which does not look into a map, slice or pointer that both share.
func (f Func[In, Out]) Get(t *Table, key string, in In) Out {
	if t == nil {
		return f.build(in)
	}

	at := slot{f.name, key}
	t.mu.Lock()
	e, isKnown := t.entries[at]
	clears := t.clears
	t.mu.Unlock()
	next := entry{in, e.out} // an equal input replaces the old one, so that the next comparison is shallow

	isCurrent := isKnown && reflect.DeepEqual(next.in, e.in)
	if !isCurrent {
		next.out = f.build(in) // without the lock, because it may call other Funcs
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	if t.entries == nil {
		t.entries = map[slot]entry{}
	}
	if t.builds == nil {
		t.builds = map[string]int{}
	}
	if clears == t.clears {
		t.entries[at] = next
	}
	if !isCurrent {
		t.builds[f.name]++
	}

	return next.out.(Out) //nolint:forcetypeassert // a name belongs to one Func
}
