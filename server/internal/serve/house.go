package serve

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path"
	"path/filepath"

	"phonghop/server/internal/cluster"
	"phonghop/server/internal/postgres"
	"phonghop/shared/pin"
)

// ErrFilesUnknown means that Place.Files is not a location that all nodes can share.
var ErrFilesUnknown = errors.New("--files must be s3://BUCKET or an absolute path such as /srv/share; omit it to store documents in the database")

// Among is the place of one of the rooms that several servers keep in a database:
// each has a schema there, a folder where the documents are, and one on each server for what can be fetched or made again.
// claim is the room as this server took it; nil: no server may have it.
func (p Place) Among(room string, claim *cluster.Room) (Place, error) {
	if filepath.IsAbs(p.Files) {
		p.Files = filepath.Join(p.Files, room)
	} else if p.Files != "" {
		u, err := url.Parse(p.Files)
		if err != nil || u.Scheme == "" {
			return p, errors.Join(ErrFilesUnknown, err)
		}
		u.Path = path.Join("/", u.Path, room)
		p.Files = u.String()
	}
	p.Folder = filepath.Join(p.Folder, "rooms", room)
	p.Room = postgres.Room{Schema: postgres.SchemaOf(room), Claim: claim}
	if p.Register != nil {
		p.Room.Common = p.Register.Common(room)
	}
	return p, nil
}

// Fingerprint is that of the key by which devices know the room. It is made where
// there is none yet.
func (f *Folder) Fingerprint(names []string) (pin.Fingerprint, error) {
	s := &Server{folder: f, opt: Options{Names: names}}
	err := s.identify()
	return s.pin, err
}

// House is a folder with its server, which end together.
type House struct {
	*Server
	folder *Folder
}

// OpenHouse opens a room and its server. ErrNoRoom: nobody has named it yet.
func OpenHouse(ctx context.Context, at Place, opt Options) (*House, error) {
	if filepath.IsAbs(at.Files) { // where a share is not mounted, new documents would stay on this machine
		if _, err := os.Stat(at.Files); err != nil {
			return nil, fmt.Errorf("the room's documents are not there; is the share mounted? %w", err)
		}
	}
	f, err := Open(ctx, at, opt.Log)
	if err != nil {
		return nil, err
	}
	s, err := New(ctx, f, opt)
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &House{s, f}, nil
}

// Run serves the room as Server.Run does, and closes the folder.
func (h *House) Run(ctx context.Context) error {
	return errors.Join(h.Server.Run(ctx), h.folder.Close())
}

// Idle reports whether no client is connected. A secret vote continues on another node.
func (h *House) Idle() bool { return h.door.OpenSockets() == 0 }
