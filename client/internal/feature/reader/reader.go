package reader

import (
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// placeView returns the part of the View that a page turn needs. Its cost does not depend on the size of the meeting.
func (c meetingContext) placeView(f PresenterFollowState) View {
	out := View{
		Position:                f.Position(),
		IsFollowingPresenter:    f.IsFollowing(),
		IsAwayFromPresentedPage: f.IsAwayFromPresentedPage(),
		Presenting:              c.CurrentPresentation(),
		LastAllowedPage:         maxAllowedPage(c.View, c.ID, f.Position()),
	}
	if !out.Position.IsZero() {
		c.fillDocument(&out)
		out.CanTurnPageForAll = out.Presenting.UserIsPresenter && out.IsFollowingPresenter
	}

	return out
}

func readerView(v session.View, meetingID string, f PresenterFollowState, deviceTime time.Time) View {
	c := newMeetingContext(v, meetingID, deviceTime)
	out := c.placeView(f)
	out.Status = c.Status()
	out.Phase = c.State.Phase
	out.Waiting = c.WaitingForChair()
	c.fillPresenterActions(&out)
	c.fillReadAheadLimit(&out)
	out.Followers = v.Followers[protocol.ItemStream(meetingID, string(c.State.Current))]
	out.HasFollowerCounts = c.hasFollowerCounts()

	if f.Position().IsZero() {
		return out
	}

	pos := f.Position()
	out.ItemRow = c.BuildItemRow(pos.Item)

	s := c.State
	if s.Phase == meeting.Open && s.Current != "" && s.Items[pos.Item].State == meeting.Done && f.PresentedPosition().IsZero() {
		out.ItemMovedOnTo = s.ItemNumber(s.Current)
	}

	out.IsInPresentedDocument = pos.Item == f.PresentedPosition().Item &&
		pos.Place.Document == f.PresentedPosition().Place.Document &&
		pos.Place.Version == f.PresentedPosition().Place.Version
	out.CanPresentCurrentPage = pos.Item == c.State.Current &&
		c.WouldCommandChangeState(meeting.ShowPage{Item: pos.Item, PageRef: pos.Place})

	if content := s.Contents[pos.Item]; pos.Item == s.Current && content.Shown == pos.Place {
		out.Passage = content.Passage
	}
	if part, ok := v.Viewports[protocol.ItemStream(meetingID, string(pos.Item))]; ok && out.IsFollowingPresenter && part.Page == pos.Place {
		out.Viewport = &part
	}

	return out
}

func (c meetingContext) fillPresenterActions(out *View) {
	cur := c.State.Current
	if cur == "" {
		return
	}

	out.CurrentItem = cur
	out.PassagesForbidden = c.State.ForbidsPassages
	out.CanForbidPassages = c.WouldCommandChangeState(meeting.ForbidPassages{On: !out.PassagesForbidden})
	out.CanWithdrawPresenterRequest = c.WouldCommandChangeState(meeting.CancelPresenterRequest{Item: cur, Person: c.Me})
	out.IsPresenterRequestUnsent = agenda.HasDelayed(c.MeetingContext, func(r meeting.RequestPresenter) bool { return r.Item == cur })
	out.CanTakePresenterRole = c.WouldCommandChangeState(meeting.GivePresenter{Item: cur, To: c.Me})
	out.CanRequestPresenterRole = !out.CanTakePresenterRole && c.WouldCommandChangeState(meeting.RequestPresenter{Item: cur})
	out.CanReturnAllToPresenter = c.WouldCommandChangeState(meeting.RecallFollowers{Item: cur})
	out.ReturnToPresenterCount = c.State.Contents[cur].RecallCount
}

func (c meetingContext) hasFollowerCounts() bool {
	if c.State.Current == "" || c.IsCurrentItemHidden() {
		return false
	}
	return c.ControlsPresentation(c.State.Contents[c.State.Current]) || c.State.MayChair(c.Me)
}

// fillDocument describes the document at out.Position.
func (c meetingContext) fillDocument(out *View) {
	pos := out.Position
	d, _ := c.State.Contents[pos.Item].Document(pos.Place.Document)
	shown, _ := d.Version(pos.Place.Version)
	out.Document = c.BuildDocumentRow(pos.Item, d)
	out.DocumentHash = shown.Hash
	out.Page = pos.Place.Page
	out.PageCount = shown.Pages

	out.Document.File = c.FileState(pos.Item, shown.Hash)
	if !out.Document.File.Allows(meeting.FormPages) {
		out.DocumentHash = ""
	}

	out.HasNewerVersion = d.LatestVersion().Number > shown.Number
	out.HasPreviousPage = out.Page > 1
	out.HasNextPage = out.Page < out.PageCount
}

// BackToPresenterLabelKeys returns the translation keys and arguments for the button that resumes following.
func (v View) BackToPresenterLabelKeys() (long, short string, args []any) {
	switch at := v.Presenting.Position; {
	case v.Presenting.UserIsPresenter && !v.IsInPresentedDocument:
		return "reader.present_other", "reader.present_from_short", []any{at.Place.Page}
	case v.Presenting.UserIsPresenter:
		return "reader.present_from", "reader.present_from_short", []any{at.Place.Page}
	case at == v.Position: // writing has paused following
		return "reader.follow_again", "reader.follow_again_short", nil
	case v.IsInPresentedDocument:
		return "reader.back_to_presenter", "reader.back_short", []any{at.Place.Page}
	}

	return "reader.back_to_other", "reader.back_to_other_short", nil
}
