package readerscreen

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// statusIndicators builds the chips and buttons that point out the state of the reader.
type statusIndicators struct {
	*readerCore
	ink         *inkLayer
	reflow      *reflowView
	palette     *toolPalette
	textActions *textActions
	signatures  *signatureInfo
	actions     *pageActions
	toolbar     *toolbar
}

// forTopBar returns the top bar's indicators. Following is the usual state, and has none.
func (s *statusIndicators) forTopBar() (out []fyne.CanvasObject) {
	v := s.position.current()
	if v.HasFollowerCounts && v.Followers.Following+v.Followers.NotFollowing > 0 {
		out = append(out, widget.NewChip(
			i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing),
			widget.ChipNeutral,
		))
	}

	if v.CanTurnPageForAll {
		out = append(out, s.presentingChip().WithIcon(icons.Presentation))
	}
	if v.CanWithdrawPresenterRequest {
		out = append(out, display.PresenterRequestChip(v.IsPresenterRequestUnsent))
	}
	if o := cmp.Or(s.pageIndicator(), s.reflow.topBarButton()); o != nil {
		out = append(out, o)
	}

	return out
}

// forCorner returns what no top bar shows, the state of the connection, which would move the buttons of a bar, and
// the bookmark. Buttons come first, so that a lost connection does not move them.
func (s *statusIndicators) forCorner() (out []fyne.CanvasObject) {
	hasRoom := !s.window.isTiny() && !s.reflow.isEnabled()
	isShared := s.ink.current().Target.IsShared

	inConsole := hasRoom && s.console.isOpen() && s.textActions.isPageAlone()
	isEmbeddedWithRoom := hasRoom && s.window.isEmbedded()
	if (inConsole || isEmbeddedWithRoom) && s.pageIndicator() != nil {
		out = append(out, s.pageIndicator())
	}

	consoleNeedsLayerChip := inConsole && (isShared || s.palette.isToolActive())
	toolbarLacksLayerChip := isShared && !s.console.isOpen() && !s.toolbar.currentLayout().hasLayerChip
	if consoleNeedsLayerChip || toolbarLacksLayerChip {
		out = append(out, s.ink.layerChip())
	}
	if inConsole && s.position.current().Presenting.PageTurnUnsent {
		out = append(out, s.presentingChip())
	}
	if chip := display.ConnectionChip(s.position.current().Status); chip != nil && !s.window.isEmbedded() {
		out = append(out, chip)
	}

	if s.position.current().Bookmarked && !s.reflow.isEnabled() {
		out = append(out, widget.NewChip(i18n.T("reader.bookmarked"), widget.ChipAccent).WithIcon(icons.Bookmark))
	}

	return out
}

// pageIndicator returns the most important thing to say about the page, or nil. It is a button unless the window would
// then have more than 15 controls.
func (s *statusIndicators) pageIndicator() fyne.CanvasObject {
	items := s.actions.list()
	isFull := s.toolbar.currentLayout().hasSearch
	if s.signatures.isShown() {
		items = append(items, widget.MenuItem{
			Icon:  s.signatures.icon(),
			Label: i18n.T("signed.title"),
			Run:   func() { s.panels.toggle(signaturesPanel) },
		})
	}

	if s.ink.FingerWrites() && !isFull {
		items = []widget.MenuItem{{Icon: icons.Check, Label: i18n.T("ink.read"), Run: s.ink.stopFingerWriting}}
	}

	takesContentsPlace := s.actions.needsPlaceInToolbar() && !s.toolbar.hasLayerSwitch(s.toolbar.currentLayout())
	switch {
	case len(items) == 0 || s.panels.coversPage():
		return nil
	case isFull && s.window.isPaired(), isFull && s.actions.hasFloorAndNotice() && !takesContentsPlace:
		return widget.NewChip(items[0].Label, widget.ChipNeutral).WithIcon(items[0].Icon)
	}

	return widget.NewIconButton(items[0].Icon, items[0].Label, items[0].Run).WithLabelBeside()
}

// presentingChip returns the status chip for a user who is presenting. If the user's latest page turn has not been sent
// to the server yet, the chip says that instead.
func (s *statusIndicators) presentingChip() *widget.Chip {
	if s.position.current().Presenting.PageTurnUnsent {
		return widget.NewChip(i18n.T("presenter.unsent_short"), widget.ChipOffline)
	}
	return widget.NewChip(i18n.T("state.presenting"), widget.ChipSharedAnnotation)
}
