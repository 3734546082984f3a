package reader

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// Cursor is a reading position that is independent of the presenter and of the user's position in the meeting. It is not
// safe for concurrent use.
type Cursor struct {
	at     agenda.Position
	viewAt func(agenda.Position) View
}

// NewCursor returns a cursor at a position. viewAt calls Service.ViewAt or Service.FileView.
func NewCursor(at agenda.Position, viewAt func(agenda.Position) View) *Cursor {
	return &Cursor{at, viewAt}
}

// View returns the view model of the cursor's page.
func (c *Cursor) View() View { return c.viewAt(c.at) }

// TurnPage moves by delta pages.
func (c *Cursor) TurnPage(delta int) error { return c.ShowPage(c.View().Page + delta) }

// ShowPage moves to a 1-based page, which is clamped to the document.
func (c *Cursor) ShowPage(page int) error {
	if err := c.View().CheckReadingAhead(page); err != nil {
		return err
	}
	c.at.Place.Page = max(page, 1)
	return nil
}

// Open moves to a page of any document. Version 0 means the one that is the latest now.
func (c *Cursor) Open(at agenda.Position) error {
	at = c.viewAt(at).Position
	if at.IsZero() {
		return device.NewError(meeting.NotFound)
	}
	c.at = at
	return nil
}

// ViewAt returns the view of a page of a meeting's document, without anything about presenting. It obeys the limit on
// reading ahead. Its Position is zero if the user may not read the document.
func (svc *Service) ViewAt(meetingID string, at agenda.Position) View {
	c := svc.currentContext(meetingID)
	out := View{
		Status:          c.Status(),
		OtherSitting:    c.OtherSitting(),
		Phase:           c.State.Phase,
		LastAllowedPage: maxAllowedPage(c.View, meetingID, at),
	}

	out.ReadingAheadForbidden = out.LastAllowedPage > 0
	if out.ReadingAheadForbidden {
		at.Place.Page = min(at.Place.Page, out.LastAllowedPage)
	}

	out.Position = agenda.ResolvePosition(c.State, at)
	if !out.Position.IsZero() {
		c.fillDocument(&out)
	}

	return svc.withBookmarks(meetingID, out)
}

// File is a PDF that is not a document of an agenda item, such as the minutes or an attachment.
type File struct {
	session.DocumentRef
	Title     string
	PageCount int // 0 until the file has loaded
}

// View returns the view of a page, which is clamped to the file. The hash takes the place of the document's ID; see
// meeting.State.DocumentOfLayer.
func (f File) View(page int) View {
	page = max(page, 1)
	if f.PageCount > 0 {
		page = min(page, f.PageCount)
	}

	at := agenda.Position{Item: f.Item, Place: meeting.PageRef{Document: meeting.DocumentID(f.Hash), Version: 1, Page: page}}
	return View{
		Position:        at,
		Document:        agenda.DocumentRow{Title: f.Title},
		DocumentHash:    f.Hash,
		Page:            page,
		PageCount:       f.PageCount,
		HasPreviousPage: page > 1,
		HasNextPage:     page < f.PageCount,
	}
}

// IsFile reports whether the view is that of a File.
func (v View) IsFile() bool {
	return v.DocumentHash != "" && string(v.Position.Place.Document) == v.DocumentHash
}

// FileView is like ViewAt for a file. The view is read-only unless the user takes part in the file's meeting, because
// notes are stored per meeting.
func (svc *Service) FileView(f File, page int) View {
	if login := svc.device.CurrentLogin(); login != nil && login.Session != nil {
		login.Session.Files.Watch(f.DocumentRef) // a withheld file is never loaded, so nothing else asks whether that has ended
	}

	c := svc.currentContext(f.Meeting)
	out := f.View(page)
	out.Document.File = c.View.FileState(f.DocumentRef)
	if !out.Document.File.Allows(meeting.FormPages) {
		out.DocumentHash = ""
	}

	_, takesPart := c.State.People[c.Me]
	out.Status = agenda.SyncStatusOf(c.View)
	out.Phase = c.State.Phase
	out.IsReadOnly = !takesPart
	out.OtherSitting = c.OtherSitting()

	return svc.withBookmarks(f.Meeting, out)
}
