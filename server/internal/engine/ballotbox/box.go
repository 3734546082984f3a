// Package ballotbox stores the ballots of secret votes, separately from all other server data.
//
// It signs one blinded token per voter without seeing the token, and accepts ballots that carry a signed token without
// identifying the sender. The two steps cannot be linked: a box records who requested a token and what was cast, but
// no order or time for either.
package ballotbox

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"runtime"
	"sync"
	"time"

	"github.com/cloudflare/circl/blindsign/blindrsa"

	"phonghop/shared/domain/poll"
	"phonghop/shared/secretballot"
)

// Errors returned by a Service or Store.
var (
	ErrNoVote             = errors.New("there is no such secret vote")
	ErrVoteEnded          = errors.New("the vote is closed")
	ErrTokenAlreadyIssued = errors.New("this person already received a ballot on another device")
	ErrInvalidBallot      = errors.New("the ballot is not valid for this vote")
	ErrTokenUsed          = errors.New("the token was used for another choice")
	ErrClosed             = errors.New("the ballot box is closing")
)

// Store persists ballot boxes. A write is durable when it returns nil. Implementations must be safe for concurrent
// use.
type Store interface {
	// Create saves a new ballot box. If the vote already has a box, Create returns the existing box instead.
	Create(ctx context.Context, b Box) (Box, error)
	// Find returns a vote's box, or an error that wraps ErrNoVote.
	Find(ctx context.Context, vote string) (Box, error)
	// Allocate saves the vote's definition (poll) and reserves space for the given number of voters. Later calls do
	// nothing.
	Allocate(ctx context.Context, vote string, poll []byte, marks, voters int) error
	// Claim saves the blinded token that a person wants signed, unless the person already submitted a token in this
	// vote. It always returns the person's first token. If the vote has ended, the error wraps ErrVoteEnded.
	Claim(ctx context.Context, vote, person string, blinded []byte) ([]byte, error)
	// Add stores several ballots in one write. Allocate must have been called for their votes. Add returns one result
	// per ballot: nil, ErrVoteEnded, ErrTokenUsed, ErrNoVote or ErrDuplicate.
	Add(ctx context.Context, ballots []Ballot) ([]error, error)
	// Count returns the number of ballots in a box.
	Count(ctx context.Context, vote string) (int, error)
	// Seal ends a vote and returns the ballots sorted by token. It permanently deletes the vote's private key and the
	// record of who requested a token. It is idempotent.
	Seal(ctx context.Context, vote string) ([]Ballot, error)
	// Ballots returns the ballots of an ended vote, sorted by token. It returns ErrNoVote if the vote is still open.
	Ballots(ctx context.Context, vote string) ([]Ballot, error)
	// Discard deletes a vote's box and its contents.
	Discard(ctx context.Context, vote string) error
}

// ErrDuplicate is the result of Store.Add for a ballot that is already in the box.
var ErrDuplicate = errors.New("already in the box")

// Box is the ballot box of one vote.
type Box struct {
	Vote       string
	PrivateKey []byte // PKCS #8; empty once sealed
	PublicKey  []byte // SubjectPublicKeyInfo
	PollJSON   []byte // JSON; empty until allocated
	Sealed     bool
}

// Ballot is one cast ballot.
type Ballot struct {
	Vote      string
	Token     secretballot.Token
	Signature []byte
	Marks     []int
}

// RSAKeyBits is the RSA key size for a vote.
//
// A key is used only during its vote. An attacker who broke the key could add ballots while the vote is open, but the
// participant count would reveal them. The attacker could not link a ballot to a voter, because blinding does not
// depend on the key size. 2048 bits are considered safe until 2030 even for long-lived keys. Signing is three times
// faster than with 3072 bits and seven times faster than with 4096 (BenchmarkKeySizes in shared/secretballot).
const RSAKeyBits = 2048

// pregeneratedKeyCount is the number of RSA keys that are generated in advance. Generating a key on demand would take
// 0.2 s or more.
const pregeneratedKeyCount = 2

// keyGenerationStartDelay postpones key generation at startup, when all devices reconnect at once and need the CPU.
const keyGenerationStartDelay = 20 * time.Second

// Service manages all ballot boxes. It is safe for concurrent use.
type Service struct {
	store            Store
	pregeneratedKeys chan *rsa.PrivateKey
	pendingBallots   chan pendingBallot
	quit             chan struct{}
	wg               sync.WaitGroup

	// signingSemaphore is a semaphore that limits how many tokens are signed at once, so that enough CPU remains for
	// the rest of the meeting.
	signingSemaphore chan struct{}

	mu               sync.Mutex
	verifierByVote   map[string]*ballotVerifier
	privateKeyByVote map[string]*rsa.PrivateKey // of open votes
}

// ballotVerifier holds what is needed to check the ballots of one vote.
type ballotVerifier struct {
	signatureVerifier *secretballot.Verifier
	poll              poll.Poll
}

// Open starts the service. The caller remains responsible for closing store.
func Open(store Store) *Service {
	s := &Service{
		store:            store,
		pregeneratedKeys: make(chan *rsa.PrivateKey, pregeneratedKeyCount),
		pendingBallots:   make(chan pendingBallot),
		quit:             make(chan struct{}),
		signingSemaphore: make(chan struct{}, max(1, runtime.GOMAXPROCS(0)-1)),
		verifierByVote:   map[string]*ballotVerifier{},
		privateKeyByVote: map[string]*rsa.PrivateKey{},
	}

	s.wg.Go(s.writeLoop)
	return s
}

// KeepSpareKeys generates keys in the background, so that a secret vote opens without delay. Call it at most once.
func (s *Service) KeepSpareKeys() { s.wg.Go(s.generateKeys) }

// Close finishes the ballot writes in progress, replies to their callers, and stops the service.
func (s *Service) Close() {
	close(s.quit)
	s.wg.Wait()
}

func (s *Service) generateKeys() {
	select {
	case <-s.quit:
		return
	case <-time.After(keyGenerationStartDelay):
	}

	for {
		select {
		case <-s.quit:
			return
		default:
		}

		k, err := newKey()
		if err != nil {
			return // Key generates its own and reports the error
		}

		select {
		case s.pregeneratedKeys <- k:
		case <-s.quit:
			return
		}
	}
}

func newKey() (*rsa.PrivateKey, error) {
	return rsa.GenerateKey(rand.Reader, RSAKeyBits)
}

// PublicKey returns the public key of a vote as a DER SubjectPublicKeyInfo. It creates the box on first use.
func (s *Service) PublicKey(ctx context.Context, vote string) ([]byte, error) {
	b, err := s.store.Find(ctx, vote)
	if err == nil {
		return b.PublicKey, nil
	}
	if !errors.Is(err, ErrNoVote) {
		return nil, err
	}

	var k *rsa.PrivateKey
	select {
	case k = <-s.pregeneratedKeys:
	default:
		if k, err = newKey(); err != nil {
			return nil, fmt.Errorf("generate vote key: %w", err)
		}
	}

	b = Box{Vote: vote}
	if b.PrivateKey, err = x509.MarshalPKCS8PrivateKey(k); err != nil {
		return nil, err
	}
	if b.PublicKey, err = x509.MarshalPKIXPublicKey(&k.PublicKey); err != nil {
		return nil, err
	}
	if b, err = s.store.Create(ctx, b); err != nil {
		return nil, fmt.Errorf("save vote key: %w", err)
	}

	return b.PublicKey, nil
}

// Claim records the blinded token that a person wants signed. Each person gets one signature per vote. A repeated call
// with the person's first token succeeds, but a call with a different token returns ErrTokenAlreadyIssued. voters is
// the number of people who may vote.
func (s *Service) Claim(ctx context.Context, vote string, p poll.Poll, voters int, person string, blinded []byte) error {
	b, err := s.store.Find(ctx, vote)
	if err != nil {
		return err
	}
	if b.Sealed {
		return ErrVoteEnded
	}

	if k, err := s.privateKey(b); err != nil {
		return err
	} else if err := checkBlindedTokenSize(k, blinded); err != nil {
		return err
	}

	if len(b.PollJSON) == 0 {
		data, err := json.Marshal(p)
		if err != nil {
			return err
		}
		if err := s.store.Allocate(ctx, vote, data, maxMarksPerBallot(p), voters); err != nil {
			return err
		}
	}

	stored, err := s.store.Claim(ctx, vote, person, blinded)
	if err != nil {
		return err
	}
	if string(stored) != string(blinded) {
		return ErrTokenAlreadyIssued
	}

	return nil
}

// Sign signs a blinded token that Claim has recorded. Call it only after the person's participation is durably
// recorded, so that there are never more ballots than participants.
func (s *Service) Sign(ctx context.Context, vote, person string, blinded []byte) ([]byte, error) {
	stored, err := s.store.Claim(ctx, vote, person, blinded)
	if err != nil {
		return nil, err
	}
	if string(stored) != string(blinded) {
		return nil, ErrTokenAlreadyIssued
	}

	b, err := s.store.Find(ctx, vote)
	if err != nil {
		return nil, err
	}

	k, err := s.privateKey(b)
	if err != nil {
		return nil, err
	}

	select {
	case s.signingSemaphore <- struct{}{}:
		defer func() { <-s.signingSemaphore }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	signature, err := blindrsa.NewSigner(k).BlindSign(blinded)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalidBallot, err)
	}

	return signature, nil
}

// privateKey returns the private key of a vote that has not ended.
func (s *Service) privateKey(b Box) (*rsa.PrivateKey, error) {
	if len(b.PrivateKey) == 0 {
		return nil, ErrVoteEnded
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if k, ok := s.privateKeyByVote[b.Vote]; ok {
		return k, nil
	}

	parsed, err := x509.ParsePKCS8PrivateKey(b.PrivateKey)
	if err != nil {
		return nil, fmt.Errorf("parse key of %s: %w", b.Vote, err)
	}

	k, ok := parsed.(*rsa.PrivateKey)
	if !ok {
		return nil, fmt.Errorf("key of %s is not an RSA key", b.Vote)
	}
	if len(s.privateKeyByVote) >= maxCachedVotes {
		clear(s.privateKeyByVote)
	}

	s.privateKeyByVote[b.Vote] = k
	return k, nil
}

// checkBlindedTokenSize validates a blinded token before it is stored.
func checkBlindedTokenSize(k *rsa.PrivateKey, blinded []byte) error {
	if len(blinded) != k.Size() {
		return fmt.Errorf("%w: %d bytes to sign, not %d", ErrInvalidBallot, len(blinded), k.Size())
	}
	if new(big.Int).SetBytes(blinded).Cmp(k.N) >= 0 {
		return fmt.Errorf("%w: blinded token is not less than the key modulus", ErrInvalidBallot)
	}
	return nil
}

// maxMarksPerBallot returns the largest number of marks (chosen answers) that a ballot of the poll can have.
func maxMarksPerBallot(p poll.Poll) int {
	//exhaustive:enforce
	switch p.Method {
	case poll.ChooseMany:
		return p.MaxChoices
	case poll.Grade:
		return len(p.Options)
	case poll.Approve, poll.ChooseOne:
	}
	return 1
}

// Count returns the number of ballots in a box.
func (s *Service) Count(ctx context.Context, vote string) (int, error) {
	return s.store.Count(ctx, vote)
}

// Seal ends a vote, deletes its signing key and returns the ballots sorted by token.
func (s *Service) Seal(ctx context.Context, vote string) ([]poll.ListedBallot, error) {
	ballots, err := s.store.Seal(ctx, vote)
	if err != nil {
		return nil, err
	}

	s.evictCachedVote(vote)
	list := make([]poll.ListedBallot, len(ballots))
	for i, b := range ballots {
		list[i] = poll.ListedBallot{Token: b.Token, Marks: b.Marks}
	}

	poll.SortBallotsByToken(list)
	return list, nil
}

// Ballots returns the ballots of an ended vote, with their signatures.
func (s *Service) Ballots(ctx context.Context, vote string) ([]Ballot, error) {
	return s.store.Ballots(ctx, vote)
}

// Discard deletes a cancelled vote. It is idempotent.
func (s *Service) Discard(ctx context.Context, vote string) error {
	s.evictCachedVote(vote)
	return s.store.Discard(ctx, vote)
}

func (s *Service) evictCachedVote(vote string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.verifierByVote, vote)
	delete(s.privateKeyByVote, vote)
}
