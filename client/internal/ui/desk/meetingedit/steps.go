package meetingedit

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// Do runs a step's Redo function and, if that succeeds, records the step.
func (m *Session) Do(s UndoStep) error {
	err := s.Redo()
	if err == nil {
		m.RecordUndoStep(s)
	}
	return err
}

// DoEach calls do for each element until the first error, and merges the undo steps that the calls record into one.
// descriptionKey is the translation key of that step's description; it has plural forms and takes the number of steps.
// The view is reloaded between the steps, also when they are undone or redone.
func DoEach[T any](m *Session, elements []T, descriptionKey string, do func(T) error) (err error) {
	var steps []*UndoStep
	m.History.batch = &steps
	for _, e := range elements {
		if err = do(e); err != nil {
			break
		}
	}

	m.History.batch = nil
	if len(steps) == 0 {
		return err
	}

	var undo, redo []func() error
	for _, s := range steps {
		undo = append(undo, s.Undo)
		redo = append(redo, s.Redo)
	}

	slices.Reverse(undo)
	merged := UndoStep{Description: i18n.N(descriptionKey, len(steps)), Redo: m.inSequence(redo)}
	if !slices.ContainsFunc(undo, func(f func() error) bool { return f == nil }) {
		merged.Undo = m.inSequence(undo)
	}
	if len(steps) == 1 && steps[0].Description != "" {
		merged.Description = steps[0].Description
	}

	m.RecordUndoStep(merged)
	return err
}

// inSequence returns a function that runs the commands until the first error.
func (m *Session) inSequence(commands []func() error) func() error {
	return func() error {
		for _, run := range commands {
			m.Reload()
			if err := run(); err != nil {
				return err
			}
		}
		return nil
	}
}

// Notices is what the bottom of a page shows: the last refusal, the notice, and the last step with its undo button.
type Notices struct {
	refusalCode, message string
	isSendRefused        bool
	step                 stepNotice
}

// Notices returns the current notices.
func (m *Session) Notices() Notices {
	return Notices{refusalCode: m.RefusalCode, message: m.Notice, isSendRefused: m.isSendRefused, step: m.lastStepNotice()}
}

// BuildNotices returns a banner for each notice.
func (m *Session) BuildNotices(n Notices) []fyne.CanvasObject {
	var banners []fyne.CanvasObject
	if n.refusalCode != "" {
		banners = append(banners, widget.NewBanner(
			widget.BannerError,
			i18n.Refusal(n.refusalCode),
			i18n.T("common.close"),
			func() { m.ShowCommandResult(nil) },
		))
	}

	if n.message != "" {
		banners = append(banners, widget.NewBanner(widget.BannerNotice, n.message, i18n.T("common.close"), func() { m.SetNotice("") }))
	}

	if n.isSendRefused {
		banners = append(banners, widget.NewBanner(widget.BannerNotice, i18n.T("desk.send_not_ready"), i18n.T("common.close"), func() {
			m.isSendRefused = false
			m.Host.Refresh()
		}))
	}

	if n.step.text != "" {
		banners = append(banners, m.buildStepBanner(n.step))
	}

	return banners
}
