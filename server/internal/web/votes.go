package web

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"net/http"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/vote/ballotbox"
	"phonghop/shared/ballot"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxConcurrentBallots limits the secret ballots being processed. Further clients are told to retry.
const maxConcurrentBallots = 4096

// vote returns the vote in the path as the caller may see it.
func (s *Server) vote(r *http.Request, who caller) (engine.VoteView, error) {
	sight, ok, err := s.Registry.Vote(r.Context(), who.id(), r.PathValue("meeting"), r.PathValue("item"), r.PathValue("vote"))
	if err == nil && !ok {
		err = errNotFound
	}
	return sight, err
}

func voteName(r *http.Request) string {
	return engine.VoteName(r.PathValue("meeting"), meeting.ItemID(r.PathValue("item")), meeting.VoteID(r.PathValue("vote")))
}

func (s *Server) voteView(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	sight, err := s.vote(r, who)
	if err != nil {
		return 0, nil, err
	}
	v := sight.Voting
	out := protocol.VoteView{
		State: string(v.State), MayVote: sight.MayVote && v.State == meeting.Polling,
		Mine: sight.OwnBallot, Connected: sight.Connected, Result: sight.Result, Digest: sight.Digest,
	}
	if sight.CanManage && v.Plan.InAdvance && v.State == meeting.Tallied {
		out.Choices = v.Choices.Map()
	}
	if sight.CanManage && v.Plan.Poll.Mode == poll.Secret && (v.State == meeting.Polling || v.State == meeting.PollClosed) && s.Ballots != nil {
		if out.BallotsReceived, err = s.Ballots.Count(r.Context(), voteName(r)); err != nil {
			return 0, nil, ballotBoxProblem(err)
		}
	}
	return http.StatusOK, out, nil
}

// issueCredential signs a blinded ballot token. It stores the token, then records the voter's participation, and only
// then signs. After any failure in between, nobody has two credentials and ballots never outnumber participants.
func (s *Server) issueCredential(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if isPlainHTTP(r) {
		return 0, nil, errTLSRequired
	}
	body, err := readJSON[protocol.CredentialRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	sight, err := s.vote(r, who)
	if err != nil {
		return 0, nil, err
	}
	v := sight.Voting
	// A recorded participant may fetch the signature again even after the vote has closed, because the count waits for
	// their ballot.
	again := v.Voted.Has(who.person.ID)
	switch {
	case v.Plan.Poll.Mode != poll.Secret || s.Ballots == nil:
		return 0, nil, newProblem(http.StatusNotFound, protocol.CodeNotFound, "secret vote")
	case v.State != meeting.Polling && !(again && v.State == meeting.PollClosed):
		return 0, nil, newProblem(http.StatusConflict, string(meeting.BadState), string(v.State))
	case !sight.MayVote:
		return 0, nil, newProblem(http.StatusForbidden, protocol.CodeNotAllowed, "roll")
	}
	name := voteName(r)
	voters := len(v.Roll.Voters) + len(v.Roll.Late) + 1
	if err := s.Ballots.Claim(r.Context(), name, v.Plan.Poll, voters, who.id(), body.Blinded); err != nil {
		return 0, nil, ballotBoxProblem(err)
	}
	if !again {
		if err := s.recordParticipation(r, who); err != nil {
			return 0, nil, err
		}
	}
	signature, err := s.Ballots.Sign(r.Context(), name, who.id(), body.Blinded)
	if err != nil {
		return 0, nil, ballotBoxProblem(err)
	}
	return http.StatusOK, protocol.CredentialResponse{Signature: signature}, nil
}

// recordParticipation durably records that the caller takes part in a secret vote.
func (s *Server) recordParticipation(r *http.Request, who caller) error {
	ctx, cancel := context.WithTimeout(r.Context(), commandTimeout)
	defer cancel()
	cmd := meeting.TakeBallot{Item: meeting.ItemID(r.PathValue("item")), Vote: meeting.VoteID(r.PathValue("vote"))}
	_, err := s.submit(ctx, r.PathValue("meeting"), engine.Command{
		// Each attempt has its own key; a repeated TakeBallot is a no-op.
		Key:   engine.CommandKey{Person: who.id(), Client: "ballot", Command: rand.Text()},
		Actor: meeting.Actor{Person: who.person.ID}, Payload: cmd,
	})
	return err
}

// castSecret accepts an anonymous ballot.
func (s *Server) castSecret(w http.ResponseWriter, r *http.Request) (int, any, error) {
	if isPlainHTTP(r) {
		return 0, nil, errTLSRequired
	}
	if token(r) != "" {
		// A session would identify the voter. Our clients never send one.
		return 0, nil, invalid("a ballot comes without session")
	}
	select {
	case s.ballotSlots <- struct{}{}:
		defer func() { <-s.ballotSlots }()
	default:
		p := newProblem(http.StatusTooManyRequests, protocol.CodeSlowDown, "")
		p.RetryAfter = 1
		return 0, nil, p
	}
	body, err := readJSON[protocol.SecretBallot](w, r)
	if err != nil {
		return 0, nil, err
	}
	b := ballotbox.Ballot{Vote: body.Vote, Signature: body.Signature, Marks: body.Marks}
	raw, err := hex.DecodeString(body.Token)
	parts := strings.Split(body.Vote, "/")
	if err != nil || len(raw) != len(b.Token) || len(parts) != 3 || !allValid(parts) {
		return 0, nil, invalid("vote, token")
	}
	copy(b.Token[:], raw)
	if s.Ballots == nil {
		return 0, nil, errNotFound
	}
	again, err := s.Ballots.Cast(r.Context(), b)
	if err != nil {
		return 0, nil, ballotBoxProblem(err)
	}
	// On failure the ballot still counts, but the vote may not close by itself. See castRoute.
	_ = s.Registry.NotifyBallotCast(r.Context(), parts[0], parts[1], parts[2])
	return http.StatusOK, protocol.BallotResponse{Duplicate: again}, nil
}

func allValid(ids []string) bool {
	for _, id := range ids {
		if !text.ValidID(id) {
			return false
		}
	}
	return true
}

// ballotList returns the ballots of an announced secret vote.
func (s *Server) ballotList(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	sight, err := s.vote(r, who)
	if err != nil {
		return 0, nil, err
	}
	v := sight.Voting
	if v.Plan.Poll.Mode != poll.Secret || v.State != meeting.Announced || s.Ballots == nil {
		return 0, nil, newProblem(http.StatusNotFound, protocol.CodeNotFound, "list of ballots")
	}
	name := voteName(r)
	all, err := s.Ballots.Ballots(r.Context(), name)
	if err != nil {
		return 0, nil, ballotBoxProblem(err)
	}
	out := protocol.BallotList{
		Format: protocol.BallotFormat, Vote: name, Question: v.Plan.Question, Poll: v.Plan.Poll, Roll: v.Roll,
		Taken: v.Voted.Len(), Ballots: make([]protocol.SecretBallot, len(all)), Digest: v.Digest, Result: v.Result,
	}
	if out.Key, err = base64.StdEncoding.DecodeString(v.Key); err != nil {
		return 0, nil, err
	}
	for i, b := range all {
		out.Ballots[i] = protocol.SecretBallot{Token: hex.EncodeToString(b.Token[:]), Signature: b.Signature, Marks: b.Marks}
	}
	return http.StatusOK, out, nil
}

// ballotBoxProblem maps a ballot box error to a client error.
func ballotBoxProblem(err error) error {
	switch {
	case errors.Is(err, ballotbox.ErrNoVote):
		return newProblem(http.StatusNotFound, protocol.CodeNotFound, "vote")
	case errors.Is(err, ballotbox.ErrSealed):
		return newProblem(http.StatusConflict, string(meeting.BadState), "closed")
	case errors.Is(err, ballotbox.ErrAlreadyClaimed):
		return newProblem(http.StatusConflict, string(meeting.Exists), "ballot of another device")
	case errors.Is(err, ballotbox.ErrTokenUsed):
		return newProblem(http.StatusConflict, string(meeting.Exists), "token")
	case errors.Is(err, ballotbox.ErrInvalidBallot):
		return invalid("ballot")
	case errors.Is(err, ballot.ErrForged):
		return newProblem(http.StatusForbidden, protocol.CodeNotAllowed, "signature")
	}
	return err
}
