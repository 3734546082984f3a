package meetingedit

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/shared/domain/meeting"
)

// FormEdit tracks the changes made in an autosaving form; they are undone as one step. Undo reverts only the fields
// that still hold this user's values, so later changes by others are preserved.
type FormEdit[F any] struct {
	Session *Session
	// Current returns the stored value, or false if it was removed. Set sends the differences.
	Current func() (F, bool)
	Set     func(now, want F) error
	// Merge copies into now the fields that differ between from and to. If ifUnchanged is true, it copies a field only
	// if now still has from's value. Equal compares two values.
	Merge func(now, from, to F, ifUnchanged bool) F
	Equal func(a, b F) bool
	// Describe returns the description of the undo step.
	Describe func() string

	BaseValue F // the value last loaded into the fields or saved
	change    *form.Change[F]
	step      *UndoStep
}

// Save saves the user's changes and returns the error. Other users' changes to other fields are preserved.
func (e *FormEdit[F]) Save(edited F) error {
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
		if e.Session.History.isNextToUndo(e.step) {
			e.change.AddEdit(now, e.BaseValue, edited, e.Merge)
		} else {
			e.beginUndoStep(now, want)
		}
	}
	e.BaseValue = edited
	return nil
}

// beginUndoStep starts a new undo step, separate from earlier changes.
func (e *FormEdit[F]) beginUndoStep(now, want F) {
	c := &form.Change[F]{Before: now, After: want}
	e.change = c
	e.step = e.Session.RecordUndoStep(UndoStep{Description: e.Describe(), Undo: func() error { return e.applyChange(c.After, c.Before) }, Redo: func() error { return e.applyChange(c.Before, c.After) }})
}

func (e *FormEdit[F]) applyChange(from, to F) error {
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
