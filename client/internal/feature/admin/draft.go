package admin

import (
	"context"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// CreateMeeting creates a draft with the user as its secretary and subscribes to it. The draft appears in
// MeetingEditor immediately.
func (c *MeetingAdminService) CreateMeeting(f MeetingForm) (id, code string) {
	id = uuid.NewString()
	if code = c.device.Submit(id, "", meeting.Create{Description: f.description()}); code != "" {
		return "", code
	}
	c.device.OpenMeeting(id)
	return id, ""
}

// SetMeeting updates a meeting's title, place and time.
func (c *MeetingAdminService) SetMeeting(id string, f MeetingForm) (code string) {
	return c.device.Submit(id, "", meeting.Describe{Description: f.description()})
}

// DiscardMeeting deletes a draft, with a reason that its secretaries can still see. It is never queued offline,
// because a colleague might edit the draft meanwhile. done receives the error code, on any goroutine.
func (c *MeetingAdminService) DiscardMeeting(id, reason string, done func(code string)) {
	command := uuid.NewString()
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		done(device.ErrorCode(s.SendCommand(ctx, id, command, meeting.Discard{Reason: reason})))
	}, done)
}

// RestoreMeeting restores a deleted draft.
func (c *MeetingAdminService) RestoreMeeting(id string) (code string) {
	return c.device.Submit(id, "", meeting.Discard{Undo: true})
}

// AddItem inserts an item before another one, or last among its siblings if before is "".
func (c *MeetingAdminService) AddItem(id string, f ItemForm, before meeting.ItemID) (item meeting.ItemID, code string) {
	item = meeting.ItemID(uuid.NewString())
	code = c.device.Submit(id, "", meeting.AddItem{ID: item, Parent: f.Parent, Before: before, Type: f.Kind, Details: f.details(), Minutes: f.Minutes,
		Restricted: f.Restricted, Audience: f.Audience, Wider: f.Wider})
	if code != "" {
		return "", code
	}
	return item, ""
}

// SetItem updates an item's details and planned time, but not its audience.
func (c *MeetingAdminService) SetItem(id string, item meeting.ItemID, f ItemForm) (code string) {
	return c.device.Submit(id, item, meeting.ChangeItem{ID: item, Type: f.Kind, Details: f.details(), Minutes: f.Minutes})
}

// MoveItem moves an item and its sub-items under parent (top level if "") and before another item (last if "").
func (c *MeetingAdminService) MoveItem(id string, item, parent, before meeting.ItemID) (code string) {
	return c.device.Submit(id, item, meeting.MoveItem{ID: item, Parent: parent, Before: before})
}

// RestoreItem restores an item that was removed from the draft.
func (c *MeetingAdminService) RestoreItem(id string, item, parent, before meeting.ItemID) (code string) {
	return c.device.Submit(id, "", meeting.RestoreItem{ID: item, Parent: parent, Before: before})
}

// RemoveItem removes an item and its sub-items from a draft.
func (c *MeetingAdminService) RemoveItem(id string, item meeting.ItemID) (code string) {
	return c.device.Submit(id, item, meeting.RemoveItem{ID: item})
}

// SetAudience sets who may see an item. wider allows a sub-item's audience to exceed that of its restricted parent.
func (c *MeetingAdminService) SetAudience(id string, item meeting.ItemID, restricted bool, audience []meeting.PersonID, wider bool) (code string) {
	return c.device.Submit(id, item, meeting.SetAudience{ID: item, Restricted: restricted, Audience: audience, Wider: wider})
}

// SetParticipant adds a person to the meeting or changes their role. Name, position, unit and precedence come from the
// roster.
func (c *MeetingAdminService) SetParticipant(id string, p meeting.Participant) (code string) {
	return c.device.Submit(id, "", meeting.SetParticipant{Participant: p})
}

// RemoveParticipant removes a person from the meeting.
func (c *MeetingAdminService) RemoveParticipant(id string, who meeting.PersonID) (code string) {
	return c.device.Submit(id, "", meeting.RemoveParticipant{Person: who})
}

// RemoveDocument removes a document from an item.
func (c *MeetingAdminService) RemoveDocument(id string, item meeting.ItemID, doc meeting.DocumentID) (code string) {
	return c.device.Submit(id, item, meeting.RemoveDocument{Item: item, Document: doc})
}

// RenameDocument changes a document's title and kind.
func (c *MeetingAdminService) RenameDocument(id string, item meeting.ItemID, doc meeting.DocumentID, title, kind string) (code string) {
	return c.device.Submit(id, item, meeting.RetitleDocument{Item: item, Document: doc, Title: title, Type: kind})
}

// MoveDocument moves a document before another one of the same item, or last if before is "".
func (c *MeetingAdminService) MoveDocument(id string, item meeting.ItemID, doc, before meeting.DocumentID) (code string) {
	return c.device.Submit(id, item, meeting.MoveDocument{Item: item, Document: doc, Before: before})
}

// DocumentOf returns a document with all its versions, e.g. for undo. ok is false if it does not exist.
func (c *MeetingAdminService) DocumentOf(id string, item meeting.ItemID, doc meeting.DocumentID) (d meeting.Document, ok bool) {
	return c.device.SessionView().Meetings[id].Contents[item].Document(doc)
}

// RestoreDocument restores a removed document with its ID, versions and annotations. It is placed before another
// document, or last if before is "".
func (c *MeetingAdminService) RestoreDocument(id string, item meeting.ItemID, doc meeting.Document, before meeting.DocumentID) (code string) {
	for n, v := range doc.Versions {
		var cmd meeting.Command = meeting.ReplaceDocument{Item: item, Document: doc.ID, Hash: v.Hash, Name: v.Name, Pages: v.Pages, Bytes: v.Bytes}
		if n == 0 {
			cmd = meeting.AttachDocument{Item: item, Document: doc.ID, Title: doc.Title, Type: doc.Kind, Hash: v.Hash, Name: v.Name, Pages: v.Pages, Bytes: v.Bytes}
		}
		if code := c.device.Submit(id, item, cmd); code != "" {
			return code
		}
	}
	if before == "" {
		return ""
	}
	return c.MoveDocument(id, item, doc.ID, before)
}

// OriginalFile fetches the file from which a document was converted. done is called once, on any goroutine.
func (c *MeetingAdminService) OriginalFile(id string, item meeting.ItemID, doc meeting.DocumentID, done func(data []byte, code string)) {
	d, _ := c.DocumentOf(id, item, doc)
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := s.OriginalFile(ctx, session.DocumentRef{Meeting: id, Item: item, Hash: d.Latest().Hash})
		done(data, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// RotatePages creates a new version of a document with the given pages (1-based; all if empty) rotated clockwise by a
// multiple of 90 degrees. Annotations stay on the old version. done receives the error code, on any goroutine.
func (c *MeetingAdminService) RotatePages(id string, item meeting.ItemID, doc meeting.DocumentID, pages []int, degrees int, done func(code string)) {
	d, ok := c.DocumentOf(id, item, doc)
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		if !ok {
			done(protocol.CodeNotFound)
			return
		}
		got, err := s.RotatePages(ctx, session.DocumentRef{Meeting: id, Item: item, Hash: d.Latest().Hash}, pages, degrees)
		code := device.ErrorCode(err)
		if code == "" {
			code = c.UseVersion(id, item, doc, meeting.Version{Hash: got.Hash, Name: got.Name, Pages: got.Pages, Bytes: got.Bytes})
		}
		done(code)
	}, done)
}

// UseVersion makes the given content, e.g. an earlier version, the document's latest version.
func (c *MeetingAdminService) UseVersion(id string, item meeting.ItemID, doc meeting.DocumentID, v meeting.Version) (code string) {
	return c.device.Submit(id, item, meeting.ReplaceDocument{Item: item, Document: doc, Hash: v.Hash, Name: v.Name, Pages: v.Pages, Bytes: v.Bytes})
}
