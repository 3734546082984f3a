//go:build !js

package chair

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestNextStepWalksThroughMeeting(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.AddItem("2", 0)
	type step struct {
		kind StepKind
		item meeting.ItemID
	}

	var got []step
	for range 20 {
		who := meeting.PersonID("tuong")
		if m.State.Phase == meeting.Draft {
			who = "van"
		}

		next := consoleView(m.View(who), "m", agendatest.CommandTime).NextStep
		if next.Kind == "" {
			break
		}
		if !next.Enabled {
			t.Fatalf("%s is not available", next.Kind)
		}

		if next.Kind == StepEndLastItem || next.Kind == StepNextItem {
			if v := consoleView(m.View("ngan"), "m", agendatest.CommandTime).NextStep; v.Enabled {
				t.Errorf("a delegate may %s", v.Kind)
			}
		}

		got = append(got, step{next.Kind, next.Item})
		m.MustExecute(who, next.command)
	}

	want := []step{
		{StepPublishMeeting, ""},
		{StepOpenSitting, ""},
		{StepStartItem, "1"},
		{StepNextItem, "2"},
		{StepEndLastItem, "2"},
		{StepCloseMeeting, ""},
	}
	if !slices.Equal(got, want) || m.State.Phase != meeting.Closed {
		t.Errorf("steps %v, want %v; then %s", got, want, m.State.Phase)
	}
}

func TestNextStepReturnsToSkippedItems(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.AddItem("2", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Running})
	if next := consoleView(m.View("tuong"), "m", agendatest.CommandTime).NextStep; next.Kind != StepNextItem || next.Item != "1" {
		t.Errorf("after item 2: %+v", next)
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Withdrawn, Reason: "chưa đủ tài liệu"})
	if next := consoleView(m.View("tuong"), "m", agendatest.CommandTime).NextStep; next.Kind != StepEndLastItem {
		t.Errorf("with nothing left: %+v", next)
	}

	m.MustExecute("tuong", meeting.PauseSitting{})
	v := consoleView(m.View("tuong"), "m", agendatest.CommandTime)
	if v.NextStep.Kind != StepEndBreak || v.CanStartBreak || !v.CanEndBreak || !v.CanExtendBreak {
		t.Errorf("in a break: %+v", v.NextStep)
	}
	if consoleView(m.View("ngan"), "m", agendatest.CommandTime).CanExtendBreak {
		t.Error("a delegate changes the break")
	}

	m.MustExecute("tuong", meeting.ResumeSitting{})
	if v := consoleView(m.View("tuong"), "m", agendatest.CommandTime); !v.CanStartBreak || v.CanExtendBreak {
		t.Errorf("after the break: %+v", v.NextStep)
	}
}

func TestOpeningCanBeUndoneUntilFirstItem(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})

	can := func(who meeting.PersonID) bool {
		return consoleView(m.View(who), "m", agendatest.CommandTime).CanUndoSittingOpening
	}
	if can("tuong") {
		t.Error("before it was opened")
	}

	m.MustExecute("tuong", meeting.OpenSitting{})
	if !can("tuong") || can("ngan") {
		t.Errorf("by the chair: %t, by a delegate: %t", can("tuong"), can("ngan"))
	}

	m.MustExecute("tuong", meeting.EndSitting{Undo: true})
	if next := consoleView(m.View("tuong"), "m", agendatest.CommandTime).NextStep; next.Kind != StepOpenSitting || can("tuong") {
		t.Errorf("then: %+v", next)
	}

	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	if can("tuong") {
		t.Error("an item runs")
	}
}

func TestChairSeesWhenProjectorHidesItem(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "screen", Name: "Màn hình", Roles: []meeting.Role{meeting.Projector}},
	})
	m.AddItem("1", 3)
	m.MustExecute("van", meeting.SetAudience{ID: "1", Restricted: true, Audience: []meeting.PersonID{"tuong", "ngan"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})

	v := consoleView(m.View("tuong"), "m", agendatest.CommandTime)
	if !v.HiddenFromProjector || v.CurrentItemHidden {
		t.Errorf("hides: %t, from the chair: %t", v.HiddenFromProjector, v.CurrentItemHidden)
	}
	if p := projectorView(m.View("screen"), "m", agendatest.CommandTime); !p.CurrentItemHidden {
		t.Error("the screen shows it")
	}
}

func TestReporterIsOfferedFirst(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.AddItem{
		ID:      "1",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Báo cáo", Reporter: "ngan"},
	})

	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("tuong", meeting.GivePresenter{Item: "1", To: "tuong"}) // the item starts with its reporter

	got := New(devicetest.New(t, m.View("tuong"), agendatest.CommandTime), nil, nil).PresenterCandidates("m")
	if len(got) < 2 || got[0].ID != "ngan" {
		t.Errorf("offered: %+v", got)
	}
}

// A deputy can take the chair from their own device, and the previous chair can take it back.
func TestDeputyTakesChair(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "pho", Name: "Phó", Order: 2, Roles: []meeting.Role{meeting.Chair}},
	})
	m.MustExecute("van", meeting.Publish{})

	can := func() (out []meeting.PersonID) {
		for _, who := range []meeting.PersonID{"tuong", "pho", "ngan", "van"} {
			if consoleView(m.View(who), "m", agendatest.CommandTime).CanTakeChair {
				out = append(out, who)
			}
		}
		return out
	}
	if got := can(); len(got) != 0 {
		t.Errorf("before the sitting %v can take the chair", got)
	}

	m.MustExecute("tuong", meeting.OpenSitting{})
	if got := can(); !slices.Equal(got, []meeting.PersonID{"pho"}) {
		t.Errorf("during the sitting %v can take the chair", got)
	}

	m.MustExecute("pho", meeting.PassChair{To: "pho"})
	if got := can(); !slices.Equal(got, []meeting.PersonID{"tuong"}) {
		t.Errorf("after the takeover %v can take the chair", got)
	}
}

func TestQuorumMatchesRollCallAfterSittingEnds(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("ngan", meeting.RecordPresence{As: attendance.Present})
	during := consoleView(m.View("tuong"), "m", agendatest.CommandTime).Quorum
	m.MustExecute("tuong", meeting.EndSitting{})

	v := consoleView(m.View("tuong"), "m", agendatest.CommandTime)
	if v.Quorum != during || v.OpeningQuorum.Members != during.Members || v.OpeningQuorum.Present >= during.Present {
		t.Errorf("during the sitting %+v; after it %+v, and for the next one %+v", during, v.Quorum, v.OpeningQuorum)
	}
}

func TestOpeningCountsTheChairWhoOpens(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "tuong", Name: "Tường", Member: true, Roles: []meeting.Role{meeting.Chair}},
	})
	m.MustExecute("van", meeting.Publish{})
	before := consoleView(m.View("tuong"), "m", agendatest.CommandTime).OpeningQuorum
	m.MustExecute("tuong", meeting.OpenSitting{})
	if after := consoleView(m.View("tuong"), "m", agendatest.CommandTime).Quorum; before != after || after.Present != 1 {
		t.Errorf("%+v before the opening, and %+v after it", before, after)
	}
}

func TestRollCallCanStartRightAfterASitting(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.EndSitting{})

	canCheckIn := func() bool { return consoleView(m.View("ngan"), "m", agendatest.CommandTime).CheckIn.CanCheckIn }
	if canCheckIn() {
		t.Error("a member who leaves is asked to check in")
	}

	m.MustExecute("van", meeting.RecordPresence{As: attendance.Present})
	if !canCheckIn() {
		t.Error("the secretary has started the roll call, but members cannot check in")
	}
}

func TestNextSittingGoesOnInTheSubItem(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("3", 0)
	for _, id := range []meeting.ItemID{"3-1", "3-2"} {
		m.MustExecute("van", meeting.AddItem{
			ID:      id,
			Parent:  "3",
			Type:    meeting.ItemDecide,
			Details: meeting.ItemDetails{Title: string(id)},
		})
	}

	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	for _, id := range []meeting.ItemID{"3", "3-1", "3-2"} {
		m.MustExecute("tuong", meeting.SetItemState{Item: id, To: meeting.Running})
	}

	m.MustExecute("tuong", meeting.EndSitting{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	if next := consoleView(m.View("tuong"), "m", m.Now).NextStep; next.Item != "3-2" {
		t.Errorf("got %+v", next)
	}
}

func TestNextStepSkipsABareHeading(t *testing.T) {
	for pages, want := range map[int]meeting.ItemID{0: "3-1", 2: "3"} {
		m := agendatest.New(t)
		m.AddItem("3", pages)
		m.MustExecute("van", meeting.AddItem{
			ID:      "3-1",
			Parent:  "3",
			Type:    meeting.ItemDecide,
			Details: meeting.ItemDetails{Title: "Tờ trình"},
		})

		m.MustExecute("van", meeting.Publish{})
		m.MustExecute("tuong", meeting.OpenSitting{})
		if next := consoleView(m.View("tuong"), "m", m.Now).NextStep; next.Item != want {
			t.Errorf("with %d pages in the parent: %+v", pages, next)
		}

		m.AddItem("4", 0)
		for _, id := range []meeting.ItemID{"3-1", "4"} {
			m.MustExecute("tuong", meeting.SetItemState{Item: id, To: meeting.Running, Previous: meeting.Suspended})
		}

		if next := consoleView(m.View("tuong"), "m", m.Now).NextStep; next.Item != want {
			t.Errorf("with %d pages in the parent, after another item: %+v", pages, next)
		}
	}
}

func TestProjectorAndNextStepFollowTheLatestOfTwoQuestions(t *testing.T) {
	m := agendatest.NewSitting(t, agendatest.Size{People: 4, Items: 1})
	item := agendatest.Item(0)
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua?"

	do := func(c meeting.Command, want meeting.VoteID) {
		t.Helper()
		m.Now = m.Now.Add(time.Minute)
		m.MustExecute("tuong", c)
		if got := votes.BuildVoteOnProjector(m.View("tuong"), "m", m.Now, item); want != "" && got.Vote != want {
			t.Errorf("after %+v, the projector shows %s", c, got.Vote)
		}
	}

	do(meeting.PrepareVote{Item: item, Vote: "a", Plan: plan}, "")
	do(meeting.PrepareVote{Item: item, Vote: "b", Plan: plan}, "")
	do(meeting.PoseVote{Item: item, Vote: "a"}, "a")
	do(meeting.PoseVote{Item: item, Vote: "b"}, "b")
	if next := consoleView(m.View("tuong"), "m", m.Now).NextStep; next.Vote != "b" {
		t.Errorf("the next step is %+v", next)
	}

	do(meeting.EnterManualTally{Item: item, Vote: "a", Tally: poll.ManualTally{Counts: []int{1, 0, 0}, Cast: 1, Chairman: -1}}, "b")
	do(meeting.AnnounceVote{Item: item, Vote: "a"}, "a")
}

func TestOnlyAPassedMatterSettlesAnItem(t *testing.T) {
	for _, c := range []struct {
		kind   meeting.VoteKind
		counts []int
		want   bool
	}{{meeting.Approval, []int{6, 0, 0}, true}, {meeting.Approval, []int{0, 6, 0}, false}, {meeting.Procedural, []int{6, 0, 0}, false}} {
		m := agendatest.NewSitting(t, agendatest.Size{People: 8, Items: 1})
		item := agendatest.Item(0)
		plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
		plan.Question = "Thông qua?"
		plan.Kind = c.kind
		m.MustExecute("tuong", meeting.PrepareVote{Item: item, Vote: "v", Plan: plan})
		m.MustExecute("tuong", meeting.EnterManualTally{
			Item:  item,
			Vote:  "v",
			Tally: poll.ManualTally{Counts: c.counts, Cast: 6, Chairman: -1},
		})

		m.MustExecute("tuong", meeting.AnnounceVote{Item: item, Vote: "v"})
		if got := isSettled(m.State.Contents[item]); got != c.want {
			t.Errorf("%+v: matters %+v", c, m.State.Contents[item].Matters())
		}

		m.State.Contents[item].Votes[0].Plan.InAdvance = true
		if isSettled(m.State.Contents[item]) {
			t.Errorf("%+v: a vote in advance has settled the item", c)
		}
	}
}

func TestItemThatTookAQuestionTakesTheOthers(t *testing.T) {
	m := agendatest.NewSitting(t, agendatest.Size{People: 4, Items: 2})
	first := agendatest.Item(0)
	second := agendatest.Item(1)
	m.MustExecute("tuong", meeting.EnableQuestions{On: true})

	for _, id := range []floor.QuestionID{"a", "b"} {
		m.MustExecute(agendatest.Member(1), meeting.AskQuestion{Item: first, Question: id, To: agendatest.Member(2), Text: "Khi nào thu?"})
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: second, To: meeting.Running})
	hasQuestions := func() bool { return newMeetingContext(m.View("tuong"), "m", m.Now).itemProgress().hasQuestions }
	if hasQuestions() {
		t.Error("the questions hold up an item on another subject")
	}

	setKind := func(kind meeting.ItemKind) {
		m.MustExecute("van", meeting.ChangeItem{ID: second, Type: kind, Details: meeting.ItemDetails{Title: "Hỏi đáp"}})
	}
	setKind(meeting.ItemQuestions)
	if !hasQuestions() {
		t.Error("the item for questions passes over those that were sent ahead")
	}

	setKind(meeting.ItemDiscuss)
	m.MustExecute("tuong", meeting.CallQuestion{Item: second, Question: "a"})
	m.MustExecute("tuong", meeting.MarkQuestionAnswered{Item: second, Question: "a"})
	if !hasQuestions() {
		t.Error("the second question is passed over")
	}
}
