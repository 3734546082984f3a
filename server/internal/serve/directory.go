package serve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/server/internal/postgres"
	"phonghop/server/internal/web"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// Directory is what a room needs of the others of its installation.
type Directory interface {
	web.Directory
	// Bring has the others know the room's people, and finds its strangers.
	Bring(ctx context.Context, state roster.State) error
	// Guests are the other rooms' people that this one has, as those know them.
	Guests(ctx context.Context) ([]roster.Person, error)
	// Look finds out what is listed elsewhere, and whether that has changed.
	Look(ctx context.Context) (changed bool, err error)
	// Present tells how devices find the room.
	Present(ctx context.Context, id, title, fingerprint string) error
}

// ErrTaken says that a new person's id is that of somebody of another room.
var ErrTaken = errors.New("somebody of another room has this id")

// directory implements Directory.
type directory struct {
	*postgres.Common
	strangers sync.Map // their ids
	elsewhere atomic.Pointer[[]postgres.Elsewhere]
}

// Look implements Directory.
func (d *directory) Look(ctx context.Context) (changed bool, err error) {
	now, err := d.Common.Elsewhere(ctx)
	if err != nil {
		return false, err // what was known last stands
	}
	before := d.elsewhere.Swap(&now)
	return before == nil && len(now) > 0 || before != nil && !reflect.DeepEqual(*before, now), nil
}

// Elsewhere implements web.Directory.
func (d *directory) Elsewhere(person roster.PersonID) (out []protocol.OtherRoomMeeting) {
	all := d.elsewhere.Load()
	if all == nil || d.Stranger(person) {
		return nil
	}
	for _, e := range *all {
		if !slices.Contains(e.People, string(person)) {
			continue
		}
		if line, ok := e.Meeting.For(string(person)); ok {
			out = append(out, protocol.OtherRoomMeeting{Room: e.Room, Meeting: line})
		}
	}
	slices.SortStableFunc(out, func(a, b protocol.OtherRoomMeeting) int {
		a1, b1 := a.Meeting.Starts, b.Meeting.Starts
		if a1.IsZero() != b1.IsZero() { // without a time: at the end
			return b1.Compare(a1)
		}
		return a1.Compare(b1)
	})
	return out[:min(len(out), protocol.MaxOtherRoomMeetings)]
}

// Bring implements Directory.
func (d *directory) Bring(ctx context.Context, state roster.State) error {
	found, err := d.Common.Bring(ctx, state)
	for _, id := range found {
		d.strangers.Store(id, true)
	}
	return err
}

// Stranger implements web.Directory.
func (d *directory) Stranger(person roster.PersonID) bool {
	_, is := d.strangers.Load(person)
	return is
}

// claim reserves an id for this room. It returns false for the id of a removed
// person, or of another room's.
func (s *Stack) claim(ctx context.Context, person roster.PersonID) (bool, error) {
	if s.Hall.Lobby().State().Removed[person] {
		return false, nil
	}
	if s.directory == nil {
		return true, nil
	}
	return s.directory.Claim(ctx, person)
}

// free returns an id that nobody of another room has: the wished one, or that with a
// number.
func (s *Stack) free(ctx context.Context, wish roster.PersonID) (roster.PersonID, error) {
	for n, id := 2, wish; ; n++ {
		ok, err := s.claim(ctx, id)
		if err != nil || ok {
			return id, err
		}
		number := fmt.Sprint("-", n)
		id = wish[:min(len(wish), text.MaxID-len(number))] + roster.PersonID(number)
	}
}

// meetOthers has the installation's other rooms know this one's people.
func (f *Folder) meetOthers(ctx context.Context, log *slog.Logger) error {
	if f.directory == nil {
		return nil
	}
	people := f.Hall.Lobby().State()
	if err := f.directory.Bring(ctx, people); err != nil {
		return err
	}
	for id, p := range people.People {
		if f.directory.Stranger(id) {
			log.Error("somebody cannot sign in here: a person of another room has his id. Take him off the room's people, and add him anew with a PIN", "person", p.Name)
		}
	}
	return nil
}

// HasKeeper reports whether there is a secretary who can sign in. A room that came from
// elsewhere may have one only whose id is somebody else's in the installation.
func (f *Folder) HasKeeper() bool {
	for id, p := range f.Hall.Lobby().State().People {
		if p.Admin && (f.directory == nil || !f.directory.Stranger(id)) {
			return f.HasRoom()
		}
	}
	return false
}

// heedEvery is how soon a room notices what others have changed.
const heedEvery = 2 * time.Second

// pollTimeout bounds one round of heedOthers, so that a silent database cannot stall it.
const pollTimeout = 10 * time.Second

// heedOthers keeps up with what is done in other rooms, until the context ends.
func (s *Server) heedOthers(ctx context.Context) {
	look := time.NewTicker(heedEvery)
	defer look.Stop()
	for presented, away := false, false; ; {
		var err error
		poll, cancel := context.WithTimeout(ctx, pollTimeout)
		if !presented {
			err = s.folder.directory.Present(poll, s.folder.RoomID, s.folder.Hall.Lobby().State().Name, s.pin.String())
			presented = err == nil
		}
		listed, unseen := s.folder.directory.Look(poll)
		if listed {
			s.folder.Hall.ListChanged()
		}
		err = errors.Join(err, unseen, s.door.Recheck(poll), s.folder.followHomes(poll))
		cancel()
		if away != (err != nil) && ctx.Err() == nil {
			away = err != nil
			s.opt.Log.Warn("what the rooms have in common", "away", away, "err", err)
		}
		select {
		case <-ctx.Done():
			return
		case <-look.C:
		}
	}
}

// followHomes takes over what the rooms of this one's guests have changed of them.
func (f *Folder) followHomes(ctx context.Context) error {
	guests, err := f.directory.Guests(ctx)
	if err != nil {
		return err
	}
	for _, p := range guests {
		here, ok := f.Hall.Lobby().State().People[p.ID]
		p.Order, p.Admin, p.Kind = here.Order, here.Admin, here.Kind // what he may do here is this room's matter
		if !ok || p == here || f.directory.Stranger(p.ID) {
			continue
		}
		if err := f.Hall.Lobby().Do(ctx, roster.Actor{Owner: true}, roster.SetPerson{Person: p}); err != nil {
			return err
		}
	}
	return nil
}
