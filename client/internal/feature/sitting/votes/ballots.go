package votes

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"math/big"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

// ballotStage is the progress of a ballot cast on this device.
type ballotStage string

// Ballot stages. A non-secret ballot is sent as an ordinary command and starts at ballotStageSubmitted.
const (
	ballotStageChosen    ballotStage = "chosen"    // the choice and seed are saved
	ballotStageSigned    ballotStage = "signed"    // the blind signature was received
	ballotStageSubmitted ballotStage = "submitted" // a non-secret ballot was queued
	ballotStageCounted   ballotStage = "counted"   // the server has stored it durably
	ballotStageRefused   ballotStage = "refused"   // rejected by the server
	ballotStageDone      ballotStage = "done"      // verified in the published list; the choice is erased
)

// ballotRecord is the state of one ballot that the device saves. For a secret ballot, this record is the only data that
// links the voter to the choice. The choice is therefore erased as soon as the ballot appears in the server's published
// ballot list.
type ballotRecord struct {
	agenda.VoteRef
	IsSecret  bool        `json:"is_secret,omitempty"`
	PublicKey string      `json:"public_key,omitempty"`
	Seed      []byte      `json:"seed,omitempty"`
	Signature []byte      `json:"signature,omitempty"`
	Ballot    poll.Ballot `json:"ballot"`
	// Previous is the voter's earlier ballot, which the server has already counted and which the new ballot replaces.
	// Only non-secret ballots can be replaced.
	Previous           *poll.Ballot    `json:"previous,omitempty"`
	Stage              ballotStage     `json:"stage"`
	ErrorCode          string          `json:"error_code,omitempty"`
	At                 time.Time       `json:"at,omitzero"`
	PublishedListCheck BallotListCheck `json:"published_list_check,omitempty"`
}

const ballotRecordPrefix = "ballot/"

// Timing of the ballot sender.
const (
	minSendRetryDelay    = time.Second
	maxSendRetryDelay    = 15 * time.Second
	maxSecretBallotDelay = 3 * time.Second // upper bound of the random delay before a secret ballot is cast
)

// loadBallots loads the saved ballot records and deletes unreadable ones.
func loadBallots(area *cache.Area) map[agenda.VoteRef]ballotRecord {
	out := map[agenda.VoteRef]ballotRecord{}
	for _, name := range area.RecordNames(ballotRecordPrefix) {
		r, ok := loadBallot(area, name)
		if !ok {
			_ = area.DeleteRecord(name)
			continue
		}
		out[r.VoteRef] = r
	}

	return out
}

// loadBallot loads one ballot record. It returns false if the record is unreadable.
func loadBallot(area *cache.Area, name string) (r ballotRecord, ok bool) {
	data, ok := area.LoadRecord(name)
	ok = ok && json.Unmarshal(data, &r) == nil && ballotRecordPrefix+r.Name() == name
	return r, ok
}

// ballotRecords returns a copy of the device's ballot records.
func (svc *Service) ballotRecords() map[agenda.VoteRef]ballotRecord {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	login := svc.currentState()
	if login == nil {
		return nil
	}
	return maps.Clone(login.ballots)
}

// saveBallot saves a ballot record and notifies subscribers. If the disk is full, the record is kept only in memory,
// and the status banner shows a warning.
func (svc *Service) saveBallot(login *userVotingState, r ballotRecord) {
	if data, err := json.Marshal(r); err == nil {
		_ = login.UserCache.SaveRecord(ballotRecordPrefix+r.Name(), data)
	}
	svc.storeBallotAndNotify(login, r)
}

// CastBallot casts the user's ballot. A non-secret ballot is queued like any command. A secret ballot is first saved,
// then blind-signed by the server, and finally cast over an anonymous connection.
func (svc *Service) CastBallot(ref agenda.VoteRef, b poll.Ballot) error {
	v := svc.device.SessionView()
	mc := newMeetingContext(v, ref.Meeting, svc.device.Now())

	vote, ok := mc.findVote(ref)
	if !ok {
		return device.NewError(protocol.CodeNotFound)
	}

	b, what := vote.Plan.Poll.NormalizeBallot(b)
	if what != "" {
		return device.NewError(protocol.CodeInvalid)
	}

	svc.mu.Lock()
	login := svc.currentState()

	var old ballotRecord
	if login != nil {
		old = login.ballots[ref]
	}
	svc.mu.Unlock()

	if login == nil {
		return device.ErrSignedOut
	}

	if vote.Plan.Poll.Mode != poll.Secret {
		if err := svc.device.Submit(ref.Meeting, meeting.CastVote{Item: ref.Item, Vote: ref.Vote, Ballot: b}); err != nil {
			return err
		}
		r := ballotRecord{VoteRef: ref, Ballot: b, Previous: old.Previous, Stage: ballotStageSubmitted}
		if old.Stage == ballotStageCounted {
			r.Previous = &old.Ballot
		}
		svc.saveBallot(login, r)
		return nil
	}

	view := mc.ballotView(ref.Item, vote, old)
	if old.Stage != "" || view.BallotState == BallotOnOtherDevice {
		return device.NewError("conflict")
	}
	if !view.MayVote {
		return device.NewError(meeting.BadState)
	}

	seed := make([]byte, secretballot.SeedSize)
	_, _ = rand.Read(seed) // documented never to fail

	r := ballotRecord{
		VoteRef:   ref,
		IsSecret:  true,
		PublicKey: vote.Key,
		Seed:      seed,
		Ballot:    poll.Ballot{Marks: b.Marks},
		Stage:     ballotStageChosen,
	}
	if !svc.createSecretBallot(login, r) {
		return device.NewError("conflict")
	}

	login.wakeBallotSender()
	return nil
}

// createSecretBallot saves a new secret ballot before anything is sent. It returns false if another browser tab already
// saved a ballot for this vote, because that ballot's random seed must not be overwritten.
func (svc *Service) createSecretBallot(login *userVotingState, r ballotRecord) bool {
	data, err := json.Marshal(r)
	if err == nil {
		err = login.UserCache.CreateRecord(ballotRecordPrefix+r.Name(), data)
	}

	if errors.Is(err, fs.ErrExist) {
		login.UserCache.ReloadRecords()
		if other, ok := loadBallot(login.UserCache, ballotRecordPrefix+r.Name()); ok {
			svc.storeBallotAndNotify(login, other)
			login.wakeBallotSender()
			return false
		}
		svc.saveBallot(login, r) // the existing record is unreadable
		return true
	}

	svc.storeBallotAndNotify(login, r) // even if saving failed; the status banner reports that
	return true
}

// storeBallotAndNotify stores a record in memory and notifies subscribers.
func (svc *Service) storeBallotAndNotify(login *userVotingState, r ballotRecord) {
	svc.mu.Lock()
	login.ballots[r.VoteRef] = r
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

func (login *userVotingState) wakeBallotSender() {
	select {
	case login.senderWakeup <- struct{}{}:
	default:
	}
}

// ballotSendLoop casts secret ballots and checks that they appear in the server's published ballot lists. It runs until
// the user's login ends, and retries network failures with backoff.
func (svc *Service) ballotSendLoop(login *userVotingState) {
	wait := minSendRetryDelay
	for {
		again := false
		for _, r := range svc.ballotRecords() {
			if login.Context.Err() != nil {
				return
			}
			again = svc.runNextBallotSteps(login, r) || again
		}

		var timer <-chan time.Time
		if again {
			timer = time.After(wait)
			wait = min(wait*2, maxSendRetryDelay)
		} else {
			wait = minSendRetryDelay
		}

		select {
		case <-login.Context.Done():
			return
		case <-login.senderWakeup:
			wait = minSendRetryDelay
		case <-timer:
		}
	}
}

// runNextBallotSteps performs the next steps for one ballot and reports whether to retry later.
func (svc *Service) runNextBallotSteps(login *userVotingState, r ballotRecord) (retry bool) {
	if !r.IsSecret {
		return svc.confirmNonSecretBallot(login, r)
	}

	var err error
	if r.Stage == ballotStageChosen {
		if r.Signature, err = svc.fetchCredential(login, r); err == nil {
			r.Stage = ballotStageSigned
			svc.saveBallot(login, r)
		}
	}

	if r.Stage == ballotStageSigned {
		if err = svc.castSecretBallot(login, r); err == nil {
			r.Stage = ballotStageCounted
			r.At = svc.device.SessionView().Now(svc.device.Now())
			r.Signature = nil
			svc.saveBallot(login, r)
		}
	}

	if r.Stage == ballotStageCounted {
		return svc.verifyBallot(login, r)
	}

	switch {
	case err == nil || login.Context.Err() != nil:
		return false
	case isRetryable(err):
		return true
	}

	r.Stage = ballotStageRefused
	r.ErrorCode = device.ErrorCode(err)
	svc.saveBallot(login, r)
	svc.noticeIfLate(r.Meeting, r.ErrorCode)

	return false
}

// isRetryable reports whether an error is temporary rather than a rejection of the ballot. meeting.NotPresent is
// temporary, because the ballot can overtake the check-in.
func isRetryable(err error) bool {
	switch session.CodeOf(err) {
	case string(meeting.BadState), string(meeting.IDAlreadyUsed), protocol.CodeNotAllowed, protocol.CodeNotFound, protocol.CodeInvalid:
		return false
	}
	return !errors.Is(err, secretballot.ErrForgedSignature)
}

// blindingRequest derives the request for a blind signature from the ballot's saved seed, so that the ballot token is
// the same after a restart.
func (r ballotRecord) blindingRequest() (*secretballot.BlindSignatureRequest, error) {
	key, err := base64.StdEncoding.DecodeString(r.PublicKey)
	if err == nil {
		var req *secretballot.BlindSignatureRequest
		if req, err = secretballot.NewBlindSignatureRequest(r.Name(), key, r.Seed); err == nil {
			return req, nil
		}
	}
	return nil, &session.Error{Code: protocol.CodeInvalid, Detail: "the vote's key", Err: err}
}

// fetchCredential obtains the server's blind signature for the ballot's token.
func (svc *Service) fetchCredential(login *userVotingState, r ballotRecord) ([]byte, error) {
	req, err := r.blindingRequest()
	if err != nil {
		return nil, err
	}

	answer, err := device.Fetch(
		login.Login,
		protocol.IssueBallotCredential.With(protocol.CredentialRequest{Blinded: req.BlindedToken()}, r.Args()...),
	)
	if err != nil {
		return nil, err
	}

	return req.UnblindSignature(answer.Signature)
}

// castSecretBallot casts a ballot after a random delay. Without the delay, ballots would arrive in the order in which
// the voters requested their credentials, and the server could match ballots to voters.
func (svc *Service) castSecretBallot(login *userVotingState, r ballotRecord) error {
	req, err := r.blindingRequest()
	if err != nil {
		return err
	}

	select {
	case <-time.After(svc.limitDelayToRemainingTime(r.VoteRef, svc.secretBallotDelay())):
	case <-login.Context.Done():
		return login.Context.Err()
	}

	token := req.Token()
	_, err = login.Session.Server().CastSecretBallot(login.Context, protocol.SecretBallot{
		Vote:      r.Name(),
		Token:     hex.EncodeToString(token[:]),
		Signature: r.Signature,
		Marks:     r.Ballot.Marks,
	})

	return err
}

// limitDelayToRemainingTime limits a delay to half of the vote's remaining time.
func (svc *Service) limitDelayToRemainingTime(ref agenda.VoteRef, d time.Duration) time.Duration {
	mc := svc.currentContext(ref.Meeting)
	if v, ok := mc.findVote(ref); ok {
		if timed, _ := mc.closingTime(v); timed {
			left := max(v.Deadline.Sub(mc.Now), 0)
			return min(d, left/2)
		}
	}
	return d
}

func randomDelay() time.Duration {
	n, err := rand.Int(rand.Reader, big.NewInt(int64(maxSecretBallotDelay)))
	if err != nil {
		return maxSecretBallotDelay
	}
	return time.Duration(n.Int64())
}

// confirmNonSecretBallot marks a non-secret ballot as counted once the server has it.
func (svc *Service) confirmNonSecretBallot(login *userVotingState, r ballotRecord) bool {
	if r.Stage != ballotStageSubmitted {
		return false
	}

	mc := svc.currentContext(r.Meeting)
	v, ok := mc.findVote(r.VoteRef)
	if ok && mc.ballotView(r.Item, v, r).BallotState == BallotCounted {
		r.Stage = ballotStageCounted
		r.At = mc.Now
		r.Previous = nil
		svc.saveBallot(login, r)
	}

	return false
}

// onBallotRefused records that the server rejected a non-secret ballot. If the rejected ballot was meant to replace an
// earlier ballot, the earlier ballot stays valid.
func (svc *Service) onBallotRefused(meetingID string, cast meeting.CastVote, code string) {
	svc.mu.Lock()
	login := svc.currentState()
	ref := agenda.VoteRef{Meeting: meetingID, Item: cast.Item, Vote: cast.Vote}

	var r ballotRecord
	if login != nil {
		r = login.ballots[ref]
	}
	svc.mu.Unlock()

	if login == nil || r.IsSecret {
		return
	}
	if cast.Person != "" && cast.Person != svc.device.SessionView().Me.ID {
		return // entered for somebody else
	}

	r.VoteRef = ref
	r.Stage = ballotStageRefused
	r.ErrorCode = device.TranslatableErrorCode(code)

	r.Ballot = cast.Ballot
	if r.Previous != nil {
		r.Stage = ballotStageCounted
		r.ErrorCode = ""
		r.Ballot = *r.Previous
		r.Previous = nil
	}

	svc.saveBallot(login, r)
}

// verifyBallot looks for a counted secret ballot in the published list, and erases the saved choice once it is found.
func (svc *Service) verifyBallot(login *userVotingState, r ballotRecord) (retry bool) {
	mc := svc.currentContext(r.Meeting)
	v, ok := mc.findVote(r.VoteRef)
	if ok && v.State == meeting.Cancelled {
		r.Stage = ballotStageDone
		r.Seed = nil
		r.Ballot = poll.Ballot{}
		svc.saveBallot(login, r)
	}

	if !ok || !v.WasAnnounced() || v.Digest == "" || r.PublishedListCheck != "" {
		return false
	}

	list, err := device.Fetch(login.Login, protocol.ListBallots.At(r.Args()...))
	if err != nil {
		return login.Context.Err() == nil && isRetryable(err)
	}

	r.PublishedListCheck = r.verifyPublishedList(list, v)
	if r.PublishedListCheck == BallotFoundInList {
		r.Stage = ballotStageDone
		r.Seed = nil
		r.Ballot = poll.Ballot{}
	}

	svc.saveBallot(login, r)
	return false
}

// verifyPublishedList recounts the published list of secret ballots. The list must match the digest in the event log.
// It must also give the announced result and contain this ballot.
func (r ballotRecord) verifyPublishedList(list protocol.BallotList, v meeting.Voting) BallotListCheck {
	req, err := r.blindingRequest()
	if err != nil {
		return BallotListInvalid
	}

	again, err := secretballot.Recount(list)
	if err != nil ||
		list.Vote != r.Name() ||
		list.Digest != v.Digest ||
		base64.StdEncoding.EncodeToString(list.Key) != v.Key ||
		!again.Equal(v.Result) {
		return BallotListInvalid
	}

	if !secretballot.ListContainsBallot(list, req.Token(), r.Ballot.Marks) {
		return BallotMissingFromList
	}

	return BallotFoundInList
}

// pruneBallots deletes the records of finished ballots once there are more than 200 records.
func (svc *Service) pruneBallots(login *userVotingState) {
	const limit = 200
	known := svc.ballotRecords()
	if len(known) <= limit {
		return
	}

	for ref, r := range known {
		isCountedOpenly := !r.IsSecret && r.Stage == ballotStageCounted
		isFinal := r.Stage == ballotStageDone || r.Stage == ballotStageRefused || isCountedOpenly
		if !isFinal {
			continue
		}
		svc.mu.Lock()
		delete(login.ballots, ref)
		svc.mu.Unlock()
		_ = login.UserCache.DeleteRecord(ballotRecordPrefix + ref.Name())
	}
}
