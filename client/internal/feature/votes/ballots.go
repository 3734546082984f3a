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
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/ballot"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// ballotStage is the progress of a ballot cast on this device.
type ballotStage string

// Ballot stages. A non-secret ballot is sent as an ordinary command and starts at stageSubmitted.
const (
	stageChosen    ballotStage = "drawn"   // the choice and seed are saved
	stageSigned    ballotStage = "signed"  // the blind signature was received
	stageSubmitted ballotStage = "open"    // a non-secret ballot was queued
	stageCounted   ballotStage = "counted" // the server has stored it durably
	stageRefused   ballotStage = "refused" // rejected by the server
	stageDone      ballotStage = "done"    // verified in the published list; the choice is erased
)

// ballotRecord is the device's saved state of one ballot. For a secret ballot it is the only link anywhere between a
// person and a choice, so the choice is erased once the ballot is found in the published list.
type ballotRecord struct {
	agenda.VoteRef
	Secret    bool        `json:"secret,omitempty"`
	Key       string      `json:"key,omitempty"`
	Seed      []byte      `json:"seed,omitempty"`
	Signature []byte      `json:"signature,omitempty"`
	Ballot    poll.Ballot `json:"ballot"`
	// Previous is the counted ballot that this non-secret one replaces.
	Previous *poll.Ballot `json:"before,omitempty"`
	Stage    ballotStage  `json:"stage"`
	Code     string       `json:"code,omitempty"`
	At       time.Time    `json:"at,omitzero"`
	Check    ListCheck    `json:"check,omitempty"`
}

const recordBallot = "ballot/"

// Timing of the ballot sender.
const (
	minSendRetryDelay = time.Second
	maxSendRetryDelay = 15 * time.Second
	maxCastDelay      = 3 * time.Second // upper bound of the random delay before a secret ballot is cast
)

// loadBallots loads the saved ballot records and deletes unreadable ones.
func loadBallots(area *cache.Area) map[agenda.VoteRef]ballotRecord {
	out := map[agenda.VoteRef]ballotRecord{}
	for _, name := range area.Records(recordBallot) {
		r, ok := loadBallot(area, name)
		if !ok {
			_ = area.Delete(name)
			continue
		}
		out[r.VoteRef] = r
	}
	return out
}

// loadBallot loads one ballot record. It returns false if the record is unreadable.
func loadBallot(area *cache.Area, name string) (r ballotRecord, ok bool) {
	data, ok := area.Load(name)
	return r, ok && json.Unmarshal(data, &r) == nil && recordBallot+r.Name() == name
}

// ballotRecords returns a copy of the device's ballot records.
func (c *VoteService) ballotRecords() map[agenda.VoteRef]ballotRecord {
	c.mu.Lock()
	defer c.mu.Unlock()
	in := c.currentState()
	if in == nil {
		return nil
	}
	return maps.Clone(in.ballots)
}

// saveBallot saves and publishes a record. If the disk is full it continues in memory; the status banner reports that.
func (c *VoteService) saveBallot(in *loginState, r ballotRecord) {
	if data, err := json.Marshal(r); err == nil {
		_ = in.Area.Save(recordBallot+r.Name(), data)
	}
	c.publishBallot(in, r)
}

// CastBallot casts the user's ballot. A non-secret ballot is queued like any command. A secret ballot is first saved,
// then blind-signed by the server, and finally cast over an anonymous connection.
func (c *VoteService) CastBallot(at agenda.VoteRef, b poll.Ballot) (code string) {
	v := c.device.SessionView()
	mc := newMeetingContext(v, at.Meeting, c.device.Now())
	vote, ok := mc.vote(at)
	if !ok {
		return protocol.CodeNotFound
	}
	b, what := vote.Plan.Poll.NormalizeBallot(b)
	if what != "" {
		return protocol.CodeInvalid
	}
	c.mu.Lock()
	in := c.currentState()
	var old ballotRecord
	if in != nil {
		old = in.ballots[at]
	}
	c.mu.Unlock()
	if in == nil {
		return "signed_out"
	}
	if vote.Plan.Poll.Mode != poll.Secret {
		if code := c.device.Submit(at.Meeting, at.Item, meeting.CastVote{Item: at.Item, Vote: at.Vote, Ballot: b}); code != "" {
			return code
		}
		r := ballotRecord{VoteRef: at, Ballot: b, Previous: old.Previous, Stage: stageSubmitted}
		if old.Stage == stageCounted {
			r.Previous = &old.Ballot
		}
		c.saveBallot(in, r)
		return ""
	}
	view := mc.ballotView(at.Item, vote, old)
	if old.Stage != "" || view.Ballot == BallotOnOtherDevice {
		return "conflict"
	}
	if !view.MayVote {
		return string(meeting.BadState)
	}
	seed := make([]byte, ballot.SeedSize)
	_, _ = rand.Read(seed) // documented never to fail
	r := ballotRecord{VoteRef: at, Secret: true, Key: vote.Key, Seed: seed, Ballot: poll.Ballot{Marks: b.Marks}, Stage: stageChosen}
	if !c.createSecretBallot(in, r) {
		return "conflict"
	}
	in.wakeSender()
	return ""
}

// createSecretBallot saves a new secret ballot before it is used. It returns false if another browser tab already
// saved one, whose seed must not be overwritten.
func (c *VoteService) createSecretBallot(in *loginState, r ballotRecord) bool {
	data, err := json.Marshal(r)
	if err == nil {
		err = in.Area.Create(recordBallot+r.Name(), data)
	}
	if errors.Is(err, fs.ErrExist) {
		in.Area.Refresh()
		if other, ok := loadBallot(in.Area, recordBallot+r.Name()); ok {
			c.publishBallot(in, other)
			in.wakeSender()
			return false
		}
		c.saveBallot(in, r) // the existing record is unreadable
		return true
	}
	c.publishBallot(in, r) // even if saving failed; the status banner reports that
	return true
}

// publishBallot stores a record in memory and notifies subscribers.
func (c *VoteService) publishBallot(in *loginState, r ballotRecord) {
	c.mu.Lock()
	in.ballots[r.VoteRef] = r
	c.mu.Unlock()
	c.device.MarkChanged()
}

func (in *loginState) wakeSender() {
	select {
	case in.wake <- struct{}{}:
	default:
	}
}

// ballotSendLoop casts secret ballots and verifies them against the published lists until the user leaves. It retries
// network failures with backoff.
func (c *VoteService) ballotSendLoop(in *loginState) {
	wait := minSendRetryDelay
	for {
		again := false
		for _, r := range c.ballotRecords() {
			if in.Context.Err() != nil {
				return
			}
			again = c.advanceBallot(in, r) || again
		}
		var timer <-chan time.Time
		if again {
			timer = time.After(wait)
			wait = min(wait*2, maxSendRetryDelay)
		} else {
			wait = minSendRetryDelay
		}
		select {
		case <-in.Context.Done():
			return
		case <-in.wake:
			wait = minSendRetryDelay
		case <-timer:
		}
	}
}

// advanceBallot performs the next steps for one ballot and reports whether to retry later.
func (c *VoteService) advanceBallot(in *loginState, r ballotRecord) (again bool) {
	if !r.Secret {
		return c.confirmOpenBallot(in, r)
	}
	var err error
	if r.Stage == stageChosen {
		if r.Signature, err = c.fetchCredential(in, r); err == nil {
			r.Stage = stageSigned
			c.saveBallot(in, r)
		}
	}
	if r.Stage == stageSigned {
		if err = c.castSecret(in, r); err == nil {
			r.Stage, r.At, r.Signature = stageCounted, c.device.SessionView().Now(c.device.Now()), nil
			c.saveBallot(in, r)
		}
	}
	if r.Stage == stageCounted {
		return c.verifyBallot(in, r)
	}
	switch {
	case err == nil || in.Context.Err() != nil:
		return false
	case isRetryable(err):
		return true
	}
	r.Stage, r.Code = stageRefused, device.ErrorCode(err)
	c.saveBallot(in, r)
	return false
}

// isRetryable reports whether an error is temporary rather than a rejection of the ballot.
func isRetryable(err error) bool {
	switch session.CodeOf(err) {
	case string(meeting.BadState), string(meeting.Exists), protocol.CodeNotAllowed, protocol.CodeNotFound, protocol.CodeInvalid:
		return false
	}
	return !errors.Is(err, ballot.ErrForged)
}

// blindingRequest derives the blinding request from the seed, so the token is the same after a restart.
func (r ballotRecord) blindingRequest() (*ballot.Request, error) {
	key, err := base64.StdEncoding.DecodeString(r.Key)
	if err == nil {
		var req *ballot.Request
		if req, err = ballot.NewRequest(r.Name(), key, r.Seed); err == nil {
			return req, nil
		}
	}
	return nil, &session.Error{Code: protocol.CodeInvalid, Detail: "the vote's key", Err: err}
}

// fetchCredential obtains the server's blind signature for the ballot's token.
func (c *VoteService) fetchCredential(in *loginState, r ballotRecord) ([]byte, error) {
	req, err := r.blindingRequest()
	if err != nil {
		return nil, err
	}
	answer, err := in.Session.Server().Credential(in.Context, r.VoteRef, req.Blinded())
	if err != nil {
		return nil, err
	}
	return req.Finish(answer)
}

// castSecret casts a ballot after a random delay, so that the order of ballots does not reveal the order of credential
// requests.
func (c *VoteService) castSecret(in *loginState, r ballotRecord) error {
	req, err := r.blindingRequest()
	if err != nil {
		return err
	}
	select {
	case <-time.After(c.capDelay(r.VoteRef, c.castDelay())):
	case <-in.Context.Done():
		return in.Context.Err()
	}
	token := req.Token()
	_, err = in.Session.Server().CastSecret(in.Context, protocol.SecretBallot{Vote: r.Name(), Token: hex.EncodeToString(token[:]), Signature: r.Signature, Marks: r.Ballot.Marks})
	return err
}

// capDelay limits a delay to half of the vote's remaining time.
func (c *VoteService) capDelay(at agenda.VoteRef, d time.Duration) time.Duration {
	mc := newMeetingContext(c.device.SessionView(), at.Meeting, c.device.Now())
	if v, ok := mc.vote(at); ok {
		if timed, left := mc.timeRemaining(v); timed {
			return min(d, left/2)
		}
	}
	return d
}

func randomDelay() time.Duration {
	n, err := rand.Int(rand.Reader, big.NewInt(int64(maxCastDelay)))
	if err != nil {
		return maxCastDelay
	}
	return time.Duration(n.Int64())
}

// confirmOpenBallot marks a non-secret ballot as counted once the server has it.
func (c *VoteService) confirmOpenBallot(in *loginState, r ballotRecord) bool {
	if r.Stage != stageSubmitted {
		return false
	}
	mc := newMeetingContext(c.device.SessionView(), r.Meeting, c.device.Now())
	v, ok := mc.vote(r.VoteRef)
	if ok && mc.ballotView(r.Item, v, r).Ballot == BallotCounted {
		r.Stage, r.At, r.Previous = stageCounted, mc.Now, nil
		c.saveBallot(in, r)
	}
	return false
}

// onBallotRefused records that the server rejected a non-secret ballot. If it was a change, the previously counted
// ballot stays valid.
func (c *VoteService) onBallotRefused(id string, cast meeting.CastVote, code string) {
	c.mu.Lock()
	in := c.currentState()
	at := agenda.VoteRef{Meeting: id, Item: cast.Item, Vote: cast.Vote}
	var r ballotRecord
	if in != nil {
		r = in.ballots[at]
	}
	c.mu.Unlock()
	if in == nil || r.Secret || cast.Person != "" && cast.Person != c.device.SessionView().Me.ID {
		return
	}
	r.VoteRef, r.Stage, r.Code, r.Ballot = at, stageRefused, device.UICode(code), cast.Ballot
	if r.Previous != nil {
		r.Stage, r.Code, r.Ballot, r.Previous = stageCounted, "", *r.Previous, nil
	}
	c.saveBallot(in, r)
}

// verifyBallot looks for a counted secret ballot in the published list, and erases the saved choice once it is found.
func (c *VoteService) verifyBallot(in *loginState, r ballotRecord) (again bool) {
	mc := newMeetingContext(c.device.SessionView(), r.Meeting, c.device.Now())
	v, ok := mc.vote(r.VoteRef)
	if ok && v.State == meeting.Cancelled {
		r.Stage, r.Seed, r.Ballot = stageDone, nil, poll.Ballot{}
		c.saveBallot(in, r)
	}
	if !ok || v.State != meeting.Announced || v.Digest == "" || r.Check != "" {
		return false
	}
	list, err := in.Session.Server().BallotList(in.Context, r.VoteRef)
	if err != nil {
		return in.Context.Err() == nil && isRetryable(err)
	}
	r.Check = r.verifyList(list, v)
	if r.Check == ListFound {
		r.Stage, r.Seed, r.Ballot = stageDone, nil, poll.Ballot{}
	}
	c.saveBallot(in, r)
	return false
}

// verifyList recounts a published list. The list must match the digest in the event log, yield the announced result
// and contain this ballot.
func (r ballotRecord) verifyList(list protocol.BallotList, v meeting.Voting) ListCheck {
	req, err := r.blindingRequest()
	if err != nil {
		return ListInvalid
	}
	again, err := ballot.Recount(list)
	if err != nil || list.Vote != r.Name() || list.Digest != v.Digest || base64.StdEncoding.EncodeToString(list.Key) != v.Key || !again.Equal(v.Result) {
		return ListInvalid
	}
	if !ballot.Contains(list, req.Token(), r.Ballot.Marks) {
		return ListMissing
	}
	return ListFound
}

// pruneBallots deletes the records of finished ballots once there are more than 200 records.
func (c *VoteService) pruneBallots(in *loginState) {
	const most = 200
	known := c.ballotRecords()
	if len(known) <= most {
		return
	}
	for at, r := range known {
		if r.Stage != stageDone && r.Stage != stageRefused && (r.Secret || r.Stage != stageCounted) {
			continue
		}
		c.mu.Lock()
		delete(in.ballots, at)
		c.mu.Unlock()
		_ = in.Area.Delete(recordBallot + at.Name())
	}
}
