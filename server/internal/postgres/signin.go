package postgres

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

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

const signInColumns = `id, at, person, refused, body, hash`

// Add implements signin.Store.
func (s *SignIns) Add(ctx context.Context, lines ...protocol.SignInRecord) error {
	err := s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		id, last, err := lastSignIn(tx.QueryRow(ctx, newestSignIn))
		if err != nil {
			return err
		}
		var chainer kept.Chainer
		rows, newest := make([][]any, 0, len(lines)), int64(0)
		for _, r := range lines {
			line, err := kept.VisitOf(r)
			if err != nil {
				return err
			}
			id++
			line.ID, newest = id, line.At
			last = line.After(last, &chainer)
			rows = append(rows, []any{line.ID, line.At, line.Person, line.Refused, line.Body, last[:]})
		}
		if err := addSignIns(ctx, tx, rows); err != nil {
			return err
		}
		return dropSignIns(ctx, tx, newest-signin.KeptFor.Milliseconds())
	})
	if err != nil {
		return fmt.Errorf("write the log of sign-ins: %w", err)
	}
	return nil
}

func addSignIns(ctx context.Context, tx pgx.Tx, rows [][]any) error {
	if len(rows) == 1 {
		_, err := tx.Exec(ctx, `INSERT INTO sign_in (`+signInColumns+`) VALUES ($1, $2, $3, $4, $5, $6)`, rows[0]...)
		return err
	}
	_, err := tx.CopyFrom(ctx, pgx.Identifier{"sign_in"}, strings.Split(signInColumns, ", "), pgx.CopyFromRows(rows))
	return err
}

const newestSignIn = `SELECT id, hash FROM sign_in ORDER BY id DESC LIMIT 1`

// lastSignIn is where the chain ends: id 0 while the log has no line.
func lastSignIn(newest pgx.Row) (id int64, last kept.Link, err error) {
	var hash []byte
	err = newest.Scan(&id, &hash)
	if errors.Is(err, pgx.ErrNoRows) {
		return 0, kept.Link{}, nil
	}
	copy(last[:], hash)
	return id, last, err
}

// atOnce is how many old lines leave with a new one.
const atOnce = 200

// dropSignIns drops the leading lines that are older than a time.
func dropSignIns(ctx context.Context, tx pgx.Tx, before int64) error {
	rows, _ := tx.Query(ctx, `SELECT `+signInColumns+` FROM sign_in ORDER BY id LIMIT $1`, atOnce)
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
	if _, err := tx.Exec(ctx, `DELETE FROM sign_in WHERE id <= $1`, last.ID); err != nil {
		return err
	}
	_, err = tx.Exec(ctx, `INSERT INTO setting (name, value) VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET value = excluded.value`,
		settingSignInsBefore, hex.EncodeToString(last.Hash))
	return err
}

// Find implements signin.Store.
func (s *SignIns) Find(ctx context.Context, q signin.Query) ([]protocol.SignInRecord, error) {
	where, args := []string{"true"}, []any{q.Most}
	add := func(condition string, arg any) {
		args = append(args, arg)
		where = append(where, fmt.Sprintf("%s $%d", condition, len(args)))
	}
	if q.Person != "" {
		add("person =", clean(q.Person))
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
	rows, _ := s.db.read.Query(ctx, `SELECT `+signInColumns+` FROM sign_in WHERE `+strings.Join(where, " AND ")+ //nolint:gosec // the parts are constants
		` ORDER BY id DESC LIMIT $1`, args...)
	var out []protocol.SignInRecord
	err := each(rows, (*kept.Visit).Fields, func(v kept.Visit) error {
		r, err := v.Record()
		out = append(out, r)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the log of sign-ins: %w", s.db.explain(err))
	}
	return out, nil
}

// Head implements signin.Store.
func (s *SignIns) Head(ctx context.Context) (string, error) {
	id, last, err := lastSignIn(s.db.read.QueryRow(ctx, newestSignIn))
	if err != nil {
		return "", fmt.Errorf("read the log of sign-ins: %w", s.db.explain(err))
	}
	if id == 0 {
		return "", nil
	}
	return hex.EncodeToString(last[:]), nil
}
