package agenda

import (
	"maps"
	"slices"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// WaitingForChair summarises what needs the chair's attention in a sitting. It is zero unless the user runs the sitting.
type WaitingForChair struct {
	Meeting    string
	ItemNumber string // of the running item, or ""
	// RequestsToSpeak counts the speaker queue, including its PointsOfOrder. NextSpeaker is the first name in it.
	RequestsToSpeak, PointsOfOrder int
	NextSpeaker                    string
	// Questions counts the unanswered questions, and PresenterRequests the requests to present.
	Questions, PresenterRequests int
	// QuestionsElsewhere counts the questions that wait in other items. Questions includes them while an item is running.
	QuestionsElsewhere int
	// QuestionItem is the finished item with the oldest such question while no item is running, or "".
	QuestionItem meeting.ItemID
	// DraftConclusions counts the unapproved conclusions of all items. Guests counts the running item's guests who have
	// not been called in.
	DraftConclusions, Guests int
	// CountedItem and IsTallied are the results of meeting.State.ItemBeingCounted.
	CountedItem meeting.ItemID
	IsTallied   bool
	// VoteOpen is true while a vote on the running item accepts ballots. VotedCount of VoterCount people have voted.
	VoteOpen               bool
	VotedCount, VoterCount int
}

// HasPeople reports whether anybody would lose their turn if the chair left the running item.
func (w WaitingForChair) HasPeople() bool {
	return w.RequestsToSpeak+w.Questions-w.QuestionsElsewhere+w.PresenterRequests > 0
}

// WaitingForChair returns what waits for the user as the chair of this meeting.
func (c MeetingContext) WaitingForChair() WaitingForChair {
	s := c.State
	if !IsSittingInProgress(s.Phase) || !s.MayChair(c.Me) {
		return WaitingForChair{}
	}

	out := WaitingForChair{Meeting: c.ID}
	out.DraftConclusions = len(c.ItemsWithDraftConclusion())
	out.CountedItem, out.IsTallied = s.ItemBeingCounted()

	if s.Current == "" {
		for _, q := range s.OpenQuestions(c.Me) {
			out.QuestionsElsewhere++
			if out.QuestionItem == "" && s.Items[q.Item].State == meeting.Done {
				out.QuestionItem = q.Item
			}
		}
		return out
	}

	content := s.Contents[s.Current]
	queue := content.Floor.Requests
	out.ItemNumber = s.ItemNumber(s.Current)
	out.RequestsToSpeak = len(queue)
	out.Questions = len(s.OpenQuestions(c.Me))
	out.PresenterRequests = len(content.PresenterRequests)
	out.QuestionsElsewhere = max(0, out.Questions-content.Floor.CountOpenQuestions())

	if len(queue) > 0 {
		out.NextSpeaker = c.PersonName(queue[0].Person)
	}

	for _, r := range queue {
		if r.Kind == floor.PointOfOrder {
			out.PointsOfOrder++
		}
	}

	for _, who := range s.GuestsOf(s.Current) {
		if s.Items[s.Current].Guests.LatestEntry(who).As == "" {
			out.Guests++
		}
	}

	if v, ok := content.ActiveVote(); ok && !v.Plan.InAdvance {
		out.VoteOpen = true
		out.VotedCount = c.Voted(s.Current, v).Len()
		out.VoterCount = len(v.Roll.Voters)
	}

	return out
}

// WaitingForChair returns what waits for the user in the sitting that they attend, if they run it.
func (svc *Service) WaitingForChair() WaitingForChair {
	v := svc.device.SessionView()
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		if w := NewMeetingContext(v, id, svc.device.Now()).WaitingForChair(); w.Meeting != "" && !svc.IsInOtherSitting(id) {
			return w
		}
	}
	return WaitingForChair{}
}

// IsInOtherSitting reports whether the user attends a sitting of a meeting other than the given one, whose prompts must
// then not interrupt. With the ID "", it reports whether the user attends any sitting. It is false for a meeting that
// the user has opened on the screen.
func (svc *Service) IsInOtherSitting(meetingID string) bool {
	login := svc.device.CurrentLogin()
	v := svc.device.SessionView()
	now := svc.device.Now()
	return isInOtherSitting(NewMeetingContext(v, meetingID, now), func(id string) bool {
		return login != nil && login.IsMeetingDisplayed(id)
	})
}

func isInOtherSitting(c MeetingContext, isDisplayed func(meetingID string) bool) bool {
	if isDisplayed(c.ID) {
		return false
	}

	inThisSitting := IsSittingInProgress(c.State.Phase) && c.attends(c.State)
	for id, s := range c.View.Meetings {
		if id == c.ID || !IsSittingInProgress(s.Phase) {
			continue
		}
		if isDisplayed(id) || (c.attends(s) && !inThisSitting) {
			return true
		}
	}

	return false
}

func (c MeetingContext) attends(s meeting.State) bool {
	_, invited := s.People[c.Me]
	return invited && !s.IsAway(c.Me) && len(s.Sittings) > 0 && c.Now.Sub(s.Sittings[len(s.Sittings)-1].Started) < maxSittingDuration
}

// OtherSitting returns the meeting whose sitting the user attends, without running it, while this meeting is not sitting.
// Of several it returns the greatest ID, and "" if there is none.
func (c MeetingContext) OtherSitting() (meetingID string) {
	if IsSittingInProgress(c.State.Phase) {
		return ""
	}

	for id, s := range c.View.Meetings {
		if IsSittingInProgress(s.Phase) && c.attends(s) && !s.MayChair(c.Me) {
			meetingID = max(meetingID, id)
		}
	}

	return meetingID
}

// ItemsWithDraftConclusion returns, in agenda order, the items with a conclusion that the user can approve.
func (c MeetingContext) ItemsWithDraftConclusion() (items []meeting.ItemID) {
	for _, id := range c.State.Agenda {
		_, number := c.State.Contents[id].Conclusion()
		if number > 0 && c.WouldCommandChangeState(meeting.ApproveConclusion{Item: id, Number: number}) {
			items = append(items, id)
		}
	}
	return items
}
