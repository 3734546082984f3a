package sqlite

import (
	"context"
	"database/sql"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"phonghop/server/internal/kept"
	"phonghop/server/internal/signin"
	"phonghop/shared/protocol"
)

// SignIns implements signin.Store.
type SignIns struct{ db *DB }

// SignIns returns the store of the log of sign-ins.
func (db *DB) SignIns() *SignIns { return &SignIns{db} }

// settingSignInsBefore has the link of the last line that was dropped: the
// chain begins there.
const settingSignInsBefore = "sign-ins-before"

const visitColumns = `id, at, person, refused, body, hash`

// Add implements signin.Store.
func (s *SignIns) Add(ctx context.Context, lines ...protocol.SignInRecord) error {
	err := s.db.update(ctx, func(c *change) error {
		id, last, err := lastVisit(ctx, c.db)
		if err != nil {
			return err
		}
		newest := int64(0)
		for _, r := range lines {
			v, err := kept.VisitOf(r)
			if err != nil {
				return err
			}
			id++
			v.ID, newest = id, v.At
			last = v.After(last, &c.w.chainer)
			_, err = c.run(`INSERT INTO sign_in (`+visitColumns+`) VALUES (?, ?, ?, ?, ?, ?)`, v.ID, v.At, v.Person, v.Refused, v.Body, last[:])
			if err != nil {
				return err
			}
		}
		return c.dropVisits(newest - signin.KeptFor.Milliseconds())
	})
	if err != nil {
		return fmt.Errorf("write the log of sign-ins: %w", err)
	}
	return nil
}

// querier is a transaction or a pool.
type querier interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// lastVisit is where the chain ends: id 0 while the log has no line.
func lastVisit(ctx context.Context, q querier) (id int64, last kept.Link, err error) {
	var hash []byte
	err = q.QueryRowContext(ctx, `SELECT id, hash FROM sign_in ORDER BY id DESC LIMIT 1`).Scan(&id, &hash)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, kept.Link{}, nil
	}
	copy(last[:], hash)
	return id, last, err
}

// atOnce is how many old lines leave with a new one.
const atOnce = 200

// dropVisits drops the leading lines that are older than a time.
func (c *change) dropVisits(before int64) error {
	rows, err := c.db.QueryContext(c.ctx, `SELECT `+visitColumns+` FROM sign_in ORDER BY id LIMIT ?`, atOnce)
	if err != nil {
		return err
	}
	oldest, err := collect(rows, (*kept.Visit).Fields)
	if err != nil {
		return err
	}
	var last *kept.Visit
	for i := range oldest {
		if oldest[i].At >= before {
			break
		}
		last = &oldest[i]
	}
	if last == nil {
		return nil
	}
	if _, err := c.run(`DELETE FROM sign_in WHERE id <= ?`, last.ID); err != nil {
		return err
	}
	_, err = c.run(`INSERT INTO setting (name, value) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value`,
		settingSignInsBefore, hex.EncodeToString(last.Hash))
	return err
}

// Find implements signin.Store.
func (s *SignIns) Find(ctx context.Context, q signin.Query) ([]protocol.SignInRecord, error) {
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
	rows, err := s.db.read.QueryContext(ctx, `SELECT `+visitColumns+` FROM sign_in WHERE `+strings.Join(where, " AND ")+ //nolint:gosec // the parts are constants
		` ORDER BY id DESC LIMIT ?`, append(args, q.Most)...)
	var out []protocol.SignInRecord
	if err == nil {
		err = each(rows, (*kept.Visit).Fields, func(v kept.Visit) error {
			r, err := v.Record()
			out = append(out, r)
			return err
		})
	}
	if err != nil {
		return nil, fmt.Errorf("read the log of sign-ins: %w", s.db.closed(err))
	}
	return out, nil
}

// Head implements signin.Store.
func (s *SignIns) Head(ctx context.Context) (string, error) {
	id, last, err := lastVisit(ctx, s.db.read)
	if err != nil {
		return "", fmt.Errorf("read the log of sign-ins: %w", s.db.closed(err))
	}
	if id == 0 {
		return "", nil
	}
	return hex.EncodeToString(last[:]), nil
}

func verifySignIns(ctx context.Context, tx *sql.Tx, seen []string) (kept.Chain, error) {
	v := kept.NewVerifier(seen)
	var before string
	err := tx.QueryRowContext(ctx, `SELECT value FROM setting WHERE name = ?`, settingSignInsBefore).Scan(&before)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return kept.Chain{}, err
	}
	hash, err := hex.DecodeString(before)
	if err != nil {
		return kept.Chain{}, err
	}
	v.From(hash)
	rows, err := tx.QueryContext(ctx, `SELECT `+visitColumns+` FROM sign_in ORDER BY id`)
	if err == nil {
		err = each(rows, (*kept.Visit).Fields, v.Visit)
	}
	return v.End(err)
}
