package homescreen_test

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

const (
	regularKind  = "Phiên họp thường kỳ"
	thematicKind = "Họp chuyên đề"
)

// addPastMeetings adds a meeting every 20 days before the test. Every third one is thematic, and about the budget.
func addPastMeetings(r *apptest.Room, n int) {
	for i := 1; i <= n; i++ {
		d := inDays(-20*i, fmt.Sprint("Phiên họp số ", i))
		d.Kind = regularKind
		if i%3 == 0 {
			d.Title = fmt.Sprint("Họp về ngân sách số ", i)
			d.Kind = thematicKind
		}
		r.PublishOtherMeeting(fmt.Sprint("past", i), d)
	}
}

func cardTitles(w *apptest.Window) (titles []string) {
	for _, card := range apptest.FindAll[*widget.Card](w) {
		titles = append(titles, card.Data().Title)
	}
	return titles
}

func TestShortListOfMeetingsHasNoFilters(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.PublishOtherMeeting("next", inDays(3, "Phiên họp chuyên đề về chuyển đổi số"))
		addPastMeetings(r, 3)

		w := r.Open(apptest.Member)
		w.OpenPlace(shell.PlaceMeetings)
		w.ExpectSnapshot("meetings-list")
		w.CheckCurrentLayout("meetings-list")
		if len(apptest.FindAll[*input.Choice](w)) > 0 {
			r.T.Error("a list of five meetings has filters")
		}

		w.CheckLayouts("meetings-month", func() {
			w.OpenPlace(shell.PlaceMeetings)
			w.Tap(i18n.T("schedule.month"))
		})
	})
}

func TestLongListOfMeetingsHasPagesAndFilters(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addPastMeetings(r, 32)
		w := r.Open(apptest.Member)
		w.OpenPlace(shell.PlaceMeetings)
		if n := len(cardTitles(w)); n != 30 {
			r.T.Errorf("%d cards at first", n)
		}

		w.Tap(i18n.T("search_meetings.more"))
		if n := len(cardTitles(w)); n != 32 {
			r.T.Errorf("%d cards on two pages", n)
		}

		w.CheckLayouts("meetings-many", func() {
			w.OpenPlace(shell.PlaceMeetings)
			if !w.Shell.ShowsTables() { // a table has its own filters
				w.Tap("2026")
				w.Tap(thematicKind)
			}
		})

		var want []string
		for i := 3; i <= 15; i += 3 {
			want = append(want, fmt.Sprint("Họp về ngân sách số ", i))
		}
		if got := cardTitles(w); !slices.Equal(got, want) {
			r.T.Errorf("the filtered list shows %q", got)
		}
	})
}
