package meetingedit

import (
	"cmp"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// UndoStep is a change to a meeting that can be undone and redone. Undo and Redo return the error of their command.
type UndoStep struct {
	// Description is shown to the user, for example "Đã xóa nội dung 3".
	Description string
	Undo, Redo  func() error // Undo is nil for an irreversible step, which also blocks undoing earlier steps
	// Notice, if set, returns the text to show instead of Description, or "" for none. It is for a step that is still
	// running or may yet fail, such as an upload.
	Notice func() string
}

// UndoHistory holds the steps of one meeting, oldest first.
type UndoHistory struct {
	undoStack, redoStack []*UndoStep
	// FooterMessage is the text shown in the editor's footer. A timer clears it. latestMessageNumber numbers the
	// notices, so that the timer of an old notice does not clear a newer one.
	FooterMessage       string
	latestMessageNumber int
	// unsentNotice replaces FooterMessage until the server has answered; see ShowSent.
	unsentNotice string
	tookEffect   func() bool
	// batch collects the recorded steps while DoEach runs, and is nil otherwise.
	batch *[]*UndoStep
}

// RecordUndoStep adds a step to the history and shows its description.
func (m *Session) RecordUndoStep(s UndoStep) *UndoStep {
	h := &m.History
	if h.batch != nil {
		*h.batch = append(*h.batch, &s)
		m.Reload()
		return &s
	}

	h.undoStack = append(h.undoStack, &s)
	h.undoStack = h.undoStack[max(0, len(h.undoStack)-pane.MaxUndoSteps):]
	h.redoStack = nil
	m.ShowUndoNotice(s.Description)

	return &s
}

// ShowUndoNotice shows a message in the editor's footer for NoticeDuration.
func (m *Session) ShowUndoNotice(message string) {
	h := &m.History
	h.FooterMessage = message
	h.unsentNotice = ""
	h.latestMessageNumber++
	m.expireNotice(h.latestMessageNumber, h.stepWithOwnNotice() != nil)
}

// ShowSent is like ShowUndoNotice, for a message that says that a command has reached other people. Until the server has
// answered, the footer says that the command waits. tookEffect reports whether View has the command's effect, which it
// loses if the server refuses.
func (m *Session) ShowSent(message string, tookEffect func() bool) {
	m.ShowUndoNotice(message)
	m.History.unsentNotice = i18n.T("state.sending")
	m.History.tookEffect = tookEffect
	m.Reload()
}

func (m *Session) updateUnsentNotice() {
	h := &m.History
	if h.unsentNotice == "" {
		return
	}

	switch {
	case m.View.Status.ConnState != session.ConnLive:
		h.unsentNotice = i18n.T("state.will_send")
	case m.View.Status.PendingCommands > 0: // the notice stays until the server has answered
	case h.tookEffect():
		m.ShowUndoNotice(h.FooterMessage)
	default:
		m.ShowUndoNotice("") // the shell shows the refusal
	}
}

// expireNotice clears the notice with the given number after NoticeDuration. The notice of a step that is running, or
// was at the start of that period, stays for another period, so that the user sees the outcome.
func (m *Session) expireNotice(number int, wasRunning bool) {
	h := &m.History
	time.AfterFunc(pane.NoticeDuration, func() {
		m.Host.Lifecycle.RunOnMainThread(func() {
			switch text := h.noticeText(); {
			case h.latestMessageNumber != number, h.unsentNotice != "": // replaced by a newer message, or not sent yet
			case wasRunning:
				m.expireNotice(number, text != "" && text != h.FooterMessage)
			default:
				h.FooterMessage = ""
				m.Host.Refresh()
			}
		})
	})
}

// CanUndo reports whether the undo history has any step. It returns true even if the last step cannot be reverted.
func (h *UndoHistory) CanUndo() bool { return len(h.undoStack) > 0 }

// CanRedo reports whether a step has been undone and can be repeated.
func (h *UndoHistory) CanRedo() bool { return len(h.redoStack) > 0 }

// Undo reverts the last step. If that step cannot be reverted, Undo shows a notice instead. If the command that reverts
// the step is refused, the step is removed from the history.
func (m *Session) Undo() {
	h := &m.History
	n := len(h.undoStack)
	if n == 0 || !m.View.CanEdit {
		return
	}

	s := h.undoStack[n-1]
	if s.Undo == nil {
		m.ShowUndoNotice(i18n.T("desk.undo_not", s.Description))
		m.Host.Refresh()
		return
	}

	h.undoStack = h.undoStack[:n-1]
	err := s.Undo()
	if err == nil {
		h.redoStack = append(h.redoStack, s)
		m.ShowUndoNotice(i18n.T("desk.undone", s.Description))
	} else {
		m.ShowUndoNotice(i18n.T("desk.undo_not", s.Description))
	}

	m.ShowCommandResult(err)
}

// Redo repeats the last undone step.
func (m *Session) Redo() {
	h := &m.History
	n := len(h.redoStack)
	if n == 0 || !m.View.CanEdit {
		return
	}

	s := h.redoStack[n-1]
	h.redoStack = h.redoStack[:n-1]

	err := s.Redo()
	if err == nil {
		h.undoStack = append(h.undoStack, s)
		m.ShowUndoNotice(s.Description)
	}

	m.ShowCommandResult(err)
}

// stepNotice describes the last step. Its text is "" if there is nothing to say.
type stepNotice struct {
	text                   string
	isRunning              bool
	offersUndo, offersRedo bool
}

func (m *Session) lastStepNotice() stepNotice {
	h := &m.History
	text := h.noticeText()
	if text == "" || !m.View.CanEdit {
		return stepNotice{}
	}

	out := stepNotice{text: text, isRunning: text != h.FooterMessage}
	if n := len(h.undoStack); n > 0 && h.FooterMessage == h.undoStack[n-1].Description && h.undoStack[n-1].Undo != nil {
		out.offersUndo = true
	} else if n := len(h.redoStack); n > 0 && h.FooterMessage == i18n.T("desk.undone", h.redoStack[n-1].Description) {
		out.offersRedo = true
	}

	return out
}

func (m *Session) buildStepBanner(step stepNotice) fyne.CanvasObject {
	kind := widget.BannerSuccess
	if step.isRunning {
		kind = widget.BannerNotice
	}

	switch {
	case step.offersUndo:
		return widget.NewBanner(kind, step.text, i18n.T("common.undo"), m.Undo)
	case step.offersRedo:
		return widget.NewBanner(kind, step.text, i18n.T("common.redo"), m.Redo)
	}

	return widget.NewBanner(kind, step.text, "", func() {})
}

// noticeText returns the text that the footer shows now.
func (h *UndoHistory) noticeText() string {
	if s := h.stepWithOwnNotice(); s != nil {
		return s.Notice()
	}
	return cmp.Or(h.unsentNotice, h.FooterMessage)
}

// stepWithOwnNotice returns the step that the footer describes if that step has a Notice function, or else nil.
func (h *UndoHistory) stepWithOwnNotice() *UndoStep {
	if n := len(h.undoStack); n > 0 && h.undoStack[n-1].Notice != nil && h.FooterMessage == h.undoStack[n-1].Description {
		return h.undoStack[n-1]
	}
	return nil
}

// isNextToUndo reports whether s is the next step to undo.
func (h *UndoHistory) isNextToUndo(s *UndoStep) bool {
	return s != nil && len(h.undoStack) > 0 && h.undoStack[len(h.undoStack)-1] == s
}
