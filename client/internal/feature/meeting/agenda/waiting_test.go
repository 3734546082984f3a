package agenda

import (
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func newSitting(t *testing.T) *agendatest.Meeting {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	return m
}

func TestOnlyChairIsToldWhatWaits(t *testing.T) {
	m := newSitting(t)
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua?"
	m.MustExecute("van", meeting.EnableQuestions{On: true})
	m.MustExecute("van", meeting.RequestFloor{Item: "1", Type: floor.NewPoint})
	m.MustExecute("ngan", meeting.RequestFloor{Item: "1", Type: floor.PointOfOrder})
	m.MustExecute("ngan", meeting.RequestPresenter{Item: "1"})
	m.MustExecute("ngan", meeting.AskQuestion{Item: "1", Question: "q", To: "van", Text: "Bao giờ?"})
	m.MustExecute("van", meeting.PrepareVote{Item: "1", Vote: "v", Plan: plan})
	m.MustExecute("tuong", meeting.OpenVote{Item: "1", Vote: "v"})

	for who, want := range map[meeting.PersonID]WaitingForChair{
		"tuong": {
			Meeting:           "m",
			ItemNumber:        "1",
			RequestsToSpeak:   2,
			PointsOfOrder:     1,
			NextSpeaker:       "Ngân",
			Questions:         1,
			PresenterRequests: 1,
			VoteOpen:          true,
			VoterCount:        1,
		},
		"ngan": {}, "van": {},
	} {
		if got := NewMeetingContext(m.View(who), "m", agendatest.CommandTime).WaitingForChair(); got != want {
			t.Errorf("%s: %+v, want %+v", who, got, want)
		}
	}
}

func TestEarlierQuestionWaitsWithoutHoldingTheItem(t *testing.T) {
	m := newSitting(t)
	m.MustExecute("van", meeting.EnableQuestions{On: true})
	m.MustExecute("ngan", meeting.AskQuestion{Item: "1", Question: "q", To: "van", Text: "Bao giờ?"})
	m.MustExecute("van", meeting.AddItem{ID: "later", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Chất vấn"}})
	m.MustExecute("tuong", meeting.SetItemState{Item: "later", To: meeting.Running})
	if got := NewMeetingContext(m.View("tuong"), "m", agendatest.CommandTime).WaitingForChair(); got.Questions != 1 || got.HasPeople() {
		t.Errorf("%+v", got)
	}
}

func TestOtherMeetingsDoNotInterruptASitting(t *testing.T) {
	sitting := newSitting(t)
	absent := newSitting(t)
	later := agendatest.New(t)
	absent.MustExecute("van", meeting.RecordPresence{People: []meeting.PersonID{"ngan"}, As: attendance.Absent})
	later.MustExecute("van", meeting.Publish{})

	for name, c := range map[string]struct {
		this, other *agendatest.Meeting
		displayed   string
		after       time.Duration
		want        bool
	}{
		"in a sitting":             {later, sitting, "", 0, true},
		"opened on purpose":        {later, sitting, "m", 0, false},
		"no sitting":               {later, later, "other", 0, false},
		"absent from the sitting":  {later, absent, "", 0, false},
		"sitting left open":        {later, sitting, "", 48 * time.Hour, false},
		"two sittings":             {sitting, sitting, "", 0, false},
		"other sitting is on view": {sitting, sitting, "other", 0, true},
	} {
		v := c.this.View("ngan")
		v.Meetings["other"] = c.other.State
		context := NewMeetingContext(v, "m", agendatest.CommandTime.Add(c.after))
		if got := isInOtherSitting(context, func(id string) bool { return id == c.displayed }); got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
		if got := context.OtherSitting(); c.displayed == "" && (got == "other") != c.want {
			t.Errorf("%s: the other sitting is %q", name, got)
		}
	}
}

func TestReasonEndsWithThePostponement(t *testing.T) {
	m := newSitting(t)
	for _, c := range []meeting.SetItemState{{Item: "1", To: meeting.Postponed, Reason: "chờ hồ sơ"}, {Item: "1", To: meeting.Running}} {
		m.MustExecute("tuong", c)
		if got := NewMeetingContext(m.View("ngan"), "m", m.Now).BuildItemRow("1").ReasonPostponedOrWithdrawn; got != c.Reason {
			t.Errorf("%s: the reason is %q", c.To, got)
		}
	}
}
