// Package chairscreen implements the chair's console: the running item, the next step, requests to present, and the
// agenda. A secretary who acts for the chair sees the same console, with a banner that names the chair.
package chairscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/scriptview"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// VoteConfirmer is an optional interface for the Section that shows votes. It provides the confirmation dialog for the
// next step of a vote. The dialog includes the vote's current counts.
type VoteConfirmer interface {
	StepConfirmation(vote meeting.VoteID) (confirmation widget.Confirmation, ok bool)
}

// Options holds the navigation callbacks and the optional sections of the console. OnOpenDocuments receives the item
// whose documents should be opened.
type Options struct {
	OnLeave         func()
	OnOpenDocuments func(item meeting.ItemID)
	// OnOpenAttendance opens the attendance list.
	OnOpenAttendance func()
	// OnOpenConclusion opens the full conclusion of an item. It may be nil.
	OnOpenConclusion func(item meeting.ItemID)
	// Votes is the section for the votes of the running item. It may be nil.
	Votes Section
	// SpeakerQueue is the section for the speaker queue and the questions. It may be nil.
	SpeakerQueue SpeakerSection
}

// SpeakerSection is a Section with a second object, the list of questions.
type SpeakerSection interface {
	Section
	QuestionsObject() fyne.CanvasObject
}

// Section is a component of the console that manages its own content.
type Section interface {
	// Attach sets the stack on which the section opens its pages.
	Attach(stack *pane.Stack)
	Object() fyne.CanvasObject
	// Refresh updates the section and reports whether anything was rebuilt.
	Refresh() bool
	Close()
}

// Screen is the chair's console for one meeting. All methods must be called on the main goroutine.
type Screen struct {
	services      Services
	meetingID     string
	options       Options
	view          chair.ConsoleView
	announcements []requests.Announcement
	lastErr       error // error of the last command
	// lastAutoScrolledItem is the item to which the agenda was last scrolled automatically. After that, the user
	// controls the scrolling.
	lastAutoScrolledItem    meeting.ItemID
	projectorScrollPosition projectorScrollPosition
	currentItemCard         fyne.CanvasObject

	pageStack              *pane.Stack
	columns                *pane.Columns
	header                 *pane.Component
	noticeBanners          *pane.Component
	currentItemPanel       *pane.Component
	attendancePanel        *pane.Component
	guestsPanel            *pane.Component
	conclusionPanel        *pane.Component
	presentationPanel      *pane.Component
	presenterRequestsPanel *pane.Component
	agendaPanel            *pane.Component
	scriptPanel            *scriptview.Panel
	// waitingBar is above the footer. waitingBarBelowPage replaces it while a page covers the console.
	waitingBar, waitingBarBelowPage *pane.Component
	footer                          *footer
	content, root                   *fyne.Container
}

// New creates the chair's console for a meeting. The controller must already be subscribed to that meeting.
func New(services Services, meetingID string, options Options) *Screen {
	s := &Screen{services: services, meetingID: meetingID, options: options, header: pane.NewComponent(), noticeBanners: pane.NewComponent(), currentItemPanel: pane.NewComponent(), attendancePanel: pane.NewComponent(), guestsPanel: pane.NewComponent(), conclusionPanel: pane.NewComponent(),
		presentationPanel: pane.NewComponent(), presenterRequestsPanel: pane.NewComponent(), agendaPanel: pane.NewComponent()}
	s.waitingBar, s.waitingBarBelowPage, s.scriptPanel = pane.NewComponent(), pane.NewComponent(), scriptview.NewPanel(services.Scripts, services.Commands, services.Drafts)
	s.columns, s.footer = s.newColumns(), newFooter(s)
	s.content = widget.NewTopMiddleBottomLayout(s.header.Object(), widget.WithNotices(s.columns, s.noticeBanners.Object()), widget.Column(0, s.waitingBar.Object(), s.footer))
	s.pageStack = pane.NewStack(s.content)
	s.root = widget.WithNotices(s.pageStack.Object(), s.waitingBarBelowPage.Object())
	s.pageStack.OnTopChanged = s.refreshWaitingBarBelowPage
	s.scriptPanel.HideIfEmpty = true
	s.scriptPanel.Attach(s.pageStack)
	for _, part := range s.optionalSections() {
		part.Attach(s.pageStack)
	}
	s.Refresh()
	return s
}

// minThreeColumnWidth is the width at 100 % scale from which the agenda has its own column.
const minThreeColumnWidth = 1000

// newColumns arranges the panels. Except on a phone, the people who wait have a column of their own.
func (s *Screen) newColumns() *pane.Columns {
	type list = []fyne.CanvasObject
	var votes, waiting list
	if s.options.Votes != nil {
		votes = list{s.options.Votes.Object()}
	}
	if s.options.SpeakerQueue != nil {
		waiting = list{s.options.SpeakerQueue.Object(), s.options.SpeakerQueue.QuestionsObject()}
	}
	item, guests, agenda := list{s.currentItemPanel.Object()}, list{s.guestsPanel.Object()}, list{s.agendaPanel.Object()}
	script, details := list{s.scriptPanel.Object()}, list{s.conclusionPanel.Object(), s.presentationPanel.Object()}
	waiting, attendance := append(waiting, s.presenterRequestsPanel.Object()), list{s.attendancePanel.Object()}
	middle, side := slices.Concat(item, votes, script, details), slices.Concat(guests, waiting, attendance)
	return pane.NewColumns(
		pane.Breakpoint{MinWidth: 1120, Columns: []list{agenda, middle, side}, Widths: []float32{320, 0, 360}},
		pane.Breakpoint{MinWidth: minThreeColumnWidth, Columns: []list{agenda, middle, side}, Widths: []float32{280, 0, 350}},
		pane.Breakpoint{MinWidth: 720, Columns: []list{slices.Concat(middle, agenda), side}, Widths: []float32{0, 350}},
		pane.Breakpoint{Columns: []list{slices.Concat(item, guests, votes, script, waiting, details, attendance, agenda)}, Widths: []float32{0}},
	)
}

// optionalSections returns the optional sections that are set.
func (s *Screen) optionalSections() (out []Section) {
	for _, part := range []Section{s.options.Votes, s.options.SpeakerQueue} {
		if part != nil {
			out = append(out, part)
		}
	}
	return out
}

// Object returns the content to place in the window.
func (s *Screen) Object() fyne.CanvasObject { return s.root }

// Close closes the sections of the console.
func (s *Screen) Close() {
	for _, part := range s.optionalSections() {
		part.Close()
	}
}

// Back closes the page on top of the console and reports whether there was one. Use it for Escape and the device's
// back key.
func (s *Screen) Back() bool { return s.pageStack.HandleEscape() }

// Refresh updates the console from the controller and rebuilds only what has changed. Call it whenever the data,
// language or theme changes. Also call it every few seconds to update the displayed times.
func (s *Screen) Refresh() {
	s.view = s.services.Chair.ConsoleView(s.meetingID)
	s.announcements = s.services.Announcements.Announcements(s.meetingID)
	v := s.view
	changed := s.header.RebuildIfChanged(s.headerModel(), s.buildHeader)
	changed = s.noticeBanners.RebuildIfChanged([]any{v.Status.ConnState, device.ErrorCode(s.lastErr), v.ItemToReturnTo, v.CanUndoSittingOpening, s.announcements, s.showsAnnouncementText()}, s.buildNotices) || changed
	changed = s.waitingBar.RebuildIfChanged(s.waitingEntries(), s.buildWaitingBar) || changed
	item, _ := s.currentItem()
	changed = s.scriptPanel.Refresh(s.meetingID, item) || changed
	changed = s.currentItemPanel.RebuildIfChanged(s.currentItemModel(), s.buildCurrentItem) || changed
	changed = s.attendancePanel.RebuildIfChanged([]any{v.Exists, v.Phase, v.Quorum}, s.buildAttendanceCard) || changed
	changed = s.guestsPanel.RebuildIfChanged(v.Guests, s.buildGuestsPanel) || changed
	changed = s.conclusionPanel.RebuildIfChanged([]any{s.currentConclusion(), v.CurrentItem, v.CanApproveConclusion, v.CanSetProjectorMode, v.ProjectorMode}, s.buildConclusionPanel) || changed
	changed = s.presentationPanel.RebuildIfChanged(s.presentationModel(), s.buildPresentationPanel) || changed
	changed = s.presenterRequestsPanel.RebuildIfChanged([]any{v.PresenterRequests, v.CurrentItem, v.Exists}, s.buildPresenterRequests) || changed
	changed = s.agendaPanel.RebuildIfChanged(s.agendaModel(), s.buildAgenda) || changed
	for _, part := range s.optionalSections() {
		changed = part.Refresh() || changed
	}
	s.footer.update(v)
	s.pageStack.Refresh()
	s.refreshWaitingBarBelowPage()
	if changed {
		s.content.Refresh()
	}
	s.scrollToCurrentItem()
}

// showCommandResult stores the error of a command and refreshes the console.
func (s *Screen) showCommandResult(err error) {
	s.lastErr = err
	s.Refresh()
}

// confirm shows a confirmation dialog and calls onConfirm if the user agrees.
func (s *Screen) confirm(confirmation widget.Confirmation, onConfirm func()) {
	if c := pane.CanvasOf(s.pageStack.Object()); c != nil {
		widget.NewConfirmDialog(confirmation, onConfirm).ShowOn(c)
	}
}

// headerModel returns the data that the header displays. Times are given in whole minutes, so that the header is not
// rebuilt every second.
func (s *Screen) headerModel() any {
	v := s.view
	return []any{v.Title, v.Exists, v.UnavailableErrorCode, v.Phase, wholeMinutes(timeSinceOpened(v)), v.RepresentedChairName, v.UserActsForChairWithoutConsent, v.SecretaryActingWithoutConsent, v.CanTakeChair, v.PresidingName}
}

func (s *Screen) buildHeader() fyne.CanvasObject {
	v := s.view
	var chips []fyne.CanvasObject
	if v.Exists {
		chips = append(chips, buildMeetingPhaseChip(v))
	}
	objects := []fyne.CanvasObject{widget.NewTopBar(i18n.T("common.back"), s.leaveConsole, v.Title, chips...)}
	if v.RepresentedChairName != "" {
		how := i18n.T("chair.acting_for", v.RepresentedChairName)
		if v.UserActsForChairWithoutConsent {
			how = i18n.T("chair.covers", v.RepresentedChairName)
		}
		objects = append(objects, widget.WithPadding(16, 6, widget.NewBanner(widget.BannerNotice, how, i18n.T("chair.stop_acting"), s.stopActingForChair)))
	}
	if by := v.SecretaryActingWithoutConsent; by.ID != "" {
		objects = append(objects, widget.WithPadding(16, 6, widget.NewBanner(widget.BannerNotice, i18n.T("chair.covered_by", by.Name), i18n.T("chair.stop_cover"),
			func() { s.showCommandResult(s.submit(meeting.AllowActing{Person: by.ID})) })))
	}
	if v.CanTakeChair {
		objects = append(objects, widget.WithPadding(16, 6, widget.NewBanner(widget.BannerNotice, i18n.T("meetings.chair", v.PresidingName), i18n.T("alone.preside"),
			func() { s.showCommandResult(s.services.Chair.HandOverChair(s.meetingID, s.view.Me.Person)) })))
	}
	return widget.Column(0, objects...)
}

// buildNotices builds the temporary banners. They are placed above the primary button, so that no button moves when a
// banner appears or disappears.
func (s *Screen) buildNotices() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if s.showsAnnouncementText() {
		n := s.announcements[0]
		objects = append(objects, widget.NewBanner(widget.BannerNotice, display.AnnouncementText(n), i18n.T("announcement.read"), func() { s.dismissAnnouncement(n) }))
	}
	if s.view.Status.ConnState == session.ConnOffline {
		objects = append(objects, widget.NewBanner(widget.BannerOffline, i18n.T("chair.offline"), "", nil))
	}
	if s.lastErr != nil {
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(s.lastErr), i18n.T("common.close"), func() { s.showCommandResult(nil) }))
	}
	if back := s.view.ItemToReturnTo; back.ID != "" {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("chair.left_item", back.Number), i18n.T("chair.undo"), func() {
			s.confirmLeavingItem(i18n.T("chair.undo"), func() { s.showCommandResult(s.services.Chair.ReturnToItem(s.meetingID)) })
		}))
	}
	if s.view.CanUndoSittingOpening {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("chair.opened"), i18n.T("chair.undo"), func() {
			s.showCommandResult(s.services.Chair.SubmitForSitting(s.meetingID, meeting.EndSitting{Undo: true}))
		}))
	}
	if len(objects) == 0 {
		return nil
	}
	return widget.WithPadding(16, 8, widget.Column(8, objects...))
}

func (s *Screen) leaveConsole() {
	if s.options.OnLeave != nil {
		s.options.OnLeave()
	}
}

func (s *Screen) openDocuments(item meeting.ItemID) {
	if s.options.OnOpenDocuments != nil {
		s.options.OnOpenDocuments(item)
	}
}

func (s *Screen) stopActingForChair() {
	s.showCommandResult(s.submit(meeting.AllowActing{Person: s.view.Me.Person}))
}

func buildMeetingPhaseChip(v chair.ConsoleView) *widget.Chip {
	switch v.Phase {
	case meeting.Open:
		return widget.NewChip(i18n.T("state.live_for", i18n.FormatHoursAndMinutes(timeSinceOpened(v))), widget.ChipPositive)
	case meeting.Paused:
		word := i18n.T(v.PhaseTranslationKey)
		if !v.BreakEndsAt.IsZero() {
			word = i18n.T("meetings.paused_until", datefmt.Time(v.BreakEndsAt.Local()))
		}
		return widget.NewChip(word, widget.ChipNeutral).WithIcon(icons.Pause)
	}
	return widget.NewChip(i18n.T(v.PhaseTranslationKey), widget.ChipNeutral)
}

func timeSinceOpened(v chair.ConsoleView) time.Duration {
	if v.OpenedAt.IsZero() {
		return 0
	}
	return max(v.Now.Sub(v.OpenedAt), 0)
}

func wholeMinutes(d time.Duration) int { return int(d / time.Minute) }
