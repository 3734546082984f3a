package readerscreen

import (
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// annotator keeps the annotation parts in step with the user's writing.
type annotator struct {
	*readerCore
	ink     *inkLayer
	palette *toolPalette
	paper   *writingSpace
	notes   *noteEditor

	lowWritingPage agenda.Position // the page of the last stroke, if that began near the floating button
}

// annotatorState is the visible annotation state, apart from the strokes themselves.
type annotatorState struct {
	Ink                                                 annotations.InkView
	Space                                               pageview.WritingSpace
	FingerWrites, UsesPen, HasHiddenNotes, IsWritingLow bool
	SelectedStrokeCount                                 int
}

// model loads and shows the current annotations, and returns the visible state.
func (a *annotator) model() annotatorState {
	a.ink.load()
	a.notes.releaseIfClosed()
	a.ink.showOnCurrentPage()
	a.notes.restoreNoteDraft()
	a.ink.showOnAdjacentPages()

	v := *a.ink.current()
	v.Private = ink.Layer{}
	v.Shared = ink.Layer{}
	v.LiveStrokes = nil
	v.Warnings = nil
	v.Laser = nil
	v.PendingCommandCount = 0
	v.Target.Page = 0

	if !a.panels.isOpen() {
		v.Authors = nil
		v.AnnotatedPages = nil
		v.OldestSourceVersion = 0
		v.CanClear = false
	}

	return annotatorState{
		Ink:                 v,
		Space:               a.paper.shownSpace(),
		FingerWrites:        a.ink.FingerWrites(),
		UsesPen:             a.palette.hasSeenPen(),
		HasHiddenNotes:      a.paper.hasHiddenNotes(),
		IsWritingLow:        a.isWritingLow(),
		SelectedStrokeCount: a.ink.SelectedStrokeCount(),
	}
}

// strokeGap is the longest pause between two strokes of a word. The chair's call to the page waits that long.
const strokeGap = 1200 * time.Millisecond

// lowWritingHeight is the part of the view, at 100 % scale, in which a floating button would get under the pen.
const lowWritingHeight = 150

func (a *annotator) isWritingLow() bool {
	return !a.lowWritingPage.IsZero() && a.lowWritingPage == a.position.current().Position
}

func (a *annotator) onGesture(e pointer.Event) {
	if e.Phase == pointer.Down {
		a.lowWritingPage = agenda.Position{}
		if e.Y > a.pageView.Size().Height-theme.Scaled(lowWritingHeight) {
			a.lowWritingPage = a.position.current().Position
		}
		a.palette.notePen(e.Kind == pointer.KindPen)
		a.position.hold()
		a.window.noteTouch()
		a.pageView.ClearSelection() // a resting hand may have selected a word
		return
	}

	count := a.position.holdCount()
	time.AfterFunc(strokeGap, func() {
		mainthread.Do(func() {
			if count == a.position.holdCount() && !a.notes.isTyping() {
				a.position.release()
			}
		})
	})
}
