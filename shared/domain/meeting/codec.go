package meeting

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// Envelope is the wire and storage format of a command or event: {"kind":…,"v":…,"data":{…}}.
type Envelope struct {
	Kind string          `json:"kind"`
	V    int             `json:"v,omitempty"`
	Data json.RawMessage `json:"data,omitempty"`
}

// eventTypeByKind maps each event kind (version 1) to its Go type. If a kind gets a new version, convert the older
// versions to it here.
var eventTypeByKind = indexByKind(
	append(slices.Concat(inkEventBodies(), floorEventBodies(), secretariatEventBodies(), officialEventBodies(), consultationEventBodies()),
		Created{},
		Described{},
		ParticipantSet{},
		ParticipantRemoved{},
		ItemAdded{},
		ItemChanged{},
		ItemMoved{},
		ItemRemoved{},
		AudienceSet{},
		MeetingPublished{},
		SittingStarted{},
		SittingPaused{},
		SittingResumed{},
		SittingEnded{},
		MeetingClosed{},
		MeetingDiscarded{},
		MeetingCancelled{},
		MeetingTakenOver{},
		ChairPassed{},
		ChairDisconnected{},
		ChairReconnected{},
		ActingAllowed{},
		ActingTaken{},
		ActingEnded{},
		ItemStateSet{},
		ItemDetailsSet{},
		ItemReasonSet{},
		ConclusionRecorded{},
		ConclusionApproved{},
		DocumentAttached{},
		DocumentReplaced{},
		DocumentRetitled{},
		DocumentMoved{},
		DocumentRemoved{},
		DocumentHandlingSet{},
		PresenterSet{},
		PresenterRequested{},
		PresenterRequestCancelled{},
		PageShown{},
		FollowersRecalled{},
		FollowersHeld{},
		RecusalSet{},
		RSVPGiven{},
		AbsenceExplained{},
		InvitedReminded{},
		UnitInvited{},
		PresenceRecorded{},
		GuestPresenceSet{},
		SeatsArranged{},
		SeatAssigned{},
		ProjectorViewSet{},
		VotePrepared{},
		VoteRemoved{},
		VotePosed{},
		VoteOpened{},
		VoteSeatChanged{},
		VoterParticipated{},
		VoteCast{},
		VotersReminded{},
		VoteExtended{},
		VoteHeldOpen{},
		VoteClosed{},
		VoteTallied{},
		VoteCancelled{},
		VoteAnnounced{},
		VoteCorrected{},
		BallotSealed{},
		VoteCounted{},
		VoteAnnulled{},
		TellersAppointed{},
		ClockDoubted{},
		ClockCorrected{},
	),
)

var commandTypeByKind = indexByKind(
	append(slices.Concat(floorCommands(), secretariatCommands(), officialCommands(), consultationCommands()),
		Create{},
		TakeOver{},
		Discard{},
		Cancel{},
		Reschedule{},
		Describe{},
		SetParticipant{},
		RemoveParticipant{},
		AddItem{},
		ChangeItem{},
		MoveItem{},
		RemoveItem{},
		RestoreItem{},
		SetAudience{},
		AttachDocument{},
		ReplaceDocument{},
		RetitleDocument{},
		MoveDocument{},
		RemoveDocument{},
		SetDocumentHandling{},
		Publish{},
		AllowActing{},
		OpenSitting{},
		PauseSitting{},
		ResumeSitting{},
		EndSitting{},
		Close{},
		PassChair{},
		SetItemState{},
		RecordConclusion{},
		ApproveConclusion{},
		RecallFollowers{},
		HoldFollowers{},
		GivePresenter{},
		RequestPresenter{},
		CancelPresenterRequest{},
		ShowPage{},
		GiveRSVP{},
		RemindInvited{},
		InviteUnit{},
		NameAttendees{},
		RecordPresence{},
		SetGuestPresence{},
		ArrangeSeats{},
		AssignSeat{},
		SetProjectorView{},
		AddStroke{},
		EraseStrokes{},
		ReplaceStrokes{},
		ClearLayer{},
		LockLayer{},
		HideLayer{},
		OpenInk{},
		CloseInk{},
		DeclareRecusal{},
		WithdrawRecusal{},
		SaveReadingPosition{},
		BookmarkPage{},
		SetSpeakingNote{},
		MarkMeetingSeen{},
		PrepareVote{},
		RemoveVote{},
		PoseVote{},
		OpenVote{},
		CastVote{},
		TakeBallot{},
		RemindVoters{},
		ExtendVote{},
		CloseVote{},
		CancelVote{},
		RepeatVote{},
		EnterManualTally{},
		CorrectManualTally{},
		AnnounceVote{},
		AnnulVote{},
		AppointTellers{},
	),
)

func indexByKind[T interface{ Kind() string }](all []T) map[string]reflect.Type {
	out := make(map[string]reflect.Type, len(all))
	for _, x := range all {
		out[x.Kind()] = reflect.TypeOf(x)
	}
	return out
}

// UnknownBody is an event of an unknown kind or version, written by a newer program. Apply skips it, and it is
// re-encoded unchanged.
type UnknownBody struct{ Envelope }

// Kind implements Body.
func (u UnknownBody) Kind() string { return u.Envelope.Kind }

// EncodeBody encodes an event's body.
func EncodeBody(b Body) ([]byte, error) {
	if u, ok := b.(UnknownBody); ok {
		return json.Marshal(u.Envelope)
	}
	return encode(b.Kind(), 1, b)
}

// DecodeBody decodes an event's body. An unknown kind yields an UnknownBody, not an error.
func DecodeBody(data []byte) (Body, error) {
	var e Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return nil, fmt.Errorf("event: %w", err)
	}

	t, ok := eventTypeByKind[e.Kind]
	if !ok || e.V != 1 {
		return UnknownBody{e}, nil
	}

	return decode[Body](t, e)
}

// EncodeCommand encodes a command.
func EncodeCommand(c Command) ([]byte, error) { return encode(c.Kind(), 0, c) }

// DecodeCommand decodes a command. It returns a *Refusal for invalid JSON or an unknown kind.
func DecodeCommand(data []byte) (Command, error) {
	var e Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return nil, newRefusal(Invalid, "command is not JSON")
	}

	t, ok := commandTypeByKind[e.Kind]
	if !ok {
		return nil, newRefusal(UnknownKind, "command")
	}

	c, err := decode[Command](t, e)
	if err != nil {
		return nil, newRefusal(Invalid, e.Kind)
	}

	return c, nil
}

func encode(kind string, v int, body any) ([]byte, error) {
	data, err := json.Marshal(body)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	if string(data) == "{}" {
		data = nil
	}
	return json.Marshal(Envelope{Kind: kind, V: v, Data: data})
}

func decode[T any](t reflect.Type, e Envelope) (T, error) {
	var none T
	p := reflect.New(t)
	if len(e.Data) > 0 {
		if err := json.Unmarshal(e.Data, p.Interface()); err != nil {
			return none, fmt.Errorf("%s: %w", e.Kind, err)
		}
	}
	return p.Elem().Interface().(T), nil
}

// CommandKinds returns all command kinds, sorted, for documentation and tests.
func CommandKinds() []string { return sortedKeys(commandTypeByKind) }

// EventKinds returns all event kinds, sorted, for documentation and tests.
func EventKinds() []string { return sortedKeys(eventTypeByKind) }

func sortedKeys(m map[string]reflect.Type) []string { return slices.Sorted(maps.Keys(m)) }
