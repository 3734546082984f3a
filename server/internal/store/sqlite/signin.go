package sqlite

import (
	"context"
	"database/sql"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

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
	err := s.db.update(ctx, func(c *txn) error {
		id, last, err := lastAuditRow(ctx, c.db)
		if err != nil {
			return err
		}
		newest := int64(0)
		for _, r := range lines {
			v, err := codec.NewAuditRow(r)
			if err != nil {
				return err
			}
			id++
			v.ID, newest = id, v.At
			last = v.ComputeHash(last, &c.w.hasher)
			_, err = c.exec(`INSERT INTO sign_in (`+auditColumns+`) VALUES (?, ?, ?, ?, ?, ?)`, v.ID, v.At, v.Person, v.Refused, v.Body, last[:])
			if err != nil {
				return err
			}
		}
		return c.pruneAuditRows(newest - audit.Retention.Milliseconds())
	})
	if err != nil {
		return fmt.Errorf("write audit log: %w", err)
	}
	return nil
}

// querier is a transaction or a pool.
type querier interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// lastAuditRow returns the ID and hash of the newest audit row. The ID is 0 if the log is empty.
func lastAuditRow(ctx context.Context, q querier) (id int64, last codec.ChainHash, err error) {
	var hash []byte
	err = q.QueryRowContext(ctx, `SELECT id, hash FROM sign_in ORDER BY id DESC LIMIT 1`).Scan(&id, &hash)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, codec.ChainHash{}, nil
	}
	copy(last[:], hash)
	return id, last, err
}

// pruneBatchSize is the maximum number of expired rows deleted per write.
const pruneBatchSize = 200

// pruneAuditRows deletes the leading audit rows older than before (Unix milliseconds).
func (c *txn) pruneAuditRows(before int64) error {
	rows, err := c.db.QueryContext(c.ctx, `SELECT `+auditColumns+` FROM sign_in ORDER BY id LIMIT ?`, pruneBatchSize)
	if err != nil {
		return err
	}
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
	if _, err := c.exec(`DELETE FROM sign_in WHERE id <= ?`, last.ID); err != nil {
		return err
	}
	_, err = c.exec(`INSERT INTO setting (name, value) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value`,
		settingAuditChainStart, hex.EncodeToString(last.Hash))
	return err
}

// Find implements audit.Store.
func (s *SignIns) Find(ctx context.Context, q audit.Query) ([]protocol.SignInRecord, error) {
	where, args := []string{"1"}, []any{}
	add := func(condition string, arg any) { where, args = append(where, condition), append(args, arg) }
	if q.Person != "" {
		add("person = ?", q.Person)
	}
	if q.Refused {
		add("refused = ?", 1)
	}
	if !q.From.IsZero() {
		add("at >= ?", q.From.UnixMilli())
	}
	if !q.Until.IsZero() {
		add("at < ?", q.Until.UnixMilli())
	}
	if q.Before > 0 {
		add("id < ?", q.Before)
	}
	rows, err := s.db.read.QueryContext(ctx, `SELECT `+auditColumns+` FROM sign_in WHERE `+strings.Join(where, " AND ")+ //nolint:gosec // the parts are constants
		` ORDER BY id DESC LIMIT ?`, append(args, q.Limit)...)
	var out []protocol.SignInRecord
	if err == nil {
		err = forEachRow(rows, (*codec.AuditRow).Fields, func(v codec.AuditRow) error {
			r, err := v.Record()
			out = append(out, r)
			return err
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read audit log: %w", s.db.mapError(err))
	}
	return out, nil
}

// Head implements audit.Store.
func (s *SignIns) Head(ctx context.Context) (string, error) {
	id, last, err := lastAuditRow(ctx, s.db.read)
	if err != nil {
		return "", fmt.Errorf("read audit log: %w", s.db.mapError(err))
	}
	if id == 0 {
		return "", nil
	}
	return hex.EncodeToString(last[:]), nil
}

func verifyAuditLog(ctx context.Context, tx *sql.Tx, seen []string) (codec.ChainReport, error) {
	v := codec.NewVerifier(seen)
	var before string
	err := tx.QueryRowContext(ctx, `SELECT value FROM setting WHERE name = ?`, settingAuditChainStart).Scan(&before)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return codec.ChainReport{}, err
	}
	hash, err := hex.DecodeString(before)
	if err != nil {
		return codec.ChainReport{}, err
	}
	v.StartAfter(hash)
	rows, err := tx.QueryContext(ctx, `SELECT `+auditColumns+` FROM sign_in ORDER BY id`)
	if err == nil {
		err = forEachRow(rows, (*codec.AuditRow).Fields, v.AddAuditRow)
	}
	return v.Finish(err)
}
