package erasure

import (
	"context"
	"errors"
	"slices"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	finishInterval  = time.Minute
	retryInterval   = 15 * time.Minute // after a failure, because a failed scrub can be expensive
	collectInterval = 24 * time.Hour
	// firstCollectDelay keeps the collection away from the start, when many devices connect.
	firstCollectDelay = time.Hour
	// maxRequestWait is how long a request waits for its erasure to finish, which is enough in a small room.
	maxRequestWait = 3 * time.Second
	// maxScrubDelay is how long a sitting may postpone the scrub. It applies to a sitting that was left open.
	maxScrubDelay = 12 * time.Hour
	// ownScrubInterval keeps people who erase their own files from blocking the database again and again.
	ownScrubInterval = time.Hour

	// UnusedUploadLifetime is how long an upload that nothing refers to is kept after its last use. A device that went
	// offline after an upload has this long to send the command that adds the file.
	UnusedUploadLifetime = 14 * 24 * time.Hour
)

// These are prefixes of keys in the key-value store. The entries have a time and no data.
const (
	unusedKeyPrefix       kvstore.Prefix[struct{}] = "unused-upload/" // since when nothing has used the upload with this hash
	personalDataKeyPrefix kvstore.Prefix[struct{}] = "personal-data/" // when the data of this former person was deleted
)

// Jobs returns the job that calls Finish after each erasure and periodically, and the job that calls Collect once a day. A sitting
// does not cancel Collect, which would lose its record of the recently used files.
func (s *Service) Jobs() []jobs.Job {
	return []jobs.Job{
		{Name: "erasure", Every: finishInterval, Retry: retryInterval, Wake: []<-chan struct{}{s.wake}, Run: s.finishAndNotify},
		{
			Name:             "expired-data",
			Delay:            firstCollectDelay,
			Every:            collectInterval,
			Needs:            jobs.DeletionByAge,
			WaitsForSittings: jobs.Forever,
			Run:              s.Collect,
		},
	}
}

// finishAndNotify calls Finish, and then releases the requests that began to wait before it.
func (s *Service) finishAndNotify(ctx context.Context) error {
	next := make(chan struct{})
	defer close(*s.nextFinish.Swap(&next))
	return s.Finish(ctx)
}

// waitBrieflyForFinish wakes the job, and waits at most maxRequestWait for its next run to end.
func (s *Service) waitBrieflyForFinish(ctx context.Context) {
	done := *s.nextFinish.Load()
	select {
	case s.wake <- struct{}{}:
	default:
	}

	select {
	case <-done:
	case <-ctx.Done():
	case <-time.After(maxRequestWait):
	}
}

// Finish deletes the data of erased files. After a start it does so for all of them, because this machine's caches may
// be older than an erasure. It then scrubs the database, unless a sitting is in progress: that blocks all writes.
func (s *Service) Finish(ctx context.Context) error {
	s.workMu.Lock()
	defer s.workMu.Unlock()

	purgeErr := s.purge(ctx)
	all, err := s.loadRequests(ctx)
	purged := slices.DeleteFunc(all, func(r request) bool {
		return r.State != protocol.ErasureErasing || !r.isAllIn(s.purgedHashes)
	})

	return errors.Join(purgeErr, err, s.scrub(ctx, purged))
}

// purge deletes the data of the erased files that it has not deleted since the start. The caller holds workMu.
func (s *Service) purge(ctx context.Context) error {
	all, err := s.loadRequests(ctx)
	if err != nil {
		return err
	}

	var errs []error
	mustWait := map[string]bool{}
	for _, r := range all {
		if !r.NeedsSecondCheck || r.State != protocol.ErasureErasing {
			continue
		}
		err := s.checkAgain(ctx, r) // a crash or a failure of the storage has interrupted it
		if _, isTakenBack := errors.AsType[*roster.Refusal](err); err != nil && !isTakenBack {
			for _, hash := range r.hashes() {
				mustWait[hash] = true
			}
			errs = append(errs, err)
		}
	}

	for hash := range s.room().ErasedFiles {
		if !s.purgedHashes[hash] && !mustWait[hash] {
			err := s.config.Documents.Purge(ctx, hash)
			s.purgedHashes[hash] = err == nil
			errs = append(errs, err)
		}
	}

	return errors.Join(errs...)
}

// scrub removes purged files' remaining data from the database, and marks their erasures as finished.
func (s *Service) scrub(ctx context.Context, purged []request) error {
	inSitting := s.config.Registry.Catalog().HasActiveSitting()
	now := s.config.Now()
	isDue := func(r request) bool {
		waitsForSitting := inSitting && now.Sub(r.ErasedAt) <= maxScrubDelay
		isThrottled := r.IsOwnFile && now.Sub(s.lastScrubAt).Abs() < ownScrubInterval
		return !waitsForSitting && !isThrottled
	}
	if !slices.ContainsFunc(purged, isDue) {
		return nil
	}

	s.lastScrubAt = now
	if err := s.config.Documents.Scrub(ctx); err != nil {
		return err
	}

	for _, r := range purged {
		r.FinishedAt = s.config.Now().UTC()
		if err := s.save(ctx, r); err != nil {
			return err
		}
	}

	return nil
}

// Collect deletes the uploads that nothing has referred to or used for UnusedUploadLifetime, and the personal data of
// people who were removed longer ago than the security profile's retention period.
// It does nothing unless the clock allows deletions.
func (s *Service) Collect(ctx context.Context) error {
	if !s.config.Registry.Clock().AllowsDeletion() {
		return nil
	}

	s.workMu.Lock()
	defer s.workMu.Unlock()

	// In this order, a command that is not in the log yet has either marked its file as used, or will do so.
	recentlyUsed := s.config.Documents.TakeRecentlyUsed()
	usesByHash, err := s.usesByHash(ctx)
	if err != nil {
		return err
	}

	return errors.Join(s.collectUploads(ctx, usesByHash, recentlyUsed), s.expirePersonalData(ctx, usesByHash, recentlyUsed))
}

func (s *Service) collectUploads(ctx context.Context, usesByHash map[string][]engine.FileUse, recentlyUsed map[string]bool) error {
	hashes, err := s.config.Documents.ListHashes(ctx)
	if err != nil {
		return err
	}

	unused, err := unusedKeyPrefix.List(ctx, s.config.KV)
	if err != nil {
		return err
	}

	var errs []error
	for _, hash := range hashes {
		mark, marked := unused[hash]
		if len(usesByHash[hash]) > 0 {
			continue
		}
		delete(unused, hash)
		if !marked || recentlyUsed[hash] {
			errs = append(errs, unusedKeyPrefix.Key(hash).Put(ctx, s.config.KV, struct{}{}, kvstore.Metadata{At: s.config.Now()}))
		} else if s.config.Now().Sub(mark.At) >= UnusedUploadLifetime {
			errs = append(errs, s.deleteUpload(ctx, hash))
		}
	}

	for hash := range unused { // now referred to, or deleted
		errs = append(errs, unusedKeyPrefix.Key(hash).Delete(ctx, s.config.KV))
	}

	return errors.Join(errs...)
}

func (s *Service) deleteUpload(ctx context.Context, hash string) error {
	if mentioned, err := s.config.Registry.FileUsage().IsMentioned(ctx, hash); err != nil || mentioned {
		return err
	}
	if deleted, err := s.config.Documents.DeleteIfUnused(ctx, hash); err != nil || !deleted {
		return err
	}
	return s.config.AuditLog.Record(ctx, audit.Entry{Action: actionCollected, Category: protocol.AuditDocuments, Object: hash})
}

func (s *Service) expirePersonalData(ctx context.Context, usesByHash map[string][]engine.FileUse, recentlyUsed map[string]bool) error {
	retention := s.room().Profile.Policy().PersonalDataRetention
	if retention == 0 {
		return nil
	}

	removedAt, err := s.config.Registry.Roster().RemovalTimes(ctx)
	if err != nil {
		return err
	}

	deletions, err := personalDataKeyPrefix.List(ctx, s.config.KV)
	if err != nil {
		return err
	}

	var cleared []roster.PersonID
	for person, at := range removedAt {
		if s.config.Now().Sub(at) < retention || deletions[string(person)].At.After(at) {
			continue
		}
		if complete, err := s.deletePersonalData(ctx, person, usesByHash, recentlyUsed); err != nil {
			return err
		} else if complete {
			cleared = append(cleared, person)
		}
	}

	if len(cleared) == 0 {
		return nil
	}
	if err := s.config.Documents.Scrub(ctx); err != nil {
		return err
	}

	for _, person := range cleared {
		err := errors.Join(
			s.config.AuditLog.Record(ctx, audit.Entry{
				Action:   actionPersonalData,
				Category: protocol.AuditRights,
				Object:   string(person),
			}),
			personalDataKeyPrefix.Key(string(person)).Put(ctx, s.config.KV, struct{}{}, kvstore.Metadata{At: s.config.Now()}),
		)
		if err != nil {
			return err
		}
	}

	return nil
}

// deletePersonalData deletes a former person's private notes, their addresses in the mail log, and the files that only
// their private shelf has. complete is false if somebody else has just used such a file, and may be adding it somewhere.
func (s *Service) deletePersonalData(
	ctx context.Context,
	person roster.PersonID,
	usesByHash map[string][]engine.FileUse,
	recentlyUsed map[string]bool,
) (complete bool, err error) {
	complete = true
	for hash, uses := range usesByHash {
		if slices.ContainsFunc(uses, func(u engine.FileUse) bool { return u.Stream.Meeting != meeting.PrivateShelfID(person) }) {
			continue
		}
		deleted := false
		if !recentlyUsed[hash] {
			if deleted, err = s.config.Documents.DeleteIfUnused(ctx, hash); err != nil {
				return false, err
			}
		}
		complete = complete && deleted
	}

	return complete, errors.Join(s.config.Notes.DeletePerson(ctx, string(person)), s.config.Mail.ForgetAddresses(ctx, person))
}
