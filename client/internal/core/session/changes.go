package session

import (
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// followUpActions collects the follow-up actions of a state change.
type followUpActions struct {
	replica.Effects
}

func (e *followUpActions) add(o replica.Effects) {
	e.MessagesToSend = append(e.MessagesToSend, o.MessagesToSend...)
	e.ChangedStreams = append(e.ChangedStreams, o.ChangedStreams...)
	e.RefusedCommands = append(e.RefusedCommands, o.RefusedCommands...)
	e.SaveOutbox = e.SaveOutbox || o.SaveOutbox

	if o.TransientRefusalCode != "" {
		e.TransientRefusalCode = o.TransientRefusalCode
	}

	e.DoneCommandIDs = append(e.DoneCommandIDs, o.DoneCommandIDs...)
	e.LostStreams = append(e.LostStreams, o.LostStreams...)
	e.LostByServerRestore = append(e.LostByServerRestore, o.LostByServerRestore...)
	e.Presence = append(e.Presence, o.Presence...)
}

// updateFunc runs change with the session lock held, and then publishes a new View; see Session.update.
type updateFunc func(change func(e *followUpActions))

// update runs the change callback while holding s.mu and applies the effects that the callback collected. It then
// releases the lock and calls the notification callbacks from Options.
func (s *Session) update(change func(e *followUpActions)) {
	var e followUpActions
	s.mu.Lock()
	change(&e)
	s.resendLostNotes(&e)
	s.Restore.recordLostTitles(e.LostByServerRestore...)
	s.applyEffects(e.Effects)
	putOff := s.retrier.schedule(e.TransientRefusalCode)
	s.rebuildView()
	s.mu.Unlock()

	if putOff && s.opt.OnCommandDeferred != nil {
		s.opt.OnCommandDeferred(e.TransientRefusalCode)
	}

	if s.opt.OnCommandRefused != nil {
		for _, r := range e.RefusedCommands {
			s.opt.OnCommandRefused(r)
		}
	}

	s.notifyChanged()
}

func (s *Session) notifyChanged() {
	if s.opt.OnChange != nil {
		s.opt.OnChange()
	}
}

// applyEffects performs the follow-up actions that the replica (the device's copy of the server's state) returned after
// a change.
func (s *Session) applyEffects(e replica.Effects) {
	s.Connection.send(s.outbox.seq(), e.MessagesToSend...)
	for _, stream := range e.ChangedStreams {
		s.store.markDirty(stream)
		if _, held := s.replica.Position(stream); !held {
			s.store.markUrgent()                                                         // the user may have lost access
			if name, _ := protocol.ParseStream(stream); name.Kind != meeting.StreamInk { // no memoised input has ink
				s.memo.Clear()
			}
		}
	}

	for _, l := range e.LostStreams {
		s.store.markDirty(l.Stream)
		s.store.markUrgent()
	}

	for _, p := range e.Presence {
		s.receivePresence(p)
	}

	if len(e.DoneCommandIDs) > 0 {
		s.retrier.resetBackoff()
	}
	s.outbox.recordEffects(e)

	if len(e.ChangedStreams)+len(e.LostStreams)+len(e.DoneCommandIDs)+len(e.RefusedCommands) > 0 {
		s.Files.derive()
		s.Files.wake.send()
		s.store.requestSave()
		s.downloads.wakePrefetcher()
	}
}

// applyFileStates deletes and downloads what new states of files call for. The caller holds the session lock.
func (s *Session) applyFileStates() {
	s.memo.Clear()
	s.store.markUrgent() // so that the rules hold after a restart without a connection
	s.store.requestSave()
	s.downloads.wakePrefetcher()
}

func (s *Session) receivePresence(p replica.Presence) {
	switch p.Kind {
	case protocol.PresenceKindLiveStrokes:
		s.LiveInk.receive(p.Stream, p.Strokes)
	case protocol.PresenceKindMeetingListChanged:
		s.MeetingList.Refresh()
	default:
		s.Presence.receive(p)
	}
}

// receiveMessage applies a message from the server.
func (s *Session) receiveMessage(m protocol.Message) (err error) {
	isWelcome := m.Type == protocol.TypeWelcome
	s.update(func(e *followUpActions) {
		var got replica.Effects
		got, err = s.replica.Receive(s.opt.Now(), m)
		e.add(got)

		if err == nil && isWelcome {
			s.Connection.recordWelcome(m)
			s.downloads.resume()
			s.MeetingList.Refresh()
		}
	})

	if err == nil && isWelcome {
		s.downloads.setRendererVersion(m.RenderVersion)
	}

	return err
}

// receiveMeetingList applies a meeting list from the server.
func (s *Session) receiveMeetingList(list protocol.Meetings) {
	exists := listedMeetingIDs(list)
	s.update(func(e *followUpActions) {
		previous := s.MeetingList.set(list)
		s.Restore.recordLostMeetings(previous, list)
		s.store.requestMeetingListSave()

		for id := range s.replica.knownMeetingIDs() {
			// Skip subscribed meetings here, because the server sends their changes through the subscription.
			if !exists[id] && !s.replica.isSubscribed(id) {
				e.add(s.replica.CloseAndForgetMeeting(id))
				s.store.markDirty(protocol.MeetingStream(id))
				s.store.markUrgent()
			}
		}
	})

	s.Files.wake.send()
}
