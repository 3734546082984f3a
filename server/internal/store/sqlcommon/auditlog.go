package sqlcommon

import (
	"context"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/protocol"
)

// AuditLog implements audit.Store. Its rows form a hash chain.
type AuditLog struct{ db Backend }

// AuditLog returns the store for the audit log.
func (s Stores) AuditLog() *AuditLog { return &AuditLog{s.db} }

const (
	auditColumns    = `id, at, person, refused, body, hash, category, search, report_id`
	lastAuditRowSQL = `SELECT id, hash FROM audit_log ORDER BY id DESC LIMIT 1`
	// pruneBatchSize is the maximum number of expired rows deleted per write.
	pruneBatchSize = 200
)

// Add implements audit.Store.
func (l *AuditLog) Add(ctx context.Context, records ...protocol.AuditRecord) error {
	return wrapError("write audit log", l.db.Update(ctx, func(tx Tx) error {
		records, err := withoutStoredReports(tx, records)
		if err != nil || len(records) == 0 {
			return err
		}

		lastID, lastHash, err := scanLastAuditRow(tx.Query(lastAuditRowSQL))
		if err != nil {
			return err
		}

		var hasher codec.ChainHasher
		var inserts []Statement
		for _, record := range records {
			row, err := codec.NewAuditRow(record)
			if err != nil {
				return err
			}

			row.ID = lastID + 1
			row.Search = l.db.SanitizeText(audit.SearchText(record))
			hash := row.ComputeHash(lastHash, &hasher)
			inserts = append(inserts, statement(`INSERT INTO audit_log (`+auditColumns+`) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
				row.ID, row.At, row.Person, row.Refused, row.Body, hash[:], row.Category, row.Search, row.ReportID))
			lastID = row.ID
			lastHash = hash
		}

		return tx.ExecBatch(inserts)
	}))
}

// withoutStoredReports omits the records whose report ID is already stored, or occurs earlier in records.
func withoutStoredReports(tx Tx, records []protocol.AuditRecord) ([]protocol.AuditRecord, error) {
	out := make([]protocol.AuditRecord, 0, len(records))
	seen := map[[2]string]bool{}
	for _, r := range records {
		if key := [2]string{r.Person, r.ReportID}; r.ReportID != "" {
			var id int64
			stored, err := scanOptional(
				tx.Query(`SELECT id FROM audit_log WHERE person = $1 AND report_id = $2 AND report_id <> '' LIMIT 1`, r.Person, r.ReportID),
				&id,
			)
			if err != nil {
				return nil, err
			}
			if stored || seen[key] {
				continue
			}

			seen[key] = true
		}

		out = append(out, r)
	}

	return out, nil
}

// scanLastAuditRow reads the result of lastAuditRowSQL. The ID is 0 if the log is empty.
func scanLastAuditRow(rows Rows) (id int64, hash codec.ChainHash, err error) {
	var stored []byte
	_, err = scanOptional(rows, &id, &stored)
	copy(hash[:], stored)
	return id, hash, err
}

// Prune implements audit.Store. It keeps the hash of the last deleted row, from which verification starts.
func (l *AuditLog) Prune(ctx context.Context, before time.Time) (expired int, err error) {
	err = l.db.Update(ctx, func(tx Tx) error {
		oldest, err := Collect(
			tx.Query(`SELECT `+auditColumns+` FROM audit_log ORDER BY id LIMIT $1`, pruneBatchSize+1),
			(*codec.AuditRow).ScanDestinations,
		)
		for expired = 0; expired < len(oldest)-1 && oldest[expired].At < before.UnixMilli(); {
			expired++
		}

		if err != nil || expired == 0 {
			return err
		}

		last := oldest[expired-1]
		return tx.ExecBatch([]Statement{
			statement(`DELETE FROM audit_log WHERE id <= $1`, last.ID),
			statement(PutSettingSQL, settingLastPrunedAuditHash, hex.EncodeToString(last.Hash)),
		})
	})
	if err != nil {
		return 0, wrapError("prune audit log", err)
	}

	return expired, nil
}

var likeEscaper = strings.NewReplacer("!", "!!", "%", "!%", "_", "!_")

// Find implements audit.Store.
func (l *AuditLog) Find(ctx context.Context, q audit.Query) ([]protocol.AuditRecord, error) {
	conditions := []string{"true"}
	args := []any{q.Limit}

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
	if q.AfterID > 0 {
		add("id >", q.AfterID)
	}

	for _, word := range q.SearchWords() {
		add("search LIKE", "%"+likeEscaper.Replace(l.db.SanitizeText(word))+"%")
		conditions[len(conditions)-1] += " ESCAPE '!'"
	}

	if len(q.Categories) > 0 {
		var placeholders []string
		for _, category := range q.Categories {
			args = append(args, l.db.SanitizeText(string(category)))
			placeholders = append(placeholders, fmt.Sprintf("$%d", len(args)))
		}
		conditions = append(conditions, "category IN ("+strings.Join(placeholders, ", ")+")")
	}

	order := "id DESC"
	if q.OldestFirst {
		order = "id"
	}

	rows := l.db.Query(
		ctx,
		`SELECT `+auditColumns+` FROM audit_log WHERE `+strings.Join(conditions, " AND ")+` ORDER BY `+order+` LIMIT $1`,
		args...,
	)

	var out []protocol.AuditRecord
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
	return v.Finish(ForEach(
		tx.Query(`SELECT `+auditColumns+` FROM audit_log ORDER BY id`),
		(*codec.AuditRow).ScanDestinations,
		v.AddAuditRow,
	))
}
