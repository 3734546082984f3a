package erasure

import (
	"cmp"
	"context"
	"slices"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// EraseAgain repeats an erasure that a restore has undone. The caller must be an administrator. Nobody else has to approve, because
// the erasure was approved when it was first made. It succeeds for a file that is erased already, and refuses a protected file
// with protocol.CodeOfficialRecord. The file's data is deleted after it returns. See SPEC [E18].
func (s *Service) EraseAgain(ctx context.Context, by roster.Person, hash string, lost protocol.LostErasure) error {
	if !by.IsAdmin() {
		return refuse(protocol.CodeNotAllowed, "")
	}

	s.requestMu.Lock()
	defer s.requestMu.Unlock()

	if s.room().ErasedFiles[hash] {
		if _, hasRequest, err := s.load(ctx, hash); err != nil || !hasRequest { // it was erased with another file
			return err
		}
		return s.answerRepeat(ctx, by, hash)
	}

	r, err := s.requestForLostErasure(ctx, by, hash, lost)
	if err != nil {
		return err
	}
	if err := s.commitLostErasure(context.WithoutCancel(ctx), by, r); err != nil {
		return err
	}

	select {
	case s.wake <- struct{}{}:
	default:
	}
	return nil
}

// requestForLostErasure is like newRequest, but does not ask what the requester may do: the restored room may not know them yet, or
// may have the file only as an unused upload.
func (s *Service) requestForLostErasure(ctx context.Context, by roster.Person, hash string, lost protocol.LostErasure) (request, error) {
	usesByHash, err := s.usesByHash(ctx)
	if err != nil {
		return request{}, err
	}

	uses := usesByHash[hash]
	if isProtected, err := s.config.Registry.FileUsage().IsProtected(ctx, uses); err != nil || isProtected {
		return request{}, cmp.Or(err, refuse(protocol.CodeOfficialRecord, "hash"))
	}

	r := request{Erasure: protocol.Erasure{
		Hash:        hash,
		Reason:      lost.Reason,
		Places:      max(countPlaces(uses, ""), 1),
		RequestedBy: lost.RequestedBy,
		RequestedAt: lost.At,
		ApprovedBy:  string(by.ID),
	}}
	if len(uses) > 0 {
		r.FirstUsedAt = uses[0].At
	}

	for _, p := range s.room().People {
		if !p.IsSecretary() {
			continue
		}
		for _, use := range slices.Backward(uses) {
			if _, manages, err := s.config.Registry.FileUsage().ManagesFileUse(ctx, p, use); err != nil {
				return r, err
			} else if manages {
				r.Viewers = append(r.Viewers, p.ID)
				r.Name = cmp.Or(r.Name, use.Name)
				break
			}
		}
	}

	r.Original, err = s.erasableOriginal(ctx, hash, usesByHash)
	return r, err
}

// commitLostErasure is commit with the second check of requestForLostErasure. If it is interrupted, checkAgain completes the erasure
// or takes it back.
func (s *Service) commitLostErasure(ctx context.Context, by roster.Person, r request) error {
	s.workMu.Lock()
	defer s.workMu.Unlock()

	r.ErasedAt = s.config.Now().UTC()
	r.NeedsSecondCheck = true
	if err := s.save(ctx, r); err != nil {
		return err
	}

	event := roster.EraseFile{Hash: r.Hash, Original: r.Original, RequestedBy: roster.PersonID(r.RequestedBy)}
	if err := s.config.Registry.Roster().Do(ctx, roster.Actor{Person: by.ID, IsOwner: true}, event); err != nil {
		return err
	}
	if err := s.config.Registry.FileUsage().WaitForCommits(ctx); err != nil {
		return err
	}

	current, err := s.requestForLostErasure(ctx, by, r.Hash, protocol.LostErasure{})
	if err == nil && r.Original != "" && current.Original == "" {
		err = refuse(protocol.CodeUsedElsewhere, "places")
	}
	if err != nil {
		return cmp.Or(s.takeBack(ctx, by, r), err)
	}
	if err := s.record(ctx, actionErased, by, r); err != nil {
		return err
	}

	r.NeedsSecondCheck = false
	return s.save(ctx, r)
}
