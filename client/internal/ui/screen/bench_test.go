package screen

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/shared/domain/meeting"
)

// fakeWithLongAgenda returns a fake with 40 agenda items that have long titles.
func fakeWithLongAgenda() *fakeActions {
	f := signedInFake()
	f.meeting.Items = nil
	for i := range 40 {
		id := meeting.ItemID(fmt.Sprint("i", i))
		f.meeting.Items = append(f.meeting.Items, agenda.ItemRow{ID: id, Number: fmt.Sprint(i + 1), Title: strings.Repeat("Tờ trình dự thảo Nghị quyết ", 5),
			Unit: "Sở Tài chính", State: meeting.Waiting, StateKey: "agenda.planned", Readable: true, Documents: sampleDocuments(id)})
	}
	return f
}

// BenchmarkAgenda measures rebuilding a changed agenda of 40 items, and detecting an unchanged one.
func BenchmarkAgenda(b *testing.B) {
	app := test.NewApp()
	b.Cleanup(app.Quit)
	b.Cleanup(mainthread.Replace(func(f func()) { f() }))
	w := test.NewWindow(nil)
	w.Resize(tablet)
	f := fakeWithLongAgenda()
	s := New(f, w, viOptions(1))
	b.Cleanup(s.Close)
	s.push(newAgendaPage(s, "m"))
	b.Run("changed", func(b *testing.B) {
		for b.Loop() {
			f.meeting.Status.Ready++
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
	s := newHarness(t, fakeWithLongAgenda(), viOptions(1), tablet)
	a := newAgendaPage(s.Shell, "m")
	s.push(a)
	if h := a.scroll.Content.MinSize().Height; h < 40*72 {
		t.Errorf("40 items take %.0f of height: some are cut", h)
	}
}
