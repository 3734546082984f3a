package projectorscreen

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the states that have golden files.
func screenCases() []screentest.Case {
	return []screentest.Case{
		{
			"projector-long-en",
			func() *screentest.Fake {
				f := screentest.SignedInFake()
				f.ProjectorView.Item = f.MeetingView.Items[2]
				f.ProjectorView.Status.ConnState = session.ConnOffline
				return f
			},
			shell.Options{Preferences: screentest.EnglishOptions(theme.Dark).Preferences, ShowProjectorView: true},
			screentest.ProjectorSize,
			nil,
		},
	}
}
