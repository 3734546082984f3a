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
	host         *pane.Host
	done, undone []*undoStep
	pending      bool   // an undo or redo is in flight; further ones are ignored
	notice       string // shown in the footer of room pages
	lastErr      error  // of the last failed action
	noticeSeq    int    // stops an old timer from clearing a newer notice
}

// record adds a step to the history and shows its description.
func (r *undoHistory) record(s *undoStep) *undoStep {
	r.done = append(r.done, s)
	r.done = r.done[max(0, len(r.done)-pane.MaxUndoSteps):]
	r.undone = nil
	r.setNotice(s.description, nil)
	return s
}

// isLast reports whether s is the next step to undo.
func (r *undoHistory) isLast(s *undoStep) bool {
	return s != nil && len(r.done) > 0 && r.done[len(r.done)-1] == s
}

func (r *undoHistory) setNotice(message string, failed error) {
	r.notice, r.lastErr = message, failed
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

// undo reverts the last step.
func (r *undoHistory) undo() {
	n := len(r.done)
	if n == 0 || r.pending {
		return
	}
	s := r.done[n-1]
	r.run(s.undo, func(err error) {
		if err != nil {
			r.setNotice(i18n.T("desk.undo_not", s.description), err)
			return
		}
		r.done = r.done[:n-1]
		r.undone = append(r.undone, s)
		r.setNotice(i18n.T("desk.undone", s.description), nil)
	})
}

// redo repeats the last undone step.
func (r *undoHistory) redo() {
	n := len(r.undone)
	if n == 0 || r.pending {
		return
	}
	s := r.undone[n-1]
	r.run(s.redo, func(err error) {
		if err != nil {
			r.setNotice("", err)
			return
		}
		r.undone = r.undone[:n-1]
		r.done = append(r.done, s)
		r.setNotice(s.description, nil)
	})
}

func (r *undoHistory) run(do func(done func(error)), then func(error)) {
	r.pending = true
	do(r.host.Lifecycle.Callback(func(err error) {
		r.pending = false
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

func (r *undoHistory) state() any { return []any{len(r.done) > 0, len(r.undone) > 0} }

// buildFooter builds the footer of a room page, or returns nil if there is nothing to show.
func (r *undoHistory) buildFooter() fyne.CanvasObject {
	if b := r.banners(); len(b) > 0 {
		return widget.Inset(16, 8, widget.MaxWidth(680, widget.Column(8, b...)))
	}
	return nil
}

// buttons returns the undo and redo buttons that currently apply.
func (r *undoHistory) buttons() (out []fyne.CanvasObject) {
	if len(r.done) > 0 {
		out = append(out, widget.NewIconButton(icons.Undo2, i18n.T("common.undo"), r.undo))
	}
	if len(r.undone) > 0 {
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
	if n := len(r.done); n > 0 && r.notice == r.done[n-1].description {
		action, do = i18n.T("common.undo"), r.undo
	} else if n := len(r.undone); n > 0 && r.notice == i18n.T("desk.undone", r.undone[n-1].description) {
		action, do = i18n.T("common.redo"), r.redo
	}
	return append(out, widget.NewBanner(widget.BannerNotice, r.notice, action, do))
}

// pushModel is like push, but adds the footer of the room's undo history.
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
	c := &form.Change[F]{now, want}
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
