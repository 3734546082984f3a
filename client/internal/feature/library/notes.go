package library

import (
	"context"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/search"
	"phonghop/shared/protocol"
)

// NoteList is one batch of the user's notes.
type NoteList struct {
	protocol.NoteList
	// CachedOnly means that the server was unreachable, so only the meetings on this device are listed.
	CachedOnly bool
}

// Notes loads the user's private notes in the library and in all meetings. offset is 0 for the first batch, and
// otherwise the Next value of the previous one. done is called once, on any goroutine.
func (svc *Service) Notes(offset int, done func(NoteList, error)) {
	login := svc.device.CurrentLogin()
	if login == nil {
		done(NoteList{}, device.ErrSignedOut)
		return
	}
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (out NoteList, err error) {
		err = device.NewError(session.CodeNetwork)
		if login.Session.View().ConnState != session.ConnOffline {
			out.NoteList, err = session.Fetch(ctx, s, protocol.ListNotes.At().Number("from", int64(offset)))
		}
		if session.CodeOf(err) == session.CodeNetwork && offset == 0 {
			return cachedNotes(login.Session), nil
		}
		return out, err
	})
}

// MeetingNotes lists the pages with the user's private notes in a meeting that is open on this device.
func (svc *Service) MeetingNotes(meetingID string) []protocol.NotedPage {
	v := svc.device.SessionView()
	return search.NotedPages(v.Meetings[meetingID], v.Me.ID, v.Notes[meetingID])
}

func cachedNotes(s *session.Session) NoteList {
	v, out := s.View(), NoteList{CachedOnly: true}
	for _, summary := range slices.Concat(v.NonMeetings, v.MeetingList) {
		m, _ := s.CachedMeeting(summary.ID)
		if pages := search.NotedPages(m, v.Me.ID, s.CachedNotes(summary.ID)); len(pages) > 0 {
			out.Meetings = append(out.Meetings, protocol.MeetingNotes{Meeting: summary, Pages: pages})
		}
	}
	return out
}
