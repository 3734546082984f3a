package sqlcommon

import (
	"context"
	"encoding/hex"
	"fmt"
	"strings"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/protocol"
)

// AuditLog implements audit.Store. Its rows form a hash chain.
type AuditLog struct{ db Backend }

// AuditLog returns the store for the sign-in audit log.
func (s Stores) AuditLog() *AuditLog { return &AuditLog{s.db} }

const (
	auditColumns    = `id, at, person, refused, body, hash`
	lastAuditRowSQL = `SELECT id, hash FROM sign_in ORDER BY id DESC LIMIT 1`
	// pruneBatchSize is the maximum number of expired rows deleted per write.
	pruneBatchSize = 200
)

// Add implements audit.Store.
func (l *AuditLog) Add(ctx context.Context, records ...protocol.SignInRecord) error {
	return wrapError("write audit log", l.db.Update(ctx, func(tx Tx) error {
		lastID, lastHash, err := scanLastAuditRow(tx.Query(lastAuditRowSQL))
		if err != nil {
			return err
		}
		var hasher codec.ChainHasher
		var inserts []Statement
		var newest int64
		for _, record := range records {
			row, err := codec.NewAuditRow(record)
			if err != nil {
				return err
			}
			row.ID = lastID + 1
			hash := row.ComputeHash(lastHash, &hasher)
			inserts = append(inserts, statement(`INSERT INTO sign_in (`+auditColumns+`) VALUES ($1, $2, $3, $4, $5, $6)`,
				row.ID, row.At, row.Person, row.Refused, row.Body, hash[:]))
			lastID, lastHash, newest = row.ID, hash, row.At
		}
		if err := tx.ExecBatch(inserts); err != nil {
			return err
		}
		return pruneAuditRows(tx, newest-audit.EntryRetention.Milliseconds())
	}))
}

// scanLastAuditRow reads the result of lastAuditRowSQL. The ID is 0 if the log is empty.
func scanLastAuditRow(rows Rows) (id int64, hash codec.ChainHash, err error) {
	var stored []byte
	_, err = scanOptional(rows, &id, &stored)
	copy(hash[:], stored)
	return id, hash, err
}

// pruneAuditRows deletes rows from the start of the audit log that are older than a cutoff time. The parameter before
// is that time in Unix milliseconds.
func pruneAuditRows(tx Tx, before int64) error {
	oldest, err := Collect(tx.Query(`SELECT `+auditColumns+` FROM sign_in ORDER BY id LIMIT $1`, pruneBatchSize), (*codec.AuditRow).ScanDestinations)
	expired := 0
	for expired < len(oldest) && oldest[expired].At < before {
		expired++
	}
	if err != nil || expired == 0 {
		return err
	}
	last := oldest[expired-1]
	return tx.ExecBatch([]Statement{
		statement(`DELETE FROM sign_in WHERE id <= $1`, last.ID),
		statement(putSettingSQL, settingLastPrunedAuditHash, hex.EncodeToString(last.Hash)),
	})
}

// Find implements audit.Store.
func (l *AuditLog) Find(ctx context.Context, q audit.Query) ([]protocol.SignInRecord, error) {
	conditions, args := []string{"true"}, []any{q.Limit}
	add := func(comparison string, arg any) {
		args = append(args, arg)
		conditions = append(conditions, fmt.Sprintf("%s $%d", comparison, len(args)))
	}
	if q.PersonID != "" {
		add("person =", l.db.SanitizeText(q.PersonID))
	}
	if q.OnlyRefused {
		conditions = append(conditions, "refused")
	}
	if !q.From.IsZero() {
		add("at >=", q.From.UnixMilli())
	}
	if !q.Until.IsZero() {
		add("at <", q.Until.UnixMilli())
	}
	if q.BeforeID > 0 {
		add("id <", q.BeforeID)
	}
	rows := l.db.Query(ctx, `SELECT `+auditColumns+` FROM sign_in WHERE `+strings.Join(conditions, " AND ")+` ORDER BY id DESC LIMIT $1`, args...)
	var out []protocol.SignInRecord
	err := ForEach(rows, (*codec.AuditRow).ScanDestinations, func(row codec.AuditRow) error {
		record, err := row.Record()
		out = append(out, record)
		return err
	})
	if err != nil {
		return nil, wrapError("read audit log", err)
	}
	return out, nil
}

// Head implements audit.Store.
func (l *AuditLog) Head(ctx context.Context) (string, error) {
	id, hash, err := scanLastAuditRow(l.db.Query(ctx, lastAuditRowSQL))
	if err != nil || id == 0 {
		return "", wrapError("read audit log", err)
	}
	return hex.EncodeToString(hash[:]), nil
}

// VerifyAuditLog verifies the hash chain of the audit log. knownHeads lists hashes that were once the last hash of the
// chain. The report says which of these hashes the chain still contains.
func VerifyAuditLog(tx Querier, knownHeads []string) (codec.HashChainReport, error) {
	var startHex string
	if _, err := scanOptional(tx.Query(getSettingSQL, settingLastPrunedAuditHash), &startHex); err != nil {
		return codec.HashChainReport{}, err
	}
	start, err := hex.DecodeString(startHex)
	if err != nil {
		return codec.HashChainReport{}, err
	}
	v := codec.NewHashChainVerifier(knownHeads)
	v.StartAfterPrunedEntry(start)
	return v.Finish(ForEach(tx.Query(`SELECT `+auditColumns+` FROM sign_in ORDER BY id`), (*codec.AuditRow).ScanDestinations, v.AddAuditRow))
}
