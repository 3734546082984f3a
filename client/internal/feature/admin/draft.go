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
// MeetingEditorView immediately.
func (svc *MeetingService) CreateMeeting(f MeetingForm) (id string, err error) {
	id = uuid.NewString()
	if err = svc.device.Submit(id, meeting.Create{Description: f.description()}); err != nil {
		return "", err
	}
	svc.device.OpenMeeting(id)
	return id, nil
}

// UpdateMeeting updates a meeting's title, place and time.
func (svc *MeetingService) UpdateMeeting(meetingID string, f MeetingForm) error {
	return svc.device.Submit(meetingID, meeting.Describe{Description: f.description()})
}

// RestoreMeeting restores a deleted draft.
func (svc *MeetingService) RestoreMeeting(meetingID string) error {
	return svc.device.Submit(meetingID, meeting.Discard{Undo: true})
}

// AddItem adds an agenda item in front of the item with the ID in before. If that ID is "", the new item is placed last
// among its siblings.
func (svc *MeetingService) AddItem(meetingID string, f ItemForm, before meeting.ItemID) (item meeting.ItemID, err error) {
	item = meeting.ItemID(uuid.NewString())
	err = svc.device.Submit(meetingID, meeting.AddItem{ID: item, Parent: f.Parent, Before: before, Type: f.Kind, Details: f.details(), Minutes: f.PlannedMinutes,
		Restricted: f.Restricted, Audience: f.Audience, Wider: f.AudienceWiderThanParent})
	if err != nil {
		return "", err
	}
	return item, nil
}

// SetItem updates an item's details and planned time, but not its audience.
func (svc *MeetingService) SetItem(meetingID string, item meeting.ItemID, f ItemForm) error {
	return svc.device.Submit(meetingID, meeting.ChangeItem{ID: item, Type: f.Kind, Details: f.details(), Minutes: f.PlannedMinutes})
}

// MoveItem moves an agenda item together with its sub-items. The parent argument is the new parent item, or "" for the
// top level. The item is placed in front of the item with the ID in before, or last if that ID is "".
func (svc *MeetingService) MoveItem(meetingID string, item, parent, before meeting.ItemID) error {
	return svc.device.Submit(meetingID, meeting.MoveItem{ID: item, Parent: parent, Before: before})
}

// RestoreItem restores an item that was removed from the draft.
func (svc *MeetingService) RestoreItem(meetingID string, item, parent, before meeting.ItemID) error {
	return svc.device.Submit(meetingID, meeting.RestoreItem{ID: item, Parent: parent, Before: before})
}

// RemoveItem removes an item and its sub-items from a draft.
func (svc *MeetingService) RemoveItem(meetingID string, item meeting.ItemID) error {
	return svc.device.Submit(meetingID, meeting.RemoveItem{ID: item})
}

// SetAudience sets who may see an item. If widerThanParent is set, a sub-item may be shown to people who may not see
// its restricted parent.
func (svc *MeetingService) SetAudience(meetingID string, item meeting.ItemID, restricted bool, audience []meeting.PersonID, widerThanParent bool) error {
	return svc.device.Submit(meetingID, meeting.SetAudience{ID: item, Restricted: restricted, Audience: audience, Wider: widerThanParent})
}

// SetParticipant adds a person to the meeting or changes their role. Name, position, unit and precedence come from the
// roster.
func (svc *MeetingService) SetParticipant(meetingID string, p meeting.Participant) error {
	return svc.device.Submit(meetingID, meeting.SetParticipant{Participant: p})
}

// RemoveParticipant removes a person from the meeting.
func (svc *MeetingService) RemoveParticipant(meetingID string, person meeting.PersonID) error {
	return svc.device.Submit(meetingID, meeting.RemoveParticipant{Person: person})
}

// RemoveDocument removes a document from an item.
func (svc *MeetingService) RemoveDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID) error {
	return svc.device.Submit(meetingID, meeting.RemoveDocument{Item: item, Document: doc})
}

// RenameDocument changes a document's title and kind.
func (svc *MeetingService) RenameDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID, title, kind string) error {
	return svc.device.Submit(meetingID, meeting.RetitleDocument{Item: item, Document: doc, Title: title, Type: kind})
}

// MoveDocument changes a document's position within its agenda item. The document is placed in front of the document
// with the ID in before, or last if that ID is "".
func (svc *MeetingService) MoveDocument(meetingID string, item meeting.ItemID, doc, before meeting.DocumentID) error {
	return svc.device.Submit(meetingID, meeting.MoveDocument{Item: item, Document: doc, Before: before})
}

// FindDocument returns a document with all its versions, e.g. for undo. ok is false if it does not exist.
func (svc *MeetingService) FindDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID) (d meeting.Document, ok bool) {
	return svc.device.SessionView().Meetings[meetingID].Contents[item].Document(doc)
}

// RestoreDocument restores a removed document with its ID, versions and annotations. The document is placed in front of
// the document with the ID in before, or last if that ID is "".
func (svc *MeetingService) RestoreDocument(meetingID string, item meeting.ItemID, doc meeting.Document, before meeting.DocumentID) error {
	for n, v := range doc.Versions {
		var cmd meeting.Command = meeting.ReplaceDocument{Item: item, Document: doc.ID, Hash: v.Hash, Name: v.Name, Pages: v.Pages, Bytes: v.Bytes}
		if n == 0 {
			cmd = meeting.AttachDocument{Item: item, Document: doc.ID, Title: doc.Title, Type: doc.Kind, Handling: doc.Handling, Hash: v.Hash, Name: v.Name, Pages: v.Pages, Bytes: v.Bytes}
		}
		if err := svc.device.Submit(meetingID, cmd); err != nil {
			return err
		}
	}
	if before == "" {
		return nil
	}
	return svc.MoveDocument(meetingID, item, doc.ID, before)
}

// RotatePages creates a new version of a document with the given pages (1-based; all if empty) rotated clockwise by a
// multiple of 90 degrees. Annotations stay on the old version. done is called once, on any goroutine.
func (svc *MeetingService) RotatePages(meetingID string, item meeting.ItemID, doc meeting.DocumentID, pages []int, degrees int, done func(error)) {
	d, ok := svc.FindDocument(meetingID, item, doc)
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		if !ok {
			done(device.NewError(protocol.CodeNotFound))
			return
		}
		rotation := protocol.RotatePagesRequest{Degrees: degrees, Pages: pages}
		got, err := session.Fetch(ctx, s, protocol.RotatePages.With(rotation, meetingID, string(item), d.LatestVersion().Hash))
		if err == nil {
			err = svc.SetLatestVersion(meetingID, item, doc, meeting.Version{Hash: got.Hash, Name: got.Name, Pages: got.Pages, Bytes: got.Bytes})
		}
		done(err)
	}, done)
}

// SetLatestVersion makes the given file the document's latest version. The file can be, for example, one of the
// document's earlier versions.
func (svc *MeetingService) SetLatestVersion(meetingID string, item meeting.ItemID, doc meeting.DocumentID, v meeting.Version) error {
	return svc.device.Submit(meetingID, meeting.ReplaceDocument{Item: item, Document: doc, Hash: v.Hash, Name: v.Name, Pages: v.Pages, Bytes: v.Bytes})
}
