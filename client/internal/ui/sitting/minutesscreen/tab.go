//go:build !no_desk

package minutesscreen

import (
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
)

// NewTab returns the secretary's tab for the proceedings of a meeting.
func NewTab(env shell.Env, meetingID string, rollCall pane.Tab) pane.Tab { return rollCall }
