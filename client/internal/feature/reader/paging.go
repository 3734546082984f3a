package reader

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// View returns the view model of the reader for a meeting.
func (svc *Service) View(meetingID string) View {
	svc.mu.Lock()
	f := svc.updateFollowState(meetingID)
	history := *svc.navigationOf(meetingID)
	svc.mu.Unlock()
	v := svc.device.SessionView()
	out := readerView(v, meetingID, f, svc.device.Now())
	out.OtherSitting = agenda.NewMeetingContext(v, meetingID, svc.device.Now()).OtherSitting()
	out.CanGoBack = len(history.backStack) > 0
	out.CanGoForward = len(history.forwardStack) > 0
	out.UserPresentedInCurrentItem = svc.agenda.WasLastPresentedByUser(meetingID, v.Meetings[meetingID].Current)

	return svc.withBookmarks(meetingID, out)
}

// place returns the result of placeView.
func (svc *Service) place(meetingID string) View {
	svc.mu.Lock()
	f := svc.updateFollowState(meetingID)
	svc.mu.Unlock()
	return svc.currentContext(meetingID).placeView(f)
}

// TurnPage moves by delta pages within the open document. If the user controls the presentation and follows the
// presented page, the page turns for everyone.
func (svc *Service) TurnPage(meetingID string, delta int) error {
	v := svc.place(meetingID)
	return svc.goToPage(meetingID, v, v.Page+delta)
}

// ShowPage is like TurnPage with a 1-based page number, which is clamped to the document.
func (svc *Service) ShowPage(meetingID string, page int) error {
	return svc.goToPage(meetingID, svc.place(meetingID), page)
}

func (svc *Service) goToPage(meetingID string, v View, page int) error {
	page = min(max(page, 1), v.PageCount)
	if v.Position.IsZero() || page == v.Page {
		return nil
	}
	if err := v.CheckReadingAhead(page); err != nil {
		return err
	}

	if v.CanTurnPageForAll {
		to := v.Position
		to.Place.Page = page
		err := svc.device.Submit(meetingID, to.ShowCommand())
		if err == nil {
			svc.mu.Lock()
			svc.recordNavigation(meetingID, v.Position, to)
			svc.mu.Unlock()
		}
		return err
	}

	svc.navigate(meetingID, func(f PresenterFollowState) PresenterFollowState { return f.TurnToPage(page) })
	return nil
}

// OpenDocument opens a document at a page for this user only. Version 0 means the latest. It fails with not_found if
// the document is missing or hidden.
func (svc *Service) OpenDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID, version, page int) error {
	s := svc.device.SessionView().Meetings[meetingID]
	to := agenda.ResolvePosition(s, agenda.Position{
		Item:  item,
		Place: meeting.PageRef{Document: doc, Version: version, Page: max(page, 1)},
	})
	if to.IsZero() {
		return device.NewError(meeting.NotFound)
	}

	svc.navigate(meetingID, func(f PresenterFollowState) PresenterFollowState { return f.OpenPosition(to) })
	return nil
}

// BackToPresenter resumes following the presenter.
func (svc *Service) BackToPresenter(meetingID string) {
	svc.navigate(meetingID, PresenterFollowState.ResumeFollowing)
}

// HoldPosition keeps the reader on the shown page while the user writes, selects or types; see
// PresenterFollowState.Hold. It does nothing for the presenter, whose page turns must go on applying to everyone.
func (svc *Service) HoldPosition(meetingID string, shown agenda.Position) {
	if !shown.IsZero() && !svc.place(meetingID).CanTurnPageForAll {
		svc.mu.Lock()
		svc.schedulePositionSync(meetingID, shown) // writing on a version counts as reading it
		svc.mu.Unlock()
		svc.navigateWithoutHistory(meetingID, func(f PresenterFollowState) PresenterFollowState { return f.Hold(shown) })
	}
}

// ReleasePosition ends HoldPosition.
func (svc *Service) ReleasePosition(meetingID string) {
	svc.navigateWithoutHistory(meetingID, PresenterFollowState.Release)
}

// PresentCurrentPage presents the current page to everyone and resumes following.
func (svc *Service) PresentCurrentPage(meetingID string) error {
	pos := svc.CurrentPosition(meetingID)
	if pos.IsZero() {
		return device.NewError(meeting.NotFound)
	}
	if err := svc.device.Submit(meetingID, pos.ShowCommand()); err != nil {
		return err
	}

	svc.navigate(meetingID, PresenterFollowState.ResumeFollowing)
	return nil
}

// PresentLatestVersion presents the latest version of the presented document at the corresponding page. The user must
// control the presentation.
func (svc *Service) PresentLatestVersion(meetingID string) error {
	v := svc.place(meetingID)
	if !v.CanTurnPageForAll {
		return device.NewError(meeting.NotAllowed)
	}
	return svc.device.Submit(meetingID, svc.positionInLatestVersion(meetingID, v.Position).ShowCommand())
}

// ShareViewport broadcasts the presenter's viewport, given as fractions of the page height. It may be called on every
// scroll, and does nothing unless the user is presenting.
func (svc *Service) ShareViewport(meetingID string, top, height float64) {
	v := svc.place(meetingID)
	if login := svc.device.CurrentLogin(); login != nil && v.CanTurnPageForAll && top == top && height == height {
		login.Session.Presence.SendViewport(meetingID, v.Position.Item, session.Viewport{
			Page:   v.Position.Place,
			Top:    min(max(top, 0), 1),
			Height: min(max(height, 0), 1),
		})
	}
}

// ProjectorViewportHeight is the fraction of a portrait page's height that the projector shows at once. The projector
// enlarges such a page to the full screen width, so that it is legible from the back row. Landscape pages are shown
// whole.
const ProjectorViewportHeight = 0.35
