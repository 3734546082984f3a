package readerscreen

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
)

// sharedLayerActions builds the panel with the actions for the shared layer.
type sharedLayerActions struct {
	*readerCore
	inkService *annotations.Service
	ink        *inkLayer
}

// panelContent returns the actions for the shared layer.
func (s *sharedLayerActions) panelContent() []fyne.CanvasObject {
	out := []fyne.CanvasObject{s.layerSelector()}
	copyInk := func(toShared bool) error {
		return s.inkService.CopyInk(s.meetingID, toShared, s.ink.PaperOf(annotations.StrokeDestination{IsShared: true}))
	}
	id := s.meetingID
	v := s.ink.current()

	add := func(enabled bool, key string, icon icons.Name, do func() error) {
		if enabled {
			out = append(out, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
				s.panels.dismiss()
				s.shell.ShowCommandResult(do())
				s.shell.Redraw()
			}).WithIcon(icon))
		}
	}

	add(v.CanWriteSharedLayer && v.PrivateStrokeCount() > 0, "ink.copy_to_shared", icons.Copy, func() error { return copyInk(true) })
	add(v.SharedStrokeCount() > 0, "ink.copy_to_private", icons.Copy, func() error { return copyInk(false) })
	add(v.CanOpenToAll && !v.OpenToAll, "ink.open_common", icons.Users, func() error { return s.inkService.SetInkOpenToAll(id, true) })
	add(v.CanOpenToAll && v.OpenToAll, "ink.close_common", icons.Users, func() error { return s.inkService.SetInkOpenToAll(id, false) })
	add(v.CanLock && !v.Locked, "ink.lock", icons.Lock, func() error { return s.inkService.LockInk(id, true) })
	add(v.CanLock && v.Locked, "ink.unlock", icons.Lock, func() error { return s.inkService.LockInk(id, false) })
	add(v.CanHide && !v.Hidden, "ink.hide", icons.EyeOff, func() error { return s.inkService.HideInk(id, true) })
	add(v.CanHide && v.Hidden, "ink.show", icons.Eye, func() error { return s.inkService.HideInk(id, false) })

	if v.CanClear {
		out = append(out, widget.NewButton(i18n.T("ink.clear"), widget.ButtonTinted, s.confirmClearAnnotations).WithIcon(icons.Trash2))
	}

	return append(out, s.buildLayerInfoRows()...)
}

// layerSelector returns the choice of the layer, or the reason why there is none.
func (s *sharedLayerActions) layerSelector() fyne.CanvasObject {
	if !s.ink.current().CanWriteSharedLayer {
		key := cmp.Or(s.ink.current().SharingDeniedTranslationKey, "ink.private_note")
		return widget.NewText(i18n.T(key), widget.StyleSecondary)
	}

	chosen := 0
	if s.ink.current().Target.IsShared {
		chosen = 1
	}

	return input.NewChoice([]string{i18n.T("ink.private_note"), i18n.T("reader.shared_note")}, chosen, func(i int) {
		s.panels.dismiss()
		s.ink.selectSharedLayer(i == 1)
	})
}

func (s *sharedLayerActions) confirmClearAnnotations() {
	s.shell.Confirm(widget.Confirmation{
		Title:       i18n.T("ink.clear_ask"),
		HelpText:    i18n.T("ink.clear_help"),
		YesLabel:    i18n.T("ink.clear"),
		Destructive: true,
	},
		func() {
			s.panels.dismiss()
			s.shell.ShowCommandResult(s.inkService.ClearInk(s.meetingID))
			s.shell.Redraw()
		})
}

// buildLayerInfoRows lists the authors of the annotations, and the version they were made on.
func (s *sharedLayerActions) buildLayerInfoRows() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if len(s.ink.current().Authors) > 0 {
		out = append(out, widget.NewText(i18n.T("ink.writers"), widget.StyleStrong))
		for _, w := range s.ink.current().Authors {
			out = append(out, widget.NewText(i18n.T("ink.writer", w.Name, w.StrokeCount), widget.StyleBody))
		}
	}

	if version := s.ink.current().OldestSourceVersion; version > 0 {
		out = append(out, widget.NewText(i18n.T("ink.old_version", version), widget.StyleSecondary))
	}

	return out
}
