package roomadmin

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// undoStep is an undoable change to the room's roster, suggestion lists or name. Undoing or redoing it needs a server
// response. The undo and redo functions therefore report their result later, through a done callback that may run on
// any goroutine.
type undoStep struct {
	description string
	undo, redo  func(done func(error))
}

// undoHistory is the undo history of room changes since the screen was opened, oldest first.
type undoHistory struct {
	host                 *pane.Host
	undoStack, redoStack []*undoStep
	requestPending       bool   // an undo or redo is in flight; further ones are ignored
	footerMessage        string // shown in the footer of room pages
	lastErr              error  // error of the last failed action
	latestMessageNumber  int    // stops an old timer from clearing a newer notice
}

// record adds a step to the history and shows its description.
func (r *undoHistory) record(s *undoStep) *undoStep {
	r.undoStack = append(r.undoStack, s)
	r.undoStack = r.undoStack[max(0, len(r.undoStack)-pane.MaxUndoSteps):]
	r.redoStack = nil
	r.setNotice(s.description, nil)
	return s
}

// isNextToUndo reports whether s is the next step to undo.
func (r *undoHistory) isNextToUndo(s *undoStep) bool {
	return s != nil && len(r.undoStack) > 0 && r.undoStack[len(r.undoStack)-1] == s
}

func (r *undoHistory) setNotice(message string, err error) {
	r.footerMessage = message
	r.lastErr = err
	r.latestMessageNumber++
	seq := r.latestMessageNumber

	time.AfterFunc(pane.NoticeDuration, func() {
		r.host.Lifecycle.RunOnMainThread(func() {
			if r.latestMessageNumber == seq {
				r.footerMessage = ""
				r.lastErr = nil
				r.host.Refresh()
			}
		})
	})
}

func (r *undoHistory) undo() {
	n := len(r.undoStack)
	if n == 0 || r.requestPending {
		return
	}

	s := r.undoStack[n-1]
	r.runRequest(s.undo, func(err error) {
		if err != nil {
			r.setNotice(i18n.T("desk.undo_not", s.description), err)
			return
		}
		r.undoStack = r.undoStack[:n-1]
		r.redoStack = append(r.redoStack, s)
		r.setNotice(i18n.T("desk.undone", s.description), nil)
	})
}

func (r *undoHistory) redo() {
	n := len(r.redoStack)
	if n == 0 || r.requestPending {
		return
	}

	s := r.redoStack[n-1]
	r.runRequest(s.redo, func(err error) {
		if err != nil {
			r.setNotice("", err)
			return
		}
		r.redoStack = r.redoStack[:n-1]
		r.undoStack = append(r.undoStack, s)
		r.setNotice(s.description, nil)
	})
}

func (r *undoHistory) runRequest(do func(done func(error)), then func(error)) {
	r.requestPending = true
	do(r.host.Lifecycle.MainThreadCallback(func(err error) {
		r.requestPending = false
		then(err)
		r.host.Refresh()
	}))
}

// showRefusal shows an error, unless it is nil.
func (r *undoHistory) showRefusal(err error) {
	if err != nil {
		r.setNotice("", err)
	}
}

// undoFooter is the last refusal and the last step.
type undoFooter struct {
	message                string
	err                    error
	offersUndo, offersRedo bool
}

func (r *undoHistory) footer() undoFooter {
	out := undoFooter{message: r.footerMessage, err: r.lastErr}
	if n := len(r.undoStack); n > 0 && r.footerMessage == r.undoStack[n-1].description {
		out.offersUndo = true
	} else if n := len(r.redoStack); n > 0 && r.footerMessage == i18n.T("desk.undone", r.redoStack[n-1].description) {
		out.offersRedo = true
	}
	return out
}

type undoButtons struct{ canUndo, canRedo bool }

func (r *undoHistory) buttonsModel() undoButtons {
	return undoButtons{canUndo: len(r.undoStack) > 0, canRedo: len(r.redoStack) > 0}
}

// buttons returns the undo and redo buttons that currently apply.
func (r *undoHistory) buttons(m undoButtons) (out []fyne.CanvasObject) {
	if m.canUndo {
		out = append(out, widget.NewIconButton(icons.Undo2, i18n.T("common.undo"), r.undo).WithLabelBeside().Repeating())
	}
	if m.canRedo {
		out = append(out, widget.NewIconButton(icons.Redo2, i18n.T("common.redo"), r.redo).WithLabelBeside().Repeating())
	}
	return out
}

// banners returns up to two banners. One shows the error of the last refused change. The other describes the last step
// and has a button to undo or redo it.
func (r *undoHistory) banners() (out []fyne.CanvasObject) {
	m := r.footer()
	if m.err != nil {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(m.err), "", nil))
	}
	if m.message == "" {
		return out
	}

	action := ""
	do := func() {}
	if m.offersUndo {
		action = i18n.T("common.undo")
		do = r.undo
	} else if m.offersRedo {
		action = i18n.T("common.redo")
		do = r.redo
	}

	kind := widget.BannerSuccess
	if m.err != nil { // undo failed, so the message is a warning
		kind = widget.BannerNotice
	}

	return append(out, widget.NewBanner(kind, m.message, action, do))
}

// withHistory adds the banners and the shortcuts of the room's undo history to a view.
func (rp *Pages) withHistory(view *section.View) *section.View {
	view.Undo = rp.history.undo
	view.Redo = rp.history.redo
	return view.WithNotices(func() any { return rp.history.footer() }, rp.history.banners)
}

// pushPanel opens a side panel with the room's undo history, whose banners change without a rebuild of the content. The panel closes
// when load returns false.
func pushPanel[M any](rp *Pages, load func() (M, bool), build func(M) fyne.CanvasObject) {
	var m M
	content := pane.NewTab(func() any { return m }, func() fyne.CanvasObject { return build(m) })
	view := rp.withHistory(&section.View{Tab: content})

	refresh := func() (_ any, exists bool) {
		m, exists = load()
		if exists {
			view.Refresh()
		}
		return nil, exists
	}
	rp.host.Push(&pane.Page{Object: view.Object(), Load: refresh, OnUndo: view.Undo, OnRedo: view.Redo, IsPanel: true})
}

// formEditTracker tracks the changes made to the room in an autosaving form. It works like
// meetingedit.FormEditTracker, except that each save completes later, when the server responds.
type formEditTracker[F comparable] struct {
	pages    *Pages
	current  func() (F, bool)
	set      func(want F, done func(error))
	merge    func(now, from, to F, ifUnchanged bool) F
	describe func() string

	base   F
	change *form.UndoableChange[F]
	step   *undoStep
}

// sendChanges sends the changes and reports whether there were any. done is called on the main goroutine.
func (e *formEditTracker[F]) sendChanges(edited F, done func(error)) bool {
	now, ok := e.current()
	want := e.merge(now, e.base, edited, false)
	if !ok || want == now {
		e.base = edited
		return false
	}

	base := e.base
	e.set(want, e.pages.host.Lifecycle.MainThreadCallback(func(err error) {
		if err != nil {
			done(err)
			return
		}

		e.awaitUpdate(now, time.Now().Add(maxUpdateWait), func() {
			e.recordUndoStep(now, want, base, edited)
			done(nil)
		})
	}))

	return true
}

// The response to a change and the new roster arrive on separate connections, in either order.
const maxUpdateWait, updatePollInterval = 3 * time.Second, 20 * time.Millisecond

// awaitUpdate calls then once the device's value is no longer old, or at the deadline. The next change starts from that value, and
// would otherwise undo the one that was just saved.
func (e *formEditTracker[F]) awaitUpdate(old F, deadline time.Time, then func()) {
	now, ok := e.current()
	if (ok && now != old) || time.Now().After(deadline) {
		then()
		return
	}

	time.AfterFunc(updatePollInterval, func() {
		e.pages.host.Lifecycle.RunOnMainThread(func() { e.awaitUpdate(old, deadline, then) })
	})
}

// recordUndoStep adds a saved change to this form's undo step, or starts a new step.
func (e *formEditTracker[F]) recordUndoStep(now, want, base, edited F) {
	e.base = edited
	if e.pages.history.isNextToUndo(e.step) {
		e.change.AddEdit(now, base, edited, e.merge)
		return
	}

	c := &form.UndoableChange[F]{Before: now, After: want}
	e.change = c
	e.step = e.pages.history.record(&undoStep{
		description: e.describe(),
		undo:        func(done func(error)) { e.applyChange(c.After, c.Before, done) },
		redo:        func(done func(error)) { e.applyChange(c.Before, c.After, done) },
	})
}

func (e *formEditTracker[F]) applyChange(from, to F, done func(error)) {
	now, ok := e.current()
	want := e.merge(now, from, to, true)
	switch {
	case !ok:
		done(device.NewError("not_found"))
	case want == now:
		done(nil)
	default:
		e.set(want, done)
	}
}
