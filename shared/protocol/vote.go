package protocol

import "phonghop/shared/domain/poll"

// Endpoints for votes and their records. See [Q7] to [Q13].
const (
	GetVote               Endpoint[None, VoteView]                        = "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}"
	IssueBallotCredential Endpoint[CredentialRequest, CredentialResponse] = "POST /v1/meetings/{meeting}/items/{item}/votes/{vote}/credential"
	CastSecretBallot      Endpoint[SecretBallot, BallotResponse]          = "POST /v1/ballots"
	ListBallots           Endpoint[None, BallotList]                      = "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/ballots"
	GetVoteRecord         Endpoint[None, File]                            = "GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/report{?format}"
)

// Bodies of the vote routes; see SPEC.md, section Q. Byte strings are base64 in JSON.
type (
	// VoteView is the response of GET …/votes/{vote}. It holds the vote data that the caller may see but that is not
	// sent in the agenda item's event stream.
	VoteView struct {
		State string `json:"state"`
		// MayVote is true if the caller may vote now.
		MayVote bool `json:"may_vote"`
		// Mine is the caller's own ballot in a non-secret vote.
		Mine *poll.Ballot `json:"mine,omitempty"`
		// Connected lists the people who may see the agenda item and have a device connected. The server sends this
		// list only to the person who runs the vote.
		Connected []poll.PersonID `json:"connected,omitempty"`
		// Loading lists, for the same people, the other participants whose browser is still downloading the client.
		Loading []poll.PersonID `json:"loading,omitempty"`
		// Result is sent after the tally as meeting.State.MayPreviewResult allows, and to the item's audience after the announcement.
		Result *poll.Result `json:"result,omitempty"`
		Digest string       `json:"digest,omitempty"`
		// Choices maps each voter to their written opinion, including its text. The server sends it to the person who
		// runs the vote, after the tally and before the result is announced.
		Choices map[poll.PersonID]poll.Ballot `json:"choices,omitempty"`
		// BallotsReceived is the number of secret ballots that the server has received. The server sends it only to the
		// person who runs the vote.
		BallotsReceived int `json:"ballots_received,omitempty"`
	}

	// CredentialRequest is the body of POST …/votes/{vote}/credential: a
	// blinded token.
	CredentialRequest struct {
		Blinded []byte `json:"blinded"`
	}

	// CredentialResponse holds the server's blind signature of the voter's token. Until the vote closes, repeating a
	// CredentialRequest returns the same signature.
	CredentialResponse struct {
		Signature []byte `json:"signature"`
	}

	// SecretBallot is the body of POST /v1/ballots, and an entry in a BallotList. It is sent over a separate
	// connection, without a session.
	SecretBallot struct {
		Vote      string `json:"vote,omitempty"` // MEETING/ITEM/VOTE; omitted in a list
		Token     string `json:"token"`          // lower-case hexadecimal
		Signature []byte `json:"signature"`
		Marks     []int  `json:"marks"`
	}

	// BallotResponse confirms that a SecretBallot is stored durably and will be included in the tally.
	BallotResponse struct {
		// Duplicate is true if the ballot had already been received.
		Duplicate bool `json:"duplicate,omitempty"`
	}

	// BallotList is the response of GET …/votes/{vote}/ballots. It has everything needed to recount a secret vote.
	BallotList struct {
		Format   string         `json:"format"` // BallotFormat
		Vote     string         `json:"vote"`
		Question string         `json:"question"`
		Poll     poll.Poll      `json:"poll"`
		Roll     poll.VoterRoll `json:"roll"`
		Taken    int            `json:"taken"` // number of ballots issued
		Key      []byte         `json:"key"`   // SubjectPublicKeyInfo
		Ballots  []SecretBallot `json:"ballots"`
		Digest   string         `json:"digest"`
		Result   poll.Result    `json:"result"`
	}
)

// BallotFormat identifies version 1 of the BallotList format.
const BallotFormat = "phonghop ballots 1"
