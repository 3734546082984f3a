package library

import (
	"context"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/notesummary"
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

func cachedNotes(s *session.Session) NoteList {
	v := s.View()
	out := NoteList{CachedOnly: true}
	for _, summary := range slices.Concat(v.List.NonMeetings, v.List.Meetings) {
		m, _ := s.CachedMeeting(summary.ID)
		source := notesummary.Source{
			State:  m,
			Person: v.Me.ID,
			Notes:  s.CachedNotes(summary.ID),
			Files:  v.FileStatesIn(summary.ID),
		}
		if overview, ok := source.Overview(summary); ok {
			out.Meetings = append(out.Meetings, overview)
		}
	}

	return out
}
