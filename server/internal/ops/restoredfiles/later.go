// Package restoredfiles repairs the protection of files after a restore. [LaterData] reads the erasures and handling rules that a
// later backup or the old data folder still has, and stores those that the restored data lacks as findings. The gate withholds these
// files, and [Service] lets an administrator apply or dismiss each finding. See SPEC [E18].
package restoredfiles

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/ops/verifylog"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ErrOtherRoom means that a data folder belongs to another room than the restored one.
var ErrOtherRoom = errors.New("it holds the data of another room")

// LaterData is what copies of a room's data that are newer than the restored backup know about its files. It is not safe for
// concurrent use.
type LaterData struct {
	// RoomID is the ID of the restored room.
	RoomID string

	copies []protection
}

// Read adds the database in a data folder, of this or an earlier release, and leaves the folder unchanged. If the database is damaged,
// it keeps the parts that it could read, and returns an error. It adds nothing if the error is ErrOtherRoom.
func (l *LaterData) Read(ctx context.Context, dir string) error {
	return sqlite.InspectCopy(ctx, dir, func(query codec.Query) error {
		var roomID string
		err := query(`SELECT value FROM setting WHERE name = $1`, []any{sqlcommon.SettingRoomID}, func(scan codec.ScanFunc) error {
			return scan(&roomID)
		})
		switch {
		case err != nil:
			return err
		case roomID == "":
			return errors.New("the database has no room")
		case roomID != l.RoomID:
			return ErrOtherRoom
		}

		p, err := readProtection(query)
		l.copies = append(l.copies, p)
		return err
	})
}

// StoreFindings stores a finding for each file of the restored database that is less protected there than in the later data. It
// returns how many files have a finding now. No server may be using the database.
func (l *LaterData) StoreFindings(ctx context.Context, db *sqlite.DB, now time.Time) (count int, err error) {
	state, err := restorestate.Open(ctx, db.KVStore())
	if err != nil {
		return 0, err
	}
	if len(l.copies) == 0 {
		return state.HeldFiles().Count, nil
	}

	restored, err := readProtection(db.Query(ctx))
	if err != nil {
		return 0, fmt.Errorf("read the states of the restored files: %w", err)
	}

	hashes, err := db.Documents().ListHashes(ctx)
	if err != nil {
		return 0, err
	}

	for _, hash := range hashes {
		if f, isNew := l.find(restored, hash); isNew {
			if err := state.PutFinding(ctx, hash, f, now); err != nil {
				return 0, err
			}
		}
	}

	return state.HeldFiles().Count, nil
}

// find returns the finding of a file. isNew is false if the later data adds nothing to what the restored data has.
func (l *LaterData) find(restored protection, hash string) (f restorestate.Finding, isNew bool) {
	if _, isErased := restored.erasures[hash]; isErased {
		return f, false
	}

	f = restored.findings[hash]
	for _, later := range l.copies {
		known := later.knownAbout(hash)
		if f.Erasure == nil && known.Erasure != nil && !l.wasUploadedAgain(restored, hash, known.Erasure.At) {
			f.Erasure = known.Erasure
			isNew = true
		}

		for _, rules := range known.Rules {
			if !slices.Contains(f.Rules, rules) && !isInForce(rules, restored.uses(hash)) {
				f.Rules = append(f.Rules, rules)
				isNew = true
			}
		}
	}

	f.Outcome = ""
	return f, isNew
}

// wasUploadedAgain reports whether any copy of the data knows that an erasure has ended.
func (l *LaterData) wasUploadedAgain(restored protection, hash string, erasedAt time.Time) bool {
	knows := func(p protection) bool { return p.erasureEnds[hash].After(erasedAt) }
	return knows(restored) || slices.ContainsFunc(l.copies, knows)
}

// isInForce reports whether the uses of a file protect it at least as well as the lost rules did.
func isInForce(lost restorestate.LostRules, uses []engine.ConfidentialFile) bool {
	var inRoom meeting.Handling
	for _, use := range uses {
		if own := rulesOf(use); own.FileRef == lost.FileRef {
			return own.Handling.Tighten(lost.Handling) == own.Handling
		}
		inRoom = inRoom.Merge(use.Handling)
	}

	// The file has no rules in that place, so it is not readable there. Only the rules that reach other places matter.
	return inRoom.Merge(lost.Handling) == inRoom
}

func rulesOf(use engine.ConfidentialFile) restorestate.LostRules {
	rules := restorestate.LostRules{
		FileRef:  protocol.FileRef{Meeting: use.Meeting, Item: use.Item, Hash: use.Hash},
		Handling: use.Handling,
	}
	if use.Recalled {
		rules.Handling.Recall = meeting.RecallNow
	}
	return rules
}

// protection is what one database knows about the protection of files. The maps are by hash.
type protection struct {
	erasures    map[string]protocol.LostErasure
	erasureEnds map[string]time.Time
	uses        func(hash string) []engine.ConfidentialFile
	findings    map[string]restorestate.Finding // that are open since an earlier restore
}

func (p protection) knownAbout(hash string) restorestate.Finding {
	known := p.findings[hash]
	if erasure, ok := p.erasures[hash]; ok {
		known.Erasure = &erasure
	}
	for _, use := range p.uses(hash) {
		known.Rules = append(slices.Clip(known.Rules), rulesOf(use))
	}
	return known
}

// These are the stored names of the records of packages erasure and gate, which are the same in all releases.
const (
	erasureKeyPrefix = "erasure/"
	sourceKeyPrefix  = "file-source/"
)

// readProtection reads each part even if another one fails. Its result is usable also after an error.
func readProtection(query codec.Query) (protection, error) {
	p := protection{
		erasures:    map[string]protocol.LostErasure{},
		erasureEnds: map[string]time.Time{},
		uses:        func(string) []engine.ConfidentialFile { return nil },
	}

	var findingsErr error
	p.findings, findingsErr = readRecords[restorestate.Finding](query, string(restorestate.FindingKeyPrefix))
	erasuresErr := p.readErasures(query)
	rulesErr := p.readRules(query)
	return p, errors.Join(findingsErr, erasuresErr, rulesErr)
}

func (p *protection) readErasures(query codec.Query) error {
	reasons, reasonsErr := readReasons(query)
	entries, err := verifylog.Entries(codec.View{Query: query}, protocol.RoomStream)
	for _, entry := range entries {
		event, _ := roster.DecodeEvent(entry.Body) // the room ignores an event that it cannot decode, too
		switch e := event.(type) {
		case roster.FileErased:
			p.erasures[e.Hash] = protocol.LostErasure{At: entry.At, RequestedBy: string(e.RequestedBy), Reason: reasons[e.Hash]}
		case roster.FileRestored:
			delete(p.erasures, e.Hash)
			p.erasureEnds[e.Hash] = entry.At
		}
	}

	return errors.Join(reasonsErr, err)
}

// readReasons returns the reasons of the erasures by hash, also for the files that were erased with the requested one.
func readReasons(query codec.Query) (map[string]string, error) {
	type request struct {
		Reason string `json:"reason"`
		Others []struct {
			Hash string `json:"hash"`
		} `json:"others"`
	}

	requests, err := readRecords[request](query, erasureKeyPrefix)
	reasons := map[string]string{}
	for hash, r := range requests {
		reasons[hash] = r.Reason
		for _, other := range r.Others {
			reasons[other.Hash] = cmp.Or(reasons[other.Hash], r.Reason)
		}
	}

	return reasons, err
}

func (p *protection) readRules(query codec.Query) error {
	summaries, err := verifylog.Summaries(codec.View{Query: query})
	if err != nil {
		return err
	}

	records, err := engine.StoredFileRecords(maps.Values(summaries))
	if err != nil {
		return err
	}

	sources, err := readRecords[gate.Source](query, sourceKeyPrefix)
	for hash, source := range sources {
		records.AddSource(hash, source.Hash)
	}

	p.uses = records.ConfidentialUses
	return err
}

// readRecords returns the JSON records of the key-value store whose names have a prefix, by the rest of their names. After an error,
// it returns those before it.
func readRecords[T any](query codec.Query, prefix string) (map[string]T, error) {
	records := map[string]T{}
	const sql = `SELECT name, data FROM kv_file WHERE substr(name, 1, length($1)) = $1`
	err := query(sql, []any{prefix}, func(scan codec.ScanFunc) error {
		var name string
		var data []byte
		if err := scan(&name, &data); err != nil {
			return err
		}

		var record T
		if err := json.Unmarshal(data, &record); err != nil {
			return fmt.Errorf("decode %s: %w", name, err)
		}

		records[strings.TrimPrefix(name, prefix)] = record
		return nil
	})

	return records, err
}
