package screentest

import (
	"reflect"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
)

// Case describes one screen in one state, for screenshot and layout tests. It is an alias of an unnamed struct type, so
// that go vet accepts Case literals without field names in other packages.
type Case = struct {
	Name    string
	Fake    func() *Fake
	Options shell.Options
	Size    fyne.Size
	Setup   func(*Harness) // navigates to the state; may be nil
}

func startCase(t *testing.T, c Case) *Harness {
	s := New(t, c.Fake(), c.Options, c.Size)
	if c.Setup != nil {
		c.Setup(s)
	}
	return s
}

// AssertScreenshots takes screenshots of each case and compares them with the snapshots that are named after the
// case.
func AssertScreenshots(t *testing.T, cases []Case) {
	uitest.SkipUnderRace(t)
	for _, c := range cases {
		t.Run(c.Name, func(t *testing.T) { startCase(t, c).AssertScreenshot(c.Name) })
	}
}

// AssertNotClipped checks that everything in each case is readable and tappable for every window size, language and
// text scale, that a screen reader finds every control, and that a message moves and covers none.
func AssertNotClipped(t *testing.T, cases []Case) {
	uitest.RequireScreenshots(t)
	for _, c := range cases {
		if c.Options.ShowProjectorView {
			continue // the projector has a fixed size
		}

		t.Run(c.Name+" screen reader", func(t *testing.T) { uitest.AssertAccessible(t, startCase(t, c).Window.Canvas()) })
		t.Run(c.Name+" mouse", func(t *testing.T) {
			c := c
			c.Options.Preferences.Mouse = true
			s := startCase(t, c)
			uitest.Device{Sizes: []fyne.Size{{Width: 1024, Height: 768}}}.CheckLayout(t, s.Window.Canvas(), s.Update)
		})

		t.Run(c.Name+" message", func(t *testing.T) { startCase(t, c).AssertMessagesDisturbNothing() })
		for _, d := range uitest.Devices {
			t.Run(c.Name+" "+d.String(), func(t *testing.T) {
				c.Options.Preferences.Language = d.Language
				c.Options.Preferences.Scale = d.Scale
				c.Size = d.Sizes[0]
				s := startCase(t, c)
				d.CheckLayout(t, s.Window.Canvas(), s.Update)
			})
		}
	}
}

// AssertFitsSmallPhone checks that nothing on a screen is wider than a small phone, also at 200 % scale.
func AssertFitsSmallPhone(t *testing.T, name string, fake func() *Fake, setup func(*Harness)) {
	for _, scale := range []float32{1, 2} {
		t.Run(name, func(t *testing.T) {
			s := startCase(t, Case{
				Name:    name,
				Fake:    fake,
				Options: VietnameseOptions(scale),
				Size:    PhoneSize,
				Setup:   setup,
			})
			for _, problem := range uitest.HorizontalOverflows(s.Window.Canvas()) {
				t.Errorf("at %.0f %%: %s", 100*scale, problem)
			}
		})
	}
}

// AssertMessagesDisturbNothing checks in the reference windows that a toast, the loss of the connection and an
// announcement move and cover no control. It changes the window's size and text scale, so it comes last in a test.
func (s *Harness) AssertMessagesDisturbNothing() {
	t := s.T
	prefs := s.Preferences()
	prefs.Scale = 1
	s.SetPreferences(prefs)

	for _, size := range uitest.ReferenceSizes {
		s.Window.Resize(size)
		s.Update()
		show := func() {
			if s.Stage() == device.StageLocked { // it shows no results
				s.ShowToast("Không mở được tệp.")
				return
			}
			s.ShowSuccessWithAction("Đã lưu tệp vào thư mục Tải xuống.", "Mở tệp", func() {})
		}

		check := func(name string, show func()) {
			for _, problem := range uitest.MessageProblems(s.Window.Canvas(), show) {
				t.Errorf("%v, %s: %s", size, name, problem)
			}
		}

		check("toast", show)
		shown := uitest.CountMessages(s.Window.Canvas())
		s.HideToast()

		if uitest.CountMessages(s.Window.Canvas()) != shown-1 {
			t.Errorf("%v: the toast did not appear", size)
		}

		announcements := s.Fake.AnnouncementRows
		live := liveConnections(reflect.ValueOf(s.Fake).Elem())
		setConnections := func(state session.ConnState) {
			for _, at := range live {
				*at = state
			}
			s.Update()
		}

		check("offline", func() { setConnections(session.ConnOffline) })
		check("announcement", func() {
			s.Fake.AnnouncementRows = make([]requests.Announcement, 1)
			s.Fake.AnnouncementRows[0].Text = "Kính mời các đại biểu ở lại chụp ảnh lưu niệm tại sảnh tầng 1."
			s.Update()
		})

		s.Fake.AnnouncementRows = announcements
		setConnections(session.ConnLive)
	}
}

// liveConnections returns the fields of v, and of the structs in it, that have the value session.ConnLive.
func liveConnections(v reflect.Value) (out []*session.ConnState) {
	if !v.CanSet() {
		return nil
	}
	if state, ok := v.Addr().Interface().(*session.ConnState); ok && *state == session.ConnLive {
		return append(out, state)
	}

	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		out = append(out, liveConnections(v.Field(i))...)
	}

	return out
}
