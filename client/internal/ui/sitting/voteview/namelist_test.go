package voteview

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// BenchmarkThousandNames shows the ballots of a thousand voters and turns to the next page. Each should block the UI for
// less than 50 ms. "show-ms" and "turn-ms" are medians, "show-max-ms" and "turn-max-ms" maxima, and "show/limit" and
// "turn/limit" the medians relative to the limit.
func BenchmarkThousandNames(b *testing.B) {
	var result votes.VoteResult
	for i := range 1000 {
		result.NamedBallots = append(result.NamedBallots, votes.VoterWithChoice{
			Name:   fmt.Sprint("Nguyễn Thị Minh Phương ", i+1),
			Choice: []poll.Phrase{{Key: "vote.option.approve"}},
		})
	}

	uitest.App(theme.Options{Mode: theme.Light})
	w := test.NewTempWindow(b, nil)
	w.Resize(fyne.NewSize(1280, 800))

	var show, turn []time.Duration
	for b.Loop() {
		start := time.Now()
		w.SetContent(pane.ScrollColumn(buildBallotListByVoter(newNameList(8), result)...))
		show = append(show, time.Since(start))

		for range 5 {
			start = time.Now()
			if !uitest.TapText(w.Canvas(), i18n.T("list.next")) {
				b.Fatal("the list has no pages")
			}
			turn = append(turn, time.Since(start))
		}
	}

	for name, all := range map[string][]time.Duration{"show": show, "turn": turn} {
		slices.Sort(all)
		median := float64(all[len(all)/2].Microseconds()) / 1000
		b.ReportMetric(median, name+"-ms")
		b.ReportMetric(median/50, name+"/limit")
		b.ReportMetric(float64(all[len(all)-1].Microseconds())/1000, name+"-max-ms")
	}
}

// A body has fewer members than this, so the list gets plain data.
func TestThousandNamesArePagedToTheEndAndSearched(t *testing.T) {
	var result votes.VoteResult
	for i := range 1000 {
		result.NamedBallots = append(result.NamedBallots, votes.VoterWithChoice{
			ID:     meeting.PersonID(fmt.Sprint("p", i)),
			Name:   fmt.Sprintf("Đỗ Văn Hưng %04d", i+1),
			Choice: []poll.Phrase{{Key: "vote.option.approve"}},
		})
	}

	list := newNameList(8)
	show := func(o theme.Options) fyne.Canvas {
		uitest.App(o)
		w := test.NewTempWindow(t, widget.Column(0))
		w.SetContent(pane.ScrollColumn(buildBallotListByVoter(list, result)...))
		w.Resize(fyne.NewSize(1366, 768))
		return w.Canvas()
	}
	c := show(theme.Options{Mode: theme.Light})
	expectFirst := func(number int) {
		t.Helper()
		visible := uitest.VisibleElements(c)
		at := slices.IndexFunc(visible, func(e uitest.Element) bool { return strings.HasPrefix(e.Text, "Đỗ Văn Hưng") })
		if at < 0 || !strings.HasPrefix(visible[at].Text, result.NamedBallots[number-1].Name) {
			t.Fatalf("the list does not begin with name %d: %+v", number, visible)
		}
	}

	for first := 1; first <= 1000; first += namesPerPage {
		expectFirst(first)
		uitest.TapText(c, i18n.T("list.next"))
	}
	list.searchField.SetText("do van hung 1000")
	expectFirst(1000)

	list = newNameList(8)
	list.AllowsTable = true
	c = show(theme.Options{Mode: theme.Light, Mouse: true})
	if shown := uitest.CountWholeTableRows(c); shown < 16 || len(list.table.Rows()) != 1000 {
		t.Errorf("the table shows %d of %d rows", shown, len(list.table.Rows()))
	}
	list.searchField.SetText("do van hung 1000")
	if n := len(list.table.Rows()); n != 1 {
		t.Errorf("%d rows match", n)
	}
}
