package agenda

import (
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Translation keys of the placeholder texts for a restricted item and a deleted meeting.
const (
	restrictedMessageKey = "state.restricted"
	cancelledMessageKey  = "meetings.cancelled"
	postponedMessageKey  = "meetings.postponed"
	discardedMessageKey  = "meetings.discarded"
)

// MessageKeyByPhase maps meeting phases to translation keys.
var MessageKeyByPhase = map[meeting.Phase]string{
	meeting.Draft: "meetings.draft", meeting.Published: "meetings.published", meeting.Open: "meetings.open",
	meeting.Paused: "meetings.paused", meeting.Adjourned: "meetings.adjourned", meeting.Closed: "meetings.closed",
}

var messageKeyByItemState = map[meeting.ItemState]string{
	meeting.Waiting: "agenda.planned", meeting.Running: "agenda.running", meeting.Suspended: "agenda.paused",
	meeting.Done: "agenda.done", meeting.Postponed: "agenda.postponed", meeting.Withdrawn: "agenda.withdrawn",
}

// MeetingContext is a snapshot of one meeting as one user sees it. View models are computed from it.
type MeetingContext struct {
	View  session.View
	ID    string
	State meeting.State
	Me    meeting.PersonID
	Now   time.Time // server time

	lacksPages, lacksBallots bool // see ForDecisions and WithoutBallots
}

// BodyDoubt returns the doubt about a decision that the meeting would take now, or on its day if that is still to come.
func (c MeetingContext) BodyDoubt() meeting.BodyDoubt {
	return c.State.BodyDoubt(c.View.Roster, max(c.State.Day(c.Now), org.DateOf(c.Now)))
}

// NewMeetingContext returns the context of a meeting in v. deviceTime is the device's local time.
func NewMeetingContext(v session.View, meetingID string, deviceTime time.Time) MeetingContext {
	return MeetingContext{View: v, ID: meetingID, State: v.Meetings[meetingID], Me: v.Me.ID, Now: v.Now(deviceTime)}
}

// CurrentContext returns the context of a meeting as the device knows it now.
func CurrentContext(d device.Host, meetingID string) MeetingContext {
	return NewMeetingContext(d.SessionView(), meetingID, d.Now())
}

// CalendarTime returns the time against which planned dates are judged: Now, or the device's time while the server's is in doubt.
func (c MeetingContext) CalendarTime() time.Time {
	if c.View.List.ClockInDoubt {
		return c.DeviceTime(c.Now)
	}
	return c.Now
}

// WouldAcceptCommand reports whether the command would be accepted.
func (c MeetingContext) WouldAcceptCommand(cmd meeting.Command) bool {
	_, err := meeting.Decide(c.State, c.actor(), cmd, c.Now)
	return err == nil
}

// WouldCommandChangeState reports whether the command would be accepted and would change the meeting's state, that is,
// produce at least one event.
func (c MeetingContext) WouldCommandChangeState(cmd meeting.Command) bool {
	events, err := meeting.Decide(c.State, c.actor(), cmd, c.Now)
	return err == nil && len(events) > 0
}

// After returns the context as it would be after a command. A refused command changes nothing.
func (c MeetingContext) After(cmd meeting.Command) MeetingContext {
	events, _ := meeting.Decide(c.State, c.actor(), cmd, c.Now)
	for _, e := range events {
		c.State = meeting.Apply(c.State, e)
	}
	return c
}

func (c MeetingContext) actor() meeting.Actor {
	return meeting.Actor{Person: c.Me, IsRoomSecretary: c.View.Me.IsSecretary(), IsClockInDoubt: c.View.List.ClockInDoubt}
}

// Status returns the header status, including this meeting's download progress.
func (c MeetingContext) Status() Status {
	st := SyncStatusOf(c.View)
	for item, content := range c.State.Contents {
		for _, d := range content.Documents {
			hash := d.LatestVersion().Hash
			state := c.FileState(item, hash)
			if !state.Allows(meeting.FormStored) {
				continue
			}

			progress, isPrefetched := c.View.DownloadProgressByHash[hash]
			if isPrefetched || (!c.State.Purpose.IsShelf() && state.Allows(meeting.FormExact)) {
				st.TotalDocuments++
			}
			if progress.IsComplete() {
				st.CachedDocuments++
			}
		}
	}

	return st
}

// maxMissingTitlesShown limits how many titles of content lost in a server restore are shown. This many titles fit in
// the footer of a phone screen.
const maxMissingTitlesShown = 3

// SyncStatusOf returns the header status for a screen without a meeting.
func SyncStatusOf(v session.View) Status {
	st := Status{
		ConnState:       v.ConnState,
		PendingCommands: v.PendingCommandCount,
		CacheFailing:    v.CacheFailing,
		RestoredTo:      v.RestoreReport.BackupAt,
	}

	lacks := v.RestoreReport.MissingTitles
	few := min(len(lacks), maxMissingTitlesShown)
	st.ResentNotes = v.RestoreReport.ResentNoteCount
	st.LostTitles = strings.Join(lacks[:few], "; ")
	st.MoreLostCount = len(lacks) - few

	if v.EndErr != nil {
		st.EndErrorCode = device.TranslatableErrorCode(v.EndErr.Code)
		st.UpdateURL = v.UpdateURL
	}

	return st
}

// PersonName returns a person's name from the meeting or the room's roster.
func (c MeetingContext) PersonName(person meeting.PersonID) string {
	if p, ok := c.State.Person(person); ok {
		return p.Name
	}
	return c.View.Roster.People[person].Name
}

// FileState returns the state of a file in an item of this meeting.
func (c MeetingContext) FileState(item meeting.ItemID, hash string) meeting.FileState {
	return c.View.FileState(session.DocumentRef{Meeting: c.ID, Item: item, Hash: hash})
}

// BuildDocumentRow builds the row of one document of an item.
func (c MeetingContext) BuildDocumentRow(item meeting.ItemID, d meeting.Document) DocumentRow {
	v := d.LatestVersion()
	row := DocumentRow{
		Item:      item,
		ID:        d.ID,
		Title:     d.Title,
		Kind:      d.Kind,
		FileName:  v.Name,
		Hash:      v.Hash,
		Version:   v.Number,
		PageCount: v.Pages,
		SizeBytes: v.Bytes,
		Progress:  c.View.DownloadProgressByHash[v.Hash],
	}

	row.Progress.TotalPages = v.Pages
	row.UploadedAt = v.At
	row.AddedAfterClose = d.AddedAfterClose
	row.Handling = d.Handling
	row.File = c.FileState(item, v.Hash)

	if p, ok := c.View.Notes[c.ID].ReadingPosition(meeting.LayerID{Item: item, Document: d.ID}); ok {
		row.LastReadPage = p.Page
		row.LastReadVersion = max(p.Version, p.OtherVersions[0])
	}

	if pos := PresentedPosition(c.State); pos.Item == item && pos.Place.Document == d.ID {
		row.PresentedPage = pos.Place.Page
	}

	return row
}

// BuildItemRow builds the row of one agenda item.
func (c MeetingContext) BuildItemRow(id meeting.ItemID) ItemRow {
	return c.buildItemRowWithNumber(id, c.State.ItemNumber(id))
}

func (c MeetingContext) buildItemRowWithNumber(id meeting.ItemID, number string) ItemRow {
	i := c.State.Items[id]
	b := c.State.ItemDetails(id)

	row := ItemRow{
		ID:                      id,
		Number:                  number,
		Parent:                  i.Parent,
		AudienceWiderThanParent: i.Wider,
		Title:                   b.Title,
		Unit:                    b.Unit,
		ReporterName:            c.PersonName(b.Reporter),
		ReporterID:              b.Reporter,
		Kind:                    i.Kind,
		State:                   i.State,
		StateTranslationKey:     messageKeyByItemState[i.State],
		IsCurrent:               c.State.Current == id,
		Restricted:              i.Restricted,
		CanReadDocuments:        c.State.MaySeeItem(c.Me, id),
		Audience:                i.Audience,
		PlannedTime:             time.Duration(i.Minutes) * time.Minute,
		UsedTime:                i.ElapsedTime(c.Now),
	}
	if row.Title == "" {
		row.TitleTranslationKey = restrictedMessageKey
	}

	if i.State == meeting.Suspended && c.State.Items[c.State.Current].Parent == id { // it continues in a sub-item
		row.StateTranslationKey = messageKeyByItemState[meeting.Running]
	}

	row.ExceedsPlannedTime = row.PlannedTime > 0 && row.UsedTime > row.PlannedTime
	row.AddedAfterInvitation = !i.AddedAt.IsZero()
	row.NotYetSeenByUser = i.AddedAt.After(c.lastViewedAt()) && !c.lastViewedAt().IsZero()

	content := c.State.Contents[id]
	if i.State == meeting.Postponed || i.State == meeting.Withdrawn {
		row.ReasonPostponedOrWithdrawn = content.Reason
	}

	for _, d := range content.Documents {
		row.Documents = append(row.Documents, c.BuildDocumentRow(id, d))
	}

	row.Votes = c.itemVotes(id)
	row.Conclusion = c.currentConclusion(id)
	return row
}

// Redacted returns the row with only its public fields: number, state and timing, but no text.
func (i ItemRow) Redacted() ItemRow {
	return ItemRow{
		ID:                  i.ID,
		Number:              i.Number,
		Parent:              i.Parent,
		Kind:                i.Kind,
		State:               i.State,
		StateTranslationKey: i.StateTranslationKey,
		IsCurrent:           i.IsCurrent,
		Restricted:          i.Restricted,
		PlannedTime:         i.PlannedTime,
		UsedTime:            i.UsedTime,
		ExceedsPlannedTime:  i.ExceedsPlannedTime,
		TitleTranslationKey: restrictedMessageKey,
	}
}

// BuildItemRows builds the rows of the whole agenda.
func (c MeetingContext) BuildItemRows() []ItemRow {
	out := make([]ItemRow, 0, len(c.State.Agenda))
	numbers := c.State.ItemNumbers()
	at := map[meeting.ItemID]int{}
	for n, id := range c.State.Agenda {
		row := c.buildItemRowWithNumber(id, numbers[id])
		at[id] = n
		out = append(out, row)
		if p, ok := at[row.Parent]; ok {
			out[p].SubItemCount++
		}
	}

	return out
}

// IsCurrentItemHidden reports whether the running item is hidden from the user.
func (c MeetingContext) IsCurrentItemHidden() bool {
	return c.State.Current != "" && !c.State.MaySeeItem(c.Me, c.State.Current)
}

// CurrentPresentation returns the current presentation, as far as the user may see it.
func (c MeetingContext) CurrentPresentation() PresentationView {
	pos := PresentedPosition(c.State)
	content := c.State.Contents[c.State.Current]
	if c.State.Current == "" || c.IsCurrentItemHidden() {
		return PresentationView{}
	}

	out := PresentationView{Position: pos, PresenterName: c.PersonName(content.Presenter), UserIsPresenter: c.ControlsPresentation(content)}
	if d, ok := content.Document(pos.Place.Document); ok {
		v, _ := d.Version(pos.Place.Version)
		out.DocumentTitle = d.Title
		out.PageCount = v.Pages
		out.HasNewerVersion = d.LatestVersion().Number > v.Number
	}

	out.PresenterIsAbsent = content.Presenter != "" && !c.State.IsPresent(content.Presenter)
	out.PageTurnUnsent = out.UserIsPresenter && HasDelayed(c, func(show meeting.ShowPage) bool { return show.Item == c.State.Current })
	return out
}

// unsentWarningDelay is how long a command may be unacknowledged before it is shown as unsent.
const unsentWarningDelay = 2 * time.Second

// HasUnsent reports whether the server has yet to acknowledge a command of type T to this meeting. If matches is not nil,
// only the commands that it accepts count. c must be the whole context, not the input of a memo.
func HasUnsent[T meeting.Command](c MeetingContext, matches func(T) bool) bool {
	_, ok := firstUnsent(c, matches)
	return ok
}

// HasDelayed is like HasUnsent, but only while the server is unreachable or slow. A label that depends on it does not
// flicker on a good network.
func HasDelayed[T meeting.Command](c MeetingContext, matches func(T) bool) bool {
	queuedAt, ok := firstUnsent(c, matches)
	return ok && (c.View.ConnState != session.ConnLive || c.Now.Sub(queuedAt) >= unsentWarningDelay)
}

func firstUnsent[T meeting.Command](c MeetingContext, matches func(T) bool) (queuedAt time.Time, ok bool) {
	for _, p := range c.View.Outbox {
		cmd, ok := p.Command.(T)
		if !ok || p.Acknowledged {
			continue
		}
		if matches != nil && !matches(cmd) {
			continue
		}

		if name, _ := protocol.ParseStream(p.Stream); name.Meeting == c.ID {
			return p.At, true
		}
	}
	return time.Time{}, false
}

// IsMe reports whether a command's Person field means the user. An empty one does.
func (c MeetingContext) IsMe(person meeting.PersonID) bool { return person == "" || person == c.Me }

// ControlsPresentation reports whether the user's page turns apply to everyone. This is true for the presenter. If the
// chair is the presenter, it is also true for a secretary who acts for the chair.
func (c MeetingContext) ControlsPresentation(content meeting.Content) bool {
	if content.Presenter == "" {
		return false
	}
	if content.Presenter == c.Me {
		return true
	}
	return content.Presenter == c.State.Presiding && slices.Contains(c.State.ActingSecretaries, c.Me)
}

// NewMeetingView builds the agenda view of a meeting.
func NewMeetingView(v session.View, meetingID string, deviceTime time.Time) MeetingView {
	c := NewMeetingContext(v, meetingID, deviceTime)
	out := MeetingView{
		Status:               c.Status(),
		ID:                   meetingID,
		Exists:               c.State.Exists(),
		UnavailableErrorCode: device.TranslatableErrorCode(v.ErrorCodeByDeniedMeeting[meetingID]),
		Now:                  c.Now,
	}
	if !out.Exists {
		return out
	}

	s := c.State
	me := s.People[c.Me]
	out.Title = s.Title
	out.Kind = s.Description.Kind
	out.Place = s.Place
	out.FormOfAddress = s.Address
	out.Phase = s.Phase
	out.PhaseTranslationKey = c.phaseTranslationKey()
	out.Starts = s.Starts
	out.Ends = s.Ends
	out.BreakEndsAt = s.ResumesAt
	out.CancellationReason = s.Cancelled.Reason
	out.CanReopen = s.Phase == meeting.Closed && c.WouldAcceptCommand(meeting.Reopen{})
	out.CanContinueSitting = out.CanReopen && c.WouldAcceptCommand(meeting.Reopen{ContinuesSitting: true})

	if s.AwaitsSitting() && (len(s.Sittings) == 0 || s.Rescheduled.At.After(s.Sittings[len(s.Sittings)-1].Ended)) {
		out.Rescheduled = s.Rescheduled
	}

	out.PresidingName = c.PersonName(s.Presiding)
	out.BodyName = v.Roster.Org.Bodies[s.Body].Name
	out.ParticipantCount = participantCount.Get(v.Memo, meetingID, s.People)
	out.Items = c.BuildItemRows()
	out.CurrentItem = s.Current

	if n := len(s.Sittings); n > 0 && s.Sittings[n-1].Ended.IsZero() {
		out.OpenedAt = s.Sittings[n-1].Started
	}

	out.Me = me
	out.IsChair = s.MayChair(c.Me) || me.HasRole(meeting.Chair)
	out.IsDeputyChair = out.IsChair && IsSittingInProgress(s.Phase) && !s.MayChair(c.Me)
	out.HasSeveralSittings = len(s.Sittings) > 1 || s.Phase == meeting.Adjourned
	out.SittingCount = len(s.Sittings)
	out.IsSecretary = me.HasRole(meeting.Secretary)
	out.IsProjector = me.HasRole(meeting.Projector)
	out.Invitation = c.invitation()
	out.CheckIn = c.checkIn()
	out.CurrentItemHidden = c.IsCurrentItemHidden()
	out.Presenting = c.CurrentPresentation()

	return out
}

var participantCount = memo.New("participant count", func(people map[meeting.PersonID]meeting.Participant) (n int) {
	for _, p := range people {
		if !p.HasRole(meeting.Projector) {
			n++
		}
	}
	return n
})

// phaseTranslationKey returns the translation key of the meeting's phase. After the user publishes a draft, the phase
// is shown as "publishing" until the server acknowledges the publish command.
func (c MeetingContext) phaseTranslationKey() string {
	if c.State.Phase == meeting.Published && HasUnsent[meeting.Publish](c, nil) {
		return "meetings.publishing"
	}
	if c.State.IsDiscarded() {
		return discardedMessageKey
	}
	if c.State.IsCancelled() {
		return cancelledMessageKey
	}
	if c.State.IsPostponed() {
		return postponedMessageKey
	}

	return MessageKeyByPhase[c.State.Phase]
}

// PersonRowOf converts a participant to a PersonRow.
func PersonRowOf(p meeting.Participant) device.PersonRow {
	return device.PersonRow{
		ID:          p.Person,
		Name:        p.Name,
		Honorific:   p.Honorific,
		Position:    p.Position,
		Unit:        p.Unit,
		IsProjector: p.HasRole(meeting.Projector),
		Precedence:  p.Order,
	}
}

// ParticipantsByPrecedence returns a meeting's participants sorted by precedence, name and ID.
func ParticipantsByPrecedence(s meeting.State) []meeting.Participant {
	out := slices.Collect(maps.Values(s.People))
	text.SortPeople(out, func(p meeting.Participant) (int, string, string) { return p.Order, p.Name, string(p.Person) })
	return out
}

// IsSittingInProgress reports whether a sitting is in progress, including breaks.
func IsSittingInProgress(p meeting.Phase) bool { return p == meeting.Open || p == meeting.Paused }

// wasNeverOpened reports whether a published meeting's scheduled day has passed without the meeting being opened. It is
// false for an adjourned meeting, because the date on which such a meeting continues is unknown.
func wasNeverOpened(m MeetingRow, now time.Time) bool {
	end := m.Ends
	if end.IsZero() {
		end = m.Starts
	}
	return m.Phase == meeting.Published && !end.IsZero() && now.Sub(end) > 24*time.Hour
}

// maxSittingDuration is the longest plausible sitting, including one that runs into the night.
const maxSittingDuration = 12 * time.Hour

// IsSittingLeftOpen reports whether a sitting (one session of a meeting) was apparently never ended. That is the case
// if the sitting began long ago and the meeting is not scheduled for today.
func IsSittingLeftOpen(m protocol.MeetingSummary, now time.Time) bool {
	began := m.Since
	if began.IsZero() {
		began = m.Starts
	}
	return IsSittingInProgress(meeting.Phase(m.Phase)) &&
		!IsScheduledToday(m, now) &&
		!began.IsZero() &&
		now.Sub(began) > maxSittingDuration
}

// IsScheduledToday reports whether today, in local time, is one of the meeting's scheduled days.
func IsScheduledToday(m protocol.MeetingSummary, now time.Time) bool {
	day := func(t time.Time) string { return t.Local().Format(time.DateOnly) }
	return !m.Starts.IsZero() && day(m.Starts) <= day(now) && day(now) <= max(day(m.Starts), day(m.Ends))
}

// sameDay reports whether a and b fall on one calendar day in the device's time zone. The device is assumed to use the
// time zone of the meeting room.
func sameDay(a, b time.Time) bool {
	ay, am, ad := a.Local().Date()
	by, bm, bd := b.Local().Date()
	return ay == by && am == bm && ad == bd
}
