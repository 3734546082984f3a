// Package chairscreen implements the chair's console: the header, side panel and footer around the reader's page, and
// the pages that they open. A secretary who acts for the chair gets the same console.
package chairscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/scriptview"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/meeting"
)

// Links opens the screens of other packages.
type Links struct {
	OpenAttendance  func(meetingID string)
	OpenOfficialTab func(meetingID string)
	OpenConclusion  func(meetingID string, item meeting.ItemID)
	OpenDocument    func(meetingID string, document agenda.DocumentRow)
}

// Screen is the console for one meeting. It implements readerscreen.Console. Use it only on the main goroutine.
type Screen struct {
	shell     *shell.Shell
	services  Services
	links     Links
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

// New creates the console for a meeting. The controller must already be subscribed to that meeting.
func New(sh *shell.Shell, services Services, links Links, meetingID string) *Screen {
	s := &Screen{
		shell:       sh,
		services:    services,
		links:       links,
		meetingID:   meetingID,
		pageStack:   sh.Host.Stack,
		floor:       newFloorSection(services.Speakers, services.Commands, meetingID, sh.ShowCommandResult),
		votes:       voteview.NewChairPanel(services.Votes, services.Commands, sh.Drafts, meetingID, sh.Host.Save),
		scriptPanel: scriptview.NewPanel(services.Scripts, services.Commands, sh.Drafts),
		header:      pane.NewComponent(),
		placeholder: pane.NewComponent(),
		timeChip:    widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock),
	}

	s.panel, s.footer = newPanel(s), newFooter(s)
	s.floor.Attach(s.pageStack)
	s.votes.Attach(s.pageStack)
	s.scriptPanel.Attach(s.pageStack)

	return s
}

// Refresh implements readerscreen.Console. It rebuilds only the parts that have changed.
func (s *Screen) Refresh() bool {
	before := s.view
	s.view = s.services.Chair.ConsoleView(s.meetingID)
	s.announcements = s.services.Announcements.Announcements(s.meetingID)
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
	icon, title, help := s.placeholderContent()
	s.placeholder.RebuildIfChanged([]any{title, help}, func() fyne.CanvasObject {
		return widget.EmptyState(icon, title, help, s.officialTabButton())
	})

	if s.view.Status.ConnState == session.ConnLive || s.shell.IsBallotOpen() { // the ballot has its own notice
		s.shell.HideToastWithText(i18n.T("chair.offline"))
	}

	s.showMessages(before)
	return !s.view.Exists || s.view.IsChair
}

// officialTabButton returns the next step after the close of the meeting, or nil.
func (s *Screen) officialTabButton() *widget.Button {
	if s.view.Phase != meeting.Closed || s.view.CancellationReason != "" || s.shell.Options.SaveFile == nil {
		return nil
	}
	return widget.NewButton(i18n.T("official.title"), widget.ButtonFilled, func() { s.links.OpenOfficialTab(s.meetingID) })
}

// Frame implements readerscreen.Console.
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

// Placeholder implements readerscreen.Console.
func (s *Screen) Placeholder() fyne.CanvasObject { return s.placeholder.Object() }

// Close implements readerscreen.Console.
func (s *Screen) Close() {
	s.votes.Close()
	if !s.shell.IsClosed() {
		s.hideSheet()
	}
}

func (s *Screen) windowSize() fyne.Size { return s.shell.Window.Canvas().Size() }

func (s *Screen) hasSidePanel() bool {
	size := s.windowSize()
	return size.Width >= theme.Scaled(pane.MinWidthForSidebar) && size.Width > size.Height
}

func (s *Screen) showSheet(content fyne.CanvasObject) {
	closeButton := widget.NewButton(i18n.T("common.close"), widget.ButtonPlain, s.hideSheet)
	s.sheet = widget.NewSheet(widget.Column(8, content, closeButton))
	s.sheet.ShowOn(s.shell.Window.Canvas())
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
		s.shell.Refresh()
	}
}

// showMessages shows a toast for a change since the previous view.
func (s *Screen) showMessages(before chair.ConsoleView) {
	if s.view.CurrentItem != before.CurrentItem {
		s.undoOfferedIn = ""
	}

	switch v := s.view; {
	case v.SecretaryActingWithoutConsent.ID != "" && before.SecretaryActingWithoutConsent.ID == "":
		s.shell.ShowToast(i18n.T("chair.covered_by", v.SecretaryActingWithoutConsent.Name))
	case !before.Exists: // the first view is not a change
	case v.ItemToReturnTo.ID != "" && v.ItemToReturnTo != before.ItemToReturnTo && s.undoOfferedIn == "":
		s.undoOfferedIn = v.CurrentItem
		s.shell.ShowSuccessWithAction(i18n.T("chair.left_item", v.ItemToReturnTo.Number), i18n.T("chair.undo"), s.returnToItem)
	case v.CanUndoSittingOpening && !before.CanUndoSittingOpening:
		s.shell.ShowSuccessWithAction(i18n.T("chair.opened"), i18n.T("chair.undo"), s.undoOpening)
	case v.Status.ConnState == session.ConnOffline && before.Status.ConnState != session.ConnOffline && !s.shell.IsBallotOpen():
		s.shell.ShowToast(i18n.T("chair.offline"))
	case before.CanUndoSittingOpening && !v.CanUndoSittingOpening, before.ItemToReturnTo.ID != "" && v.ItemToReturnTo.ID == "":
		s.shell.HideToastWithAction() // it offers an undo that is no longer possible
	}
}

func (s *Screen) returnToItem() {
	s.confirmLeavingItem(i18n.T("chair.undo"), func() { s.shell.ShowCommandResult(s.services.Chair.ReturnToItem(s.meetingID)) })
}

func (s *Screen) undoOpening() {
	s.shell.ShowCommandResult(s.services.Chair.SubmitForSitting(s.meetingID, meeting.EndSitting{Undo: true}))
}

func wholeMinutes(d time.Duration) int { return int(d / time.Minute) }
