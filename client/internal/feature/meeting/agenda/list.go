package agenda

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func meetingsView(v session.View, deviceTime time.Time) MeetingsView {
	now := v.Now(deviceTime)
	out := MeetingsView{
		Status:      SyncStatusOf(v),
		Me:          device.NewPersonRow(v.Me),
		Loaded:      v.ListLoaded,
		CanCreate:   v.Me.IsSecretary(),
		Maintenance: maintenanceAlerts(v),
	}

	year, month, day := now.Local().Date()
	out.CanAdminister = v.Me.Admin
	out.Today = time.Date(year, month, day, 0, 0, 0, 0, time.Local)
	out.AdministersUnit = v.Roster.Org.AdministersAny(v.Me.ID)
	out.List = v.List
	out.NeedsSetup = v.Me.Admin && len(v.Roster.Org.IssuingBody("").Documents) == 0

	in := listInput{
		Listed:     v.List.Meetings,
		OtherRooms: v.List.OtherRooms,
		People:     v.Roster.People,
		Me:         v.Me.ID,
		Minute:     now.Truncate(time.Minute),
		Loaded:     map[string]loadedMeeting{},
	}

	for id := range v.Meetings {
		if c := NewMeetingContext(v, id, deviceTime); c.State.Exists() {
			in.Loaded[id] = loadedMeeting{
				Invitation: c.invitation(),
				Unseen:     v.NotesLoaded[id] && c.isUpcoming() && c.lastViewedAt().IsZero(),
			}
		}
	}

	rows := groupedMeetings.Get(v.Memo, "", in)
	out.Running = rows.Running
	out.Upcoming = rows.Upcoming
	out.Past = rows.Past
	out.AutoOpenID = meetingIDToAutoOpen(out)

	return out
}

// listInput is everything that the rows of the meeting list depend on.
type listInput struct {
	Listed     []protocol.MeetingSummary
	OtherRooms []protocol.OtherRoomMeeting
	People     map[roster.PersonID]roster.Person
	Me         roster.PersonID
	Minute     time.Time
	Loaded     map[string]loadedMeeting // by ID
}

// loadedMeeting is what a subscribed meeting adds to its row. Its invitation includes a response that the user just gave.
type loadedMeeting struct {
	Invitation InvitationStatus
	Unseen     bool
}

var groupedMeetings = memo.New("meeting list", func(in listInput) (out MeetingsView) {
	now := in.Minute
	for _, row := range in.rows() {
		switch {
		case row.PhaseKey == discardedMessageKey:
			out.Past = append(out.Past, row)
		case IsSittingInProgress(row.Phase):
			out.Running = append(out.Running, row)
		case wasNeverOpened(row, now):
			row.Missed = true
			row.PhaseKey = "meetings.not_opened"
			out.Past = append(out.Past, row)
		case row.CancellationReason != "" && (row.StartsToday || row.Starts.After(now)):
			out.Upcoming = append(out.Upcoming, row)
		case row.Phase == meeting.Closed:
			out.Past = append(out.Past, row)
		default:
			out.Upcoming = append(out.Upcoming, row)
		}
	}

	byStart := func(a, b MeetingRow) int {
		return cmp.Or(cmp.Compare(a.Starts.Unix(), b.Starts.Unix()), cmp.Compare(a.ID, b.ID))
	}
	slices.SortStableFunc(out.Running, byStart)
	slices.SortStableFunc(out.Upcoming, byStart)
	slices.SortStableFunc(out.Past, func(a, b MeetingRow) int { return byStart(b, a) })

	return out
})

// rows returns the meetings of this room and the other rooms, unsorted.
func (in listInput) rows() []MeetingRow {
	out := make([]MeetingRow, 0, len(in.Listed)+len(in.OtherRooms))
	for _, m := range in.Listed {
		row := NewMeetingRow(m, in.Minute)
		row.Invitation = invitationFromSummary(m)
		row.TakenOver = in.recentTakeover(m)
		if loaded, ok := in.Loaded[m.ID]; ok {
			row.Invitation = loaded.Invitation
			row.Unseen = loaded.Unseen
		}
		out = append(out, row)
	}

	for _, e := range in.OtherRooms {
		row := NewMeetingRow(e.Meeting, in.Minute)
		row.OtherRoom = e.Room
		row.Invitation = invitationFromSummary(e.Meeting)
		if !strings.Contains(row.Place, e.Room.Name) {
			row.Place = strings.TrimPrefix(row.Place+", "+e.Room.Name, ", ")
		}
		out = append(out, row)
	}

	return out
}

// takeoverNoticeDuration is how long the meeting list shows that another secretary took over a meeting.
const takeoverNoticeDuration = 14 * 24 * time.Hour

func (in listInput) recentTakeover(m protocol.MeetingSummary) SecretaryTakeover {
	by, known := in.People[roster.PersonID(m.TakenOver.By)]
	if !known || by.ID == in.Me || in.Minute.Sub(m.TakenOver.At) > takeoverNoticeDuration {
		return SecretaryTakeover{}
	}
	return SecretaryTakeover{by.Name, m.TakenOver.At}
}

// meetingIDToAutoOpen returns the ID of the meeting to open automatically. It selects the running meeting if there is
// exactly one. It ignores sittings that were left open on an earlier day, and never selects a meeting in another room.
func meetingIDToAutoOpen(v MeetingsView) string {
	at := slices.DeleteFunc(slices.Clone(v.Running), func(m MeetingRow) bool { return m.StaleSitting })
	if len(at) != 1 || !at[0].IsInCurrentRoom() {
		return ""
	}
	return at[0].ID
}

// NewMeetingRow returns the row of a list entry.
func NewMeetingRow(m protocol.MeetingSummary, now time.Time) MeetingRow {
	row := MeetingRow{
		ID:            m.ID,
		Title:         m.Title,
		Kind:          m.Kind,
		Place:         m.Place,
		Phase:         meeting.Phase(m.Phase),
		PhaseKey:      MessageKeyByPhase[meeting.Phase(m.Phase)],
		Starts:        m.Starts,
		Ends:          m.Ends,
		ItemCount:     m.Items,
		Body:          m.Body,
		HostUnit:      m.HostUnit,
		StartsToday:   sameDay(m.Starts, now),
		StaleSitting:  IsSittingLeftOpen(m, now),
		IsUnitDraft:   m.IsUnitDraft,
		WasMoved:      m.WasMoved,
		FormOfAddress: m.FormOfAddress,
	}
	if m.IsPostponed {
		row.PhaseKey = postponedMessageKey
	}

	if m.Discarded != "" {
		row.PhaseKey = discardedMessageKey
	}

	if m.Cancelled != "" {
		row.PhaseKey = cancelledMessageKey
		row.CancellationReason = m.Cancelled
	}

	for _, f := range m.Roles {
		row.Roles = append(row.Roles, meeting.Role(f))
	}

	return row
}

// IsPostponed reports whether the meeting waits for a new date.
func (m MeetingRow) IsPostponed() bool { return m.PhaseKey == postponedMessageKey }

// IsPostponed reports whether the meeting waits for a new date.
func (m MeetingView) IsPostponed() bool { return m.PhaseTranslationKey == postponedMessageKey }

// Next returns the meeting that the user attends now or next. Without one it returns a sitting that was left open, a
// meeting that waits for a date, or a draft, in that order. The result is zero if there is none of these.
func (v MeetingsView) Next() MeetingRow {
	rank := func(m MeetingRow) int {
		switch {
		case m.Phase == meeting.Draft:
			return 3
		case m.StaleSitting:
			return 1
		case !IsSittingInProgress(m.Phase) && m.Starts.Before(v.Today) && m.Ends.Before(v.Today):
			return 2
		}
		return 0
	}

	all := slices.DeleteFunc(slices.Concat(v.Running, v.Upcoming), func(m MeetingRow) bool { return m.CancellationReason != "" })
	if len(all) == 0 {
		return MeetingRow{}
	}

	return slices.MinFunc(all, func(a, b MeetingRow) int { return rank(a) - rank(b) })
}

// CanDraft reports whether the user may create a meeting: a room secretary, or a unit's administrator for that unit.
func (v MeetingsView) CanDraft() bool { return v.CanCreate || v.AdministersUnit }
