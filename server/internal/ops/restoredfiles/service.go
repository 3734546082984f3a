package restoredfiles

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/erasure"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// These are the actions that this package writes to the audit log.
const (
	actionApplied   = "restored_file_applied"
	actionDismissed = "restored_file_dismissed"
)

// Service lists the findings for administrators, and carries out their decisions. All fields are required. It is safe for
// concurrent use. Refusals are of type *roster.Refusal.
type Service struct {
	State    *restorestate.State
	Registry *engine.Registry
	Gate     *gate.Gate
	Erasure  *erasure.Service
	AuditLog *audit.Log

	mu sync.Mutex // held by Decide
}

func refuse(code, what string) error { return &roster.Refusal{Code: code, What: what} }

// List returns the first protocol.MaxRestoredFiles findings.
func (s *Service) List(ctx context.Context, viewer roster.Person) (protocol.RestoredFiles, error) {
	out := protocol.RestoredFiles{Files: []protocol.RestoredFile{}}
	if !viewer.IsAdmin() {
		return out, refuse(protocol.CodeNotAllowed, "")
	}

	for hash, f := range s.State.Findings() {
		out.Files = append(out.Files, protocol.RestoredFile{Hash: hash, Handling: f.Handling(), Erasure: f.Erasure, Outcome: f.Outcome})
	}

	slices.SortFunc(out.Files, func(a, b protocol.RestoredFile) int {
		return cmp.Or(cmp.Compare(a.Outcome, b.Outcome), cmp.Compare(a.Hash, b.Hash))
	})
	out.More = max(len(out.Files)-protocol.MaxRestoredFiles, 0)
	out.Files = out.Files[:len(out.Files)-out.More]

	err := s.addNames(ctx, viewer, out.Files)
	return out, err
}

// addNames names each file after its newest use that the viewer manages.
func (s *Service) addNames(ctx context.Context, viewer roster.Person, files []protocol.RestoredFile) error {
	secrets := s.Gate.SecretFiles()
	unnamed := map[string]*protocol.RestoredFile{}
	for i, f := range files {
		if f.Handling.Grade == "" && !secrets[f.Hash] {
			unnamed[f.Hash] = &files[i]
		}
	}
	if len(unnamed) == 0 {
		return nil
	}

	uses, err := s.Registry.FileUsage().FileUses(ctx)
	for _, use := range slices.Backward(uses) {
		file := unnamed[use.Hash]
		if file == nil || use.Name == "" {
			continue
		}

		if title, manages, err := s.Registry.FileUsage().ManagesFileUse(ctx, viewer, use); err != nil {
			return err
		} else if manages {
			file.Name = use.Name
			file.MeetingTitle = title
			delete(unnamed, use.Hash)
		}
	}

	return err
}

// Decide applies or dismisses findings, and skips files that have none. After an error, the files before the failed one are decided.
// The finding of a state secret cannot be dismissed, because a grade is final ([A26]).
func (s *Service) Decide(ctx context.Context, by roster.Person, decision protocol.RestoredFilesDecision) error {
	decide := s.apply
	switch {
	case !by.IsAdmin():
		return refuse(protocol.CodeNotAllowed, "")
	case len(decision.Hashes) > protocol.MaxRestoredFiles:
		return refuse(protocol.CodeInvalid, "hashes")
	case decision.Action == protocol.RestoreDismiss:
		decide = s.dismiss
	case decision.Action != protocol.RestoreApply:
		return refuse(protocol.CodeInvalid, "action")
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.Gate.HoldRestoredFiles()

	for _, hash := range decision.Hashes {
		if f, ok := s.State.Findings()[hash]; ok {
			if err := decide(ctx, by, hash, f); err != nil {
				return err
			}
		}
	}

	return nil
}

func (s *Service) dismiss(ctx context.Context, by roster.Person, hash string, f restorestate.Finding) error {
	if f.Handling().Grade != "" {
		return refuse(string(meeting.GradeIsFinal), "grade")
	}
	if err := s.record(ctx, actionDismissed, by, hash); err != nil {
		return err
	}
	return s.State.DeleteFinding(ctx, hash)
}

// apply deletes the finding only when the room's own data protects the file as well, so it can be repeated after a failure.
func (s *Service) apply(ctx context.Context, by roster.Person, hash string, f restorestate.Finding) error {
	outcome, err := s.setRules(ctx, by, hash, f.Rules)
	if err == nil && f.Erasure != nil {
		outcome, err = s.erase(ctx, by, hash, *f.Erasure)
	}

	isRepeat := outcome != "" && outcome == f.Outcome
	if err != nil || isRepeat {
		return err
	}
	if err := s.record(ctx, actionApplied, by, hash); err != nil {
		return err
	}
	if outcome == "" {
		return s.State.DeleteFinding(ctx, hash)
	}

	f.Outcome = outcome
	return s.State.PutFinding(ctx, hash, f, s.Registry.Now())
}

// setRules returns no outcome if all rules are in force afterwards.
func (s *Service) setRules(
	ctx context.Context,
	by roster.Person,
	hash string,
	lost []restorestate.LostRules,
) (protocol.RestoreOutcome, error) {
	for _, rules := range lost {
		command := meeting.ReapplyHandling{Item: rules.Item, Hash: rules.Hash, Handling: rules.Handling}
		err := s.Registry.ExecuteTrusted(ctx, rules.Meeting, by.ID, command)

		// A refusal means that the meeting does not exist yet, or is still a unit's draft.
		if _, isRefused := errors.AsType[*meeting.Refusal](err); err != nil && !isRefused {
			return "", err
		}
	}

	uses := s.Gate.ConfidentialUses(hash)
	if slices.ContainsFunc(lost, func(rules restorestate.LostRules) bool { return !isInForce(rules, uses) }) {
		return protocol.OutcomeNoDocument, nil
	}

	return "", nil
}

// erase returns no outcome if the file is erased afterwards.
func (s *Service) erase(ctx context.Context, by roster.Person, hash string, lost protocol.LostErasure) (protocol.RestoreOutcome, error) {
	err := s.Erasure.EraseAgain(ctx, by, hash, lost)
	if refusal, ok := errors.AsType[*roster.Refusal](err); ok && refusal.Code == protocol.CodeOfficialRecord {
		return protocol.OutcomeProtected, nil
	}
	return "", err
}

func (s *Service) record(ctx context.Context, action string, by roster.Person, hash string) error {
	return s.AuditLog.Record(ctx, audit.Entry{Action: action, Category: protocol.AuditDocuments, Account: string(by.ID), Object: hash})
}
