package libraryscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// copyPage lets the user choose the folder to which a file is copied or moved.
type copyPage struct {
	pane.PanelView
	shell.Env
	source  library.Source
	isMove  bool
	shelves [2]library.Shelf
	scroll  *widget.Scroll
}

var _ = shell.Handle(openCopy)

// openCopy lets the user copy a file, such as issued minutes, to a folder that they may edit.
func openCopy(env shell.Env, r route.LibraryCopy) {
	env.Library.Open()
	env.Shell.Push(&copyPage{Env: env, source: r.Source, scroll: pane.NewScroll()})
}

func (v *copyPage) Model() any {
	v.shelves = loadShelves(v.Env)
	return v.shelves
}

func (v *copyPage) Title() string { return i18n.T("library.choose_folder") }

func (v *copyPage) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.isMove {
		objects = append(objects, widget.NewBanner(widget.BannerInfo, i18n.T("library.move_help"), "", nil))
	}

	for _, s := range v.shelves {
		if !s.CanEdit || (v.isMove && s.ID != v.source.MeetingID) {
			continue
		}

		objects = append(objects, widget.NewText(display.ShelfTitle(s.IsPrivate), widget.StyleHeading))
		for _, f := range s.Folders {
			if v.isMove && f.ID == v.source.Item {
				continue
			}
			data := widget.CardData{Badge: widget.Badge{Icon: icons.FolderOpen}, Title: s.Path(f), Compact: true}
			if f.Audience.Restricted {
				data.Chips = append(data.Chips, audienceChip(f.Audience))
			}
			objects = append(objects, widget.NewCard(data, func() { v.copyTo(library.Place{MeetingID: s.ID, Item: f.ID}) }))
		}

		objects = append(objects, widget.NewWrappingRow(theme.Gap, newFolderButton(v.Env, s)))
	}

	if len(objects) == 0 {
		objects = append(objects, emptyShelfState(v.shelves[1]))
	}

	return layout(v.Env, v.Title(), v.shelves[0].Status, v.scroll, objects...)
}

func (v *copyPage) copyTo(to library.Place) {
	display.ConfirmExposure(v.Library.Exposure(v.source, to), v.Shell.Confirm, func() {
		var err error
		messageKey := "library.copied"
		if v.isMove {
			err = v.Device.Submit(v.source.MeetingID, meeting.MoveDocument{Item: v.source.Item, Document: v.source.Document, To: to.Item})
			messageKey = "library.moved"
		} else {
			_, err = v.Library.Copy(v.source, to)
		}

		if err != nil {
			v.Shell.ShowCommandResult(err)
			return
		}

		v.Shell.Pop()
		v.Shell.ShowSent(v.shelves[0].Status, messageKey)
	})
}
