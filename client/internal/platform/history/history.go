// Package history keeps the browser's session history in sync with the client's screens, so that Back goes back one
// screen and the address bar shows an address that can be bookmarked. Tracker holds the logic and Browser abstracts
// the History API.
//
// The history has one entry for each open screen, above a base entry. The entries are only placeholders: when the user
// goes back, the client decides what that means, such as closing a dialog, and the tracker then returns to the entry
// of the top screen. It returns by moving forward, not by adding an entry, because after a page has added an entry
// without a user gesture, Chromium's Back button skips all of the page's entries.
package history

import (
	"cmp"
)

// Entry is an entry of the session history.
type Entry struct {
	// Index is 0 for the base entry, and -1 for an entry that the browser created.
	Index int
	// Address is the URL's fragment without "#".
	Address string
	// IsRequest means that the address came from the user, as from a bookmark, and has not been opened yet.
	IsRequest bool
}

// Browser changes the session history. Go is asynchronous and ends with a call of Tracker.Moved.
type Browser interface {
	Push(e Entry)
	Replace(e Entry)
	Go(delta int)
}

// Tracker implements shell.History. Use it only on one goroutine.
type Tracker struct {
	browser   Browser
	current   Entry
	lastIndex int // of the last entry that is known to exist
	moving    bool
	leaving   bool // the user went back from the first screen, and there was no earlier page
	depth     int
	request   string
	// loadPage is set once another page is to be loaded.
	loadPage func()
}

// NewTracker returns a tracker for a page that was loaded at the given entry.
func NewTracker(b Browser, at Entry) *Tracker {
	t := &Tracker{browser: b, current: at, lastIndex: max(at.Index, 0)}
	if at.Index < 0 || at.IsRequest {
		t.request = at.Address
	}
	if at.Index < 0 {
		t.replace(Entry{Address: at.Address, IsRequest: true})
	}
	return t
}

func (t *Tracker) replace(e Entry) {
	t.current = e
	t.browser.Replace(e)
}

// TakeRequest returns the address that the user has asked for, once, or "". Until it is taken, it stays in the
// address bar and survives a reload.
func (t *Tracker) TakeRequest() (address string) {
	address = t.request
	t.request = ""
	return address
}

// Show records the number of open screens, at least 1, and the address of the top one.
func (t *Tracker) Show(depth int, address string) {
	t.leaving = t.leaving && depth == t.depth
	t.depth = depth
	want := Entry{Index: depth, Address: cmp.Or(t.request, address), IsRequest: t.request != ""}

	if t.moving || t.leaving || t.loadPage != nil {
		return
	}

	if target := min(depth, t.lastIndex); target != t.current.Index {
		t.moving = true
		t.browser.Go(target - t.current.Index)
		return
	}

	for t.lastIndex < depth {
		t.lastIndex++
		t.current = Entry{Index: t.lastIndex, Address: want.Address, IsRequest: want.IsRequest}
		t.browser.Push(t.current)
	}

	if t.current != want {
		t.replace(want)
	}
}

// LoadPage calls load, which starts to load another page, once no move is in progress. The tracker then leaves the history
// alone until the user moves in it, because a move would cancel the loading.
func (t *Tracker) LoadPage(load func()) {
	t.loadPage = load
	if !t.moving {
		load()
	}
}

// Moved handles the browser's popstate event. If the user went back, it calls goBack, which reports whether the client
// had anywhere to go back to; if not, the browser leaves the page. Call Show afterwards.
func (t *Tracker) Moved(to Entry, goBack func() bool) {
	from := t.current.Index
	wasOwnMove := t.moving
	t.current = to
	t.moving = false
	t.leaving = false
	t.lastIndex = max(t.lastIndex, to.Index)

	if wasOwnMove && t.loadPage != nil {
		t.loadPage()
		return
	}

	t.loadPage = nil
	switch {
	case to.Index < 0: // a bookmark or an edited address; the browser has dropped the later entries
		t.request = to.Address
		t.lastIndex = from + 1
		t.replace(Entry{Index: from + 1, Address: to.Address, IsRequest: true})
	case wasOwnMove:
		// the app is already where it asked the browser to go
	case to.Index > from:
		t.request = to.Address
	case !goBack():
		t.leaving = true
		t.browser.Go(-to.Index - 1)
	}
}
