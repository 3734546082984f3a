package sample

import (
	"testing"
	"time"

	"phonghop/server/internal/app/demodata"
	"phonghop/server/servertest"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
)

func TestSampleOffice(t *testing.T) {
	s := servertest.New(t).Services()
	if _, err := addPeople(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	if err := addOffice(t.Context(), s); err != nil {
		t.Fatal(err)
	}

	room := s.Registry.Roster().State()
	for body, want := range map[org.BodyID]string{
		official.CommitteeBody: "Phó Bí thư Thành ủy, Chủ tịch UBND thành phố Hải Lam",
		official.CouncilBody:   "Bí thư Thành ủy, Chủ tịch HĐND thành phố Hải Lam",
	} {
		b := room.Org.Bodies[body]
		p := room.People[b.Members[0].Person]
		if p.FullPosition() != want || p.Honorific == "" || !room.Org.BelongsTo(p.ID, b.Unit, room.Day) {
			t.Errorf("the chairman of %s: %+v", body, p)
		}
	}
}

func TestPastMeetingsAreOnWeekdaysBeforeTheDay(t *testing.T) {
	for day := range 7 {
		today := time.Date(2027, time.January, 1+day, 0, 0, 0, 0, workday.VietnamTimeZone)
		for _, m := range demodata.PastMeetings() {
			start := pastStart(today, m.DaysAgo)
			if start.Weekday() == time.Sunday || start.Weekday() == time.Saturday || !start.AddDate(0, 0, m.DoneInDays).Before(today) {
				t.Errorf("on %v, %q starts on %v", today, m.Subject, start)
			}
		}
	}
}
