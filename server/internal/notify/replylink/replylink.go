// Package replylink makes and checks the links with which an invitee replies without signing in (SPEC [Z27]).
//
// A link is not stored. Its token is a tag of the meeting's ID, followed by an HMAC of the meeting, the person and
// meeting.State.ReplyLinkVersion. So it names nobody, and it ends when the meeting moves.
package replylink

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"sync"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
)

// PathPrefix is the start of a link's path. The token follows.
const PathPrefix = "/reply/"

// The lengths of a token's parts, in bytes. Both are multiples of 3, so each part has its own base64 letters.
const (
	tagBytes = 3
	macBytes = 15
)

const signingKey kvstore.Key[[]byte] = kvstore.SecretKeyPrefix + "reply-links"

// ErrExpired means that a link has expired or was never valid.
var ErrExpired = errors.New("the link to reply has expired")

// Service is safe for concurrent use. A room has one.
type Service struct {
	Registry *engine.Registry
	KV       kvstore.Store

	mu  sync.Mutex
	key []byte
}

// Link is what a valid token stands for.
type Link struct {
	Meeting string
	State   meeting.State // with all streams, so it must not be shown as a whole
	Person  meeting.PersonID
}

// loadKey creates the key on first use, or if the stored one cannot be decrypted.
func (s *Service) loadKey(ctx context.Context) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.key != nil {
		return s.key, nil
	}

	key, _, err := signingKey.Get(ctx, s.KV)
	if err != nil && !errors.Is(err, kvstore.ErrDecode) {
		return nil, fmt.Errorf("read the key of the links to reply: %w", err)
	}
	if len(key) == 0 {
		key = []byte(rand.Text())
		if err := signingKey.Put(ctx, s.KV, key, kvstore.Metadata{At: s.Registry.Now()}); err != nil {
			return nil, fmt.Errorf("save the key of the links to reply: %w", err)
		}
	}

	s.key = key
	return key, nil
}

func tagOf(meetingID string) string {
	sum := sha256.Sum256([]byte(meetingID))
	return base64.RawURLEncoding.EncodeToString(sum[:tagBytes])
}

func (l Link) token(key []byte) string {
	mac := hmac.New(sha256.New, key)
	_, _ = fmt.Fprintln(mac, l.Meeting, l.Person, l.State.ReplyLinkVersion()) // a hash never fails
	return tagOf(l.Meeting) + base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:macBytes])
}

func (s *Service) isValid(l Link) bool {
	return l.State.MayReplyByLink(l.Person, s.Registry.Roster().State(), s.Registry.Now())
}

// Path returns the path of a link on the room's server, or "" if the person cannot reply by link now.
func (s *Service) Path(ctx context.Context, l Link) (string, error) {
	if !s.isValid(l) {
		return "", nil
	}

	key, err := s.loadKey(ctx)
	return PathPrefix + l.token(key), err
}

// Resolve returns the link of a token, or ErrExpired. It changes no meeting.
func (s *Service) Resolve(ctx context.Context, token string) (Link, error) {
	for _, id := range s.Registry.Catalog().AwaitingSitting() {
		if !strings.HasPrefix(token, tagOf(id)) {
			continue
		}

		key, err := s.loadKey(ctx)
		if err != nil {
			return Link{}, err
		}
		state, err := s.Registry.Meetings().UnfilteredState(ctx, id)
		if err != nil {
			return Link{}, err
		}

		for person := range state.People {
			if l := (Link{Meeting: id, State: state, Person: person}); hmac.Equal([]byte(l.token(key)), []byte(token)) && s.isValid(l) {
				return l, nil
			}
		}
	}

	return Link{}, ErrExpired
}

// Reply records meeting.Coming or meeting.Absent. It fails with ErrExpired or a *meeting.Refusal.
func (s *Service) Reply(ctx context.Context, token string, reply meeting.RSVPReply) error {
	l, err := s.Resolve(ctx, token)
	if err != nil {
		return err
	}

	err = s.Registry.ExecuteTrusted(ctx, l.Meeting, l.Person, meeting.ReplyByLink{Reply: reply, LinkVersion: l.State.ReplyLinkVersion()})
	if refusal, ok := errors.AsType[*meeting.Refusal](err); ok && refusal.Code == meeting.NotFound {
		return ErrExpired
	}
	return err
}
