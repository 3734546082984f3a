package speakscreen_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// startDiscussion lets the Chair speak, the Reporter answer a question, and then the Secretary speak while two people wait.
func startDiscussion(r *apptest.Room) {
	r.T.Helper()
	r.OpenSitting()
	r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.Chair}, meeting.EnableQuestions{On: true})
	r.Do(apptest.ViceChair, meeting.AskQuestion{Item: item, Question: "q", To: apptest.Reporter, Text: "Vì sao chậm?"})
	r.AdvanceClock(18 * time.Minute)

	r.Do(apptest.Chair,
		meeting.CallQuestion{Item: item, Question: "q"},
		meeting.MarkQuestionAnswered{Item: item, Question: "q"},
		meeting.GiveFloor{Item: item, To: apptest.Secretary, Seconds: 205},
	)
	r.Do(apptest.ViceChair, meeting.RequestFloor{Item: item, Type: floor.PointOfOrder})
	r.Do(apptest.Member, meeting.RequestFloor{Item: item, Type: floor.NewPoint, Topic: "Vốn đầu tư công"})
}

func TestMemberSeesSpeakersParticipantsAndTimeLeft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		startDiscussion(r)
		r.Do(apptest.Secretary, meeting.InviteUnit{Unit: official.CouncilOfficeUnit})
		w := r.Open(apptest.Member, apptest.Size(1280, 1100))

		w.Wait(floorOf(r).Speech.Since.Add(5 * time.Second).Sub(r.Now()))
		w.ExpectText(i18n.T("overview.left", 12, 30), i18n.T("floor.left", "3:20"), "Lưu Thị Hoài Ngân", "Vốn đầu tư công", "Vì sao chậm?")
		w.ExpectSnapshot("overview-vi")

		tap(w, "agenda.people")
		w.ExpectText(i18n.T("overview.units", 1), r.Roster().Org.Units[official.CouncilOfficeUnit].Name)
		w.ExpectSnapshot("people-vi")

		w.CheckLayouts("overview", func() {
			w.Go(route.Meeting{ID: apptest.MeetingID, Item: item})
			w.Wait(time.Second - r.Now().Sub(floorOf(r).Speech.Since)%time.Second) // between ticks, a redrawn clock shows the next second
		})
	})
}

func TestPeopleTabMarksOnlyTheMinority(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.Do(apptest.Member, meeting.RecordPresence{As: attendance.Present})
		w := r.Open(apptest.Member)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		tap(w, "agenda.people")
		expectMarked := func(want ...string) {
			r.T.Helper()
			var got []string
			for _, card := range apptest.FindAll[*widget.Card](w) {
				for _, chip := range card.Data().Chips {
					if chip.Name() == i18n.T("attendance.present") || chip.Name() == i18n.T("attendance.unknown") {
						got = append(got, card.Data().Title+": "+chip.Name())
					}
				}
			}

			if !slices.Equal(got, want) {
				r.T.Errorf("marked %q, want %q", got, want)
			}
		}
		expectMarked("Phạm Văn Bình: " + i18n.T("attendance.present"))

		arrivals := []meeting.PersonID{apptest.Chair, apptest.ViceChair}
		r.Do(apptest.Secretary, meeting.RecordPresence{People: arrivals, As: attendance.Present})
		expectMarked("Lê Thu Hà: " + i18n.T("attendance.unknown"))
	})
}

func TestInterruptedAnswerIsNotShownAsRunning(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openQuestionTime(r)
		r.Do(apptest.ViceChair, meeting.AskQuestion{Item: item, Question: "q", To: apptest.Reporter, Text: "Vì sao chậm?"})
		r.Do(apptest.Chair, meeting.CallQuestion{Item: item, Question: "q"})
		w := r.Open(apptest.Member)
		w.ExpectText(i18n.T("question.answering"))

		r.Do(apptest.Chair, meeting.GiveFloor{Item: item, To: apptest.ViceChair})
		w.ExpectText(i18n.T("question.was_called", "Lê Thu Hà"))
		w.ExpectNoText(i18n.T("question.answering"))
	})
}
