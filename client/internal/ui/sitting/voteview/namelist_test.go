package voteview

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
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
