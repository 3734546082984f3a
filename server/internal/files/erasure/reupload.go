package erasure

import (
	"context"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// reuploadWindow is how long a permission to upload an erased file lasts. It is short, so that a later mistake does not bring
// the file back.
const reuploadWindow = 24 * time.Hour

// AllowUpload lets the bytes of an erased file, and of those that were erased with it, be uploaded or made again within a day. Each stays
// erased until then. The caller must be a room secretary who managed the file.
// An uploader's own erasure can be undone by them or by any room secretary.
func (s *Service) AllowUpload(ctx context.Context, by roster.Person, hash string) error {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()

	s.workMu.Lock()
	defer s.workMu.Unlock()

	r, err := s.requestOf(ctx, by, hash)
	switch {
	case err != nil:
		return err
	case !r.mayAllowUpload(by):
		return refuse(protocol.CodeNotAllowed, "")
	case !s.isErased(r) || r.NeedsSecondCheck:
		return refuse(string(meeting.BadState), "erasure")
	}

	if err := s.purge(ctx); err != nil { // or the old data would be served again
		return err
	}
	if err := s.record(ctx, actionUploadAllowed, by, r); err != nil {
		return err
	}

	r.UploadAllowedAt = s.config.Now().UTC()
	return s.save(ctx, r)
}

func (r request) mayAllowUpload(p roster.Person) bool {
	if r.IsOwnFile {
		return r.RequestedBy == string(p.ID) || p.IsSecretary()
	}
	return p.IsSecretary() && slices.Contains(r.Viewers, p.ID)
}

// isErased reports whether any of a request's files is erased. An upload restores only the one that it has.
func (s *Service) isErased(r request) bool {
	erased := s.room().ErasedFiles
	return erased[r.Hash] || (r.isAnyIn(erased) && !r.ErasedAt.IsZero())
}

func (r request) isUploadAllowed(now time.Time) bool {
	return !r.UploadAllowedAt.IsZero() && now.Sub(r.UploadAllowedAt).Abs() < reuploadWindow
}

// latestErasureOf returns the newest request that has erased a hash. A second erasure of a restored file replaces the request that
// named its relatives, so it stands for those too.
func (s *Service) latestErasureOf(ctx context.Context, hash string) (latest request, ok bool, err error) {
	all, err := s.loadRequests(ctx)
	all = slices.DeleteFunc(all, func(r request) bool { return r.State == protocol.ErasureWaiting || r.ErasedAt.IsZero() })
	slices.SortFunc(all, func(a, b request) int { return b.ErasedAt.Compare(a.ErasedAt) }) // an original can have several conversions

	for _, wanted := range s.config.Gate.FilesOfSameUpload(hash) {
		if at := slices.IndexFunc(all, func(r request) bool { return slices.Contains(r.hashes(), wanted) }); at >= 0 {
			return all[at], true, nil
		}
	}

	return latest, false, err
}

// admitUpload ends the erasure of a hash that is being uploaded, if AllowUpload permits that.
func (s *Service) admitUpload(ctx context.Context, hash string) error {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()

	latest, _, err := s.latestErasureOf(ctx, hash)
	if !latest.isUploadAllowed(s.config.Now()) {
		return err
	}

	s.workMu.Lock()
	defer s.workMu.Unlock()

	if err := s.config.Registry.Roster().Do(ctx, roster.Actor{IsOwner: true}, roster.RestoreFile{Hash: hash}); err != nil {
		return err
	}

	delete(s.purgedHashes, hash)
	return nil
}
