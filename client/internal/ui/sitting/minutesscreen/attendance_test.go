package minutesscreen_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

const villagerName = "Lò Văn Pản"

// holdTwoSittings closes the sample meeting after two sittings. The first has one turn, and each has 40 unnamed attendees.
func holdTwoSittings(r *apptest.Room) {
	r.T.Helper()
	r.OpenSitting()
	r.Wait(time.Minute)
	r.Do(apptest.Secretary, meeting.WriteNote{Item: apptest.ReportItem, Note: "n", Text: "Xin hỗ trợ xi măng."})
	r.Wait(10 * time.Minute)
	r.Do(apptest.Chair, meeting.EndSitting{})

	r.Wait(time.Hour)
	r.Do(apptest.Chair, meeting.OpenSitting{})
	r.Wait(10 * time.Minute)
	r.Do(apptest.Chair, meeting.Close{})

	for number := 1; number <= 2; number++ {
		held := r.State().RecordOfSitting(number)
		held.Unnamed = 40
		r.Do(apptest.Secretary, meeting.RecordSitting{SittingRecorded: held})
	}
}

// sittingsAttendedBy returns the numbers of the sittings that the participant with a name attended.
func sittingsAttendedBy(r *apptest.Room, name string) (out []int) {
	r.T.Helper()
	s := r.State()
	for who, p := range s.People {
		if p.Name != name {
			continue
		}
		for i := range s.Sittings {
			if s.AttendanceAt(i + 1)[who].Attended {
				out = append(out, i+1)
			}
		}
		return out
	}

	r.T.Fatalf("%s is no participant", name)
	return nil
}

func unnamedBySitting(r *apptest.Room) (out []int) {
	for _, x := range r.State().Sittings {
		out = append(out, x.Unnamed)
	}
	return out
}

func TestPersonIsAddedToTheSittingThatIsShown(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdTwoSittings(r)
		w := openTab(r)
		w.Go(route.RecordedAttendance{Meeting: apptest.MeetingID, Sitting: 1})
		w.Tap(i18n.T("proceedings.add_person"))
		w.Fill(i18n.T("proceedings.person"), villagerName)
		w.Tap(i18n.T("proceedings.was_unnamed")) // he was not counted
		w.Tap(i18n.T("common.add"))

		apptest.ExpectEqual(r, "the sittings attended", sittingsAttendedBy(r, villagerName), []int{1})
		apptest.ExpectEqual(r, "the unnamed attendees", unnamedBySitting(r), []int{40, 40})
		w.ExpectRow(villagerName, i18n.T("attendance.present"))
	})
}

func TestSpeakerFromTheCrowdIsCountedOnceAtTheSittingOfTheTurn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdTwoSittings(r)
		w := openTab(r)
		for range 2 { // the second time, he is on the list
			clickName(w, i18n.T("proceedings.other_person"))
			w.Fill(i18n.T("proceedings.person"), villagerName)
			pressKey(w, fyne.KeyReturn)
		}

		expectTurns(r, apptest.ReportItem, villagerName+": Xin hỗ trợ xi măng.")
		apptest.ExpectEqual(r, "the sittings attended", sittingsAttendedBy(r, villagerName), []int{1})
		apptest.ExpectEqual(r, "the unnamed attendees", unnamedBySitting(r), []int{39, 40})
	})
}
