package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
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

func (d *decision) emit(item ItemID, b Body) {
	d.events = append(d.events, Event{Item: item, By: d.actor.Person, For: d.onBehalfOf, At: d.now, Body: b})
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
		CancelVote, RepeatVote, EnterManualTally, CorrectManualTally, AnnounceVote:
		return d.decideVoteCommand(c)
	case AddStroke, EraseStrokes, ReplaceStrokes, ClearLayer, LockLayer, HideLayer, OpenInk, CloseInk:
		return d.decideInkCommand(c)
	case RequestFloor, CancelFloorRequest, MoveFloorRequest, SortFloorRequests, GiveFloor, LimitSpeech, EndSpeech, CloseSpeakerList:
		return d.decideFloorCommand(c)
	case EnableQuestions, AskQuestion, WithdrawQuestion, CallQuestion, MarkQuestionAnswered:
		return d.decideQuestionCommand(c)
	case RequestService, SetServiceState, Announce:
		return d.decideServiceCommand(c)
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
	case RequestOfficialComments, CommentOnOfficial, ReturnOfficial, CorrectOfficial:
		return d.decideOfficialCommand(c.(officialCommand))
	case RequestSubmission, RemindSubmitter, Submit, WithdrawSubmission, AcceptSubmission, ReturnSubmission:
		return d.decideSubmission(c)
	case SaveReadingPosition, BookmarkPage, MarkMeetingSeen: // only valid on the private notes stream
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
	return !d.state.Exists() || !d.state.MaySeeMeeting(d.actor.Person) && !d.isSubmitterCommand(c) && !d.isInvitedUnitCommand(c)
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

func (d *decision) createMeeting(c Create) error {
	if c.Purpose.IsShelf() {
		return d.createShelf(c)
	}
	if !d.actor.IsRoomSecretary {
		return newRefusal(NotAllowed, "meeting.create")
	}
	desc, err := d.normalizeDescription(c.Description)
	if err != nil {
		return err
	}
	if d.state.Exists() {
		if d.state.MaySeeMeeting(d.actor.Person) && d.state.Description.equal(desc) {
			return nil // a retry: already created
		}
		return newRefusal(IDAlreadyUsed, "meeting")
	}
	c.Creator.Person = d.actor.Person
	c.Creator.Roles = []Role{Secretary}
	who, err := c.Creator.normalize()
	if err != nil {
		return err
	}
	d.emit("", Created{desc})
	d.emit("", ParticipantSet{who})
	d.addConsultationItem(desc)
	d.addBodyMembers(desc, who)
	return nil
}

// decidePreparationCommand validates a command that prepares the meeting and emits its events. Only the meeting's
// secretaries may send these commands.
func (d *decision) decidePreparationCommand(c Command) error {
	if !d.state.People[d.actor.Person].HasRole(Secretary) {
		return newRefusal(NotAllowed, c.Kind())
	}
	switch c := c.(type) {
	case Describe:
		return d.describe(c.Description, "")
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

func (d *decision) setParticipant(c SetParticipant) error {
	p := c.Participant
	p.WholeMeetingGuest = p.WholeMeetingGuest || !c.AsDelegate && d.state.People[p.Person].WholeMeetingGuest
	p, err := p.normalize()
	if err != nil {
		return err
	}
	old, exists := d.state.People[p.Person]
	if exists && old.equal(p) {
		return nil
	}
	if !exists && len(d.state.People) >= MaxParticipants {
		return newRefusal(TooMany, "participants")
	}
	if p.StandInFor != "" && !d.state.People[p.StandInFor].canBeRepresentedBy(p.Person) {
		return newRefusal(Invalid, "stand_in_for")
	}
	if p.Chairman && d.state.firstByPrecedence(func(q Participant) bool { return q.Chairman && q.Person != p.Person }) != "" {
		return newRefusal(IDAlreadyUsed, "chairman")
	}
	if old.HasRole(Secretary) && !p.HasRole(Secretary) && d.countSecretaries() == 1 {
		return newRefusal(InUse, "last secretary")
	}
	if d.state.Presiding == p.Person && !p.HasRole(Chair) && d.state.isSittingInProgress() {
		return newRefusal(InUse, "presiding")
	}
	if p.HasRole(Projector) {
		d.revokePresenterRole(p.Person)
	}
	d.emit("", ParticipantSet{p})
	return nil
}

func (p Participant) canBeRepresentedBy(standIn PersonID) bool {
	return p.Person != "" && p.Person != standIn && p.ExpectsRSVP()
}

func (d *decision) removeParticipant(who PersonID) error {
	p, ok := d.state.People[who]
	if !ok {
		return nil
	}
	if p.HasRole(Secretary) && d.countSecretaries() == 1 {
		return newRefusal(InUse, "last secretary")
	}
	if d.state.Presiding == who && d.state.isSittingInProgress() {
		return newRefusal(InUse, "presiding")
	}
	for _, i := range d.state.Items {
		if i.Restricted && len(i.Audience) == 1 && i.Audience[0] == who {
			return newRefusal(InUse, "audience")
		}
	}
	d.revokePresenterRole(who)
	d.emit("", ParticipantRemoved{who})
	return nil
}

// revokePresenterRole is called when a participant is removed or becomes a projector. It ends their role as presenter
// of the running item and cancels their request to present. It emits explicit events to the item's stream, because
// that stream must be replayable without the meeting's stream.
func (d *decision) revokePresenterRole(who PersonID) {
	cur := d.state.Current
	if cur == "" {
		return
	}
	if d.state.Contents[cur].Presenter == who {
		d.emit(cur, PresenterSet{})
	}
	if slices.Contains(d.state.Contents[cur].PresenterRequests, who) {
		d.emit(cur, PresenterRequestCancelled{who})
	}
}

func (d *decision) countSecretaries() int {
	n := 0
	for _, p := range d.state.People {
		if p.HasRole(Secretary) {
			n++
		}
	}
	return n
}

// publishMeeting publishes the draft and fixes the item numbers.
func (d *decision) publishMeeting() error {
	if d.state.Phase != Draft {
		return nil // already published
	}
	if d.state.defaultChair() == "" {
		return newRefusal(NoChair, "participants")
	}
	if plan, ok := d.hallSeating(); ok && d.state.Seating.Shape == seating.NoSeatingPlan {
		d.emit("", SeatsArranged{plan})
	}
	d.emit("", MeetingPublished{d.state.ItemNumbers()})
	return nil
}

func (s State) isSittingInProgress() bool { return s.Phase == Open || s.Phase == Paused }

// equal reports whether two descriptions are the same. It ignores differences in time zone.
func (desc Description) equal(o Description) bool {
	starts, ends := desc.Starts.Equal(o.Starts), desc.Ends.Equal(o.Ends)
	o.Starts, o.Ends = desc.Starts, desc.Ends
	return starts && ends && desc == o
}

func (desc Description) normalize() (Description, error) {
	var err error
	if desc.Title, err = cleanLine("title", desc.Title, 1, MaxTitle); err != nil {
		return desc, err
	}
	if desc.Kind, err = cleanLine("kind", desc.Kind, 0, MaxKind); err != nil {
		return desc, err
	}
	if desc.Place, err = cleanLine("place", desc.Place, 0, MaxPlace); err != nil {
		return desc, err
	}
	if !isPlausibleTime(desc.Starts) || !isPlausibleTime(desc.Ends) ||
		(!desc.Ends.IsZero() && desc.Ends.Before(desc.Starts)) {
		return desc, newRefusal(Invalid, "starts, ends")
	}
	if !desc.Purpose.isValid() {
		return desc, newRefusal(Invalid, "purpose")
	}
	desc.Starts, desc.Ends = desc.Starts.UTC(), desc.Ends.UTC()
	switch desc.Address {
	case "":
		desc.Address = Comrade
	case Comrade, SirMadam, Deputy:
	default:
		return desc, newRefusal(Invalid, "address")
	}
	return desc, nil
}

// isPlausibleTime reports whether t is zero or in the years 2000 to 2199.
func isPlausibleTime(t time.Time) bool {
	return t.IsZero() || (t.Year() >= 2000 && t.Year() < 2200)
}

func (p Participant) normalize() (Participant, error) {
	if !text.ValidID(string(p.Person)) {
		return p, newRefusal(Invalid, "person")
	}
	var err error
	if p.Name, err = cleanLine("name", p.Name, 1, MaxName); err != nil {
		return p, err
	}
	if p.Position, err = cleanLine("position", p.Position, 0, roster.MaxPosition); err != nil {
		return p, err
	}
	if p.Unit, err = cleanLine("unit", p.Unit, 0, roster.MaxUnit); err != nil {
		return p, err
	}
	if p.Order < 0 || p.Order > roster.MaxOrder {
		return p, newRefusal(Invalid, "order")
	}
	if p.StandInFor != "" && !text.ValidID(string(p.StandInFor)) {
		return p, newRefusal(Invalid, "stand_in_for")
	}
	p.Roles = slices.Compact(slices.Sorted(slices.Values(p.Roles)))
	if err := p.checkRoles(); err != nil {
		return p, err
	}
	if len(p.Roles) == 0 {
		p.Roles = nil
	}
	p.WholeMeetingGuest = p.WholeMeetingGuest && p.Roles == nil && !p.Member
	return p, nil
}

// checkRoles checks that the participant's roles are valid and compatible.
func (p Participant) checkRoles() error {
	for _, f := range p.Roles {
		if !slices.Contains([]Role{Chair, Secretary, Guest, Projector}, f) {
			return newRefusal(Invalid, "functions")
		}
	}
	if len(p.Roles) > 1 && (p.HasRole(Projector) || p.HasRole(Guest) && (p.HasRole(Chair) || p.HasRole(Secretary))) {
		return newRefusal(Invalid, "functions")
	}
	if p.Member && (p.HasRole(Projector) || p.HasRole(Guest) || p.StandInFor != "") {
		return newRefusal(Invalid, "member")
	}
	if p.Chairman && !p.Member {
		return newRefusal(Invalid, "chairman")
	}
	return nil
}

func (p Participant) equal(q Participant) bool {
	return p.Person == q.Person && p.Name == q.Name && p.Position == q.Position && p.Unit == q.Unit &&
		p.Order == q.Order && p.Member == q.Member && p.Chairman == q.Chairman &&
		p.StandInFor == q.StandInFor && p.WholeMeetingGuest == q.WholeMeetingGuest && slices.Equal(p.Roles, q.Roles)
}

func cleanLine(field, s string, minLen, maxLen int) (string, error) {
	out, ok := text.CleanLine(s, minLen, maxLen)
	if !ok {
		return "", newRefusal(Invalid, field)
	}
	return out, nil
}

func sortedPeople(who []PersonID) []PersonID {
	if len(who) == 0 {
		return nil
	}
	return slices.Compact(slices.SortedFunc(slices.Values(who), cmp.Compare[PersonID]))
}
