package session

import (
	"iter"
	"maps"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// localReplica extends the replica (the device's copy of the server's state) with a record of the session's
// subscriptions. Callers hold the session lock.
type localReplica struct {
	*replica.Replica

	options         replica.Options
	known           map[string]bool // meetings that the replica may have state for
	subscribed      map[string]bool
	layerByMeeting  map[string]meeting.LayerID // the subscribed annotation layers
	tasksSubscribed bool
}

func newLocalReplica(o replica.Options) *localReplica {
	return &localReplica{
		Replica:        replica.New(o),
		options:        o,
		known:          map[string]bool{},
		subscribed:     map[string]bool{},
		layerByMeeting: map[string]meeting.LayerID{},
	}
}

// current returns the replica in use, which reset replaces.
func (r *localReplica) current() *replica.Replica { return r.Replica }

// knownMeetingIDs yields the meetings that the replica may have state for.
func (r *localReplica) knownMeetingIDs() iter.Seq[string] { return maps.Keys(r.known) }

func (r *localReplica) addKnownMeeting(id string) { r.known[id] = true }

func (r *localReplica) subscribedMeetingIDs() iter.Seq[string] { return maps.Keys(r.subscribed) }

func (r *localReplica) isSubscribed(meetingID string) bool { return r.subscribed[meetingID] }

// subscribeMeeting subscribes to a meeting and to the user's notes on it.
func (r *localReplica) subscribeMeeting(e *followUpActions, id string) {
	r.known[id] = true
	r.subscribed[id] = true
	e.add(r.OpenMeeting(id))
	e.add(r.OpenNotes(id))
}

func (r *localReplica) unsubscribeMeeting(e *followUpActions, id string) {
	delete(r.subscribed, id)
	delete(r.layerByMeeting, id)
	e.add(r.CloseNotes(id))
	e.add(r.Close(id))
}

// subscribeLayer replaces a meeting's subscription to an annotation layer. A zero layerID only unsubscribes. It returns
// the stream of the layer that it unsubscribed from, or "".
func (r *localReplica) subscribeLayer(e *followUpActions, meetingID string, layerID meeting.LayerID) (closedStream string) {
	was, ok := r.layerByMeeting[meetingID]
	if was == layerID && ok {
		return ""
	}

	if ok {
		closedStream = inkStreamName(meetingID, was)
		delete(r.layerByMeeting, meetingID)
		e.add(r.CloseLayer(meetingID, was))
	}

	if layerID != (meeting.LayerID{}) {
		r.layerByMeeting[meetingID] = layerID
		e.add(r.OpenLayer(meetingID, layerID))
	}

	return closedStream
}

func (r *localReplica) isSubscribedToTasks() bool { return r.tasksSubscribed }

func (r *localReplica) subscribeTasks(e *followUpActions) {
	r.tasksSubscribed = true
	e.add(r.OpenTasks())
}

// allSubscriptionsAnswered reports whether the server has answered every subscription.
func (r *localReplica) allSubscriptionsAnswered() bool {
	if st, _ := r.Status(protocol.RoomStream); st == replica.Subscribing {
		return false
	}

	for id := range r.subscribed {
		if st, _ := r.Status(protocol.MeetingStream(id)); st == replica.Subscribing {
			return false
		}
		m, _ := r.ConfirmedMeeting(id)
		for _, item := range m.Agenda {
			if st, _ := r.Status(protocol.ItemStream(id, string(item))); st == replica.Subscribing {
				return false
			}
		}
	}

	return true
}

func (r *localReplica) confirmedVoters(outbox []replica.OutboxCommand) map[VoteKey]meeting.PersonSet {
	voters := map[VoteKey]meeting.PersonSet{}
	for _, p := range outbox {
		if cast, ok := p.Command.(meeting.CastVote); ok {
			stream, _ := protocol.ParseStream(p.Stream)
			m, _ := r.ConfirmedMeeting(stream.Meeting)
			vote, _ := m.Contents[cast.Item].FindVote(cast.Vote)
			voters[VoteKey{Meeting: stream.Meeting, Item: cast.Item, Vote: cast.Vote}] = vote.Voted
		}
	}

	return voters
}

// addSavedCommands adds the commands of a saved outbox to the pending commands.
func (r *localReplica) addSavedCommands(outbox []byte) error {
	if _, err := r.ImportOutbox(outbox); err != nil {
		return err
	}

	for _, p := range r.PendingCommands() {
		if name, ok := protocol.ParseStream(p.Stream); ok && name.Kind != protocol.StreamTasks {
			r.known[name.Meeting] = true
		}
	}

	return nil
}

// reset starts again with an empty replica. Only the pending commands and the subscriptions are kept. It fails, and
// keeps the old replica, if the commands cannot be copied.
func (r *localReplica) reset() error {
	r.DiscardCompletedCommands(r.CompletedCommandCount())
	outbox, err := r.ExportOutbox()
	if err != nil {
		return err
	}

	fresh := replica.New(r.options)
	if _, err := fresh.ImportOutbox(outbox); err != nil {
		return err
	}

	r.Replica = fresh
	for id := range r.subscribed {
		fresh.OpenMeeting(id)
		fresh.OpenNotes(id)
	}

	for id, layerID := range r.layerByMeeting {
		fresh.OpenLayer(id, layerID)
	}

	if r.tasksSubscribed {
		fresh.OpenTasks()
	}

	return nil
}
