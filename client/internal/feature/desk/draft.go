package desk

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
	if err = svc.device.Submit(id, meeting.Create{Description: f.Description()}); err != nil {
		return "", err
	}
	svc.device.OpenMeeting(id)
	return id, nil
}

// AddItem adds an agenda item in front of the item with the ID in before. If that ID is "", the new item is placed last
// among its siblings.
func (svc *MeetingService) AddItem(meetingID string, f ItemForm, before meeting.ItemID) (item meeting.ItemID, err error) {
	item = meeting.ItemID(uuid.NewString())
	err = svc.device.Submit(meetingID, meeting.AddItem{
		ID:         item,
		Parent:     f.Parent,
		Before:     before,
		Type:       f.Kind,
		Details:    f.details(),
		Minutes:    f.PlannedMinutes,
		Restricted: f.Restricted,
		Audience:   f.Audience,
		Wider:      f.AudienceWiderThanParent,
	})
	if err != nil {
		return "", err
	}

	return item, nil
}

// FindDocument returns a document with all its versions, e.g. for undo. ok is false if it does not exist.
func (svc *MeetingService) FindDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID) (d meeting.Document, ok bool) {
	return svc.device.SessionView().Meetings[meetingID].Contents[item].Document(doc)
}

// NewVersionCommand returns the command that makes a file the document's latest version. The file can be, for example,
// one of the document's earlier versions.
func NewVersionCommand(item meeting.ItemID, doc meeting.DocumentID, v meeting.Version) meeting.ReplaceDocument {
	return meeting.ReplaceDocument{
		Item:     item,
		Document: doc,
		Hash:     v.Hash,
		Name:     v.Name,
		Pages:    v.Pages,
		Bytes:    v.Bytes,
	}
}

// RestoreDocument restores a removed document with its ID, versions and annotations. The document is placed in front of
// the document with the ID in before, or last if that ID is "".
func (svc *MeetingService) RestoreDocument(meetingID string, item meeting.ItemID, doc meeting.Document, before meeting.DocumentID) error {
	for n, v := range doc.Versions {
		var cmd meeting.Command = NewVersionCommand(item, doc.ID, v)
		if n == 0 {
			cmd = meeting.AttachDocument{
				Item:     item,
				Document: doc.ID,
				Title:    doc.Title,
				Type:     doc.Kind,
				Handling: doc.Handling,
				Hash:     v.Hash,
				Name:     v.Name,
				Pages:    v.Pages,
				Bytes:    v.Bytes,
			}
		}

		if err := svc.device.Submit(meetingID, cmd); err != nil {
			return err
		}
	}

	if before == "" {
		return nil
	}

	return svc.device.Submit(meetingID, meeting.MoveDocument{Item: item, Document: doc.ID, Before: before})
}

// RotatePages creates a new version of a document with the given pages (1-based; all if empty) rotated clockwise by a
// multiple of 90 degrees. Annotations stay on the old version. done is called once, on any goroutine.
func (svc *MeetingService) RotatePages(
	meetingID string,
	item meeting.ItemID,
	doc meeting.DocumentID,
	pages []int,
	degrees int,
	done func(error),
) {
	d, ok := svc.FindDocument(meetingID, item, doc)
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		if !ok {
			done(device.NewError(protocol.CodeNotFound))
			return
		}

		rotation := protocol.RotatePagesRequest{Degrees: degrees, Pages: pages}
		got, err := session.Fetch(ctx, s, protocol.RotatePages.With(rotation, meetingID, string(item), d.LatestVersion().Hash))
		if err != nil {
			done(err)
			return
		}

		rotated := meeting.Version{Hash: got.Hash, Name: got.Name, Pages: got.Pages, Bytes: got.Bytes}
		done(svc.device.Submit(meetingID, NewVersionCommand(item, doc, rotated)))
	}, done)
}
