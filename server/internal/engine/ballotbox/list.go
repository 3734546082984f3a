package ballotbox

import (
	"encoding/base64"
	"encoding/hex"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// PublicList returns the list from which anybody can recount an announced secret vote. name is the vote's name in the
// ballot box.
func PublicList(name string, v meeting.Voting, ballots []Ballot) (protocol.BallotList, error) {
	key, err := base64.StdEncoding.DecodeString(v.Key)
	list := protocol.BallotList{
		Format:   protocol.BallotFormat,
		Vote:     name,
		Question: v.Plan.Question,
		Key:      key,
		Poll:     v.Plan.Poll,
		Roll:     v.Roll,
		Taken:    v.Voted.Len(),
		Ballots:  make([]protocol.SecretBallot, len(ballots)),
		Digest:   v.Digest,
		Result:   v.Result,
	}

	for i, b := range ballots {
		list.Ballots[i] = protocol.SecretBallot{Token: hex.EncodeToString(b.Token[:]), Signature: b.Signature, Marks: b.Marks}
	}

	return list, err
}
