// Package agenda provides the view models that all features share: the meeting list, each meeting's agenda and
// documents, and the mapping of positions between document versions. MeetingContext is the common input from which
// features compute their views.
package agenda

import (
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

// Service builds the meeting list and agenda views. It also caches anchor maps, which convert positions in one document
// version to positions in another.
type Service struct {
	device device.Host
	alarm  *time.Timer // see setAlarm

	mu sync.Mutex
	// lastPresentedItemByMeeting maps a meeting ID to the last agenda item that the user presented in that meeting.
	lastPresentedItemByMeeting map[string]meeting.ItemID
	anchorMapsByVersionHashes  map[[2]string]*cachedAnchorMap // keyed by the hashes of the earlier and later version
	anchorMapCount             int                            // number of maps loaded
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *Service {
	svc := &Service{device: d, alarm: time.AfterFunc(time.Hour, d.MarkChanged)}
	svc.alarm.Stop()
	svc.onLoginStart(nil)
	d.AddHooks(device.FeatureHooks{OnLoginStart: svc.onLoginStart, OnChange: svc.onChange, Reconcile: svc.setAlarm})
	return svc
}

func (svc *Service) onLoginStart(*device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.lastPresentedItemByMeeting = map[string]meeting.ItemID{}
	svc.anchorMapsByVersionHashes = map[[2]string]*cachedAnchorMap{}
	svc.anchorMapCount = 0
}

// onChange records the items in which the user is the presenter.
func (svc *Service) onChange(*device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	v := svc.device.SessionView()
	for id, m := range v.Meetings {
		if m.Current != "" && m.Contents[m.Current].Presenter == v.Me.ID {
			svc.lastPresentedItemByMeeting[id] = m.Current
		}
	}
}

// Meetings returns the view model of the meeting list. The caller must not modify its rows.
func (svc *Service) Meetings() MeetingsView {
	return meetingsView(svc.device.SessionView(), svc.device.Now())
}

// CurrentUser returns the signed-in user.
func (svc *Service) CurrentUser() device.PersonRow {
	return device.NewPersonRow(svc.device.SessionView().Me)
}

// ListedMeeting returns the basic fields of one entry of this room's list, or the zero value. It builds no other rows.
func (svc *Service) ListedMeeting(id string) MeetingRow {
	v := svc.device.SessionView()
	for i := range v.List.Meetings {
		if v.List.Meetings[i].ID == id {
			return NewMeetingRow(v.List.Meetings[i], v.Now(svc.device.Now()))
		}
	}
	return MeetingRow{}
}

// DismissRestoreReport clears the report of data lost in a server restore.
func (svc *Service) DismissRestoreReport() {
	if login := svc.device.CurrentLogin(); login != nil {
		login.Session.Restore.DismissReport()
	}
}

// Meeting returns the agenda view of a meeting.
func (svc *Service) Meeting(meetingID string) MeetingView {
	return NewMeetingView(svc.device.SessionView(), meetingID, svc.device.Now())
}

// WasLastPresentedByUser reports whether item is the last agenda item that the user presented, as far as this device
// knows.
func (svc *Service) WasLastPresentedByUser(meetingID string, item meeting.ItemID) bool {
	login := svc.device.CurrentLogin()
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return login != nil && item != "" && svc.lastPresentedItemByMeeting[meetingID] == item
}
