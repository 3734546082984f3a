package app

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path"
	"path/filepath"

	"phonghop/server/internal/cluster"
	"phonghop/server/internal/store/postgres"
	"phonghop/shared/keypin"
)

// ErrInvalidDocumentStore means that Location.DocumentStoreURL is not a location that all nodes can share.
var ErrInvalidDocumentStore = errors.New(
	"--files must be s3://BUCKET or an absolute path such as /srv/share; omit it to store documents in the database",
)

// ForRoom returns the storage location of one room of a cluster: its database schema, its document directory or prefix,
// and a local cache directory. The claim argument is the registry entry that gives this node the right to serve the
// room. If claim is nil, no node may be serving the room.
func (p RoomStorageLocation) ForRoom(room string, claim *cluster.Room) (RoomStorageLocation, error) {
	if filepath.IsAbs(p.DocumentStoreURL) {
		p.DocumentStoreURL = filepath.Join(p.DocumentStoreURL, room)
	} else if p.DocumentStoreURL != "" {
		u, err := url.Parse(p.DocumentStoreURL)
		if err != nil || u.Scheme == "" {
			return p, errors.Join(ErrInvalidDocumentStore, err)
		}
		u.Path = path.Join("/", u.Path, room)
		p.DocumentStoreURL = u.String()
	}

	p.Dir = filepath.Join(p.Dir, "rooms", room)
	p.Room = postgres.Room{Schema: postgres.RoomSchemaName(room), Claim: claim}
	if p.Registry != nil {
		p.Room.SharedDirectory = p.Registry.SharedDirectory(room)
	}

	return p, nil
}

// Fingerprint returns the fingerprint of the key that devices pin, creating the key if needed.
func (f *DataDir) Fingerprint(names []string) (keypin.Fingerprint, error) {
	s := &Server{dataDir: f, options: Options{HostNames: names}}
	err := s.loadTLSIdentity()
	return s.fingerprint, err
}

// Tenant is a room's data directory and server, which are closed together.
type Tenant struct {
	*Server
	dataDir *DataDir
}

// OpenTenant opens a room and creates its server. It returns ErrNoRoom if the room is not set up yet.
func OpenTenant(ctx context.Context, location RoomStorageLocation, options Options) (*Tenant, error) {
	if filepath.IsAbs(location.DocumentStoreURL) { // with the share unmounted, new documents would stay on this node
		if _, err := os.Stat(location.DocumentStoreURL); err != nil {
			return nil, fmt.Errorf("cannot access the room's documents; is the share mounted? %w", err)
		}
	}

	f, err := Open(ctx, location, options.Log)
	if err != nil {
		return nil, err
	}

	s, err := New(ctx, f, options)
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}

	return &Tenant{s, f}, nil
}

// Run is like Server.Run, and closes the data directory afterwards.
func (h *Tenant) Run(ctx context.Context) error {
	return errors.Join(h.Server.Run(ctx), h.dataDir.Close())
}

// Idle reports whether no client is connected. A room with an open secret vote can still be idle, because the vote can
// continue on another node.
func (h *Tenant) Idle() bool { return h.web.OpenSocketCount() == 0 }
