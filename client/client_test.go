//go:build !js

package main

import (
	"path/filepath"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

func TestCommandLine(t *testing.T) {
	t.Setenv("PHONGHOP_LANG", "en")
	s, err := parseArgs([]string{"--server", "192.168.1.10", "--as", "Đặng Thị Hòa", "--pin", "204060", "--size", "360x740", "--data", "-"})
	if err != nil {
		t.Fatal(err)
	}
	if s.Lang != "en" || s.windowSize != fyne.NewSize(360, 740) || s.Data != "" || s.Projector {
		t.Errorf("%+v", s)
	}

	for _, bad := range [][]string{
		{"--as", "Hòa"},
		{"--as", "Hòa", "--server", "x"},
		{"--size", "big"},
		{"--size", "10x10"},
		{"--size", "99999x800"},
		{"--lang", "fr"},
		{"--nothing"},
		{"file"},
	} {
		if _, err := parseArgs(bad); err == nil {
			t.Errorf("%q was accepted", bad)
		}
	}
}

func TestCheckDisplay(t *testing.T) {
	for _, c := range []struct {
		system, x11, wayland string
		none                 bool
	}{
		{"linux", "", "", true},
		{"linux", ":0", "", false},
		{"linux", "", "wayland-0", false},
		{"windows", "", "", false},
		{"js", "", "", false},
	} {
		env := map[string]string{"DISPLAY": c.x11, "WAYLAND_DISPLAY": c.wayland}
		if err := checkDisplayIsAvailable(c.system, func(name string) string { return env[name] }); (err != nil) != c.none {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// When the user switches rooms, the display preferences of the previous room apply in the new room until the user
// changes them there.
func TestPreferencesCarryOverFromAnotherRoom(t *testing.T) {
	prefs := test.NewTempApp(t).Preferences()
	var s settings
	s.parseInitialPrefs("en 2 150")

	want := shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1.5, Mouse: systemPreferences().Mouse}
	if p := s.preferences(prefs); p != want {
		t.Errorf("first start: %+v", p)
	}

	chosen := shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 2}
	s.savePreferences(prefs, chosen)
	if p := s.preferences(prefs); p != chosen {
		t.Errorf("after saving: %+v", p)
	}

	for _, invalid := range []string{"", "en", "xx 77 -5", "en 1 99999999999999999999"} {
		var s settings
		s.parseInitialPrefs(invalid)
		p := s.preferences(test.NewTempApp(t).Preferences())
		if p.Scale != theme.MinScale || p.Mode != theme.Light || p.Language != i18n.Vietnamese {
			t.Errorf("%q: %+v", invalid, p)
		}
	}
}

func TestPreferencesAreSavedAndKeptWithinLimits(t *testing.T) {
	prefs := test.NewTempApp(t).Preferences()
	s := settings{}
	if p := s.preferences(prefs); p.Language != i18n.Vietnamese || p.Scale != 1 || p.Mode != theme.Light {
		t.Errorf("first start: %+v", p)
	}

	want := shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1.5, Mouse: systemPreferences().Mouse}
	s.savePreferences(prefs, want)
	if p := s.preferences(prefs); p != want {
		t.Errorf("%+v, want %+v", p, want)
	}

	other := settings{Data: "/elsewhere"}
	if p := other.preferences(prefs); p.Language != i18n.Vietnamese || p.Scale != 1 {
		t.Errorf("another data folder shares the preferences: %+v", p)
	}

	s.savePreferences(prefs, shell.Preferences{Language: "xx", Mode: 17, Scale: 40})
	if p := s.preferences(prefs); p.Language != i18n.Vietnamese || p.Mode != theme.Light || p.Scale != theme.MaxScale {
		t.Errorf("invalid saved values: %+v", p)
	}
}

// fakeSignInFlow records calls and returns the stage set by the test.
type fakeSignInFlow struct {
	stage device.SignInStage
	view  device.SignInView
	calls []string
}

func (d *fakeSignInFlow) Stage() device.SignInStage { return d.stage }
func (d *fakeSignInFlow) SignIn() device.SignInView { return d.view }
func (d *fakeSignInFlow) JoinRoomAtAddress(text string) error {
	d.calls = append(d.calls, "enter "+text)
	return nil
}
func (d *fakeSignInFlow) ConfirmKeyCode() {
	d.calls = append(d.calls, "confirm")
	d.view.IsFirstVisit = false
}
func (d *fakeSignInFlow) SignInAs(p meeting.PersonID, pin string, _ bool) {
	d.calls = append(d.calls, "sign in "+string(p)+" "+pin)
}

func TestAutoSignInRunsOnce(t *testing.T) {
	d := &fakeSignInFlow{stage: device.StageRoomList}
	auto := newAutoSignIn(settings{Server: "room", As: "lê thu hà", PIN: "135790"})
	auto.performNextStep(d)
	auto.performNextStep(d)
	d.stage = device.StageSignIn
	d.view = device.SignInView{IsFirstVisit: true}
	auto.performNextStep(d) // nobody is listed yet
	d.view.People = []device.PersonRow{{ID: "p1", Name: "Trần Minh Khôi"}, {ID: "p2", Name: "Lê Thu Hà"}}
	auto.performNextStep(d)
	d.view.ErrorCode = "wrong_pin"
	auto.performNextStep(d)
	d.stage = device.StageRoomList // a manual leave must not trigger another sign-in
	auto.performNextStep(d)
	if want := []string{"enter room", "confirm", "sign in p2 135790"}; !slices.Equal(d.calls, want) {
		t.Errorf("%q, want %q", d.calls, want)
	}
}

func TestFindPersonRejectsAmbiguousName(t *testing.T) {
	people := []device.PersonRow{{ID: "p1", Name: "Lê Thu Hà"}, {ID: "p2", Name: "Lê Thu Hà"}, {ID: "p3", Name: "Hồ Sỹ Quyền"}}
	if who, ok := findPerson(people, "Lê Thu Hà"); ok {
		t.Errorf("an ambiguous name matched %s", who)
	}
	if who, ok := findPerson(people, "p2"); !ok || who != "p2" {
		t.Error("lookup by ID failed")
	}
	if who, ok := findPerson(people, norm.NFD.String(" Hồ Sỹ Quyền ")); !ok || who != "p3" {
		t.Error("lookup by an NFD name failed")
	}
	if _, ok := findPerson(people, "Nobody"); ok {
		t.Error("an unknown name matched")
	}
}

func TestAutoSignInNeedsServer(t *testing.T) {
	d := &fakeSignInFlow{stage: device.StageRoomList}
	newAutoSignIn(settings{}).performNextStep(d)
	if d.calls != nil {
		t.Errorf("%q", d.calls)
	}
}

// Without a data directory, the app would lose its unsent strokes and ballots when Android ends the process.
func TestAndroidAppStoresDataInItsPrivateFolder(t *testing.T) {
	t.Setenv("HOME", "")
	t.Setenv("XDG_CONFIG_HOME", "")
	t.Setenv("FILESDIR", "/data/user/0/vn.phonghop.client/files")
	if got := filepath.ToSlash(defaultDataDir("android")); got != "/data/user/0/vn.phonghop.client/no_backup/phonghop" {
		t.Errorf("data directory %q", got)
	}
}

func TestWindowSizeIsRemembered(t *testing.T) {
	a := test.NewTempApp(t)
	if fyne.CurrentDevice().IsMobile() {
		t.Skip("a mobile app has no window size")
	}

	reopen := func(closedAt fyne.Size, args ...string) fyne.Size {
		s, err := parseArgs(append(args, "--data", "-"))
		if err != nil {
			t.Fatal(err)
		}
		w := a.NewWindow("")
		w.Resize(closedAt)
		s.saveWindowSize(a.Preferences(), w)
		return s.initialWindowSize(a.Preferences())
	}

	for i, c := range [][2]fyne.Size{
		{reopen(fyne.NewSize(1300, 700)), fyne.NewSize(1300, 700)},
		{reopen(fyne.NewSize(900, 600), "--size", "360x740"), fyne.NewSize(360, 740)},
		{reopen(fyne.NewSize(900, 600), "--projector"), defaultWindowSize},
		{new(settings).initialWindowSize(a.Preferences()), fyne.NewSize(1300, 700)},
		{reopen(fyne.NewSize(3840, 2100)), fyne.NewSize(1920, 1040)},
		{reopen(fyne.NewSize(100, 40)), defaultWindowSize},
	} {
		if c[0] != c[1] {
			t.Errorf("case %d: %v, want %v", i, c[0], c[1])
		}
	}
}
