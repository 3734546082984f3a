// Package reader is the client side of reading documents: page images and tiles, following the presenter, navigation
// history, bookmarks, versions and search.
package reader

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// Service tracks which page the user reads in each meeting and whether they follow the presenter.
type Service struct {
	device device.Host
	agenda *agenda.Service

	syncMu                   sync.Mutex // held while positions are submitted; acquire before mu
	mu                       sync.Mutex
	login                    *device.Login
	followStateByMeeting     map[string]PresenterFollowState // keyed by meeting ID
	subscribedLayerByMeeting map[string]meeting.LayerID      // subscribed shared layer, by meeting
	documentLoads            map[string]*documentLoadResult
	letterheadsByHash        map[string]*letterheadLoad
	recognitionsByHash       map[string]*recognitionLoad
	searchByMeeting          map[string]*documentSearch // keyed by meeting ID
	meetingSearch            *meetingSearch             // nil if there is none
	changes                  *changesLoad               // nil if there is none
	navigationByMeeting      map[string]*navigationState
	quarterTurnsByHash       map[string]int // by document hash; nil until loaded
	entryScan                entryScan
}

// New creates the service and registers its hooks with d.
func New(d device.Host, agendaService *agenda.Service) *Service {
	svc := &Service{device: d, agenda: agendaService}
	svc.onLoginStart(nil)
	d.AddHooks(device.FeatureHooks{OnLoginStart: svc.onLoginStart, OnChange: svc.onChange, OnLoginEnd: svc.syncAllPositions})
	return svc
}

func (svc *Service) onLoginStart(login *device.Login) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	svc.login = login
	svc.followStateByMeeting = map[string]PresenterFollowState{}
	svc.subscribedLayerByMeeting = map[string]meeting.LayerID{}
	svc.documentLoads = map[string]*documentLoadResult{}
	svc.meetingSearch = nil
	svc.letterheadsByHash = map[string]*letterheadLoad{}
	svc.recognitionsByHash = map[string]*recognitionLoad{}
	svc.changes = nil
	svc.searchByMeeting = map[string]*documentSearch{}
	svc.navigationByMeeting = map[string]*navigationState{}
}

// onChange moves a following reader to the presenter's page. It also updates the annotation layer subscriptions and
// tells the session whether the user follows.
func (svc *Service) onChange(login *device.Login) {
	type place struct {
		id        string
		item      meeting.ItemID
		following bool
	}

	var reports []place
	layers := map[string]meeting.LayerID{}
	svc.mu.Lock()

	if svc.login != login {
		svc.mu.Unlock()
		return
	}

	v := svc.device.SessionView()
	if svc.changes != nil && svc.changes.refusal(v) != nil {
		svc.changes = nil
	}

	for id, m := range v.Meetings {
		f := svc.updateFollowState(id)
		if at := agenda.LayerAt(f.Position()); svc.subscribedLayerByMeeting[id] != at {
			svc.subscribedLayerByMeeting[id] = at
			layers[id] = at
		}
		if login.IsMeetingDisplayed(id) && m.Current != "" && m.MaySeeItem(v.Me.ID, m.Current) {
			reports = append(reports, place{id: id, item: m.Current, following: f.IsFollowing()})
		}
	}
	svc.mu.Unlock()

	for id, layerID := range layers {
		login.Session.SubscribeLayer(id, layerID)
	}

	for _, p := range reports {
		login.Session.Presence.SetFollowing(p.id, p.item, p.following)
	}
}

// updateFollowState refreshes and returns the user's follow state in a meeting. The caller holds svc.mu.
func (svc *Service) updateFollowState(meetingID string) PresenterFollowState {
	v := svc.device.SessionView()
	m, ok := v.Meetings[meetingID]
	if !ok {
		return svc.followStateByMeeting[meetingID]
	}

	f := svc.followStateByMeeting[meetingID].Update(m)
	if f.isPaused && !f.isHeld && f.position == f.presentedPosition && m.Contents[m.Current].Presenter == v.Me.ID {
		f = f.ResumeFollowing() // the user has become the presenter after writing
	}

	f = f.ClampToPage(maxAllowedPage(v, meetingID, f.Position()))
	svc.followStateByMeeting[meetingID] = f
	return f
}

// CurrentPosition returns the page that the user is reading in a meeting.
func (svc *Service) CurrentPosition(meetingID string) agenda.Position {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.updateFollowState(meetingID).Position()
}

// navigate changes the reading position and records the move in the history for GoBack. The presented page is not added
// to the history, because a separate button returns to that page.
func (svc *Service) navigate(meetingID string, step func(PresenterFollowState) PresenterFollowState) {
	svc.mu.Lock()
	f := svc.followStateByMeeting[meetingID]

	from := f.Position()
	if f.IsFollowing() {
		from = agenda.Position{}
	}

	svc.recordNavigation(meetingID, from, step(f).Position())
	svc.mu.Unlock()
	svc.navigateWithoutHistory(meetingID, step)
}

func (svc *Service) navigateWithoutHistory(meetingID string, step func(PresenterFollowState) PresenterFollowState) {
	svc.mu.Lock()
	svc.followStateByMeeting[meetingID] = step(svc.followStateByMeeting[meetingID])
	svc.mu.Unlock()
	svc.device.RefreshFeatures()
}
