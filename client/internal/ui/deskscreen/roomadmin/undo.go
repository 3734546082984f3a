package roomadmin

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// undoStep is an undoable change to the room's roster, lists or name. The server must confirm it, so undo and redo pass
// the error to done, on any goroutine.
type undoStep struct {
	description string
	undo, redo  func(done func(error))
}

// undoHistory is the undo history of room changes since the screen was opened, oldest first.
type undoHistory struct {
	host                   *pane.Host
	doneSteps, undoneSteps []*undoStep
	requestPending         bool   // an undo or redo is in flight; further ones are ignored
	notice                 string // shown in the footer of room pages
	lastErr                error  // error of the last failed action
	noticeSeq              int    // stops an old timer from clearing a newer notice
}

// record adds a step to the history and shows its description.
func (r *undoHistory) record(s *undoStep) *undoStep {
	r.doneSteps = append(r.doneSteps, s)
	r.doneSteps = r.doneSteps[max(0, len(r.doneSteps)-pane.MaxUndoSteps):]
	r.undoneSteps = nil
	r.setNotice(s.description, nil)
	return s
}

// isLast reports whether s is the next step to undo.
func (r *undoHistory) isLast(s *undoStep) bool {
	return s != nil && len(r.doneSteps) > 0 && r.doneSteps[len(r.doneSteps)-1] == s
}

func (r *undoHistory) setNotice(message string, err error) {
	r.notice, r.lastErr = message, err
	r.noticeSeq++
	seq := r.noticeSeq
	time.AfterFunc(pane.NoticeDuration, func() {
		r.host.Lifecycle.Post(func() {
			if r.noticeSeq == seq {
				r.notice, r.lastErr = "", nil
				r.host.Refresh()
			}
		})
	})
}

func (r *undoHistory) undo() {
	n := len(r.doneSteps)
	if n == 0 || r.requestPending {
		return
	}
	s := r.doneSteps[n-1]
	r.run(s.undo, func(err error) {
		if err != nil {
			r.setNotice(i18n.T("desk.undo_not", s.description), err)
			return
		}
		r.doneSteps = r.doneSteps[:n-1]
		r.undoneSteps = append(r.undoneSteps, s)
		r.setNotice(i18n.T("desk.undone", s.description), nil)
	})
}

func (r *undoHistory) redo() {
	n := len(r.undoneSteps)
	if n == 0 || r.requestPending {
		return
	}
	s := r.undoneSteps[n-1]
	r.run(s.redo, func(err error) {
		if err != nil {
			r.setNotice("", err)
			return
		}
		r.undoneSteps = r.undoneSteps[:n-1]
		r.doneSteps = append(r.doneSteps, s)
		r.setNotice(s.description, nil)
	})
}

func (r *undoHistory) run(do func(done func(error)), then func(error)) {
	r.requestPending = true
	do(r.host.Lifecycle.Callback(func(err error) {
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

// model returns the data that buildFooter depends on; state does the same for buttons.
func (r *undoHistory) model() any { return []any{r.notice, device.ErrorCode(r.lastErr), r.state()} }

func (r *undoHistory) state() any { return []any{len(r.doneSteps) > 0, len(r.undoneSteps) > 0} }

// buildFooter builds the footer of a room page, or returns nil if there is nothing to show.
func (r *undoHistory) buildFooter() fyne.CanvasObject {
	if b := r.banners(); len(b) > 0 {
		return widget.Inset(16, 8, widget.MaxWidth(680, widget.Column(8, b...)))
	}
	return nil
}

// buttons returns the undo and redo buttons that currently apply.
func (r *undoHistory) buttons() (out []fyne.CanvasObject) {
	if len(r.doneSteps) > 0 {
		out = append(out, widget.NewIconButton(icons.Undo2, i18n.T("common.undo"), r.undo))
	}
	if len(r.undoneSteps) > 0 {
		out = append(out, widget.NewIconButton(icons.Redo2, i18n.T("common.redo"), r.redo))
	}
	return out
}

// banners returns the last refusal and the last step's notice with its undo or redo action.
func (r *undoHistory) banners() (out []fyne.CanvasObject) {
	if r.lastErr != nil {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(r.lastErr), "", nil))
	}
	if r.notice == "" {
		return out
	}
	action, do := "", func() {}
	if n := len(r.doneSteps); n > 0 && r.notice == r.doneSteps[n-1].description {
		action, do = i18n.T("common.undo"), r.undo
	} else if n := len(r.undoneSteps); n > 0 && r.notice == i18n.T("desk.undone", r.undoneSteps[n-1].description) {
		action, do = i18n.T("common.redo"), r.redo
	}
	return append(out, widget.NewBanner(widget.BannerNotice, r.notice, action, do))
}

// pushModel is like pane.Host.Push, but adds the footer of the room's undo history.
func (rp *Pages) pushModel(model func() (any, bool), build func() fyne.CanvasObject) {
	part := pane.NewFillComponent()
	rp.pushPage(part.Object(), func() bool {
		m, exists := model()
		if exists {
			part.Show(m, build)
		}
		return exists
	})
}

// pushPage shows a page that refreshes itself, with the footer of the room's undo history.
func (rp *Pages) pushPage(page fyne.CanvasObject, refresh func() bool) {
	footer := pane.NewComponent()
	whole := widget.Frame(nil, page, footer.Object())
	all := func() bool {
		exists := refresh()
		if footer.Show(rp.history.model(), rp.history.buildFooter) {
			whole.Refresh()
		}
		return exists
	}
	if all() {
		rp.host.Stack.Push(pane.Page{Object: whole, Refresh: all, Undo: rp.history.undo, Redo: rp.history.redo})
	}
}

// formEdit tracks the changes made to the room in an autosaving form. It is the asynchronous counterpart of
// FormEdit.
type formEdit[F comparable] struct {
	pages    *Pages
	current  func() (F, bool)
	set      func(want F, done func(error))
	merge    func(now, from, to F, ifUnchanged bool) F
	describe func() string

	base   F
	change *form.Change[F]
	step   *undoStep
}

// send sends the changes and reports whether there were any. done is called on the main goroutine.
func (e *formEdit[F]) send(edited F, done func(error)) bool {
	now, ok := e.current()
	want := e.merge(now, e.base, edited, false)
	if !ok || want == now {
		e.base = edited
		return false
	}
	base := e.base
	e.set(want, e.pages.host.Lifecycle.Callback(func(err error) {
		if err == nil {
			e.recordStep(now, want, base, edited)
		}
		done(err)
	}))
	return true
}

// recordStep adds a saved change to this form's undo step, or starts a new step.
func (e *formEdit[F]) recordStep(now, want, base, edited F) {
	e.base = edited
	if e.pages.history.isLast(e.step) {
		e.change.Extend(now, base, edited, e.merge)
		return
	}
	c := &form.Change[F]{Before: now, After: want}
	e.change = c
	e.step = e.pages.history.record(&undoStep{description: e.describe(), undo: func(done func(error)) { e.apply(c.After, c.Before, done) }, redo: func(done func(error)) { e.apply(c.Before, c.After, done) }})
}

func (e *formEdit[F]) apply(from, to F, done func(error)) {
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
