package deskscreen

import (
	"slices"

	"phonghop/client/internal/feature/admin"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// editSession tracks the changes made in an autosaving form; they are undone as one step. Undo reverts only the fields
// that still hold this user's values, so later changes by others are preserved.
type editSession[F any] struct {
	desk *desk
	// current returns the stored value, or false if it was removed. set sends the differences.
	current func() (F, bool)
	set     func(now, want F) string
	// merge applies the differences between from and to onto now; with ifUnchanged, only to fields in which now still
	// equals from. equal compares two values.
	merge func(now, from, to F, ifUnchanged bool) F
	equal func(a, b F) bool
	// describe returns the description of the undo step.
	describe func() string

	base   F // the value last loaded into the fields or saved
	change *change[F]
	step   *undoStep
}

// change holds the values before and after an undo step.
type change[F any] struct{ before, after F }

// save saves the user's changes and returns the refusal code. Other users' changes to other fields are preserved.
func (e *editSession[F]) save(edited F) string {
	e.desk.reload()
	now, ok := e.current()
	if !ok {
		return string(meeting.NotFound)
	}
	want := e.merge(now, e.base, edited, false)
	if !e.equal(now, want) {
		if code := e.set(now, want); code != "" {
			return code
		}
		if e.desk.history.isLast(e.step) {
			e.change.extend(now, e.base, edited, e.merge)
		} else {
			e.beginStep(now, want)
		}
	}
	e.base = edited
	return ""
}

// beginStep starts a new undo step, separate from earlier changes.
func (e *editSession[F]) beginStep(now, want F) {
	c := &change[F]{now, want}
	e.change = c
	e.step = e.desk.recordStep(undoStep{description: e.describe(), undo: func() string { return e.apply(c.after, c.before) }, redo: func() string { return e.apply(c.before, c.after) }})
}

func (e *editSession[F]) apply(from, to F) string {
	e.desk.reload()
	now, ok := e.current()
	if !ok {
		return string(meeting.NotFound)
	}
	want := e.merge(now, from, to, true)
	if e.equal(now, want) {
		return ""
	}
	return e.set(now, want)
}

// extend adds another edit to the change. A field that was not part of the change starts from its current value. A
// field that someone else has changed since is recorded with this user's value, so that undo leaves it alone.
func (c *change[F]) extend(now, base, edited F, merged func(now, from, to F, ifUnchanged bool) F) {
	c.before, c.after = merged(now, c.after, c.before, false), merged(merged(now, c.before, c.after, false), base, edited, false)
}

// mergeField sets *now to to if from and to differ. With ifUnchanged it does so only if *now still equals from.
func mergeField[T comparable](now *T, from, to T, ifUnchanged bool) {
	if from != to && (!ifUnchanged || *now == from) {
		*now = to
	}
}

func sameItem(a, b admin.ItemForm) bool {
	return a.Title == b.Title && a.Unit == b.Unit && a.Reporter == b.Reporter && a.Kind == b.Kind && a.Minutes == b.Minutes &&
		a.Restricted == b.Restricted && a.Wider == b.Wider && slices.Equal(a.Audience, b.Audience)
}

func mergeItem(now, from, to admin.ItemForm, ifUnchanged bool) admin.ItemForm {
	mergeField(&now.Title, from.Title, to.Title, ifUnchanged)
	mergeField(&now.Unit, from.Unit, to.Unit, ifUnchanged)
	mergeField(&now.Reporter, from.Reporter, to.Reporter, ifUnchanged)
	mergeField(&now.Kind, from.Kind, to.Kind, ifUnchanged)
	mergeField(&now.Minutes, from.Minutes, to.Minutes, ifUnchanged)
	mergeField(&now.Restricted, from.Restricted, to.Restricted, ifUnchanged)
	mergeField(&now.Wider, from.Wider, to.Wider, ifUnchanged)
	if !slices.Equal(from.Audience, to.Audience) && (!ifUnchanged || slices.Equal(now.Audience, from.Audience)) {
		now.Audience = to.Audience
	}
	return now
}

func sameMeeting(a, b admin.MeetingForm) bool {
	return a.Title == b.Title && a.Kind == b.Kind && a.Place == b.Place && a.Address == b.Address && a.Starts.Equal(b.Starts) && a.Ends.Equal(b.Ends)
}

func mergeMeeting(now, from, to admin.MeetingForm, ifUnchanged bool) admin.MeetingForm {
	mergeField(&now.Title, from.Title, to.Title, ifUnchanged)
	mergeField(&now.Kind, from.Kind, to.Kind, ifUnchanged)
	mergeField(&now.Place, from.Place, to.Place, ifUnchanged)
	mergeField(&now.Address, from.Address, to.Address, ifUnchanged)
	// Start and end are merged as one value.
	times := !from.Starts.Equal(to.Starts) || !from.Ends.Equal(to.Ends)
	if times && (!ifUnchanged || now.Starts.Equal(from.Starts) && now.Ends.Equal(from.Ends)) {
		now.Starts, now.Ends = to.Starts, to.Ends
	}
	return now
}

func sameParticipant(a, b meeting.Participant) bool {
	return a.Member == b.Member && a.Chairman == b.Chairman && a.StandInFor == b.StandInFor &&
		!slices.ContainsFunc(assignableRoles, func(f meeting.Role) bool { return a.Has(f) != b.Has(f) })
}

// mergeParticipant merges each role separately, because two secretaries may give one person different roles at the
// same time.
func mergeParticipant(now, from, to meeting.Participant, ifUnchanged bool) meeting.Participant {
	mergeField(&now.Member, from.Member, to.Member, ifUnchanged)
	mergeField(&now.Chairman, from.Chairman, to.Chairman, ifUnchanged)
	mergeField(&now.StandInFor, from.StandInFor, to.StandInFor, ifUnchanged)
	now.Roles = slices.Clone(now.Roles)
	for _, f := range assignableRoles {
		on := now.Has(f)
		if mergeField(&on, from.Has(f), to.Has(f), ifUnchanged); on == now.Has(f) {
			continue
		}
		if on {
			now.Roles = append(now.Roles, f)
		} else {
			now.Roles = slices.DeleteFunc(now.Roles, func(x meeting.Role) bool { return x == f })
		}
	}
	return now
}

// documentName is the title and kind of a document.
type documentName struct{ title, kind string }

func sameDocumentName(a, b documentName) bool { return a == b }

func mergeDocumentName(now, from, to documentName, ifUnchanged bool) documentName {
	mergeField(&now.title, from.title, to.title, ifUnchanged)
	mergeField(&now.kind, from.kind, to.kind, ifUnchanged)
	return now
}

func mergePerson(now, from, to roster.Person, ifUnchanged bool) roster.Person {
	mergeField(&now.Name, from.Name, to.Name, ifUnchanged)
	mergeField(&now.Position, from.Position, to.Position, ifUnchanged)
	mergeField(&now.Unit, from.Unit, to.Unit, ifUnchanged)
	mergeField(&now.Order, from.Order, to.Order, ifUnchanged)
	mergeField(&now.Kind, from.Kind, to.Kind, ifUnchanged)
	mergeField(&now.Admin, from.Admin, to.Admin, ifUnchanged)
	return now
}
