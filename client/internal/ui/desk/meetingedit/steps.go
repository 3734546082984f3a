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

// NoticesModel returns everything that Notices depends on.
func (m *Session) NoticesModel() any {
	v := m.View
	return []any{v.CanEdit, m.RefusalCode, m.Notice, m.isSendRefused, m.History.noticeText(), m.History.CanUndo(), m.History.CanRedo()}
}

// Notices returns the banners for the bottom of a page: the last refusal, the notice, and the last step with its undo button.
func (m *Session) Notices() []fyne.CanvasObject {
	var banners []fyne.CanvasObject
	if m.RefusalCode != "" {
		banners = append(banners, widget.NewBanner(
			widget.BannerError,
			i18n.Refusal(m.RefusalCode),
			i18n.T("common.close"),
			func() { m.ShowCommandResult(nil) },
		))
	}

	if m.Notice != "" {
		banners = append(banners, widget.NewBanner(widget.BannerNotice, m.Notice, i18n.T("common.close"), func() { m.SetNotice("") }))
	}

	if m.isSendRefused {
		banners = append(banners, widget.NewBanner(widget.BannerNotice, i18n.T("desk.send_not_ready"), i18n.T("common.close"), func() {
			m.isSendRefused = false
			m.Host.Refresh()
		}))
	}

	if b := m.UndoBanner(); b != nil {
		banners = append(banners, b)
	}

	return banners
}
