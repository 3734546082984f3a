package meeting

import (
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Limits on a meeting's data, in runes unless noted.
const (
	MaxTitle        = 500
	MaxName         = roster.MaxName
	MaxKind         = 100
	MaxPlace        = 300
	MaxReason       = 1000
	MaxItems        = 300  // items per meeting
	MaxParticipants = 2000 // participants per meeting
	MaxDocuments    = 200  // documents per item
	MaxVersions     = 100  // versions per document
	MaxMinutes      = 24 * 60
	MaxPages        = 5000      // pages per document
	MaxBytes        = 500 << 20 // bytes per document
	MaxFileName     = 200
)

// Decide returns the events that result when actor a gives command c in state s at the given time, or a *Refusal. A
// command that is already satisfied yields no events and no error. Decide has no side effects.
func Decide(s State, a Actor, c Command, at time.Time) ([]Event, error) {
	d := &decision{state: s, actor: a, now: at}
	err := d.decide(c)
	if err != nil {
		return nil, err
	}

	d.disableSharedDrawingIfItemEnds()
	d.removeReadAheadLimit()
	d.resetProjectorView()
	d.updateSpeakerQueuesAfterCommand()
	d.handleDepartures()
	d.admitGuestWhoGetsFloor()
	d.dismissGuestsNoLongerNeeded()

	if err := d.updateRollOfOpenVote(c); err != nil {
		return nil, err
	}

	return d.events, nil
}

// decision collects the events that one command produces.
type decision struct {
	state      State
	actor      Actor
	now        time.Time
	onBehalfOf PersonID
	events     []Event
}

// emit adds an event to the item's stream, or to the meeting stream if item is "".
func (d *decision) emit(item ItemID, b Body) {
	if item == "" {
		d.emitTo(MeetingStream(), b)
	} else {
		d.emitTo(ItemStream(item), b)
	}
}

func (d *decision) emitTo(stream Stream, b Body) {
	d.events = append(d.events, Event{Stream: stream, By: d.actor.Person, For: d.onBehalfOf, At: d.now, Body: b})
}

func (d *decision) decide(c Command) error {
	if c, ok := c.(Create); ok {
		return d.createMeeting(c)
	}
	if d.state.Purpose.IsShelf() {
		return d.decideShelfCommand(c)
	}
	if c, ok := c.(TakeOver); ok {
		return d.takeOver(c)
	}
	if d.actor.IsServer && d.state.Exists() {
		return d.decideServerCommand(c)
	}
	if c, ok := c.(SetDocumentHandling); ok {
		return d.setDocumentHandling(c)
	}

	if handled, err := d.checkPreconditions(c); handled {
		return err
	}

	return d.decideByCommandType(c)
}

func (d *decision) decideByCommandType(c Command) error {
	switch c := c.(type) {
	case OpenSitting, PauseSitting, ResumeSitting, EndSitting, Close, PassChair, SetItemState, SetProjectorView, SetSpeakerClock:
		return d.decideSittingCommand(c)
	case RecallFollowers, HoldFollowers, GivePresenter, RequestPresenter, CancelPresenterRequest, ShowPage:
		return d.decidePresentationCommand(c)
	case PrepareVote, RemoveVote, PoseVote, OpenVote, CastVote, TakeBallot, RemindVoters, ExtendVote, CloseVote,
		AnnulVote, AppointTellers, CancelVote, RepeatVote, EnterManualTally, CorrectManualTally, AnnounceVote:
		return d.decideVoteCommand(c)
	case AddStroke, EraseStrokes, ReplaceStrokes, ClearLayer, LockLayer, HideLayer, OpenInk, CloseInk:
		return d.decideInkCommand(c)
	case RequestFloor, CancelFloorRequest, MoveFloorRequest, SortFloorRequests, GiveFloor, LimitSpeech, EndSpeech, CloseSpeakerList:
		return d.decideFloorCommand(c)
	case EnableQuestions, AskQuestion, WithdrawQuestion, CallQuestion, MarkQuestionAnswered:
		return d.decideQuestionCommand(c)
	case RequestService, SetServiceState, Announce:
		return d.decideServiceCommand(c)
	case DeclareRecusal:
		return d.declareRecusal(c)
	case WithdrawRecusal:
		return d.withdrawRecusal(c)
	case SetScript:
		return d.setScript(c)
	case AllowActing:
		return d.allowActingForChair(c)
	case GiveRSVP, RemindInvited, NameAttendees:
		return d.decideRSVP(c)
	case RecordPresence, SetGuestPresence:
		return d.decidePresenceCommand(c)
	case RecordConclusion, ApproveConclusion:
		return d.decideConclusionCommand(c)
	case RequestOfficialComments, CommentOnOfficial, ReturnOfficial, CorrectOfficial, RemoveOfficial:
		return d.decideOfficialCommand(c.(officialCommand))
	case RequestSubmission, RemindSubmitter, Submit, WithdrawSubmission, AcceptSubmission, ReturnSubmission:
		return d.decideSubmission(c)
	case SaveReadingPosition, BookmarkPage, SetSpeakingNote, MarkMeetingSeen: // only valid on the private notes stream
		return newRefusal(UnknownKind, c.Kind())
	default:
		return d.decidePreparationCommand(c)
	}
}

// checkPreconditions runs the checks that all commands share: whether the meeting is hidden from the actor,
// cancelled, closed or discarded, and whether the actor is a projector. If handled is true, the command needs no
// further processing and err is its result.
func (d *decision) checkPreconditions(c Command) (handled bool, err error) {
	if d.isHiddenFromActor(c) {
		return true, newRefusal(NotFound, "meeting")
	}
	if !d.state.Purpose.allows(c) {
		return true, newRefusal(BadState, "purpose")
	}

	if d.state.Purpose == ForOpinions {
		if handled, err := d.decideConsultationCommand(c); handled {
			return true, err
		}
	}

	if d.state.IsCancelled() {
		_, isRetry := c.(Cancel)
		return !isRetry, newRefusal(BadState, "cancelled")
	}

	if handled, err := d.decideIfMeetingClosed(c); handled {
		return true, err
	}
	if _, backs := c.(Discard); d.state.IsDiscarded() && !backs {
		return true, newRefusal(BadState, "discarded")
	}
	if d.state.isRoomProjector(d.actor.Person) {
		return true, newRefusal(NotAllowed, c.Kind()) // projectors are read-only
	}

	return false, nil
}

// isHiddenFromActor reports whether the meeting does not exist or the actor may not see it.
func (d *decision) isHiddenFromActor(c Command) bool {
	if !d.state.Exists() {
		return true
	}
	return !d.state.MaySeeMeeting(d.actor.Person) && !d.isSubmitterCommand(c) && !d.isInvitedUnitCommand(c)
}

// decideIfMeetingClosed refuses commands on a closed meeting, except commands on conclusions, on official documents and
// on documents added after closing, and the filling of a Vacancy. It also processes the secretaries' notes and
// corrections, whether or not the meeting is closed.
func (d *decision) decideIfMeetingClosed(c Command) (handled bool, err error) {
	switch c := c.(type) {
	case TakeNote, EditNote, RemoveNote:
		return true, d.decideNoteCommand(c)
	case CorrectAttendance:
		return true, d.correctAttendance(c)
	case CorrectSpeaker:
		return true, d.correctSpeaker(c)
	case RecordConclusion, ApproveConclusion, AttachDocument, officialCommand:
		return false, nil
	case RetitleDocument:
		if !d.wasAttachedBeforeClose(c.Item, c.Document) {
			return false, nil
		}
	case RemoveDocument:
		if !d.wasAttachedBeforeClose(c.Item, c.Document) {
			return false, nil
		}
	case SetParticipant:
		if d.state.Phase == Closed {
			return true, d.fillVacancy(c)
		}
	case Close:
		return d.state.Phase == Closed, nil
	}

	return d.state.Phase == Closed, newRefusal(BadState, string(Closed))
}

// decidePreparationCommand validates a command that prepares the meeting and emits its events. Only the meeting's
// secretaries may send these commands.
func (d *decision) decidePreparationCommand(c Command) error {
	if !d.state.People[d.actor.Person].HasRole(Secretary) {
		return newRefusal(NotAllowed, c.Kind())
	}

	switch c := c.(type) {
	case Describe:
		return d.describe(c.applyTo(d.state.Description), "")
	case Reschedule:
		return d.reschedule(c)
	case Cancel:
		return d.cancelMeeting(c)
	case SetParticipant:
		return d.setParticipant(c)
	case RemoveParticipant:
		return d.removeParticipant(c.Person)
	case InviteUnit:
		return d.inviteUnit(c)
	case Publish:
		return d.publishMeeting()
	case Discard:
		return d.discardOrRestoreDraft(c)
	case ArrangeSeats:
		return d.arrangeSeats(c)
	case AssignSeat:
		return d.assignSeat(c)
	case AddItem, ChangeItem, MoveItem, RemoveItem, RestoreItem, SetAudience:
		return d.decideAgendaCommand(c)
	case AttachDocument, ReplaceDocument, RetitleDocument, MoveDocument, RemoveDocument:
		return d.decideDocumentCommand(c)
	default:
		return newRefusal(UnknownKind, c.Kind())
	}
}

func cleanLine(field, s string, minLen, maxLen int) (string, error) {
	out, ok := text.CleanLine(s, minLen, maxLen)
	if !ok {
		return "", newRefusal(Invalid, field)
	}
	return out, nil
}

func (d *decision) decideServerCommand(c Command) error {
	if d.state.Purpose == ForOpinions {
		if handled, err := d.decideConsultationServerCommand(c); handled {
			return err
		}
	}

	switch c := c.(type) {
	case EndVote:
		return d.endVote(c)
	case CountVote:
		return d.countVote(c)
	case ExtendVote:
		d.extendAfterOutage(c)
		return nil
	case ReportChairConnection:
		d.reportChairConnection(c)
		return nil
	case FollowOffice:
		d.followOffice()
		return nil
	case Reassign:
		return d.reassignAfterPeopleRemoved(c)
	case officialCommand:
		return d.decideOfficialCommand(c)
	}

	return newRefusal(UnknownKind, c.Kind())
}
