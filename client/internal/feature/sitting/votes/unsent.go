package votes

import (
	"phonghop/shared/domain/meeting"
)

// UnsentCounts holds the numbers of ballots and commands that have not reached the server. They would remain only on
// this device if the user signed out now.
type UnsentCounts struct {
	BallotCount       int // confirmed by the user but not yet on the server
	OtherCommandCount int // all other commands: strokes, notes, requests
}

// CountUnsent counts the user's ballots and commands that the server has not acknowledged.
func (svc *Service) CountUnsent() (counts UnsentCounts) {
	v := svc.device.SessionView()
	for _, p := range v.Outbox {
		if p.Acknowledged {
			continue
		}

		if isBallot(p.Command) {
			counts.BallotCount++
		} else {
			counts.OtherCommandCount++
		}
	}

	for _, r := range svc.ballotRecords() {
		if r.isUnsentSecretBallot() {
			counts.BallotCount++
		}
	}

	return counts
}

func isBallot(cmd meeting.Command) bool {
	_, ok := cmd.(meeting.CastVote)
	return ok
}

// isUnsentSecretBallot reports whether this is a secret ballot that has not been cast yet.
func (r ballotRecord) isUnsentSecretBallot() bool {
	return r.IsSecret && (r.Stage == ballotStageChosen || r.Stage == ballotStageSigned)
}
