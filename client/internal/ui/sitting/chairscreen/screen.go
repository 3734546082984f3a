// Package chairscreen implements the chair's console: the header, side panel and footer around the reader's page, and
// the pages that they open. A secretary who acts for the chair gets the same console.
package chairscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/scriptview"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/meeting"
)

// Screen is the console for one meeting. It surrounds the reader's page, in place of its bars. Use it only on the main goroutine.
type Screen struct {
	shell.Env
	meetingID string
	pageStack *pane.Stack // the window's

	view           chair.ConsoleView
	announcements  []requests.Announcement
	undoOfferedIn  meeting.ItemID // so that the offer does not return after a vote
	voteToAnnounce meeting.VoteID // see announceIfCounted
	// refreshClosingDialog keeps the question before the end of a vote up to date. It may be nil.
	refreshClosingDialog func()

	floor       *floorSection
	votes       *voteview.ChairPanel
	scriptPanel *scriptview.Panel

	header, placeholder *pane.Component
	timeChip            *widget.Chip
	panel               *panel
	footer              *footer
	sheet               *widget.Dialog // the last one shown, or nil
}

// New creates the console for a meeting. The device must already be subscribed to that meeting.
func New(env shell.Env, meetingID string) *Screen {
	s := &Screen{
		Env:         env,
		meetingID:   meetingID,
		pageStack:   env.Shell.Host.Stack,
		floor:       newFloorSection(env, meetingID),
		votes:       voteview.NewChairPanel(env, meetingID),
		scriptPanel: scriptview.NewPanel(env),
		header:      pane.NewComponent(),
		placeholder: pane.NewComponent(),
		timeChip:    widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock),
	}

	s.panel = newPanel(s)
	s.footer = newFooter(s)

	return s
}

func (s *Screen) submit(cmd meeting.Command) error { return s.Device.Submit(s.meetingID, cmd) }

type placeholderModel struct {
	icon        icons.Name
	title, help string
}

// Refresh rebuilds the parts that have changed, without touching the page. It returns false if the user may no longer use the console.
func (s *Screen) Refresh() bool {
	before := s.view
	s.view = s.Chair.ConsoleView(s.meetingID)
	s.announcements = s.Requests.Announcements(s.meetingID)
	s.announceIfCounted()
	s.floor.Refresh()
	s.votes.Refresh()

	if s.refreshClosingDialog != nil {
		s.refreshClosingDialog()
	}
	if before.CurrentItem != s.view.CurrentItem || before.Stage != s.view.Stage {
		s.panel.scroll.Reset()
	}

	s.refreshHeader()
	s.footer.refresh()
	s.panel.refresh()
	var m placeholderModel
	m.icon, m.title, m.help = s.placeholderContent()
	s.placeholder.RebuildIfChanged(m, func() fyne.CanvasObject {
		return widget.EmptyState(m.icon, m.title, m.help, s.officialTabButton())
	})

	if s.view.Status.ConnState == session.ConnLive || s.Shell.IsBallotOpen() { // the ballot has its own notice
		s.Shell.HideToastWithText(i18n.T("chair.offline"))
	}

	s.showMessages(before)
	return !s.view.Exists || s.view.IsChair
}

// officialTabButton returns the next step after the close of the meeting, or nil.
func (s *Screen) officialTabButton() *widget.Button {
	if s.view.Phase != meeting.Closed || s.view.CancellationReason != "" {
		return nil
	}
	open := func() { s.Shell.Go(route.OfficialDocuments{Meeting: s.meetingID}) }
	return widget.NewButton(i18n.T("official.title"), widget.ButtonFilled, open)
}

// Frame returns the whole screen around the page area.
func (s *Screen) Frame(page fyne.CanvasObject) fyne.CanvasObject {
	bottom := s.footer.content.Object()
	if s.hasSidePanel() {
		page = pane.WithSidebar(page, s.panel.scroll, panelWidth())
	} else {
		bottom = widget.Column(0, s.panel.summary.Object(), bottom)
	}
	bar := widget.NewBar(widget.Column(0, widget.Divider(), bottom))
	return widget.NewTopMiddleBottomLayout(s.header.Object(), page, bar)
}

// Placeholder returns what the page area shows while there is no page.
func (s *Screen) Placeholder() fyne.CanvasObject { return s.placeholder.Object() }

// Close ignores later replies of the server.
func (s *Screen) Close() {
	s.votes.Close()
	if !s.Shell.IsClosed() {
		s.hideSheet()
	}
}

func (s *Screen) windowSize() fyne.Size { return s.Shell.Window.Canvas().Size() }

func (s *Screen) hasSidePanel() bool {
	size := s.windowSize()
	return size.Width >= theme.Scaled(pane.MinWidthForSidebar) && size.Width > size.Height
}

func (s *Screen) showSheet(content fyne.CanvasObject) {
	closeButton := widget.NewButton(i18n.T("common.close"), widget.ButtonPlain, s.hideSheet)
	s.sheet = widget.NewSheet(widget.Column(8, content, closeButton))
	s.sheet.ShowOn(s.Shell.Window.Canvas())
}

func (s *Screen) hideSheet() {
	if s.sheet != nil {
		s.sheet.Hide()
		s.sheet = nil
	}
}

// closingSheet returns the handler of a control that may be in a sheet.
func (s *Screen) closingSheet(action func()) func() {
	return func() {
		s.hideSheet()
		action()
		s.Shell.Refresh()
	}
}

// showMessages shows a toast for a change since the previous view.
func (s *Screen) showMessages(before chair.ConsoleView) {
	if s.view.CurrentItem != before.CurrentItem {
		s.undoOfferedIn = ""
	}

	switch v := s.view; {
	case v.SecretaryActingWithoutConsent.ID != "" && before.SecretaryActingWithoutConsent.ID == "":
		s.Shell.ShowToast(i18n.T("chair.covered_by", v.SecretaryActingWithoutConsent.Name))
	case !before.Exists: // the first view is not a change
	case v.ItemToReturnTo.ID != "" && v.ItemToReturnTo != before.ItemToReturnTo && s.undoOfferedIn == "":
		s.undoOfferedIn = v.CurrentItem
		s.Shell.ShowSuccessWithAction(i18n.T("chair.left_item", v.ItemToReturnTo.Number), i18n.T("chair.undo"), s.returnToItem)
	case v.CanUndoSittingOpening && !before.CanUndoSittingOpening:
		s.Shell.ShowSuccessWithAction(i18n.T("chair.opened"), i18n.T("chair.undo"), s.undoOpening)
	case v.Status.ConnState == session.ConnOffline && before.Status.ConnState != session.ConnOffline && !s.Shell.IsBallotOpen():
		s.Shell.ShowToast(i18n.T("chair.offline"))
	case before.CanUndoSittingOpening && !v.CanUndoSittingOpening, before.ItemToReturnTo.ID != "" && v.ItemToReturnTo.ID == "":
		s.Shell.HideToastWithAction() // it offers an undo that is no longer possible
	}
}

func (s *Screen) returnToItem() {
	s.confirmLeavingItem(i18n.T("chair.undo"), func() { s.Shell.ShowCommandResult(s.Chair.ReturnToItem(s.meetingID)) })
}

func (s *Screen) undoOpening() {
	s.Shell.ShowCommandResult(s.Chair.SubmitForSitting(s.meetingID, meeting.EndSitting{Undo: true}))
}

func wholeMinutes(d time.Duration) int { return int(d / time.Minute) }
