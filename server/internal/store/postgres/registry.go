package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"regexp"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"phonghop/server/internal/cluster"
	"phonghop/server/internal/store/sqlcommon"
)

// registrySchema holds the tables that all nodes and rooms share.
const registrySchema = "phonghop"

// Registry implements cluster.Registry. It is safe for concurrent use, also by many nodes.
type Registry struct{ pool, sharedPool *pgxpool.Pool }

// Errors of Prepare, AddRoom and SetHost.
var (
	ErrInvalidRoomName    = errors.New("a room's short name must start with a letter and have at most 40 lower-case letters, digits and _")
	ErrInvalidRoomAddress = errors.New(
		"a room needs a port or a host name; a host name is a DNS name such as hailam.example.vn, without a port, and not an IP address",
	)
	ErrNoSuchRoom = errors.New("no such room; use the short name that was given to add-room")
	ErrRoomExists = errors.New("another room has this name, port or host name")
)

// roomNamePattern matches names that are safe in a schema name, a path and a URL.
var roomNamePattern = regexp.MustCompile(`^[a-z][a-z0-9_]{0,39}$`)

// RoomSchemaName returns the name of a room's schema.
func RoomSchemaName(room string) string { return "room_" + room }

// maxRegistryConns is the size of the registry's connection pool. Normally one or two connections are open. The others
// are needed in an outage, when a connection to an unresponsive host stays in the pool for several seconds after its
// call has timed out.
const maxRegistryConns = 8

// OpenRegistry opens the registry of a database, and creates or migrates it if necessary. The error wraps
// ErrUnavailable if the database is unreachable.
func OpenRegistry(ctx context.Context, url string) (*Registry, error) {
	config, err := parseConfig(url)
	if err != nil {
		return nil, err
	}

	configureClusterNode(config, registrySchema)
	conn, err := pgx.ConnectConfig(ctx, config.ConnConfig)
	if err != nil {
		return nil, fmt.Errorf("open the cluster registry: %w: %w", ErrUnavailable, err)
	}

	err = setUpRegistrySchema(ctx, conn)
	if err = errors.Join(err, conn.Close(ctx)); err != nil {
		return nil, fmt.Errorf("open the cluster registry: %w", err)
	}

	r := &Registry{}
	if r.pool, err = pgxpool.NewWithConfig(ctx, registryConfig(config)); err != nil {
		return nil, err
	}

	if r.sharedPool, err = openSharedPool(ctx, config); err != nil {
		r.pool.Close()
		return nil, err
	}

	return r, nil
}

// setUpRegistrySchema creates or migrates the registry's tables. The lock that it takes is held until conn is closed.
func setUpRegistrySchema(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, `SELECT pg_advisory_lock($1)`, Room{Schema: registrySchema}.lockID()) // only one node migrates at a time
	if err != nil {
		return err
	}

	if err := checkNotPreRelease(ctx, conn); err != nil {
		return err
	}
	if _, err := conn.Exec(ctx, `CREATE SCHEMA IF NOT EXISTS `+registrySchema); err != nil {
		return err
	}
	if err := registryMigrations.migrate(ctx, conn); err != nil {
		return err
	}

	_, err = conn.Exec(ctx, `INSERT INTO setting (name, value) VALUES ('peer_secret', $1) ON CONFLICT DO NOTHING`, rand.Text())
	return err
}

// registryConfig returns connection settings with which every registry call needs only one network round trip, even on
// a new connection. Calls then meet their deadlines even on a slow network.
func registryConfig(base *pgxpool.Config) *pgxpool.Config {
	config := base.Copy()
	config.MaxConns = maxRegistryConns
	config.MaxConnIdleTime = time.Minute
	config.ShouldPing = func(context.Context, pgxpool.ShouldPingParams) bool { return false }
	config.ConnConfig.DefaultQueryExecMode = pgx.QueryExecModeExec
	config.ConnConfig.RuntimeParams["default_transaction_isolation"] = "read committed" // see lockMemberSQL
	return config
}

// ErrOtherSecretKey means that the cluster was set up with another secret key.
var ErrOtherSecretKey = errors.New("the cluster has another secret key")

// CheckSecretKey records the ID of the cluster's secret key at the first call. Later it returns ErrOtherSecretKey for any other ID.
func (r *Registry) CheckSecretKey(ctx context.Context, id string) error {
	var known string
	err := r.sharedPool.QueryRow(ctx, `INSERT INTO setting AS s (name, value) VALUES ('secret_key_id', $1)
		ON CONFLICT (name) DO UPDATE SET value = s.value RETURNING value`, id).Scan(&known)
	if err == nil && known != id {
		return ErrOtherSecretKey
	}
	return mapPgError(err)
}

// Close closes the connections.
func (r *Registry) Close() {
	r.pool.Close()
	r.sharedPool.Close()
}

// lockMemberSQL takes an advisory lock for a cluster node. The lock prevents that node's heartbeat from running while a
// second node takes over its rooms. A row lock is not enough, because the node's row may not exist. The lock is taken
// in a batch that the database commits without waiting for the client, so a paused node cannot keep the lock.
const lockMemberSQL = `SELECT pg_advisory_xact_lock(2, hashtext($1))`

const upsertMemberSQL = `INSERT INTO node (address, run_id, heartbeat_count, shutting_down, lease) VALUES ($1, $2, $3, $4, $5)
	ON CONFLICT (address) DO UPDATE SET run_id = excluded.run_id, heartbeat_count = excluded.heartbeat_count, shutting_down = excluded.shutting_down, lease = excluded.lease, at = now()
	WHERE node.run_id = excluded.run_id OR $6`

// Heartbeat implements cluster.Registry.
func (r *Registry) Heartbeat(ctx context.Context, m cluster.Member) (v cluster.RegistrySnapshot, err error) {
	var batch pgx.Batch
	var stored bool
	batch.Queue(lockMemberSQL, m.Address)

	batch.Queue(
		upsertMemberSQL, m.Address, m.RunID, m.HeartbeatCount, m.IsShuttingDown, m.LeaseDuration, m.IsJoining,
	).Exec(func(tag pgconn.CommandTag) error {
		stored = tag.RowsAffected() == 1
		return nil
	})

	batch.Queue(
		`SELECT address, run_id, heartbeat_count, shutting_down, lease FROM node ORDER BY address`,
	).Query(func(rows pgx.Rows) (err error) {
		v.Members, err = sqlcommon.Collect(rows, func(m *cluster.Member) []any {
			return []any{&m.Address, &m.RunID, &m.HeartbeatCount, &m.IsShuttingDown, &m.LeaseDuration}
		})
		return err
	})

	batch.Queue(
		`SELECT name, coalesce(port, 0), coalesce(host, ''), owner, term, lease FROM room ORDER BY name`,
	).Query(func(rows pgx.Rows) (err error) {
		v.Rooms, err = sqlcommon.Collect(rows, func(r *cluster.Room) []any {
			return []any{&r.Name, &r.Port, &r.Host, &r.OwnerID, &r.OwnershipTerm, &r.LeaseDuration}
		})
		return err
	})

	batch.Queue(`SELECT value FROM setting WHERE name = 'peer_secret'`).QueryRow(func(row pgx.Row) error { return row.Scan(&v.PeerSecret) })
	if err := r.pool.SendBatch(ctx, &batch).Close(); err != nil {
		return cluster.RegistrySnapshot{}, err
	}
	if !stored {
		return cluster.RegistrySnapshot{}, cluster.ErrNodeReplaced
	}

	return v, nil
}

const acquireRoomSQL = `UPDATE room SET owner = $3, lease = $4, term = term + 1 WHERE name = $1 AND term = $2
	AND NOT EXISTS (SELECT FROM node WHERE address = $5 AND run_id = $6 AND heartbeat_count <> $7)`

// Acquire implements cluster.Registry.
func (r *Registry) Acquire(ctx context.Context, room cluster.Room, lastSeen, owner cluster.Member) (acquired bool, err error) {
	var batch pgx.Batch
	batch.Queue(lockMemberSQL, lastSeen.Address)
	batch.Queue(
		acquireRoomSQL, room.Name, room.OwnershipTerm, owner.ID(), owner.LeaseDuration, lastSeen.Address,
		lastSeen.RunID, lastSeen.HeartbeatCount,
	).Exec(func(tag pgconn.CommandTag) error {
		acquired = tag.RowsAffected() == 1
		return nil
	})

	err = r.pool.SendBatch(ctx, &batch).Close()
	return acquired && err == nil, err
}

// Release implements cluster.Registry.
func (r *Registry) Release(ctx context.Context, room cluster.Room) error {
	_, err := r.pool.Exec(
		ctx,
		`UPDATE room SET owner = '' WHERE name = $1 AND owner = $2 AND term = $3`,
		room.Name,
		room.OwnerID,
		room.OwnershipTerm,
	)
	return err
}

// Deregister implements cluster.Registry. It also removes all nodes that have sent no heartbeat for a day.
func (r *Registry) Deregister(ctx context.Context, m cluster.Member) error {
	_, err := r.pool.Exec(ctx, `DELETE FROM node WHERE address = $1 AND run_id = $2 OR at < now() - interval '1 day'`, m.Address, m.RunID)
	return err
}

// PrepareRoom validates the Name, Port and Host of a new room and creates its schema. It is idempotent. The error
// wraps ErrInvalidRoomName, ErrInvalidRoomAddress or ErrRoomExists if the room cannot be added.
func (r *Registry) PrepareRoom(ctx context.Context, room cluster.Room) error {
	if !roomNamePattern.MatchString(room.Name) {
		return fmt.Errorf("%w: %q", ErrInvalidRoomName, room.Name)
	}
	if (room.Port == 0 && room.Host == "") || !validHost(room.Host) {
		return fmt.Errorf("%w: %.100q", ErrInvalidRoomAddress, room.Host)
	}

	var other string
	err := r.pool.QueryRow(ctx, `SELECT name FROM room WHERE name = $1 OR port = $2 OR host = $3`, room.Name, room.Port, room.Host).
		Scan(&other)
	if err == nil {
		return r.roomExistsError(ctx, other)
	}
	if errors.Is(err, pgx.ErrNoRows) {
		_, err = r.pool.Exec(ctx, `CREATE SCHEMA IF NOT EXISTS `+RoomSchemaName(room.Name)) // validated above
	}

	return err
}

// AddRoom registers a prepared room, and the nodes start to serve it. The error wraps ErrRoomExists if its name, port
// or host name is in use.
func (r *Registry) AddRoom(ctx context.Context, room cluster.Room) error {
	_, err := r.pool.Exec(
		ctx,
		`INSERT INTO room (name, port, host) VALUES ($1, nullif($2::int, 0), nullif($3, ''))`,
		room.Name,
		room.Port,
		room.Host,
	)
	if isDuplicateKey(err) {
		return r.roomExistsError(ctx, room.Name)
	}

	return mapPgError(err)
}

// roomExistsError waits until the existing room's row has reached the standby, and then returns ErrRoomExists. The row
// may come from the caller's earlier attempt to add the room. Without the wait, a failover could lose a room that was
// reported to exist.
func (r *Registry) roomExistsError(ctx context.Context, name string) error {
	if _, err := r.pool.Exec(ctx, waitForReplicationSQL); err != nil {
		return mapPgError(err)
	}
	return fmt.Errorf("%w: %s", ErrRoomExists, name)
}

// SetHost changes a room's host name. An empty host removes the host name, which is allowed only if the room has a
// dedicated port. The error wraps ErrInvalidRoomAddress, ErrRoomExists or ErrNoSuchRoom.
func (r *Registry) SetHost(ctx context.Context, room, host string) error {
	if !validHost(host) {
		return fmt.Errorf("%w: %.100q", ErrInvalidRoomAddress, host)
	}

	tag, err := r.pool.Exec(ctx, `UPDATE room SET host = nullif($2, '') WHERE name = $1`, room, host)
	switch {
	case isDuplicateKey(err):
		return fmt.Errorf("%w: %s", ErrRoomExists, host)
	case sqlState(err) == sqlStateCheckViolation:
		return ErrInvalidRoomAddress
	case err == nil && tag.RowsAffected() == 0:
		return fmt.Errorf("%w: %q", ErrNoSuchRoom, room)
	}

	return err
}

const sqlStateCheckViolation = "23514"

// hostNamePattern matches lower-case DNS names. The last label begins with a letter, which excludes IP addresses:
// clients do not send those in SNI (RFC 6066, 3).
var hostNamePattern = regexp.MustCompile(`^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?$`)

func validHost(host string) bool {
	return host == "" || (len(host) <= 253 && hostNamePattern.MatchString(host))
}
