package readerscreen

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
)

// pageActions lists the actions for what is unusual about the current page.
type pageActions struct {
	*readerCore
	ink       *inkLayer
	navigator *areaNavigator
	paper     *writingSpace
	follower  *viewportFollower
	floor     *floorControls
	text      *textLayer
	comments  *fileComments
	changes   *changePanel
	versions  *documentVersions
	tracker   *meetingChangeTracker
	notices   *documentNotices
}

// list returns what is unusual about the current page, most important first. The menu has all of them.
func (a *pageActions) list() (items []widget.MenuItem) {
	v := a.position.current()
	if v.HasNewerVersion && a.tracker.hidesVersionBanner() && !a.position.isIndependent() {
		items = append(items, widget.MenuItem{Icon: icons.FileDiff, Label: i18n.T("reader.open_new"), Run: a.versions.openChanges})
	}

	if at := a.ink.positionOfOldVersionNotes(); !at.IsZero() {
		items = append(items, widget.MenuItem{
			Icon:  icons.NotebookPen,
			Label: i18n.T("ink.left_on", at.Place.Version),
			Run:   func() { a.showOldVersion(at) },
		})
	}

	if a.paper.hasHiddenNotes() {
		items = append(items, widget.MenuItem{
			Icon:  icons.PanelRight,
			Label: i18n.T("ink.in_margin"),
			Run:   func() { a.paper.setMargin(true) },
		})
	}
	if a.follower.offersJump() && v.Viewport != nil && v.IsFollowingPresenter {
		items = append(items, widget.MenuItem{Icon: icons.Eye, Label: i18n.T("reader.presenter_part"), Run: a.follower.jumpToPresenter})
	}
	if a.changes.Count() > 0 && a.panels.current() != changesPanel {
		items = append(items, widget.MenuItem{
			Icon:  icons.FileDiff,
			Label: a.changes.Title(),
			Run:   func() { a.panels.toggle(changesPanel) },
		})
	}
	if a.text.hasComments() {
		items = append(items, a.comments.menuItems()...)
	}

	return items
}

// showOldVersion opens a page with notes that have not followed. For the drafts of a file, the list of notes leads to them.
func (a *pageActions) showOldVersion(at agenda.Position) {
	if a.position.current().IsFile() {
		a.shell.Go(route.Notes{Meeting: a.meetingID})
	} else {
		a.navigator.ShowArea(at, ink.Box{})
	}
}

func (a *pageActions) hasFloorAndNotice() bool {
	return a.floor.offersFloor() && a.notices.build() != nil
}

// needsPlaceInToolbar reports whether a button for the first page action would be the 16th control. The toolbar then omits
// the contents, whose panel the page number also opens.
func (a *pageActions) needsPlaceInToolbar() bool {
	return !a.window.isPaired() && len(a.list()) > 0 && a.hasFloorAndNotice()
}
