package a11y

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/mainthread"
)

type fakePage struct {
	fyne.CanvasObject
	loadedAt time.Time
}

func (p fakePage) IsLoading() bool { return time.Now().Before(p.loadedAt) }

func TestUpdatesWaitForPaintingAndForThePage(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		paintFor, loadFor time.Duration
		want              []time.Duration
	}{
		"idle":                   {0, 0, nil},
		"one frame":              {ms, 0, []time.Duration{150 * ms}},
		"a gesture":              {400 * ms, 0, []time.Duration{600 * ms}},
		"a long animation":       {1500 * ms, 0, []time.Duration{1050 * ms, 1656 * ms}},
		"a slow page":            {ms, 1300 * ms, []time.Duration{1350 * ms}},
		"a page that never ends": {ms, time.Hour, []time.Duration{3000 * ms}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				queue := make(chan func(), 1)
				start := time.Now()
				defer mainthread.ReplaceRunner(func(f func()) { queue <- f })()

				m := &Mirror{nodes: []*Node{{Description: Description{Role: RolePage}, object: fakePage{loadedAt: start.Add(c.loadFor)}}}}
				var got []time.Duration

				d := debouncer{run: func() { got = append(got, time.Since(start)) }, isBusy: m.isPageLoading}
				for now := time.Duration(0); now < 5*time.Second; now += ms {
					synctest.Wait()
					if len(queue) > 0 {
						(<-queue)()
					}
					if now < c.paintFor && now%(16*ms) == 0 {
						d.request()
					}
					time.Sleep(ms)
				}

				if !slices.Equal(got, c.want) || d.isPending {
					t.Errorf("updates after %v, want %v; pending: %t", got, c.want, d.isPending)
				}
			})
		})
	}
}

func TestPageIsLoadingUntilItsTextIsDue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := NewMirror(Options{})
		defer m.Close()

		ExpectPageText(time.Second)
		time.Sleep(time.Second)
		if !m.isPageLoading() {
			t.Error("updates do not wait for the text")
		}

		time.Sleep(settleDelay)
		if m.isPageLoading() {
			t.Error("updates still wait after the text was due")
		}
	})
}
