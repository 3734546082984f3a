package speakscreen

import (
	"testing"
	"time"

	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func fakeInDiscussion() *screentest.Fake {
	f := fakeDelegate(viewOfQueuedSpeaker)
	people := screentest.SamplePeople()
	f.FloorView.QueueLength = 2
	f.FloorView.Speaker = speakers.Speaker{PersonRow: people[1], SpeechClock: screentest.SpeechWith(200 * time.Second)}
	f.FloorView.Queue = []speakers.WaitingSpeaker{
		{PersonRow: people[2], Kind: floor.PointOfOrder},
		{PersonRow: people[3], Kind: floor.NewPoint, Topic: "Vốn đầu tư công"},
	}
	f.ParticipantRows = []speakers.Participant{
		{PersonRow: people[0], Roles: []meeting.Role{meeting.Chair}, Present: true},
		{PersonRow: people[1]},
	}
	f.ParticipantRows[0].IsMember = true
	f.ParticipantRows[0].HasSpoken = true
	f.InvitedUnitRows = []speakers.InvitedUnit{{Name: "Thuế thành phố", Attendees: []string{people[1].Name}}}
	f.DebateView = speakers.Debate{
		Speakers:  []string{people[0].Name},
		Questions: []speakers.QuestionRow{{Asker: people[2], Addressee: people[1], Text: "Vì sao chậm?", State: floor.Answered}},
	}

	return f
}

func TestMemberSeesSpeakersParticipantsAndTimeLeft(t *testing.T) {
	f := fakeInDiscussion()
	f.MeetingView.Items[1].UsedTime = 18 * time.Minute
	f.MeetingView.Items[1].PlannedTime = 30 * time.Minute
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Pop()
	s.OpenAgenda("m")
	s.AssertScreenshot("overview-vi")

	for _, want := range []string{
		i18n.T("overview.left", 12, 30),
		i18n.T("floor.left", "3:20"),
		f.FloorView.Queue[0].Name,
		"Vốn đầu tư công",
		f.DebateView.Speakers[0],
		"Vì sao chậm?",
	} {
		if !s.ShowsText(want) {
			t.Errorf("%q is not shown", want)
		}
	}

	s.Tap(i18n.T("agenda.people"))
	s.AssertScreenshot("people-vi")
	for _, want := range []string{f.ParticipantRows[0].Name, i18n.T("overview.units", 1), "Thuế thành phố"} {
		if !s.ShowsText(want) {
			t.Errorf("the participants lack %q", want)
		}
	}
}

func TestOverviewFitsSmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	screentest.AssertFitsSmallPhone(t, "overview", fakeInDiscussion, func(s *screentest.Harness) { areaUnderTest(s).OpenItem("m", "i2") })
}

func TestTopicAndPointOfOrderAreAddedToARequest(t *testing.T) {
	f := fakeInDiscussion()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.OpenAgenda("m")
	controls := areaUnderTest(s).NewFloorControls("m").(*floorControls)
	openOptions := func() {
		controls.Model()
		controls.showOptions()
	}
	openOptions()
	s.AssertScreenshot("speak-sheet-vi-phone")
	uitest.AssertAccessible(t, s.Window.Canvas())
	s.Tap(i18n.T("floor.topic_add"))
	s.DialogFields()[0].SetText("Vốn đầu tư công")
	s.Tap(i18n.T("floor.topic_send"))
	s.AssertScreenshot("topic-sent-vi-phone")
	openOptions()
	s.Tap(i18n.T("floor.kind.point_of_order"))
	f.FloorView.HasPointOfOrder = true
	openOptions()
	s.Tap(i18n.T("floor.withdraw_order"))

	for _, want := range []any{
		"topic Vốn đầu tư công",
		meeting.RequestFloor{Item: "i2", Type: floor.PointOfOrder},
		"drop speak point_of_order",
	} {
		if !s.HasRecordedCommand(want) {
			t.Errorf("commands %q lack %v", f.RecordedCommands, want)
		}
	}
}

func TestPeopleTabMarksOnlyTheMinority(t *testing.T) {
	for _, most := range []bool{true, false} {
		f := fakeInDiscussion()
		p := screentest.SamplePeople()
		f.ParticipantRows = []speakers.Participant{{PersonRow: p[0], Present: true}, {PersonRow: p[1], Present: most}, {PersonRow: p[2]}}
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		s.Pop()
		s.OpenAgenda("m")
		s.Tap(i18n.T("agenda.people"))
		if s.ShowsText(i18n.T("attendance.present")) == most || s.ShowsText(i18n.T("attendance.unknown")) != most {
			t.Errorf("most are present: %t; the wrong rows are marked", most)
		}
	}
}

func TestEndedAnswerIsNotShownAsRunning(t *testing.T) {
	f := fakeInDiscussion()
	f.DebateView.Questions[0].State = floor.CalledForAnswer
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Pop()
	s.OpenAgenda("m")
	if s.ShowsText(i18n.T("question.answering")) {
		t.Error("nobody is answering")
	}
}
