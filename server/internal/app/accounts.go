package app

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/ops/fileowner"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// The unlock command talks to the running server through two files in the data directory. Only somebody who may write
// to that directory can use it, and it needs no network route.
const (
	// UnlockRequestFile holds the name or ID of an administrator. The server deletes it.
	UnlockRequestFile = "unlock-request"
	// UnlockResultFile holds an UnlockResult as JSON. The command deletes it.
	UnlockResultFile = "unlock-result"

	unlockPollInterval  = 2 * time.Second
	unlockRequestMaxAge = time.Minute // an older request was left by an interrupted command
)

// UnlockResult is the outcome of an emergency unlock: a name and a temporary PIN, or an error.
type UnlockResult struct{ Name, PIN, Error string }

// accountJobs returns the jobs that answer unlock requests and lock unused accounts.
func (f *DataDir) accountJobs() []jobs.Job {
	answer := func(ctx context.Context) error { return f.AnswerUnlockRequest(ctx, f.Path) }
	return []jobs.Job{
		{Name: "unlock-command", Every: unlockPollInterval, Run: answer},
		{Name: "unused-accounts", Delay: unlockPollInterval, Every: time.Hour, Needs: jobs.DeletionByAge, Run: f.LockUnusedAccounts},
	}
}

// AnswerUnlockRequest handles the UnlockRequestFile in dir, if there is one.
func (s *Services) AnswerUnlockRequest(ctx context.Context, dir string) error {
	request := filepath.Join(dir, UnlockRequestFile)
	info, err := os.Stat(request)
	if err != nil {
		return nil //nolint:nilerr // there is no request
	}

	who, err := os.ReadFile(request) //nolint:gosec // in the data directory
	if err := errors.Join(err, os.Remove(request)); err != nil || time.Since(info.ModTime()) > unlockRequestMaxAge {
		return err
	}

	result, err := s.unlockAdministrator(ctx, string(who))
	if err != nil {
		result = UnlockResult{Error: err.Error()}
	}

	data, err := json.Marshal(result)
	if err != nil {
		return err
	}

	return fileowner.WriteFile(filepath.Join(dir, UnlockResultFile), data)
}

// unlockAdministrator unlocks an administrator's account, removes its second factor and sets a temporary PIN.
func (s *Services) unlockAdministrator(ctx context.Context, nameOrID string) (UnlockResult, error) {
	var matches []roster.Person
	var all []string
	for _, p := range s.Registry.Roster().State().SortedPeople() {
		if !p.Admin {
			continue
		}

		if string(p.ID) == nameOrID {
			matches = []roster.Person{p}
			break
		}

		all = append(all, fmt.Sprintf("%s (%s)", p.ID, p.Name))
		if text.FoldedForm(p.Name) == text.FoldedForm(nameOrID) {
			matches = append(matches, p)
		}
	}

	if len(matches) != 1 {
		return UnlockResult{}, fmt.Errorf("%q does not name exactly one administrator; use one of these IDs: %s",
			nameOrID, strings.Join(all, ", "))
	}

	p := matches[0]
	pin := temporaryPIN()
	if err := s.Accounts.RequireHomeRoom(ctx, p.ID); err != nil { // before the log records an unlock
		return UnlockResult{}, err
	}

	err := s.AuditLog.RecordSignIn(ctx, protocol.SignInRecord{What: protocol.ConsoleUnlock, Person: string(p.ID), Name: p.Name}, "")
	if err != nil {
		return UnlockResult{}, err
	}
	if err := s.Accounts.ResetFromConsole(ctx, p.ID, pin); err != nil {
		return UnlockResult{}, err
	}

	return UnlockResult{Name: p.Name, PIN: pin}, s.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, roster.LockPerson{Person: p.ID})
}

// temporaryPIN returns 12 random digits, the most that the keypad takes.
func temporaryPIN() string {
	var digits [12]byte
	_, _ = rand.Read(digits[:]) // never fails
	for i, b := range digits {
		digits[i] = '0' + b%10
	}
	return string(digits[:])
}

// unusedSinceKey is the key of a map from each unlocked person to the time at which LockUnusedAccounts first saw the
// account unlocked under a stricter profile. Earlier time does not count, so that neither a change of the profile nor
// an unlock is followed by an immediate lock.
const unusedSinceKey kvstore.Key[map[roster.PersonID]time.Time] = "security/unused-since"

// LockUnusedAccounts locks the accounts that nobody has used for the time that the security profile allows. It spares
// the last administrator and the participants of a sitting, and does nothing unless the clock allows deletions.
func (s *Services) LockUnusedAccounts(ctx context.Context) error {
	if !s.Clock.AllowsDeletion() {
		return nil
	}

	old, _, err := unusedSinceKey.Get(ctx, s.KV)
	if err != nil {
		return err
	}

	state := s.Registry.Roster().State()
	now := s.Registry.Now().UTC().Truncate(time.Second)
	limit := state.Profile.Policy().UnusedAccountLimit
	countFrom := map[roster.PersonID]time.Time{}
	for id := range state.People {
		if limit > 0 && !state.Locked[id] {
			since, ok := old[id]
			if !ok {
				since = now
			}
			countFrom[id] = since
		}
	}

	err = s.lockAccountsUnusedSince(ctx, now.Add(-limit), countFrom)
	if maps.EqualFunc(old, countFrom, time.Time.Equal) {
		return err
	}

	return errors.Join(err, unusedSinceKey.Put(ctx, s.KV, countFrom, kvstore.Metadata{At: now}))
}

// lockAccountsUnusedSince locks the accounts in countFrom that were not used after cutoff, and deletes their entries.
func (s *Services) lockAccountsUnusedSince(ctx context.Context, cutoff time.Time, countFrom map[roster.PersonID]time.Time) error {
	lastUsed := map[roster.PersonID]time.Time{}
	for id, from := range countFrom {
		if from.After(cutoff) {
			continue
		}
		details, err := s.Accounts.Details(ctx, id)
		if err != nil {
			return err
		}
		if details.LastUsedAt.After(cutoff) {
			continue
		}
		if !slices.ContainsFunc(s.Registry.Catalog().Meetings(string(id)), protocol.MeetingSummary.IsInSession) {
			lastUsed[id] = details.LastUsedAt
		}
	}

	// The roster refuses to lock its last administrator. In this order, that is the one who was active last.
	for _, id := range slices.SortedFunc(maps.Keys(lastUsed), func(a, b roster.PersonID) int { return lastUsed[a].Compare(lastUsed[b]) }) {
		err := s.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, roster.LockPerson{Person: id, On: true})
		var refusal *roster.Refusal
		if errors.As(err, &refusal) {
			continue
		}

		if err != nil {
			return err
		}

		delete(countFrom, id)

		record := protocol.SignInRecord{
			What:   protocol.AccountLockedAsUnused,
			Person: string(id),
			Name:   s.Registry.Roster().State().People[id].Name,
		}
		if err := s.AuditLog.RecordSignIn(ctx, record, ""); err != nil {
			return err
		}
	}

	return nil
}
