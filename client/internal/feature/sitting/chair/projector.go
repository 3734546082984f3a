package chair

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Projector returns the view model of the projector. It depends only on the current state. It shows the meeting in
// progress, or else a meeting that just ended, or else today's next meeting.
func (svc *Service) Projector() ProjectorView {
	v := svc.device.SessionView()
	deviceTime := svc.device.Now()

	out := ProjectorView{Status: agenda.SyncStatusOf(v), RoomName: v.Roster.Name, Now: v.Now(deviceTime)}
	if m, awaited, ok := pickMeetingForProjector(v.List.Meetings, out.Now); ok {
		out = projectorView(v, m.ID, deviceTime)
		if out.Meeting == "" { // not loaded, or no longer subscribed
			p := meeting.Phase(m.Phase)
			out.Meeting = m.ID
			out.Title = m.Title
			out.Phase = p
			out.Starts = m.Starts
			out.Place = m.Place
		}

		out.AwaitingSitting = awaited && !agenda.IsSittingInProgress(out.Phase)
	}

	out.Emblem = v.Roster.Emblem
	d := svc.device.JoinInfo()
	out.RoomName = cmp.Or(out.RoomName, d.RoomName)
	out.JoinURL = d.URL
	out.QRCodeLink = d.QRLink
	out.ShortKeyFingerprint = d.KeyCode

	if out.Meeting != "" && d.QRLink != "" { // the QR code opens this meeting
		out.QRCodeLink += "&" + protocol.CheckInParam + "=" + out.Meeting
	}

	return out
}

// meetingEndedMessageDuration is how long the projector shows that a meeting or sitting has ended.
const meetingEndedMessageDuration = 15 * time.Minute

// pickMeetingForProjector picks the meeting that the projector shows. The awaited result is true if that meeting's next
// sitting (session) has not started. Among several meetings in progress, it prefers a meeting that lists this projector
// as a participant, and then the meeting opened last. A meeting that somebody forgot to end (see
// agenda.IsSittingLeftOpen) is picked only if there is no other meeting.
func pickMeetingForProjector(list []protocol.MeetingSummary, now time.Time) (m protocol.MeetingSummary, awaited, ok bool) {
	var running, stale, ended, next []protocol.MeetingSummary
	for _, m := range list {
		switch p := meeting.Phase(m.Phase); {
		case agenda.IsSittingLeftOpen(m, now):
			stale = append(stale, m)
		case agenda.IsSittingInProgress(p):
			running = append(running, m)
		case (p == meeting.Closed || p == meeting.Adjourned) && now.Sub(m.Since) < meetingEndedMessageDuration:
			ended = append(ended, m)
		case (p == meeting.Published || p == meeting.Adjourned) && agenda.IsScheduledToday(m, now):
			next = append(next, m)
		}
	}

	away := func(m protocol.MeetingSummary) time.Duration { return m.Starts.Sub(now).Abs() }
	latest := func(a, b protocol.MeetingSummary) int {
		return cmp.Or(b.Since.Compare(a.Since), b.Starts.Compare(a.Starts), cmp.Compare(a.ID, b.ID))
	}
	slices.SortStableFunc(running, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(cmp.Compare(len(b.Roles), len(a.Roles)), latest(a, b))
	})
	slices.SortStableFunc(stale, latest)
	slices.SortStableFunc(ended, latest)
	slices.SortStableFunc(next, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(cmp.Compare(away(a), away(b)), cmp.Compare(a.ID, b.ID))
	})

	if len(next) > 0 && away(next[0]) < meetingEndedMessageDuration {
		ended = nil // people are arriving for the next meeting
	}

	switch {
	case len(running) > 0:
		return running[0], false, true
	case len(ended) > 0:
		return ended[0], false, true
	case len(next) > 0:
		return next[0], true, true
	case len(stale) > 0:
		return stale[0], false, true
	}

	return m, false, false
}

func projectorView(v session.View, meetingID string, deviceTime time.Time) ProjectorView {
	c := newMeetingContext(v, meetingID, deviceTime)
	out := ProjectorView{Status: c.Status(), RoomName: v.Roster.Name, Now: c.Now}

	s := c.State
	if !s.Exists() {
		return out
	}

	out.Meeting = meetingID
	out.Title = s.Title
	out.Phase = s.Phase
	out.Starts = s.Starts
	out.Place = s.Place
	out.BreakEndsAt = s.ResumesAt
	out.Mode = s.ProjectorView

	if n := len(s.Sittings); n > 0 && !s.Starts.After(s.Sittings[n-1].Ended) {
		out.Starts = time.Time{} // the planned start applies only to the first sitting
	}

	out.CurrentItemHidden = c.IsCurrentItemHidden()
	if !agenda.IsSittingInProgress(s.Phase) {
		expected := expectedAttendees.Get(v.Memo, meetingID, c.ForPeople())
		out.ExpectedAttendees = expected.ExpectedAttendees
		out.GuestCount = expected.GuestCount
		return out
	}

	if out.CurrentItemHidden {
		return out
	}

	if s.ProjectorView == meeting.ProjectorSeats {
		out.Seats = rollcall.BuildSeatsView(c.MeetingContext)
		out.Seats.Status = agenda.Status{}
	}

	if s.Current == "" || s.ProjectorView == meeting.ProjectorAgenda {
		out.Items = c.remainingItems()
	}
	if s.Current == "" {
		return out
	}

	out.Item = c.BuildItemRow(s.Current)
	p := c.CurrentPresentation()
	out.PresenterName = p.PresenterName
	out.Position = p.Position
	c.fillSpeakers(&out)
	out.PresenterIsReporter = p.PresenterName != "" &&
		!p.PresenterIsAbsent &&
		s.Contents[s.Current].Presenter == s.ItemDetails(s.Current).Reporter
	out.Vote = votes.BuildVoteOnProjector(v, meetingID, deviceTime, s.Current)
	d, ok := s.Contents[p.Position.Item].Document(p.Position.Place.Document)

	shown, _ := d.Version(p.Position.Place.Version)
	out.DocumentRefusal = c.FileState(p.Position.Item, shown.Hash).Refusal(meeting.FormPages)
	if ok && out.DocumentRefusal == "" {
		out.Document = c.BuildDocumentRow(p.Position.Item, d)
		out.DocumentHash = shown.Hash
		out.Page = p.Position.Place.Page
		out.PageCount = shown.Pages
	}

	out.Passage = s.Contents[s.Current].Passage
	if part, ok := v.Viewports[protocol.ItemStream(meetingID, string(s.Current))]; ok && part.Page == p.Position.Place {
		out.Viewport = &part
	}

	return out
}

// fillSpeakers sets who speaks on the running item, for how long, and who is next.
func (c meetingContext) fillSpeakers(out *ProjectorView) {
	f := c.State.Contents[c.State.Current].Floor
	if len(f.Requests) > 0 {
		out.NextSpeakerName = c.PersonName(f.Requests[0].Person)
	}
	if f.Speech.Person == "" {
		return
	}

	out.SpeakerName = c.PersonName(f.Speech.Person)
	out.Questions = c.QuestionsBeingAnswered(c.State.Current)
	if c.State.ShowSpeakerClock {
		out.SpeakerClock = new(c.SpeechClock(f.Speech))
	}
}

// expectedAttendees lists the expected attendees, based on their responses to the invitation. Guests are counted but
// not named, because their agenda items may be restricted.
var expectedAttendees = memo.New("expected attendees", func(c agenda.MeetingContext) ProjectorView {
	var names []ExpectedAttendee
	guests := 0
	standIns := c.State.StandIns()
	for _, p := range c.Participants() {
		answer := c.State.RSVPs[p.Person]
		switch {
		case p.IsGuest():
			if answer.Reply != meeting.Absent {
				guests++
			}
		case p.StandInFor != "":
			names = append(names, ExpectedAttendee{Name: p.Name, Position: p.FullPosition(), StandInFor: c.PersonName(p.StandInFor)})
		case !p.ExpectsRSVP() || answer.Reply == meeting.Absent || standIns[p.Person].Person != "":
		case answer.Reply == meeting.SendsSubstitute && answer.IsForOldTime: // neither of the two has said that they will come
		case answer.Reply == meeting.SendsSubstitute:
			names = append(names, ExpectedAttendee{Name: answer.Name, Position: answer.Position, StandInFor: p.Name})
		default:
			names = append(names, ExpectedAttendee{Name: p.Name, Position: p.FullPosition()})
		}
	}

	return ProjectorView{ExpectedAttendees: names, GuestCount: guests}
})

// remainingItems returns the unfinished agenda items, starting with the running or next item and ending with earlier
// items that were skipped. The text of a restricted item is removed until that item runs. This applies even if the
// projector may see the item, because everyone in the room can read the projected agenda.
func (c meetingContext) remainingItems() (out []agenda.ItemRow) {
	s := c.State
	at := slices.Index(s.Agenda, c.itemAfter(s.Current))
	if s.Current != "" {
		at = slices.Index(s.Agenda, s.Current)
	}
	if at < 0 {
		return nil // all items are done
	}

	rows := c.BuildItemRows()
	for _, row := range slices.Concat(rows[at:], rows[:at]) {
		switch row.State {
		case meeting.Waiting, meeting.Running, meeting.Suspended:
			if row.Restricted && !row.IsCurrent {
				row = row.Redacted()
			}
			out = append(out, row)
		}
	}

	return out
}

// ProjectorInk returns the annotations for the projector, which shows only the shared layer.
func (svc *Service) ProjectorInk() annotations.InkView {
	v := svc.Projector()
	return svc.annotations.SharedInk(v.Meeting, v.Position)
}

// Office returns the room's name, and its emblem as a PNG image or nil.
func (svc *Service) Office() (name string, emblem []byte) {
	room := svc.device.SessionView().Roster
	return cmp.Or(room.Name, svc.device.JoinInfo().RoomName), room.Emblem
}
