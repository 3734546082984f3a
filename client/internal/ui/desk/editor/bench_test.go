package editor_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// noticeableDelay is how long the window may block before the user notices.
const noticeableDelay = 50 * time.Millisecond

const hugeItemCount = 200

// hugeMeeting is the desk of a meeting with hugeItemCount items that have long titles. Five of them have 200 documents each.
type hugeMeeting struct {
	*apptest.RealTimeWindow
	room   *servertest.Room
	window *apptest.Window // only for finding controls
}

func openHugeMeeting(b *testing.B) *hugeMeeting {
	m := &hugeMeeting{room: servertest.New(b)}
	m.do(b, meeting.Create{Description: meeting.Description{Title: apptest.MeetingTitle}})

	hash := m.room.Upload(apptest.Secretary, "a.pdf", servertest.PDF("Tờ trình", 1))
	for n := range hugeItemCount {
		id := hugeItemID(n)
		m.do(b, meeting.AddItem{ID: id, Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: apptest.LongestTitle}})
		for d := 0; n < 5 && d < meeting.MaxDocuments; d++ {
			document := meeting.DocumentID(fmt.Sprint("d", n, "-", d))
			m.do(b, meeting.AttachDocument{Item: id, Document: document, Title: budget, Hash: hash, Name: "a.pdf"})
		}
	}

	m.RealTimeWindow = apptest.OpenInRealTime(b, m.room, apptest.Secretary)
	m.window = &apptest.Window{Canvas: m.Shell.Window.Canvas()}
	m.Shell.Go(route.Meeting{ID: apptest.MeetingID})
	m.RunUntil(func() bool { return len(m.state().Contents) == hugeItemCount })

	return m
}

func hugeItemID(n int) meeting.ItemID { return meeting.ItemID(fmt.Sprint("i", n)) }

func (m *hugeMeeting) do(b *testing.B, command meeting.Command) {
	b.Helper()
	if err := m.room.Execute(apptest.MeetingID, apptest.Secretary, command); err != nil {
		b.Fatal(err)
	}
}

func (m *hugeMeeting) state() meeting.State {
	return m.Controller.Device.SessionView().Meetings[apptest.MeetingID]
}

func (m *hugeMeeting) table() *table.Table { return apptest.FindAll[*table.Table](m.window)[0] }

// scrollAScreen scrolls the first list down or, for every other 50 values of n, up.
func (m *hugeMeeting) scrollAScreen() func(n int) {
	scroll := apptest.FindAll[*widget.Scroll](m.window)[0]
	return func(n int) {
		distance := float32(-700)
		if n%100 >= 50 {
			distance = 700
		}
		scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, distance)})
	}
}

// measure reports how long step blocks the window, excluding rendering: the median and the maximum in frames at 60 Hz, and the median
// relative to limit. prepare, unless it is nil, runs before each step and is not counted.
func measure(b *testing.B, name string, limit time.Duration, prepare func(b *testing.B, n int), step func(n int)) {
	b.Run(name, func(b *testing.B) {
		var all []time.Duration
		for n := 0; b.Loop(); n++ {
			if prepare != nil {
				prepare(b, n)
			}
			start := time.Now()
			step(n)
			all = append(all, time.Since(start))
		}

		const frame = float64(time.Second) / 60
		slices.Sort(all)
		b.ReportMetric(float64(all[len(all)/2])/frame, "frames")
		b.ReportMetric(float64(all[len(all)-1])/frame, "worst-frames")
		b.ReportMetric(float64(all[len(all)/2])/float64(limit), "of-limit")
	})
}

// BenchmarkHugeMeeting measures the operations on the agenda that the user waits for.
func BenchmarkHugeMeeting(b *testing.B) {
	m := openHugeMeeting(b)
	update := func(int) { m.Shell.Update() }

	leave := func(*testing.B, int) {
		m.Shell.OpenPlace(shell.PlaceHome)
		m.Controller.Device.OpenMeeting(apptest.MeetingID)
		m.RunUntil(func() bool { return len(m.state().Contents) == hugeItemCount })
	}
	measure(b, "open", 2*noticeableDelay, leave, func(int) { m.Shell.Go(route.Meeting{ID: apptest.MeetingID}) })
	measure(b, "refresh, nothing new", noticeableDelay, nil, update)

	agenda := m.table()
	measure(b, "choose an item", noticeableDelay, nil, func(n int) { agenda.Edit(string(hugeItemID(n%5)), 0) })
	measure(b, "scroll a screen", noticeableDelay, nil, m.scrollAScreen())

	retitle := func(b *testing.B, n int) {
		title := fmt.Sprint(n, " ", apptest.LongestTitle)
		m.do(b, meeting.ChangeItem{ID: hugeItemID(1), Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: title}})
		m.Await(func() bool { return m.state().ItemDetails(hugeItemID(1)).Title == title })
	}
	measure(b, "remote title change", noticeableDelay, retitle, update)

	removeOrRestore := func(b *testing.B, _ int) {
		count := len(m.state().Agenda)
		if count == hugeItemCount {
			m.do(b, meeting.RemoveItem{ID: hugeItemID(6)})
		} else {
			m.do(b, meeting.RestoreItem{ID: hugeItemID(6), Before: hugeItemID(7)})
		}
		m.Await(func() bool { return len(m.state().Agenda) != count })
	}
	measure(b, "remote new or removed item", noticeableDelay, removeOrRestore, update)
}

// BenchmarkManyFiles measures the page that assigns 500 files to the items.
func BenchmarkManyFiles(b *testing.B) {
	const fileCount = 500
	uitest.RequireDesktop(b)
	home := b.TempDir()
	b.Setenv("HOME", home)
	b.Setenv("USERPROFILE", home)
	b.Setenv(osfile.BuiltinDialogEnvVar, "1")

	for n := range fileCount {
		name := fmt.Sprintf("%d. Tờ trình số %d.pdf", n%hugeItemCount+1, n)
		if err := os.WriteFile(filepath.Join(home, name), nil, 0o600); err != nil {
			b.Fatal(err)
		}
	}

	m := openHugeMeeting(b)
	menu := m.table().Menu([]string{string(hugeItemID(0))})
	addFolder := menu[slices.IndexFunc(menu, func(i widget.MenuItem) bool { return i.Label == i18n.T("desk.add_folder") })]

	var confirm *widget.Button
	chooseFolder := func(_ *testing.B, n int) {
		if n > 0 {
			m.Shell.GoBack()
		}
		addFolder.Run()
		m.RunUntil(func() bool {
			confirm = m.window.Button(i18n.N("desk.files_send", fileCount))
			return confirm != nil
		})
	}
	measure(b, "open", 2*noticeableDelay, chooseFolder, func(int) { confirm.OnTapped() })
	measure(b, "scroll a screen", noticeableDelay, nil, m.scrollAScreen())

	files := m.table()
	measure(b, "open the item picker", noticeableDelay, nil, func(int) {
		files.Edit("3", 1)
		m.window.Canvas.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
	})
}
