package api

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"net/http"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
	"phonghop/shared/text"
)

// errTLSRequired rejects requests that must not be sent over plain HTTP.
var errTLSRequired = httpx.NewError(http.StatusForbidden, protocol.CodeNotAllowed, "needs an encrypted connection")

// maxConcurrentBallots limits how many secret ballots are processed at the same time. When the limit is reached,
// further clients are told to retry.
const maxConcurrentBallots = 4096

func (h *MeetingHandler) registerVotes(r *httpx.Router) {
	httpx.Handle(r, protocol.GetVote, h.serveVoteView, httpx.Route{Summary: "Get a vote"})
	httpx.Handle(r, protocol.IssueBallotCredential, h.issueBallotCredential,
		httpx.Route{Summary: "Get a blind signature for a secret ballot"})
	httpx.Handle(r, protocol.ListBallots, h.serveBallotList, httpx.Route{Summary: "List the ballots of a secret vote"})
	httpx.Handle(r, protocol.CastSecretBallot, h.castSecretBallot,
		httpx.Route{Summary: "Cast a secret ballot", Public: true, Routine: true})
}

// voteFromURLPath returns the vote that the URL path identifies. The result contains only the data that the caller may
// see.
func (h *MeetingHandler) voteFromURLPath(r httpx.Request) (engine.VoteView, error) {
	meetingID := r.PathValue("meeting")
	view, ok, err := h.Registry.Meetings().Vote(r.Context(), r.Caller.ID(), meetingID, r.PathValue("item"), r.PathValue("vote"))
	if err == nil && !ok {
		err = httpx.ErrNotFound
	}
	return view, err
}

func voteNameFromURLPath(r httpx.Request) string {
	return engine.VoteNameInBallotBox(r.PathValue("meeting"), meeting.ItemID(r.PathValue("item")), meeting.VoteID(r.PathValue("vote")))
}

func (h *MeetingHandler) serveVoteView(r httpx.Request) (out protocol.VoteView, err error) {
	view, err := h.voteFromURLPath(r)
	if err != nil {
		return out, err
	}

	v := view.Voting
	out = protocol.VoteView{
		State:     string(v.State),
		MayVote:   view.WhyMayNotVote == "" && v.State == meeting.AcceptingBallots,
		Mine:      view.OwnBallot,
		Connected: view.ConnectedPeople,
		Loading:   view.LoadingPeople,
		Result:    view.Result,
		Digest:    view.Digest,
	}
	if view.CanManage && v.Plan.InAdvance && v.State == meeting.Tallied {
		out.Choices = v.Choices.Map()
	}

	isSecretVoteInProgress := v.Plan.Poll.Mode == poll.Secret && (v.State == meeting.AcceptingBallots || v.State == meeting.PollClosed)
	if view.CanManage && isSecretVoteInProgress && h.Ballots != nil {
		if out.BallotsReceived, err = h.Ballots.Count(r.Context(), voteNameFromURLPath(r)); err != nil {
			return out, mapBallotBoxError(err)
		}
	}

	return out, nil
}

// issueBallotCredential signs a blinded ballot token. It stores the token, then records the voter's participation, and
// only then signs. Because of this order, a failure between two steps cannot give a voter two signatures or cause more
// ballots than participants.
func (h *MeetingHandler) issueBallotCredential(r httpx.Request) (out protocol.CredentialResponse, err error) {
	if httpx.IsPlainHTTP(r.Request) {
		return out, errTLSRequired
	}

	body, err := httpx.ReadJSON[protocol.CredentialRequest](r)
	if err != nil {
		return out, err
	}

	view, err := h.voteFromURLPath(r)
	if err != nil {
		return out, err
	}

	v := view.Voting
	// A voter whose participation is already recorded may fetch the signature again, even after leaving or the close.
	// The voter needs the signature to cast the ballot, and the server waits for that ballot before it counts.
	isRetry := v.Voted.Has(r.Caller.Person.ID)
	switch {
	case v.Plan.Poll.Mode != poll.Secret || h.Ballots == nil:
		return out, httpx.NewError(http.StatusNotFound, protocol.CodeNotFound, "secret vote")
	case v.State != meeting.AcceptingBallots && !(isRetry && v.State == meeting.PollClosed):
		return out, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(v.State))
	case view.WhyMayNotVote != "" && !isRetry:
		return out, httpx.NewError(http.StatusForbidden, string(view.WhyMayNotVote), "roll")
	}

	name := voteNameFromURLPath(r)
	voters := len(v.Roll.Voters) + 1
	if err := h.Ballots.Claim(r.Context(), name, v.Plan.Poll, voters, r.Caller.ID(), body.Blinded); err != nil {
		return out, mapBallotBoxError(err)
	}

	if !isRetry {
		if err := h.recordParticipation(r); err != nil {
			return out, err
		}
	}

	signature, err := h.Ballots.Sign(r.Context(), name, r.Caller.ID(), body.Blinded)
	if err != nil {
		return out, mapBallotBoxError(err)
	}

	return protocol.CredentialResponse{Signature: signature}, nil
}

// recordParticipation durably records that the caller takes part in a secret vote.
func (h *MeetingHandler) recordParticipation(r httpx.Request) error {
	ctx, cancel := context.WithTimeout(r.Context(), httpx.CommandTimeout)
	defer cancel()

	cmd := meeting.TakeBallot{Item: meeting.ItemID(r.PathValue("item")), Vote: meeting.VoteID(r.PathValue("vote"))}
	_, err := httpx.Submit(ctx, h.Registry, r.PathValue("meeting"), engine.Command{
		// Each attempt uses a new idempotency key. That is safe, because a repeated TakeBallot command changes nothing.
		Key:     engine.CommandKey{PersonID: r.Caller.ID(), ClientID: "ballot", CommandID: rand.Text()},
		Actor:   meeting.Actor{Person: r.Caller.Person.ID},
		Payload: cmd,
	})

	return err
}

// castSecretBallot accepts an anonymous ballot.
func (h *MeetingHandler) castSecretBallot(r httpx.Request) (out protocol.BallotResponse, err error) {
	if httpx.IsPlainHTTP(r.Request) {
		return out, errTLSRequired
	}

	if httpx.SessionToken(r.Request) != "" {
		// Reject a ballot that is sent with a session token, because the token would identify the voter. The phonghop
		// clients never send a session token with a ballot.
		return out, httpx.NewBadRequestError("a ballot comes without session")
	}

	body, err := httpx.ReadJSON[protocol.SecretBallot](r) // before the slot is taken, because the sender may be slow
	if err != nil {
		return out, err
	}

	select {
	case h.ballotSemaphore <- struct{}{}:
		defer func() { <-h.ballotSemaphore }()
	default:
		p := httpx.NewError(http.StatusTooManyRequests, protocol.CodeTooManyAttempts, "")
		p.RetryAfter = 1
		return out, p
	}

	b := ballotbox.Ballot{Vote: body.Vote, Signature: body.Signature, Marks: body.Marks}
	raw, err := hex.DecodeString(body.Token)

	parts := strings.Split(body.Vote, "/")
	if err != nil || len(raw) != len(b.Token) || len(parts) != 3 || !allValidIDs(parts) {
		return out, httpx.NewBadRequestError("vote, token")
	}

	copy(b.Token[:], raw)
	if h.Ballots == nil {
		return out, httpx.ErrNotFound
	}

	duplicate, err := h.Ballots.Cast(r.Context(), b)
	if err != nil {
		return out, mapBallotBoxError(err)
	}

	// If this notification fails, the ballot is still counted, but the vote may not close automatically. The error is
	// not logged, because the time of a log line could link the ballot to its voter.
	_ = h.Registry.NotifyBallotCast(r.Context(), parts[0], parts[1], parts[2])
	return protocol.BallotResponse{Duplicate: duplicate}, nil
}

func allValidIDs(ids []string) bool {
	for _, id := range ids {
		if !text.ValidID(id) {
			return false
		}
	}
	return true
}

// serveBallotList returns the ballots of a secret vote whose result has been announced.
func (h *MeetingHandler) serveBallotList(r httpx.Request) (out protocol.BallotList, err error) {
	view, err := h.voteFromURLPath(r)
	if err != nil {
		return out, err
	}

	v := view.Voting
	if v.Plan.Poll.Mode != poll.Secret || !v.WasAnnounced() || h.Ballots == nil {
		return out, httpx.NewError(http.StatusNotFound, protocol.CodeNotFound, "list of ballots")
	}

	name := voteNameFromURLPath(r)
	ballots, err := h.Ballots.Ballots(r.Context(), name)
	if err != nil {
		return out, mapBallotBoxError(err)
	}

	return ballotbox.PublicList(name, v, ballots)
}

// mapBallotBoxError maps a ballot box error to a client error.
func mapBallotBoxError(err error) error {
	switch {
	case errors.Is(err, ballotbox.ErrNoVote):
		return httpx.NewError(http.StatusNotFound, protocol.CodeNotFound, "vote")
	case errors.Is(err, ballotbox.ErrVoteEnded):
		return httpx.NewError(http.StatusConflict, string(meeting.BadState), "closed")
	case errors.Is(err, ballotbox.ErrTokenAlreadyIssued):
		return httpx.NewError(http.StatusConflict, string(meeting.IDAlreadyUsed), "ballot of another device")
	case errors.Is(err, ballotbox.ErrTokenUsed):
		return httpx.NewError(http.StatusConflict, string(meeting.IDAlreadyUsed), "token")
	case errors.Is(err, ballotbox.ErrInvalidBallot):
		return httpx.NewBadRequestError("ballot")
	case errors.Is(err, secretballot.ErrForgedSignature):
		return httpx.NewError(http.StatusForbidden, protocol.CodeNotAllowed, "signature")
	}

	return err
}
