package postgres

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// VerifyChains verifies the hash chains of a room's event log and audit log. It can run while a server uses the
// database. In a cluster, room is the name given to AddRoom. knownHeads lists hashes that were once the last hash of a
// chain; the report says which were found. Each inspect function is then called with a view of the database snapshot
// that was verified.
func VerifyChains(
	ctx context.Context,
	url, room string,
	knownHeads []string,
	inspect ...func(codec.View) error,
) (out codec.HashChainReports, err error) {
	conn, err := connectToRoom(ctx, url, room)
	if err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, conn.Close(context.WithoutCancel(ctx))) }()

	// Use one snapshot for both logs.
	err = pgx.BeginTxFunc(ctx, conn, pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly}, func(tx pgx.Tx) (err error) {
		if out.Events, err = verifyEvents(ctx, tx, knownHeads); err != nil {
			return fmt.Errorf("read the log: %w", err)
		}
		if out.AuditLog, err = sqlcommon.VerifyAuditLog(querier{ctx, tx}, knownHeads); err != nil {
			return fmt.Errorf("read audit log: %w", err)
		}

		for _, f := range inspect {
			if err := f(newSnapshotForVerification(ctx, tx, room, out)); err != nil {
				return err
			}
		}

		return nil
	})

	return out, err
}

// connectToRoom opens a connection for reading a room's tables. It does not take the room's lock, so a server can keep
// running.
func connectToRoom(ctx context.Context, url, room string) (*pgx.Conn, error) {
	config, err := parseConfig(url)
	if err != nil {
		return nil, err
	}

	// Verification replays the events of a large meeting without querying the database for a while. PostgreSQL must not
	// end the idle transaction during that time.
	config.ConnConfig.RuntimeParams["idle_in_transaction_session_timeout"] = "0"
	conn, err := pgx.ConnectConfig(ctx, config.ConnConfig)
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err)
	}
	if err := setSearchPathToRoom(ctx, conn, room); err != nil {
		return nil, errors.Join(err, conn.Close(context.WithoutCancel(ctx)))
	}

	return conn, nil
}

// VerifyBlobs creates a function that checks a stored file against its hash, and passes that function to the callback
// use. The check returns fs.ErrNotExist for a missing file and blob.ErrDamaged for wrong content. VerifyBlobs can run
// while a server uses the database.
func VerifyBlobs(ctx context.Context, url, room string, use func(check func(hash string) error) error) error {
	conn, err := connectToRoom(ctx, url, room)
	if err != nil {
		return err
	}
	err = use(func(hash string) error { return verifyBlob(ctx, conn, hash) })
	return errors.Join(err, conn.Close(context.WithoutCancel(ctx)))
}

func verifyBlob(ctx context.Context, conn *pgx.Conn, hash string) error {
	var size, start, read int64
	var data []byte
	sum := sha256.New()
	rows, _ := conn.Query(
		ctx,
		`SELECT b.size_bytes, c.start, c.data FROM blob b JOIN blob_chunk c USING (hash) WHERE hash = $1 AND b.complete ORDER BY c.start`,
		hash,
	)

	_, err := pgx.ForEachRow(rows, []any{&size, &start, &data}, func() error {
		if start != read {
			return blob.ErrDamaged
		}
		read += int64(len(data))
		_, err := sum.Write(data)
		return err
	})

	switch {
	case err != nil:
		return err
	case read == 0:
		return fs.ErrNotExist
	case read != size || hex.EncodeToString(sum.Sum(nil)) != hash:
		return blob.ErrDamaged
	}

	return nil
}

// setSearchPathToRoom points the connection at a room's schema and checks that the room exists.
func setSearchPathToRoom(ctx context.Context, conn *pgx.Conn, room string) error {
	if err := checkNotPreRelease(ctx, conn); err != nil {
		return err
	}

	var isCluster bool
	err := conn.QueryRow(ctx, `SELECT to_regclass($1) IS NOT NULL`, registrySchema+".room").Scan(&isCluster)
	if err == nil && room != "" {
		_, err = conn.Exec(ctx, `SET search_path = `+pgx.Identifier{RoomSchemaName(room)}.Sanitize())
	} else if isCluster {
		err = errors.New("this database has several rooms; choose one with --room and the name given to add-room")
	}

	if err != nil {
		return err
	}

	applied, err := roomMigrations.appliedMigrations(ctx, conn)
	if err == nil && len(applied) == 0 {
		err = errors.New("there is no such room in this database")
	}

	return err
}

func verifyEvents(ctx context.Context, tx pgx.Tx, knownHeads []string) (codec.HashChainReport, error) {
	v := codec.NewHashChainVerifier(knownHeads)
	rows, _ := tx.Query(ctx, `SELECT e.id, coalesce(o.name, ''), coalesce(s.name, ''), e.seq, e.command, e.at, e.by, e."for", e.body, e.hash
		FROM entry e LEFT JOIN stream s ON s.id = e.stream LEFT JOIN owner o ON o.id = s.owner ORDER BY e.id`)
	return v.Finish(sqlcommon.ForEach(rows, (*codec.EventRow).ScanDestinations, v.AddEvent))
}
