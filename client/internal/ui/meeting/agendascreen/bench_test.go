package agendascreen

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// fakeWithLongAgenda returns a fake with 40 agenda items that have long titles.
func fakeWithLongAgenda() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingView.Items = nil
	for i := range 40 {
		id := meeting.ItemID(fmt.Sprint("i", i))
		f.MeetingView.Items = append(f.MeetingView.Items, agenda.ItemRow{
			ID:                  id,
			Number:              fmt.Sprint(i + 1),
			Title:               strings.Repeat("Tờ trình dự thảo Nghị quyết ", 5),
			Unit:                "Sở Tài chính",
			State:               meeting.Waiting,
			StateTranslationKey: "agenda.planned",
			CanReadDocuments:    true,
			Documents:           screentest.SampleDocuments(id),
		})
	}

	return f
}

// BenchmarkAgenda measures rebuilding a changed agenda of 200 items, and detecting an unchanged one.
func BenchmarkAgenda(b *testing.B) {
	app := test.NewApp()
	b.Cleanup(app.Quit)
	b.Cleanup(mainthread.ReplaceRunner(func(f func()) { f() }))
	w := test.NewWindow(nil)
	w.Resize(screentest.TabletSize)

	f := fakeWithLongAgenda()
	for i := len(f.MeetingView.Items); i < 200; i++ {
		item := f.MeetingView.Items[0]
		item.ID = meeting.ItemID(fmt.Sprint("i", i))
		f.MeetingView.Items = append(f.MeetingView.Items, item)
	}

	f.MeetingView.Items[0].Documents = nil // covers would be delivered on another goroutine
	s := screentest.StartAppInWindow(f, w, screentest.VietnameseOptions(1))
	b.Cleanup(s.Close)
	s.OpenAgenda("m")

	b.Run("changed", func(b *testing.B) {
		for b.Loop() {
			f.MeetingView.Status.CachedDocuments++
			s.Update()
		}
	})

	b.Run("unchanged", func(b *testing.B) {
		for b.Loop() {
			s.Update()
		}
	})
}

func TestLongAgendaScrolls(t *testing.T) {
	s := screentest.New(t, fakeWithLongAgenda(), screentest.VietnameseOptions(1), screentest.TabletSize)
	a := newAgendaPage(areaUnderTest(s), "m")
	s.Push(a)
	if h := a.list.scroll.Content.MinSize().Height; h < 40*72 {
		t.Errorf("40 items are only %.0f high, so some are clipped", h)
	}
}
