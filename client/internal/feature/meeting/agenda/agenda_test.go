//go:build !js

package agenda

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/client/replica"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

func TestMeetingListOrder(t *testing.T) {
	row := func(id string, phase meeting.Phase, starts time.Time) protocol.MeetingSummary {
		return protocol.MeetingSummary{ID: id, Phase: string(phase), Starts: starts}
	}

	list := []protocol.MeetingSummary{
		row("closed", meeting.Closed, agendatest.CommandTime),
		row("old", meeting.Published, agendatest.CommandTime.Add(-72*time.Hour)),
		row("next week", meeting.Published, agendatest.CommandTime.Add(7*24*time.Hour)),
		row("today", meeting.Published, agendatest.CommandTime.Add(time.Minute)),
		row("draft", meeting.Draft, time.Time{}),
		row("adjourned", meeting.Adjourned, agendatest.CommandTime.Add(-72*time.Hour)),
	}

	ids := func(rows []MeetingRow) (out []string) {
		for _, r := range rows {
			out = append(out, r.ID)
		}
		return out
	}

	v := meetingsView(session.View{List: protocol.Meetings{Meetings: list}}, agendatest.CommandTime)
	if got := ids(v.Upcoming); !slices.Equal(got, []string{"draft", "adjourned", "today", "next week"}) {
		t.Errorf("coming: %v", got)
	}
	if got := ids(v.Past); !slices.Equal(got, []string{"closed", "old"}) || v.AutoOpenID != "" || v.Next().ID != "today" {
		t.Errorf("past: %v, direct %q", got, v.AutoOpenID)
	}
	if v.Past[0].Missed || !v.Past[1].Missed || v.Past[1].PhaseKey != "meetings.not_opened" {
		t.Errorf("unopened: %+v", v.Past)
	}

	list = append(list, row("forgotten", meeting.Open, agendatest.CommandTime.Add(-27*time.Hour)))
	if v := meetingsView(session.View{List: protocol.Meetings{Meetings: list}}, agendatest.CommandTime); v.AutoOpenID != "" ||
		v.Next().ID != "today" ||
		len(v.Running) != 1 {
		t.Errorf("stale sitting: %+v, auto-open %q", v.Running, v.AutoOpenID)
	}

	list = append(list, row("now", meeting.Paused, agendatest.CommandTime.Add(-time.Hour)))
	v = meetingsView(session.View{List: protocol.Meetings{Meetings: list}}, agendatest.CommandTime)
	if v.AutoOpenID != "now" || len(v.Running) != 2 {
		t.Errorf("running: %+v, direct %q", v.Running, v.AutoOpenID)
	}
}

func TestPendingCommandIsNotShownAsSent(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.Publish{})

	v := m.View("van")
	if got := NewMeetingView(v, "m", agendatest.CommandTime).PhaseTranslationKey; got != "meetings.published" {
		t.Errorf("sent: %q", got)
	}

	v.Outbox = []replica.OutboxCommand{{Stream: protocol.MeetingStream("m"), Command: meeting.Publish{}}}
	if got := NewMeetingView(v, "m", agendatest.CommandTime).PhaseTranslationKey; got != "meetings.publishing" {
		t.Errorf("waiting: %q", got)
	}

	v.Outbox[0].Stream = protocol.MeetingStream("other")
	if got := NewMeetingView(v, "m", agendatest.CommandTime).PhaseTranslationKey; got != "meetings.published" {
		t.Errorf("another one waits: %q", got)
	}
}

func TestReplyAndCheckInAreUnsentOnlyWhileDelayed(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.Publish{})
	for _, cmd := range []meeting.Command{meeting.GiveRSVP{Reply: meeting.Coming}, meeting.RecordPresence{As: attendance.Present}} {
		v := m.OfflineView("ngan", cmd)
		check := func(when string, age time.Duration, want bool) {
			view := NewMeetingView(v, "m", agendatest.CommandTime.Add(age))
			if got := view.Invitation.IsUnsent || view.CheckIn.IsUnsent; got != want {
				t.Errorf("%s, %s: unsent is %t", cmd.Kind(), when, got)
			}
		}

		check("offline", 0, true)
		v.ConnState = session.ConnLive
		check("just sent", 0, false)
		check("no answer", unsentWarningDelay, true)
		v.Outbox[0].Acknowledged = true
		check("acknowledged", unsentWarningDelay, false)
	}

	v := m.OfflineView("van", meeting.GiveRSVP{Person: "tuong", Reply: meeting.Coming})
	if NewMeetingView(v, "m", agendatest.CommandTime).Invitation.IsUnsent {
		t.Error("a reply for somebody else counts as the secretary's own")
	}
}

func TestNewVersionStaysReadAfterALookAtTheOldOne(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 5)
	m.MustExecute("van", meeting.Publish{})

	m.MustExecute("van", meeting.ReplaceDocument{
		Item:     "1",
		Document: "doc",
		Hash:     strings.Repeat("b", 64),
		Name:     "b.pdf",
		Pages:    5,
		Bytes:    1,
	})

	v := m.View("ngan")
	v.Notes = map[string]notes.State{"m": notes.Apply(notes.State{}, notes.Event{
		Layer: meeting.LayerID{Item: "1", Document: "doc"},
		At:    m.Now,
		Body:  notes.PositionSaved{Version: 1, Page: 2, OtherVersions: [2]int{2}},
	})}

	if NewMeetingContext(v, "m", m.Now).BuildDocumentRow("1", m.State.Contents["1"].Documents[0]).HasUnreadVersion() {
		t.Error("version 2 is unread again")
	}
}
