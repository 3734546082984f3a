package screentest

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// LeftHandOptions returns options with left-handed mode enabled.
func LeftHandOptions() shell.Options {
	o := VietnameseOptions(1)
	o.Preferences.LeftHand = true
	return o
}

// FakeBallotOverlay is a ballot overlay that records the votes opened.
type FakeBallotOverlay struct {
	OpenedVoteIDs      []string
	ReportsUnsentInput bool
}

func (*FakeBallotOverlay) Object() fyne.CanvasObject { return widget.Column(0) }

func (o *FakeBallotOverlay) Open(vote agenda.VoteRef) {
	o.OpenedVoteIDs = append(o.OpenedVoteIDs, string(vote.Vote))
}

func (*FakeBallotOverlay) Refresh() {}

func (*FakeBallotOverlay) IsShown() bool { return false }

func (*FakeBallotOverlay) PlaceBanner(fyne.CanvasObject, func()) {}

func (*FakeBallotOverlay) IsModal() bool { return false }

func (o *FakeBallotOverlay) HasUnsentInput() bool { return o.ReportsUnsentInput }

func (*FakeBallotOverlay) Close() {}

func (o *FakeBallotOverlay) Factory(fyne.Window, func(votes.BallotView)) shell.BallotOverlay {
	return o
}

// FakeConsole is a Console without behaviour.
type FakeConsole struct{ fyne.CanvasObject }

func (FakeConsole) Refresh() {}

func (FakeConsole) Close() {}

// Window sizes.
var (
	TabletSize    = fyne.NewSize(1280, 800)
	PhoneSize     = fyne.NewSize(360, 740)
	ProjectorSize = fyne.NewSize(1280, 720)
)

func VietnameseOptions(scale float32) shell.Options {
	return shell.Options{
		Preferences: shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: scale},
		PickFiles:   StubPickFiles,
		Consoles:    StubConsoles,
	}
}

func EnglishOptions(mode theme.Mode) shell.Options {
	return shell.Options{
		Preferences: shell.Preferences{Language: i18n.English, Mode: mode, Scale: 1},
		PickFiles:   StubPickFiles,
		Consoles:    StubConsoles,
	}
}

// StubPickFiles is a file picker that never returns a selection.
func StubPickFiles(bool, func([]desk.File)) {}

// StubConsoles makes the consoles available. Their content is tested in their own packages.
var StubConsoles = shell.ConsoleConstructors{
	Poll:       func(string, shell.NavigationCallbacks) shell.Console { return nil },
	NewMeeting: func(*pane.Host, bool, shell.NavigationCallbacks) {},
}
