// Package meetingedit holds the state that all pages of one meeting's editor share. Session contains the view model,
// the selected agenda item, the error of the last refused command, and the undo history. FormEditTracker turns the
// changes in an autosaving form into one undo step.
package meetingedit

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Session is one meeting that is open for editing. Use it only on the main goroutine.
type Session struct {
	Env  shell.Env
	Host *pane.Host
	ID   string
	// View is the meeting's data as read by the last call of Reload.
	View           desk.MeetingEditorView
	SelectedItemID meeting.ItemID
	RefusalCode    string // error code of the last command that has no form of its own
	Notice         string // informational message, such as why a dropped file was refused
	History        UndoHistory
	isSendRefused  bool // see RefuseSending
}

// New creates the editing session of a meeting. Call Reload before using View.
func New(env shell.Env, host *pane.Host, id string) *Session {
	return &Session{Env: env, Host: host, ID: id}
}

// Submit submits a command to the meeting.
func (m *Session) Submit(cmd meeting.Command) error { return m.Env.Device.Submit(m.ID, cmd) }

// Reload updates View without redrawing.
func (m *Session) Reload() {
	m.View = m.Env.MeetingAdmin.MeetingEditorView(m.ID)
	m.updateUnsentNotice()
	m.isSendRefused = m.isSendRefused && m.isIncompleteDraft()
}

func (m *Session) isIncompleteDraft() bool {
	return m.View.Phase == meeting.Draft && !m.View.CanPublish
}

// RefuseSending reports whether the meeting cannot be sent yet. If so, a banner says that until the user closes it or the
// cause, such as an upload, has ended.
func (m *Session) RefuseSending() bool {
	m.isSendRefused = m.isIncompleteDraft()
	m.SetNotice("")
	return m.isSendRefused
}

// FindItem returns an agenda item and whether it exists.
func (m *Session) FindItem(id meeting.ItemID) (agenda.ItemRow, bool) {
	i := slices.IndexFunc(m.View.Items, func(i agenda.ItemRow) bool { return i.ID == id })
	if i < 0 {
		return agenda.ItemRow{}, false
	}
	return m.View.Items[i], true
}

// ShowCommandResult stores the error of a command (nil for success) and refreshes the screen.
func (m *Session) ShowCommandResult(err error) {
	m.RefusalCode = device.ErrorCode(err)
	m.Host.Refresh()
}

// SetNotice shows an informational message. An empty message clears it.
func (m *Session) SetNotice(message string) {
	m.Notice = message
	m.Host.Refresh()
}

// ParticipantSummary returns the numbers of members, delegates and guests in one line.
func (m *Session) ParticipantSummary() string {
	v := m.View
	if v.FormOfAddress == meeting.Deputy {
		return i18n.T("desk.who_council", v.MemberCount, v.DelegateCount+v.GuestCount)
	}
	return i18n.T("desk.who", v.MemberCount, v.DelegateCount, v.GuestCount)
}

// Participant returns a participant and whether the person takes part in the meeting.
func (m *Session) Participant(id meeting.PersonID) (desk.ParticipantRow, bool) {
	for i := 0; i < len(m.View.People) && id != ""; i++ {
		if p := &m.View.People[i]; p.Person == id {
			return *p, true
		}
	}
	return desk.ParticipantRow{}, false
}

// PresenterOrAudienceCandidates returns the participants who can be chosen to present an agenda item or be given access
// to it. If onlyGuests is true, it returns only guests.
func (m *Session) PresenterOrAudienceCandidates(onlyGuests bool) []device.PersonRow {
	var out []device.PersonRow
	for _, p := range m.View.People {
		if p.HasRole(meeting.Projector) || (onlyGuests && !p.HasRole(meeting.Guest)) {
			continue
		}
		out = append(out, device.PersonRow{ID: p.Person, Name: p.Name, Position: p.Position, Unit: p.Unit})
	}
	return out
}
