package readerscreen

import (
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// inkHistory undoes and redoes annotations.
type inkHistory struct {
	*readerCore
	inkService *annotations.Service
	ink        *inkLayer
	navigator  *areaNavigator
}

func (h *inkHistory) undo() {
	from := h.position.current().Position
	if at := h.showChange(h.inkService.UndoInk(h.meetingID, from)); at != from {
		h.shell.ShowSuccessWithAction(i18n.T("ink.undone_on", at.Place.Page), i18n.T("ink.redo"), h.redo)
	}
}

func (h *inkHistory) redo() {
	h.showChange(h.inkService.RedoInk(h.meetingID, h.position.current().Position))
}

// showChange returns the page of a change, and shows it there. A presenter stays on the room's page.
func (h *inkHistory) showChange(change annotations.InkChange, err error) agenda.Position {
	v := h.position.current()
	at := v.Position
	if all := slices.Concat(change.Removed, change.Added); len(all) > 0 {
		at.Place.Version = all[0].Version
		at.Place.Page = all[0].Page
		if at == v.Position || !v.CanTurnPageForAll {
			h.navigator.ShowArea(at, all[0].Bounds())
		}
		h.ink.ShowChange(change)
	}

	h.shell.ShowCommandResult(err)
	return at
}

// menuItems returns the entries for what a toolbar with layout l lacks.
func (h *inkHistory) menuItems(l toolbarLayout) (items []widget.MenuItem) {
	if h.ink.current().CanUndo && !l.hasUndo {
		items = append(items, widget.MenuItem{Icon: icons.Undo2, Label: i18n.T("ink.undo"), Run: h.undo})
	}
	if h.ink.current().CanRedo {
		items = append(items, widget.MenuItem{Icon: icons.Redo2, Label: i18n.T("ink.redo"), Run: h.redo})
	}
	return items
}
