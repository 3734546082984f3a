package postgres

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/protocol"
)

// SignIns implements audit.Store.
type SignIns struct{ db *DB }

// AuditLog returns the store for the sign-in audit log.
func (db *DB) AuditLog() *SignIns { return &SignIns{db} }

// settingAuditChainStart stores the hash of the last pruned audit row, where the chain now starts.
const settingAuditChainStart = "sign-ins-before"

const auditColumns = `id, at, person, refused, body, hash`

// Add implements audit.Store.
func (s *SignIns) Add(ctx context.Context, lines ...protocol.SignInRecord) error {
	err := s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		id, last, err := scanLastAuditRow(tx.QueryRow(ctx, lastAuditRowSQL))
		if err != nil {
			return err
		}
		var chainer codec.ChainHasher
		rows, newest := make([][]any, 0, len(lines)), int64(0)
		for _, r := range lines {
			line, err := codec.NewAuditRow(r)
			if err != nil {
				return err
			}
			id++
			line.ID, newest = id, line.At
			last = line.ComputeHash(last, &chainer)
			rows = append(rows, []any{line.ID, line.At, line.Person, line.Refused, line.Body, last[:]})
		}
		if err := insertAuditRows(ctx, tx, rows); err != nil {
			return err
		}
		return pruneAuditRows(ctx, tx, newest-audit.Retention.Milliseconds())
	})
	if err != nil {
		return fmt.Errorf("write audit log: %w", err)
	}
	return nil
}

func insertAuditRows(ctx context.Context, tx pgx.Tx, rows [][]any) error {
	if len(rows) == 1 {
		_, err := tx.Exec(ctx, `INSERT INTO sign_in (`+auditColumns+`) VALUES ($1, $2, $3, $4, $5, $6)`, rows[0]...)
		return err
	}
	_, err := tx.CopyFrom(ctx, pgx.Identifier{"sign_in"}, strings.Split(auditColumns, ", "), pgx.CopyFromRows(rows))
	return err
}

const lastAuditRowSQL = `SELECT id, hash FROM sign_in ORDER BY id DESC LIMIT 1`

// scanLastAuditRow returns the ID and hash of the newest audit row. The ID is 0 if the log is empty.
func scanLastAuditRow(newest pgx.Row) (id int64, last codec.ChainHash, err error) {
	var hash []byte
	err = newest.Scan(&id, &hash)
	if errors.Is(err, pgx.ErrNoRows) {
		return 0, codec.ChainHash{}, nil
	}
	copy(last[:], hash)
	return id, last, err
}

// pruneBatchSize is the maximum number of expired rows deleted per write.
const pruneBatchSize = 200

// pruneAuditRows deletes the leading audit rows older than before (Unix milliseconds).
func pruneAuditRows(ctx context.Context, tx pgx.Tx, before int64) error {
	rows, _ := tx.Query(ctx, `SELECT `+auditColumns+` FROM sign_in ORDER BY id LIMIT $1`, pruneBatchSize)
	oldest, err := collect(rows, (*codec.AuditRow).Fields)
	if err != nil {
		return err
	}
	var last *codec.AuditRow
	for i := range oldest {
		if oldest[i].At >= before {
			break
		}
		last = &oldest[i]
	}
	if last == nil {
		return nil
	}
	if _, err := tx.Exec(ctx, `DELETE FROM sign_in WHERE id <= $1`, last.ID); err != nil {
		return err
	}
	_, err = tx.Exec(ctx, `INSERT INTO setting (name, value) VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET value = excluded.value`,
		settingAuditChainStart, hex.EncodeToString(last.Hash))
	return err
}

// Find implements audit.Store.
func (s *SignIns) Find(ctx context.Context, q audit.Query) ([]protocol.SignInRecord, error) {
	where, args := []string{"true"}, []any{q.Limit}
	add := func(condition string, arg any) {
		args = append(args, arg)
		where = append(where, fmt.Sprintf("%s $%d", condition, len(args)))
	}
	if q.Person != "" {
		add("person =", sanitizeText(q.Person))
	}
	if q.Refused {
		where = append(where, "refused")
	}
	if !q.From.IsZero() {
		add("at >=", q.From.UnixMilli())
	}
	if !q.Until.IsZero() {
		add("at <", q.Until.UnixMilli())
	}
	if q.Before > 0 {
		add("id <", q.Before)
	}
	rows, _ := s.db.read.Query(ctx, `SELECT `+auditColumns+` FROM sign_in WHERE `+strings.Join(where, " AND ")+ //nolint:gosec // the parts are constants
		` ORDER BY id DESC LIMIT $1`, args...)
	var out []protocol.SignInRecord
	err := forEachRow(rows, (*codec.AuditRow).Fields, func(v codec.AuditRow) error {
		r, err := v.Record()
		out = append(out, r)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read audit log: %w", s.db.mapError(err))
	}
	return out, nil
}

// Head implements audit.Store.
func (s *SignIns) Head(ctx context.Context) (string, error) {
	id, last, err := scanLastAuditRow(s.db.read.QueryRow(ctx, lastAuditRowSQL))
	if err != nil {
		return "", fmt.Errorf("read audit log: %w", s.db.mapError(err))
	}
	if id == 0 {
		return "", nil
	}
	return hex.EncodeToString(last[:]), nil
}
