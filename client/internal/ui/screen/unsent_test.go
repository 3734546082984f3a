package screen

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// dialogShows reports whether the open dialog contains the text.
func (s *harness) dialogShows(text string) bool {
	for _, o := range test.LaidOutObjects(s.window.Canvas().Overlays().Top()) {
		if w, ok := o.(*widget.Text); ok && strings.Contains(w.Text(), text) {
			return true
		}
	}
	return false
}

// tapDialogButton taps the button with the given label in the open dialog.
func (s *harness) tapDialogButton(label string) {
	s.t.Helper()
	for _, o := range test.LaidOutObjects(s.window.Canvas().Overlays().Top()) {
		if w, ok := o.(*widget.Button); ok && w.Label() == label {
			w.OnTapped()
			return
		}
	}
	s.t.Fatalf("the question has no answer %q", label)
}

func TestSignOutWarnsOfUnsentData(t *testing.T) {
	for name, c := range map[string]struct {
		unsent votes.UnsentCounts
		draft  bool
		says   []string
		ask    string
	}{
		"nothing": {votes.UnsentCounts{}, false, []string{i18n.T("signin.sign_out_help")}, "signin.sign_out"},
		"a ballot and notes": {votes.UnsentCounts{Ballots: 1, Commands: 2}, false,
			[]string{i18n.N("signin.unsent_ballots", 1), i18n.N("signin.unsent_wishes", 2), i18n.T("signin.unsent_help")}, "signin.unsent_out"},
		"a ballot half filled in": {votes.UnsentCounts{}, true, []string{i18n.T("signin.unsent_draft")}, "signin.unsent_out"},
	} {
		t.Run(name, func(t *testing.T) {
			f := signedInFake()
			f.unsent = c.unsent
			over := &fakeBallotOverlay{unsent: c.draft}
			o := viOptions(1)
			o.Consoles.Ballot = over.make
			s := newHarness(t, f, o, tablet)
			s.push(newSettingsPage(s.Shell))
			s.tap(i18n.T("signin.sign_out"))
			for _, text := range c.says {
				if !s.dialogShows(text) {
					t.Errorf("%q is not said", text)
				}
			}
			if s.hasCommand("sign out") {
				t.Fatal("signed out before the answer")
			}
			s.tapDialogButton(i18n.T(c.ask))
			if !s.hasCommand("sign out") {
				t.Error("it does not sign out at all")
			}
		})
	}
}

func TestUnsentWarningScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, p := range []struct {
		name    string
		fake    func() *fakeActions
		options Options
		size    fyne.Size
	}{
		{"settings-unsent-vi", signedInFake, viOptions(1), tablet},
		{"settings-unsent-en-200-phone", signedInFake, Options{Preferences: Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}, phone},
	} {
		t.Run(p.name, func(t *testing.T) {
			f := p.fake()
			f.unsent = votes.UnsentCounts{Ballots: 1, Commands: 3}
			s := newHarness(t, f, p.options, p.size)
			s.push(newSettingsPage(s.Shell))
			s.tap(i18n.T("signin.sign_out"))
			s.assertScreenshot(p.name)
		})
	}
}
