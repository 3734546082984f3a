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

// AllowUpload lets the bytes of an erased file be uploaded again within a day. The file stays erased until then. The caller
// must be a room secretary who managed the file. An uploader's own erasure can be undone by them or by any room secretary.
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

// isErased reports whether a request's PDF or its original is erased. An upload restores only the one that it has.
func (s *Service) isErased(r request) bool {
	erased := s.room().ErasedFiles
	return erased[r.Hash] || (erased[r.Original] && !r.ErasedAt.IsZero())
}

func (r request) isUploadAllowed(now time.Time) bool {
	return !r.UploadAllowedAt.IsZero() && now.Sub(r.UploadAllowedAt).Abs() < reuploadWindow
}

// admitUpload ends the erasure of a hash that is being uploaded, if AllowUpload permits that.
func (s *Service) admitUpload(ctx context.Context, hash string) error {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()

	all, err := s.loadRequests(ctx)
	var latest request // one original can have been erased with several conversions
	for _, r := range all {
		if (r.Hash == hash || r.Original == hash) && r.ErasedAt.After(latest.ErasedAt) {
			latest = r
		}
	}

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
