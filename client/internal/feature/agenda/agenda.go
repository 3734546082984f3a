// Package agenda provides the view models that all features share: the meeting list, each meeting's agenda and
// documents, and the mapping of positions between document versions. MeetingContext is the common input from which
// features compute their views.
package agenda

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

// AgendaService builds the meeting list and agenda views, and caches anchor maps between document versions.
type AgendaService struct {
	device device.Host

	mu sync.Mutex
	// presented holds the last item that the user presented, by meeting.
	presented      map[string]meeting.ItemID
	anchorMaps     map[[2]string]*anchorMapEntry // keyed by the hashes of the earlier and later version
	anchorMapCount int                           // number of maps loaded
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *AgendaService {
	c := &AgendaService{device: d}
	c.onEnter(nil)
	d.AddHooks(device.Hooks{OnEnter: c.onEnter, OnChange: c.onChange})
	return c
}

func (c *AgendaService) onEnter(*device.Login) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.presented, c.anchorMaps, c.anchorMapCount = map[string]meeting.ItemID{}, map[[2]string]*anchorMapEntry{}, 0
}

// onChange records the items in which the user is the presenter.
func (c *AgendaService) onChange(*device.Login) {
	c.mu.Lock()
	defer c.mu.Unlock()
	v := c.device.SessionView()
	for id, m := range v.Meetings {
		if m.Current != "" && m.Contents[m.Current].Presenter == v.Me.ID {
			c.presented[id] = m.Current
		}
	}
}

// Meetings returns the view model of the meeting list.
func (c *AgendaService) Meetings() MeetingsView {
	return meetingsView(c.device.SessionView(), c.device.Now())
}

// RefreshMeetings reloads the meeting list from the server. The list also reloads automatically on changes.
func (c *AgendaService) RefreshMeetings() {
	if login := c.device.CurrentLogin(); login != nil {
		login.Session.RefreshList()
	}
}

// DismissRestoreReport clears the report of data lost in a server restore.
func (c *AgendaService) DismissRestoreReport() {
	if login := c.device.CurrentLogin(); login != nil {
		login.Session.DismissRestoreReport()
	}
}

// Meeting returns the agenda view of a meeting.
func (c *AgendaService) Meeting(id string) MeetingView {
	return NewMeetingView(c.device.SessionView(), id, c.device.Now())
}

// HasPresented reports whether item is the last one in which this device saw the user present.
func (c *AgendaService) HasPresented(id string, item meeting.ItemID) bool {
	login := c.device.CurrentLogin()
	c.mu.Lock()
	defer c.mu.Unlock()
	return login != nil && item != "" && c.presented[id] == item
}
