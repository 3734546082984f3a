package meetingedit

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/shared/domain/meeting"
)

// FormEditTracker tracks the changes that the user makes in an autosaving form. All of these changes form one undo
// step. Undo reverts only the fields that still contain this user's values, so it keeps later changes by other users.
type FormEditTracker[F any] struct {
	Session *Session
	// Current returns the stored value that the form edits, or false if that value was removed. Set saves a new value
	// by sending commands for the fields that changed.
	Current func() (F, bool)
	Set     func(now, want F) error
	// Merge takes three values: now (the current value), from (before an edit) and to (after the edit). It returns now
	// with the edited fields copied in. If ifUnchanged is true, it skips each field in which now differs from the value
	// before the edit. Equal compares two values.
	Merge func(now, from, to F, ifUnchanged bool) F
	Equal func(a, b F) bool
	// Describe returns the description of the undo step.
	Describe func() string

	BaseValue F // the value last loaded into the fields or saved
	change    *form.UndoableChange[F]
	step      *UndoStep
}

// Save saves the user's changes and returns the error. Other users' changes to other fields are preserved.
func (e *FormEditTracker[F]) Save(edited F) error {
	e.Session.Reload()
	now, ok := e.Current()
	if !ok {
		return device.NewError(meeting.NotFound)
	}

	want := e.Merge(now, e.BaseValue, edited, false)
	if !e.Equal(now, want) {
		if err := e.Set(now, want); err != nil {
			return err
		}

		// Undo also reverts the commands' side effects, such as adding a presenter to the audience.
		e.Session.Reload()
		if saved, ok := e.Current(); ok {
			want = e.Merge(want, now, saved, false)
		}

		if e.Session.History.isNextToUndo(e.step) {
			e.change.AddEdit(now, now, want, e.Merge)
		} else {
			e.beginUndoStep(now, want)
		}
	}

	e.BaseValue = edited
	return nil
}

// beginUndoStep starts a new undo step, separate from earlier changes.
func (e *FormEditTracker[F]) beginUndoStep(now, want F) {
	c := &form.UndoableChange[F]{Before: now, After: want}
	e.change = c
	e.step = e.Session.RecordUndoStep(UndoStep{
		Description: e.Describe(),
		Undo:        func() error { return e.applyChange(c.After, c.Before) },
		Redo:        func() error { return e.applyChange(c.Before, c.After) },
	})
}

func (e *FormEditTracker[F]) applyChange(from, to F) error {
	e.Session.Reload()
	now, ok := e.Current()
	if !ok {
		return device.NewError(meeting.NotFound)
	}

	want := e.Merge(now, from, to, true)
	if e.Equal(now, want) {
		return nil
	}

	return e.Set(now, want)
}
