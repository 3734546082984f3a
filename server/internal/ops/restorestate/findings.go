package restorestate

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// FindingKeyPrefix is followed by the hash of a file. Findings outlast Begin, so that another restore does not release their files.
const FindingKeyPrefix kvstore.Prefix[Finding] = "restore-finding/"

// Finding is what later data knew about a file, and the restored data does not. The file is withheld while its finding exists.
// See SPEC [E18].
type Finding struct {
	Erasure *protocol.LostErasure   `json:"erasure,omitempty"`
	Rules   []LostRules             `json:"rules,omitempty"`
	Outcome protocol.RestoreOutcome `json:"outcome,omitempty"`
}

// LostRules are the rules that a file, or one with the same content, had in an agenda item.
type LostRules struct {
	protocol.FileRef
	// Handling has meeting.RecallNow if the file was recalled there, for whatever reason.
	Handling meeting.Handling `json:"handling"`
}

// Handling returns the strictest of the finding's rules.
func (f Finding) Handling() (h meeting.Handling) {
	for _, r := range f.Rules {
		h = h.Tighten(r.Handling)
	}
	return h
}

// Findings returns the findings by the hashes of their files. The caller must not modify the map.
func (s *State) Findings() map[string]Finding {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.findings
}

// HeldHashes returns the hashes of the files that have a finding, in no particular order.
func (s *State) HeldHashes() []string { return slices.Collect(maps.Keys(s.Findings())) }

// HeldFiles counts the findings.
func (s *State) HeldFiles() (out protocol.HeldFiles) {
	for _, f := range s.Findings() {
		out.Count++
		if f.Outcome == "" {
			out.Undecided++
		}
	}
	return out
}

// PutFinding adds or replaces the finding of a file.
func (s *State) PutFinding(ctx context.Context, hash string, f Finding, now time.Time) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if err := FindingKeyPrefix.Key(hash).Put(ctx, s.kv, f, kvstore.Metadata{At: now}); err != nil {
		return fmt.Errorf("store what happened to a restored file: %w", err)
	}

	s.findings = maps.Clone(s.findings)
	s.findings[hash] = f
	return nil
}

// DeleteFinding deletes the finding of a file, if it has one.
func (s *State) DeleteFinding(ctx context.Context, hash string) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if err := FindingKeyPrefix.Key(hash).Delete(ctx, s.kv); err != nil {
		return fmt.Errorf("release a restored file: %w", err)
	}

	s.findings = maps.Clone(s.findings)
	delete(s.findings, hash)
	return nil
}
