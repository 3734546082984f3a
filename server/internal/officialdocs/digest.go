package officialdocs

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// wordingEdition begins every digest of a text. Raise it in a release that words or numbers the same facts differently. The digests of
// 0.1.0 are whole hashes.
const wordingEdition = "00000002"

// digestOf returns the digest of a document's current text. See [O4].
//
// The digest of an approved version cannot be computed again after a change of the edition or of the roster. It still stands if the
// same text is made of the events up to the approval as of all events.
// Edits and settings need no comparison, because the approval froze them.
func (s *Service) digestOf(ctx context.Context, draft requestedDraft, t officialText) (string, error) {
	encoded, err := json.Marshal([]any{draft.Passages(), t.Passages(), t.signers(), t.data.Issuing, t.history.Settings})
	sum := sha256.Sum256(encoded)
	whole := hex.EncodeToString(sum[:])
	digest := wordingEdition + whole[len(wordingEdition):]

	latest := t.history.Latest()
	switch {
	case err != nil:
		return "", err
	case latest.TextDigest == whole:
		return whole, nil
	case !latest.IsFrozen() || latest.TextDigest == digest:
		return digest, nil
	}

	events, err := s.Registry.Meetings().Events(ctx, draft.Meeting)
	if err != nil {
		return "", err
	}

	target := official.Target{Type: draft.Ref.Type, Key: draft.Ref.Key, Version: latest.Version}
	approval := slices.IndexFunc(events, func(e meeting.Event) bool {
		approved, ok := e.Body.(official.VersionApproved)
		return ok && approved.Target == target && e.Item == draft.Ref.Item
	})

	then := draft
	then.data.Meeting = s.recordOf(events[:approval+1])
	if then.Document, err = then.generate(); err == nil && slices.Equal(then.Passages(), draft.Passages()) {
		return latest.TextDigest, nil
	}

	return digest, nil
}
