package desk

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
	"phonghop/shared/domain/task"
)

// CopySummary describes what the next meeting can take over from an earlier one.
type CopySummary struct {
	// Unfinished lists the items that were postponed or, in a closed meeting, never finished.
	Unfinished []UnfinishedItem
	// ItemCount and DocumentCount count the other items and their documents.
	PersonCount, ItemCount, DocumentCount int
	// SkippedCount counts what cannot be copied: people no longer on the roster and items hidden from the user.
	SkippedCount int
	HasSeatPlan  bool
}

// UnfinishedItem is an agenda item that a later meeting should take up.
type UnfinishedItem struct {
	ID            meeting.ItemID
	Title         string
	DocumentCount int
}

// CopyOptions selects what CopyMeeting copies besides the participants and the seating plan.
type CopyOptions struct {
	// Unfinished lists the unfinished items to copy. They always keep their documents, their recusals and the chair's script.
	Unfinished []meeting.ItemID
	// OtherItems copies the remaining items, and OtherDocuments also their documents.
	OtherItems, OtherDocuments bool
	// ReviewTasks adds the item of AddTaskReviewItem in the background, if there are tasks to review.
	ReviewTasks bool
	// ItemsOnly omits the seating plan, and the participants who are not a reporter or in the audience of a copied item.
	ItemsOnly bool
}

func isUnfinished(s meeting.State, id meeting.ItemID) bool {
	outcome := s.ItemOutcome(id)
	isPending := outcome == meeting.NotOpened || outcome == meeting.Unfinished
	return outcome == meeting.WasPostponed || (s.Phase == meeting.Closed && isPending)
}

// isNeverCopied is true for withdrawn items, and for the review of tasks, whose list is out of date.
func isNeverCopied(s meeting.State, id meeting.ItemID) bool {
	return s.Items[id].State == meeting.Withdrawn || s.ItemDetails(id).Title == task.TaskReviewItemTitle
}

// PreviewCopy describes what CopyMeeting can copy. ok is false if the meeting is not loaded yet.
func (svc *MeetingService) PreviewCopy(sourceID string) (summary CopySummary, ok bool) {
	v := svc.device.SessionView()
	s := v.Meetings[sourceID]
	if !s.Exists() {
		return summary, false
	}

	summary.HasSeatPlan = s.Seating.Shape != seating.NoSeatingPlan
	for id, p := range s.People {
		if _, known := v.Roster.People[id]; !known {
			summary.SkippedCount++
		} else if p.StandInFor == "" && !p.HasRole(meeting.Projector) {
			summary.PersonCount++
		}
	}

	for _, id := range s.Agenda {
		if isNeverCopied(s, id) {
			continue
		}

		switch details, readable := itemDetails(s, id); {
		case !readable:
			summary.SkippedCount++
		case isUnfinished(s, id):
			summary.Unfinished = append(summary.Unfinished, UnfinishedItem{
				ID:            id,
				Title:         details.Title,
				DocumentCount: len(s.Contents[id].Documents),
			})
		default:
			summary.ItemCount++
			summary.DocumentCount += len(s.Contents[id].Documents)
		}
	}

	return summary, true
}

// CopyMeeting creates a draft meeting with the participants, the seating plan and the chosen items of an earlier
// meeting. It does not copy results, votes, the time spent on items, stand-ins, or guests whose items are all left out.
// It uses cached state, so it works offline. If one of its commands is rejected, the partial draft remains, and the
// draft's ID is returned with the error.
func (svc *MeetingService) CopyMeeting(sourceID string, f MeetingForm, options CopyOptions) (id string, err error) {
	v := svc.device.SessionView()
	s := v.Meetings[sourceID]
	if !s.Exists() {
		return "", device.NewError(meeting.NotFound)
	}
	if id, err = svc.CreateMeeting(f); err != nil {
		return "", err
	}

	items := slices.DeleteFunc(slices.Clone(s.Agenda), func(item meeting.ItemID) bool {
		_, readable := itemDetails(s, item)
		chosen := slices.Contains(options.Unfinished, item) || (options.OtherItems && !isUnfinished(s, item))
		return !chosen || !readable || isNeverCopied(s, item)
	})

	s.People = withCurrentMembers(s.People, v.Roster, f.Description(), v.Now(svc.device.Now()))
	included, err := svc.copyParticipants(id, v, s, items, options.ItemsOnly)
	if err != nil {
		return id, err
	}

	copies := map[meeting.ItemID]meeting.ItemID{}
	for _, old := range items {
		details, _ := itemDetails(s, old)
		copies[old], err = svc.copyItem(
			id,
			s,
			old,
			copies[s.Items[old].Parent],
			details,
			included,
			options.OtherDocuments || isUnfinished(s, old),
		)
		if err != nil {
			return id, err
		}
	}

	if err := svc.copyRecusals(id, s, copies); err != nil {
		return id, err
	}
	if options.ReviewTasks {
		svc.addTaskReviewIfNeeded(id)
	}
	if options.ItemsOnly {
		return id, nil
	}

	return id, svc.copySeats(id, s.Seating, included)
}

// copyParticipants returns the set of the new meeting's participants. items are the items that will be copied.
func (svc *MeetingService) copyParticipants(
	meetingID string,
	v session.View,
	s meeting.State,
	items []meeting.ItemID,
	itemsOnly bool,
) (map[meeting.PersonID]bool, error) {
	included := map[meeting.PersonID]bool{v.Me.ID: true}
	for _, p := range agenda.ParticipantsByPrecedence(s) {
		invited := func(item meeting.ItemID) bool { return slices.Contains(s.Items[item].Audience, p.Person) }
		isGuestOfOmittedItems := p.HasRole(meeting.Guest) && slices.ContainsFunc(s.Agenda, invited) && !slices.ContainsFunc(items, invited)
		takesPart := func(item meeting.ItemID) bool { return invited(item) || s.ItemDetails(item).Reporter == p.Person }

		isUnneeded := itemsOnly && !slices.ContainsFunc(items, takesPart)
		if _, known := v.Roster.People[p.Person]; !known || p.StandInFor != "" || isGuestOfOmittedItems || isUnneeded {
			continue
		}
		if p.Person == v.Me.ID && !p.HasRole(meeting.Secretary) {
			p.Roles = append([]meeting.Role{meeting.Secretary}, p.Roles...)
		}
		if err := svc.device.Submit(meetingID, meeting.SetParticipant{Participant: p}); err != nil {
			return nil, err
		}

		included[p.Person] = true
	}

	return included, nil
}

func (svc *MeetingService) copySeats(meetingID string, plan seating.Plan, included map[meeting.PersonID]bool) error {
	if plan.Shape == seating.NoSeatingPlan {
		return nil
	}

	err := svc.device.Submit(meetingID, meeting.ArrangeSeats{Shape: plan.Shape, Seats: plan.Seats})
	for i, who := range plan.People {
		if err == nil && included[who] {
			err = svc.device.Submit(meetingID, meeting.AssignSeat{Person: who, Seat: i + 1})
		}
	}

	return err
}

// addTaskReviewIfNeeded ignores errors, because the editor offers the review for as long as it is not on the agenda.
func (svc *MeetingService) addTaskReviewIfNeeded(meetingID string) {
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		if found, err := session.Fetch(ctx, s, svc.TasksToReview(meetingID)); err == nil && len(found.Stats) > 0 {
			svc.AddTaskReviewItem(meetingID, func(meeting.ItemID, error) {})
		}
	}, func(error) {})
}

// copyItem copies one agenda item to the new meeting. A sub-item is placed under the copy of its parent. The item's
// reporter and audience are copied only if they are participants of the new meeting.
func (svc *MeetingService) copyItem(
	meetingID string,
	s meeting.State,
	original, parent meeting.ItemID,
	details meeting.ItemDetails,
	included map[meeting.PersonID]bool,
	withDocuments bool,
) (meeting.ItemID, error) {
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
	err := svc.device.Submit(meetingID, meeting.AddItem{
		ID:         item,
		Parent:     parent,
		Type:       i.Kind,
		Details:    details,
		Minutes:    i.Minutes,
		Restricted: i.Restricted,
		Audience:   audience,
		Wider:      i.Wider,
	})
	if err != nil {
		return item, err
	}

	if script := s.Scripts[original]; script != "" && isUnfinished(s, original) {
		if err := svc.device.Submit(meetingID, meeting.SetScript{Item: item, Text: script}); err != nil {
			return item, err
		}
	}

	if !withDocuments {
		return item, nil
	}

	for _, d := range s.Contents[original].Documents {
		copyID := meeting.DocumentID(uuid.NewString())
		if err := svc.device.Submit(meetingID, d.AttachCopy(item, copyID)); err != nil {
			return item, err
		}
	}

	return item, nil
}

// copyRecusals declares the recusals that apply to the unfinished items again. copies maps an item of source to its copy.
func (svc *MeetingService) copyRecusals(meetingID string, source meeting.State, copies map[meeting.ItemID]meeting.ItemID) error {
	isCarried := func(item meeting.ItemID) bool { return copies[item] != "" && isUnfinished(source, item) }
	for _, item := range source.Agenda {
		if !isCarried(item) {
			continue
		}

		var omitted []meeting.ItemID
		if parent := source.Items[item].Parent; isCarried(parent) {
			omitted = append(omitted, parent)
		}

		// In the parent, the recusal from one sub-item would cover the others.
		if subItems := source.SubItems(item); slices.ContainsFunc(subItems, func(sub meeting.ItemID) bool { return copies[sub] != "" }) {
			omitted = append(omitted, subItems...)
		}

		for _, command := range source.CarryRecusals(item, copies[item], omitted, svc.device.SessionView().Roster) {
			if err := svc.device.Submit(meetingID, command); err != nil {
				return err
			}
		}
	}

	return nil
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
