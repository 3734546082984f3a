package preparing

import (
	"context"

	"github.com/google/uuid"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// CreateMeeting makes a draft with the person as its secretary, and follows
// it. The id is known at once; the meeting shows up in Desk(id) at once too.
func (c *Preparing) CreateMeeting(f MeetingForm) (id, code string) {
	id = uuid.NewString()
	if code = c.device.Submit(id, "", meeting.Create{Description: f.description()}); code != "" {
		return "", code
	}
	c.device.OpenMeeting(id)
	return id, ""
}

// SetMeeting replaces what a meeting is called, where and when it is.
func (c *Preparing) SetMeeting(id string, f MeetingForm) (code string) {
	return c.device.Submit(id, "", meeting.Describe{Description: f.description()})
}

// DiscardMeeting deletes a draft, with a reason that its secretaries go on seeing. It
// never waits for the server to come back: a colleague may work on the draft by then.
// done gets the refusal code, on any goroutine.
func (c *Preparing) DiscardMeeting(id, reason string, done func(code string)) {
	command := uuid.NewString()
	c.device.Background(func(ctx context.Context, s *session.Server) {
		done(device.Code(s.Command(ctx, id, command, meeting.Discard{Reason: reason})))
	}, done)
}

// BringBackMeeting brings a deleted draft back as it was.
func (c *Preparing) BringBackMeeting(id string) (code string) {
	return c.device.Submit(id, "", meeting.Discard{Undo: true})
}

// AddItem adds an agenda item before another, or at the end (""), of the
// agenda or of its parent's sub-items.
func (c *Preparing) AddItem(id string, f ItemForm, before meeting.ItemID) (item meeting.ItemID, code string) {
	item = meeting.ItemID(uuid.NewString())
	code = c.device.Submit(id, "", meeting.AddItem{ID: item, Parent: f.Parent, Before: before, Type: f.Kind, Details: f.brief(), Minutes: f.Minutes,
		Restricted: f.Restricted, Audience: f.Audience, Wider: f.Wider})
	if code != "" {
		return "", code
	}
	return item, ""
}

// SetItem replaces an item's text and plan; its audience stays.
func (c *Preparing) SetItem(id string, item meeting.ItemID, f ItemForm) (code string) {
	return c.device.Submit(id, item, meeting.ChangeItem{ID: item, Type: f.Kind, Details: f.brief(), Minutes: f.Minutes})
}

// MoveItem puts an item with its sub-items below a parent, or ("") on the
// first level: before another item there, or ("") at the end.
func (c *Preparing) MoveItem(id string, item, parent, before meeting.ItemID) (code string) {
	return c.device.Submit(id, item, meeting.MoveItem{ID: item, Parent: parent, Before: before})
}

// RestoreItem puts an item back that was taken off the draft.
func (c *Preparing) RestoreItem(id string, item, parent, before meeting.ItemID) (code string) {
	return c.device.Submit(id, "", meeting.RestoreItem{ID: item, Parent: parent, Before: before})
}

// RemoveItem takes an item off a draft, with its sub-items.
func (c *Preparing) RemoveItem(id string, item meeting.ItemID) (code string) {
	return c.device.Submit(id, item, meeting.RemoveItem{ID: item})
}

// SetAudience says who may see an item; wider, that a sub-item may be seen by
// people who do not see its restricted parent.
func (c *Preparing) SetAudience(id string, item meeting.ItemID, restricted bool, audience []meeting.PersonID, wider bool) (code string) {
	return c.device.Submit(id, item, meeting.SetAudience{ID: item, Restricted: restricted, Audience: audience, Wider: wider})
}

// SetParticipant adds a person of the room to the meeting, or changes his
// part. Name, position, unit and order come from the room's roster.
func (c *Preparing) SetParticipant(id string, p meeting.Participant) (code string) {
	return c.device.Submit(id, "", meeting.SetParticipant{Participant: p})
}

// RemoveParticipant takes somebody off the meeting.
func (c *Preparing) RemoveParticipant(id string, who meeting.PersonID) (code string) {
	return c.device.Submit(id, "", meeting.RemoveParticipant{Person: who})
}

// RemoveDocument takes a document off an item.
func (c *Preparing) RemoveDocument(id string, item meeting.ItemID, doc meeting.DocumentID) (code string) {
	return c.device.Submit(id, item, meeting.RemoveDocument{Item: item, Document: doc})
}

// RenameDocument changes title and kind of a document.
func (c *Preparing) RenameDocument(id string, item meeting.ItemID, doc meeting.DocumentID, title, kind string) (code string) {
	return c.device.Submit(id, item, meeting.RetitleDocument{Item: item, Document: doc, Title: title, Type: kind})
}

// MoveDocument puts a document before another of the same item, or at the
// end ("").
func (c *Preparing) MoveDocument(id string, item meeting.ItemID, doc, before meeting.DocumentID) (code string) {
	return c.device.Submit(id, item, meeting.MoveDocument{Item: item, Document: doc, Before: before})
}

// DocumentOf is a document of an item with all its versions, for taking back
// what is done to it. ok is false where it is not there.
func (c *Preparing) DocumentOf(id string, item meeting.ItemID, doc meeting.DocumentID) (d meeting.Document, ok bool) {
	return c.device.Seen().Meetings[id].Contents[item].Document(doc)
}

// RestoreDocument puts a document back that was taken off its item, under its
// id, with its versions in their order, before another document or ("") at the
// end. What was written on it is there again.
func (c *Preparing) RestoreDocument(id string, item meeting.ItemID, doc meeting.Document, before meeting.DocumentID) (code string) {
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

// OriginalFile fetches the file of which a document was made. done is called
// once, on any goroutine.
func (c *Preparing) OriginalFile(id string, item meeting.ItemID, doc meeting.DocumentID, done func(data []byte, code string)) {
	d, _ := c.DocumentOf(id, item, doc)
	c.device.Background(func(ctx context.Context, s *session.Server) {
		data, err := s.OriginalFile(ctx, session.Ref{Meeting: id, Item: item, Hash: d.Latest().Hash})
		done(data, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// TurnPages turns pages of a document's newest version (from 1; none means all)
// clockwise by a multiple of 90 degrees: a new version. What was written stays
// with the version it was written on. done gets the refusal code on any
// goroutine.
func (c *Preparing) TurnPages(id string, item meeting.ItemID, doc meeting.DocumentID, pages []int, degrees int, done func(code string)) {
	d, ok := c.DocumentOf(id, item, doc)
	c.device.Background(func(ctx context.Context, s *session.Server) {
		if !ok {
			done(protocol.CodeNotFound)
			return
		}
		got, err := s.Turn(ctx, session.Ref{Meeting: id, Item: item, Hash: d.Latest().Hash}, pages, degrees)
		code := device.Code(err)
		if code == "" {
			code = c.UseVersion(id, item, doc, meeting.Version{Hash: got.Hash, Name: got.Name, Pages: got.Pages, Bytes: got.Bytes})
		}
		done(code)
	}, done)
}

// UseVersion makes a content that a document had before its newest version.
func (c *Preparing) UseVersion(id string, item meeting.ItemID, doc meeting.DocumentID, v meeting.Version) (code string) {
	return c.device.Submit(id, item, meeting.ReplaceDocument{Item: item, Document: doc, Hash: v.Hash, Name: v.Name, Pages: v.Pages, Bytes: v.Bytes})
}
