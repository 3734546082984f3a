package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/web/api"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Directory lets a room exchange information about people and meetings with the other rooms of its cluster.
type Directory interface {
	api.Directory
	// PublishPeople makes this room's people known to the other rooms of the cluster. It also detects person IDs that
	// another room already uses.
	PublishPeople(ctx context.Context, state roster.State) error
	// Guests returns the people who were added to this room from another room. Their details come from that other room,
	// called their home room.
	Guests(ctx context.Context) ([]roster.Person, error)
	// AcceptedRequests returns this room's requests that people had accepted at the last Refresh.
	AcceptedRequests() []postgres.RoomRequest
	// AdmitGuest registers such a person as a guest here and returns their details from the home room. It returns false if
	// the person is gone.
	AdmitGuest(ctx context.Context, person roster.PersonID) (roster.Person, bool, error)
	// Refresh reloads the meetings and requests of other rooms and reports whether they changed. It also synchronizes Now.
	Refresh(ctx context.Context) (changed bool, err error)
	// PublishRoom stores this room's ID, title and key fingerprint in the cluster, so that devices can find the room.
	PublishRoom(ctx context.Context, id, title, fingerprint string) error
	// Now returns the cluster's time, which is that of the database. It is for the state that all rooms share.
	Now() time.Time
}

// ErrPersonIDTaken reports that a new person's ID belongs to someone in another room or to a removed person.
var ErrPersonIDTaken = errors.New("this person ID is already taken")

// directory implements Directory.
type directory struct {
	*postgres.SharedDirectory
	conflictingPersonIDs sync.Map // set of person IDs
	remoteMeetings       atomic.Pointer[[]postgres.RemoteMeeting]
	requests             atomic.Pointer[[]postgres.RoomRequest]
	clock                databaseClock
}

// Now implements Directory.
func (d *directory) Now() time.Time { return d.clock.now() }

// Refresh implements Directory.
func (d *directory) Refresh(ctx context.Context) (changed bool, err error) {
	err = d.clock.synchronize(ctx, d.DatabaseTime)
	if err != nil {
		return false, err
	}

	now, err := d.SharedDirectory.RemoteMeetings(ctx)
	if err != nil {
		return false, err // keep the last known list
	}

	before := d.remoteMeetings.Swap(&now)
	if before == nil {
		changed = len(now) > 0
	} else {
		changed = !reflect.DeepEqual(*before, now)
	}

	requests, err := d.RoomRequests(ctx)
	if err != nil {
		return changed, err
	}

	changed = changed || !slices.Equal(d.knownRequests(), requests)
	d.requests.Store(&requests)
	return changed, nil
}

func (d *directory) knownRequests() []postgres.RoomRequest {
	if all := d.requests.Load(); all != nil {
		return *all
	}
	return nil
}

// AcceptedRequests implements Directory.
func (d *directory) AcceptedRequests() []postgres.RoomRequest {
	return slices.DeleteFunc(slices.Clone(d.knownRequests()), func(r postgres.RoomRequest) bool { return !r.Accepted })
}

// RequestsFor implements api.Directory.
func (d *directory) RequestsFor(person roster.PersonID) (out []protocol.RoomRequest) {
	for _, r := range d.knownRequests() {
		if r.Person.ID == person && !r.Accepted {
			out = append(out, protocol.RoomRequest{Room: r.Room, Name: r.RoomTitle})
		}
	}
	return out
}

// RemoteMeetings implements api.Directory.
func (d *directory) RemoteMeetings(person roster.PersonID) (out []protocol.OtherRoomMeeting) {
	all := d.remoteMeetings.Load()
	if all == nil || d.HasIDConflict(person) {
		return nil
	}

	for _, e := range *all {
		if !slices.Contains(e.People, string(person)) {
			continue
		}
		if line, ok := e.Meeting.SummaryFor(string(person)); ok {
			out = append(out, protocol.OtherRoomMeeting{Room: e.Room, Meeting: line})
		}
	}

	slices.SortStableFunc(out, func(a, b protocol.OtherRoomMeeting) int {
		a1, b1 := a.Meeting.Starts, b.Meeting.Starts
		if a1.IsZero() != b1.IsZero() { // meetings without a start time sort last
			return b1.Compare(a1)
		}
		return a1.Compare(b1)
	})

	return out[:min(len(out), protocol.MaxOtherRoomMeetings)]
}

// PublishPeople implements Directory.
func (d *directory) PublishPeople(ctx context.Context, state roster.State) error {
	found, err := d.SharedDirectory.SyncRoster(ctx, state)
	for _, id := range found {
		d.conflictingPersonIDs.Store(id, true)
	}
	return err
}

// HasIDConflict implements api.Directory.
func (d *directory) HasIDConflict(person roster.PersonID) bool {
	_, is := d.conflictingPersonIDs.Load(person)
	return is
}

// reservePersonID reserves a person ID for this room. It returns false if the ID belongs to a removed person or to a
// person of another room.
func (s *Services) reservePersonID(ctx context.Context, person roster.PersonID) (bool, error) {
	if s.Registry.Roster().State().RemovedPersonIDs[person] {
		return false, nil
	}
	if s.directory == nil {
		return true, nil
	}
	return s.directory.Claim(ctx, person)
}

// reserveFreePersonID reserves a person ID and returns it. It uses the preferred ID if that ID is free, and otherwise
// appends a number to it.
func (s *Services) reserveFreePersonID(ctx context.Context, preferred roster.PersonID) (roster.PersonID, error) {
	for n, id := 2, preferred; ; n++ {
		ok, err := s.reservePersonID(ctx, id)
		if err != nil || ok {
			return id, err
		}
		number := fmt.Sprint("-", n)
		id = preferred[:min(len(preferred), text.MaxID-len(number))] + roster.PersonID(number)
	}
}

// publishPeople publishes the room's people to the cluster and logs ID conflicts.
func (f *DataDir) publishPeople(ctx context.Context, log *slog.Logger) error {
	if f.directory == nil {
		return nil
	}

	people := f.Registry.Roster().State()
	if err := f.directory.PublishPeople(ctx, people); err != nil {
		return err
	}

	for id, p := range people.People {
		if f.directory.HasIDConflict(id) {
			log.Error("a person cannot sign in because their ID is used in another room; remove them and add them again with a PIN",
				"person", p.Name,
			)
		}
	}

	return nil
}

// HasAdmin reports whether the room has an administrator who can sign in. The administrator of a room that was imported
// into a cluster cannot sign in if another room already uses the administrator's person ID.
func (f *DataDir) HasAdmin() bool {
	for id, p := range f.Registry.Roster().State().People {
		if p.Admin && (f.directory == nil || !f.directory.HasIDConflict(id)) {
			return f.HasRoom()
		}
	}
	return false
}

// clusterPollInterval is how often a room checks for changes in other rooms.
const clusterPollInterval = 2 * time.Second

// clusterPollTimeout limits one run of clusterPollJob, so that a hung database cannot stall it.
const clusterPollTimeout = 10 * time.Second

// clusterPollJob returns the job that checks the other rooms of the cluster for changes to meetings, sessions and people.
func (s *Server) clusterPollJob() jobs.Job {
	isPublished := false
	return jobs.Job{Name: "cluster-directory", Every: clusterPollInterval, Run: func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, clusterPollTimeout)
		defer cancel()

		var publishErr error
		if !isPublished {
			name := s.dataDir.Registry.Roster().State().Name
			publishErr = s.dataDir.directory.PublishRoom(ctx, s.dataDir.RoomID, name, s.fingerprint.String())
			isPublished = publishErr == nil
		}

		changed, refreshErr := s.dataDir.directory.Refresh(ctx)
		if changed {
			s.dataDir.Registry.Roster().NotifyMeetingListChanged()
		}
		if refreshErr == nil {
			refreshErr = s.dataDir.addConsentingGuests(ctx, s.options.Log)
		}

		return errors.Join(publishErr, refreshErr, s.web.RecheckSessions(ctx), s.dataDir.syncGuests(ctx))
	}}
}

// addConsentingGuests adds the people who have accepted this room's request, on behalf of the administrator who asked. It
// drops a request that the roster refuses, for example because that administrator has lost the role.
func (f *DataDir) addConsentingGuests(ctx context.Context, log *slog.Logger) error {
	for _, r := range f.directory.AcceptedRequests() {
		room := f.Registry.Roster().State()
		actor := roster.Actor{Person: r.By, Today: org.DateOf(f.Registry.Now())}

		add := roster.SetPerson{Person: r.Person, Returning: true, FromOtherRoom: true}
		if _, refusal := roster.Decide(room, actor, add); refusal != nil || !room.People[r.By].Admin {
			log.Warn("a person has agreed to join, but cannot be added; ask again", "person", r.Person.ID, "err", refusal)
		} else if _, isMember := room.People[r.Person.ID]; !isMember {
			p, ok, err := f.directory.AdmitGuest(ctx, r.Person.ID)
			if ok && err == nil {
				p.Order = cmp.Or(r.Person.Order, p.Order)
				p.Admin = r.Person.Admin
				p.Roles = r.Person.Roles
				add.Person = p
				err = f.Registry.Roster().Do(ctx, actor, add)
			}

			if _, isRefusal := errors.AsType[*roster.Refusal](err); isRefusal {
				log.Warn("a person has agreed to join, but the roster refuses them", "person", r.Person.ID, "err", err)
			} else if err != nil {
				return err
			}
		}

		if err := f.directory.WithdrawRequest(ctx, r.Person.ID); err != nil {
			return err
		}
	}

	return nil
}

// syncGuests updates the details of each guest (a person from another room) from the guest's home room.
func (f *DataDir) syncGuests(ctx context.Context) error {
	guests, err := f.directory.Guests(ctx)
	if err != nil {
		return err
	}

	for _, p := range guests {
		here, ok := f.Registry.Roster().State().People[p.ID]
		p.Order = here.Order
		p.Sector = here.Sector
		p.Admin = here.Admin
		p.Roles = here.Roles
		p.Kind = here.Kind // these are local to each room
		update := roster.SetPerson{Person: p, FromOtherRoom: true}

		events, _ := roster.Decide(f.Registry.Roster().State(), roster.Actor{IsOwner: true, Today: org.DateOf(f.Registry.Now())}, update)
		if !ok || len(events) == 0 || f.directory.HasIDConflict(p.ID) {
			continue
		}
		if err := f.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, update); err != nil {
			return err
		}
	}

	return nil
}
