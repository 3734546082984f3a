// Package participants is the part of the meeting editor that manages who takes part: their roles, their stand-ins,
// their replies to the invitation, and the room's saved groups. Pages is the main type.
package participants

import (
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
)

// Pages opens the participant pages of one meeting. Use it only on the main goroutine.
type Pages struct {
	env     shell.Env
	host    *pane.Host
	meeting *meetingedit.Session
	room    *roomadmin.Pages
	tab     *listTab
}

// New creates the pages for a meeting. room adds pasted people to the room's roster.
func New(m *meetingedit.Session, room *roomadmin.Pages) *Pages {
	return &Pages{env: m.Env, host: m.Host, meeting: m, room: room}
}
