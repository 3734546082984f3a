package admin

import (
	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// CopySummary counts what copying a meeting would include.
type CopySummary struct {
	PersonCount, ItemCount, DocumentCount int
	// SkippedCount counts what cannot be copied: people no longer on the roster and items hidden from the user.
	SkippedCount int
}

// PreviewCopy counts what CopyMeeting would copy. ok is false if the meeting is not loaded yet.
func (svc *MeetingService) PreviewCopy(sourceID string) (summary CopySummary, ok bool) {
	v := svc.device.SessionView()
	s := v.Meetings[sourceID]
	if !s.Exists() {
		return summary, false
	}
	for id := range s.People {
		if _, known := v.Roster.People[id]; known {
			summary.PersonCount++
		} else {
			summary.SkippedCount++
		}
	}
	for _, id := range s.Agenda {
		switch _, readable := itemDetails(s, id); {
		case s.Items[id].State == meeting.Withdrawn:
		case !readable:
			summary.SkippedCount++
		default:
			summary.ItemCount++
			summary.DocumentCount += len(s.Contents[id].Documents)
		}
	}
	return summary, true
}

// CopyMeeting creates a draft meeting with the participants, agenda and optionally the documents of an earlier meeting.
// It does not copy results, votes, the time spent on items, substitute attendees or withdrawn items. It uses cached
// state, so it works offline. If one of its commands is rejected, the partial draft remains, and the draft's ID is
// returned with the error.
func (svc *MeetingService) CopyMeeting(sourceID string, f MeetingForm, withDocuments bool) (id string, err error) {
	v := svc.device.SessionView()
	s := v.Meetings[sourceID]
	if !s.Exists() {
		return "", device.NewError(meeting.NotFound)
	}
	if id, err = svc.CreateMeeting(f); err != nil {
		return "", err
	}
	return id, svc.copyContents(id, v, s, withDocuments)
}

func (svc *MeetingService) copyContents(meetingID string, v session.View, s meeting.State, withDocuments bool) error {
	included := map[meeting.PersonID]bool{v.Me.ID: true}
	for _, p := range agenda.ParticipantsByPrecedence(s) {
		if _, known := v.Roster.People[p.Person]; !known {
			continue
		}
		p.StandInFor = ""
		if p.Person == v.Me.ID && !p.HasRole(meeting.Secretary) {
			p.Roles = append([]meeting.Role{meeting.Secretary}, p.Roles...)
		}
		if err := svc.device.Submit(meetingID, "", meeting.SetParticipant{Participant: p}); err != nil {
			return err
		}
		included[p.Person] = true
	}
	copies := map[meeting.ItemID]meeting.ItemID{}
	for _, old := range s.Agenda {
		details, readable := itemDetails(s, old)
		if !readable || s.Items[old].State == meeting.Withdrawn {
			continue
		}
		item, err := svc.copyItem(meetingID, s, old, copies[s.Items[old].Parent], details, included, withDocuments)
		if err != nil {
			return err
		}
		copies[old] = item
	}
	return nil
}

// copyItem copies one agenda item to the new meeting. A sub-item is placed under the copy of its parent. The item's
// reporter and audience are copied only if they are participants of the new meeting.
func (svc *MeetingService) copyItem(meetingID string, s meeting.State, original, parent meeting.ItemID, details meeting.ItemDetails, included map[meeting.PersonID]bool, withDocuments bool) (meeting.ItemID, error) {
	i := s.Items[original]
	if !included[details.Reporter] {
		details.Reporter = ""
	}
	var audience []meeting.PersonID
	for _, p := range i.Audience {
		if included[p] {
			audience = append(audience, p)
		}
	}
	item := meeting.ItemID(uuid.NewString())
	err := svc.device.Submit(meetingID, "", meeting.AddItem{ID: item, Parent: parent, Type: i.Kind, Details: details, Minutes: i.Minutes,
		Restricted: i.Restricted, Audience: audience, Wider: i.Wider})
	if err != nil || !withDocuments {
		return item, err
	}
	for _, d := range s.Contents[original].Documents {
		last := d.LatestVersion()
		err := svc.device.Submit(meetingID, item, meeting.AttachDocument{Item: item, Document: meeting.DocumentID(uuid.NewString()), Title: d.Title, Type: d.Kind,
			Hash: last.Hash, Name: last.Name, Pages: last.Pages, Bytes: last.Bytes})
		if err != nil {
			return item, err
		}
	}
	return item, nil
}

// itemDetails returns an item's details, or false if they are restricted and not available.
func itemDetails(s meeting.State, id meeting.ItemID) (meeting.ItemDetails, bool) {
	i := s.Items[id]
	if !i.Restricted {
		return i.Details, true
	}
	content, ok := s.Contents[id]
	return content.Details, ok && content.Details.Title != ""
}
