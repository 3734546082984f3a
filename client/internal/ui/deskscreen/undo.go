package deskscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// undoStep is a change to a meeting that can be undone and redone. Both functions return the refusal code.
type undoStep struct {
	// description is shown to the user, for example "Đã xóa nội dung 3".
	description string
	undo, redo  func() string // undo is nil for an irreversible step, which also blocks undoing earlier steps
}

// maxUndoSteps limits the length of the undo history.
const maxUndoSteps = 200

// noticeDuration is how long the notice about the last step and its undo button stay visible.
const noticeDuration = 10 * time.Second

// undoHistory holds the steps of one desk, oldest first.
type undoHistory struct {
	done, undone []*undoStep
	// notice is the text in the desk's footer. noticeSeq stops an old timer from clearing a newer notice.
	notice    string
	noticeSeq int
}

// recordStep adds a step to the history and shows its description.
func (d *desk) recordStep(s undoStep) *undoStep {
	h := &d.history
	h.done = append(h.done, &s)
	h.done = h.done[max(0, len(h.done)-maxUndoSteps):]
	h.undone = nil
	d.showUndoNotice(s.description)
	return &s
}

// showUndoNotice shows a message in the desk's footer for noticeDuration.
func (d *desk) showUndoNotice(what string) {
	h := &d.history
	h.notice = what
	h.noticeSeq++
	now := h.noticeSeq
	time.AfterFunc(noticeDuration, func() {
		d.screen.lifecycle.Post(func() {
			if h.noticeSeq == now {
				h.notice = ""
				d.screen.Refresh()
			}
		})
	})
}

// canUndo reports whether the history has a step, even an irreversible one.
func (h *undoHistory) canUndo() bool { return len(h.done) > 0 }

func (h *undoHistory) canRedo() bool { return len(h.undone) > 0 }

// undoLast reverts the last step, or shows a notice if it is irreversible. A step whose undo is refused is dropped.
func (d *desk) undoLast() {
	h := &d.history
	n := len(h.done)
	if n == 0 || !d.view.CanEdit {
		return
	}
	s := h.done[n-1]
	if s.undo == nil {
		d.showUndoNotice(i18n.T("desk.undo_not", s.description))
		d.screen.Refresh()
		return
	}
	h.done = h.done[:n-1]
	code := s.undo()
	if code == "" {
		h.undone = append(h.undone, s)
		d.showUndoNotice(i18n.T("desk.undone", s.description))
	} else {
		d.showUndoNotice(i18n.T("desk.undo_not", s.description))
	}
	d.showResult(code)
}

// redoLast repeats the last undone step.
func (d *desk) redoLast() {
	h := &d.history
	n := len(h.undone)
	if n == 0 || !d.view.CanEdit {
		return
	}
	s := h.undone[n-1]
	h.undone = h.undone[:n-1]
	code := s.redo()
	if code == "" {
		h.done = append(h.done, s)
		d.showUndoNotice(s.description)
	}
	d.showResult(code)
}

// undoBanner returns the notice about the last step with its undo or redo action, or nil.
func (d *desk) undoBanner() fyne.CanvasObject {
	h := &d.history
	if h.notice == "" || !d.view.CanEdit {
		return nil
	}
	action, do := "", func() {}
	if n := len(h.done); n > 0 && h.notice == h.done[n-1].description && h.done[n-1].undo != nil {
		action, do = i18n.T("common.undo"), d.undoLast
	} else if n := len(h.undone); n > 0 && h.notice == i18n.T("desk.undone", h.undone[n-1].description) {
		action, do = i18n.T("common.redo"), d.redoLast
	}
	return widget.NewBanner(widget.BannerNotice, h.notice, action, do)
}

// runUntilRefused runs commands in order and returns the first refusal code, skipping the rest.
func runUntilRefused(commands ...func() string) string {
	for _, w := range commands {
		if code := w(); code != "" {
			return code
		}
	}
	return ""
}

// isLast reports whether s is the next step to undo.
func (h *undoHistory) isLast(s *undoStep) bool {
	return s != nil && len(h.done) > 0 && h.done[len(h.done)-1] == s
}

// setItem sends commands for the parts of an item that differ between now and want.
func (d *desk) setItem(id meeting.ItemID, now, want admin.ItemForm) string {
	a := d.screen.actions
	brief, audience := now, now
	brief.Title, brief.Unit, brief.Reporter, brief.Kind, brief.Minutes = want.Title, want.Unit, want.Reporter, want.Kind, want.Minutes
	audience.Restricted, audience.Audience, audience.Wider = want.Restricted, want.Audience, want.Wider
	same := sameItem(now, audience)
	return runUntilRefused(func() string {
		if sameItem(now, brief) {
			return ""
		}
		return a.SetItem(d.id, id, brief)
	}, func() string {
		if same {
			return ""
		}
		return a.SetAudience(d.id, id, want.Restricted, want.Audience, want.Wider)
	})
}
