package identity

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	// checkInterval bounds how long a person who is disabled in the directory keeps their sessions.
	checkInterval = time.Minute
	// checkTimeout lets the result reach an administrator's client before it gives up on the request.
	checkTimeout = 12 * time.Second
	// minMissingForAlarm is the number of accounts that may vanish at once even if they are most of the linked ones.
	minMissingForAlarm = 3
	maxDetailRunes     = 300
)

var (
	errManyMissing = errors.New("the search no longer finds most of the linked accounts")
	errNotLocked   = errors.New("cannot apply the directory's state")
)

// Job returns the job that calls Check. A provider's failure is not the job's error; Status reports it.
func (s *Service) Job() jobs.Job {
	return jobs.Job{Name: "identity-providers", Every: checkInterval, Run: func(ctx context.Context) error {
		s.Check(ctx)
		return nil
	}}
}

// Check contacts the providers and records the results for Status. It locks the linked people whose accounts are
// disabled, expired or gone, and lifts such a lock when the account is back. If the directory cannot be read, it
// changes nothing. It also ends the sessions that the OpenID provider no longer confirms.
func (s *Service) Check(ctx context.Context) {
	s.mu.Lock()
	s.checksStarted++
	number := s.checksStarted
	dir := s.directory
	client := s.oidc
	s.mu.Unlock()

	var entries []entry
	var ldapErr, oidcErr error
	var requests jobs.Group
	limited, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()

	if dir != nil {
		requests.Go(func() { entries, ldapErr = dir.list(limited, s.config.Now()) })
	}

	if client != nil {
		requests.Go(func() {
			if _, oidcErr = client.discover(limited); oidcErr == nil {
				s.checkGrants(limited)
			}
		})
	}

	if err := requests.Wait(); err != nil { // the results are incomplete, and must not lock anybody
		ldapErr = err
		oidcErr = err
	}

	s.changeMu.Lock()
	defer s.changeMu.Unlock()

	if number <= s.lastCheckApplied || ctx.Err() != nil {
		return
	}

	listed := dir != nil && ldapErr == nil
	if listed {
		ldapErr = s.applyLocks(ctx, entries)
	}

	s.deleteLinksOfRemovedPeople(ctx)
	s.mu.Lock()
	defer s.mu.Unlock()

	s.lastCheckApplied = number
	if listed {
		s.entries = entries
	}
	if dir != nil {
		s.recordCheck(&s.ldapCheck, protocol.IdentityLDAP, ldapErr)
	}
	if client != nil {
		s.recordCheck(&s.oidcCheck, protocol.IdentityOIDC, oidcErr)
	}
}

// recordCheck replaces a check's result, and logs a problem when it begins.
func (s *Service) recordCheck(check *protocol.IdentityCheck, kind string, err error) {
	next := protocol.IdentityCheck{At: s.config.Now().UTC().Truncate(time.Second)}
	if err != nil {
		detail := []rune(err.Error())
		next.Problem = protocol.IdentityUnreachable
		next.Detail = string(detail[:min(len(detail), maxDetailRunes)])
	}

	untrusted, isUntrusted := errors.AsType[*untrustedError](err)
	switch {
	case isUntrusted:
		next.Problem = protocol.IdentityUntrusted
		next.Certificate = untrusted.fingerprint
	case errors.Is(err, errServiceAccountRejected):
		next.Problem = protocol.IdentityRejected
	case errors.Is(err, errBadResponse):
		next.Problem = protocol.IdentityBadResponse
	case errors.Is(err, errManyMissing):
		next.Problem = protocol.IdentityManyMissing
	case errors.Is(err, errNotLocked):
		next.Problem = protocol.IdentityNotLocked
	}

	if err != nil && next.Problem != check.Problem {
		s.config.Log.Warn("the check of the identity provider failed; signed-in devices keep working", "provider", kind, "err", next.Detail)
	}

	*check = next
}

func (s *Service) copyLinks() map[roster.PersonID]link {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.links)
}

func (s *Service) deleteLinksOfRemovedPeople(ctx context.Context) {
	people := s.config.Roster.State().People
	for person := range s.copyLinks() {
		if _, ok := people[person]; ok {
			continue
		}
		if err := s.saveLink(ctx, person, link{}); err != nil {
			s.config.Log.Error("cannot delete a removed person's link to the identity provider", "err", err)
		}
	}
}

// applyLocks locks and unlocks the linked people. A wrong base DN or a lost read permission looks like the deletion of
// every account. So missing accounts are ignored if the search is empty, or if most of the active people are missing.
func (s *Service) applyLocks(ctx context.Context, entries []entry) (err error) {
	disabledByID := make(map[string]bool, len(entries))
	for _, e := range entries {
		disabledByID[e.ID] = e.Disabled
	}

	state := s.config.Roster.State()
	links := s.copyLinks()
	active := 0
	missing := 0
	maps.DeleteFunc(links, func(person roster.PersonID, l link) bool { return l.Account == "" || state.People[person].ID == "" })

	for person, l := range links {
		if _, found := disabledByID[l.Account]; !state.Locked[person] {
			active++
			if !found {
				missing++
			}
		}
	}

	areAllMissing := missing > 0 && len(entries) == 0
	areMostMissing := missing >= minMissingForAlarm && 2*missing > active
	ignoreMissing := areAllMissing || areMostMissing
	if ignoreMissing {
		err = fmt.Errorf("%w: %d of %d", errManyMissing, missing, active)
	}

	for person, l := range links {
		if disabled, found := disabledByID[l.Account]; found || !ignoreMissing {
			if cause := s.applyLock(ctx, person, l, disabled || !found); cause != nil {
				err = errors.Join(err, fmt.Errorf("%w to %s: %w", errNotLocked, state.People[person].Name, cause))
			}
		}
	}

	return err
}

// applyLock brings one person's lock in line with their account. link.Locked is set before locking and cleared after
// unlocking, so the next check completes a step that a crash interrupted.
func (s *Service) applyLock(ctx context.Context, person roster.PersonID, l link, disabled bool) error {
	setLock := func() error {
		return s.config.Roster.Do(ctx, roster.Actor{IsOwner: true}, roster.LockPerson{Person: person, On: disabled})
	}
	if !disabled {
		if !l.Locked {
			return nil
		}
		if err := errors.Join(unlessGuest(s.config.Accounts.EnsureAccount(ctx, person)), setLock()); err != nil {
			return err
		}
		l.Locked = false
		return s.saveLink(ctx, person, l)
	}

	if !s.config.Roster.State().Locked[person] {
		if !l.Locked {
			l.Locked = true
			if err := s.saveLink(ctx, person, l); err != nil {
				return err
			}
		}

		if err := setLock(); err != nil {
			return err
		}

		s.mu.Lock()
		onLocked := s.onLocked
		s.mu.Unlock()
		onLocked(person)
	}

	if s.config.Cluster != nil { // a lock applies to one room, but the PIN and the sessions are valid in all
		return unlessGuest(s.config.Accounts.RemoveSecret(ctx, person))
	}

	return nil
}
