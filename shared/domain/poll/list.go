package poll

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
)

// TokenSize is the length of a secret ballot's token in bytes.
const TokenSize = 32

// ListedBallot is one entry in the published ballot list of a secret vote.
type ListedBallot struct {
	Token [TokenSize]byte
	Marks []int
}

// digestPrefix is the start of the first line that BallotListDigest hashes. The vote's name follows it.
const digestPrefix = "phonghop ballots 1 "

// SortBallotsByToken sorts a ballot list by token, its canonical order.
func SortBallotsByToken(list []ListedBallot) {
	slices.SortStableFunc(list, func(a, b ListedBallot) int { return bytes.Compare(a.Token[:], b.Token[:]) })
}

// BallotListDigest returns the SHA-256 of a sorted list, in lower-case hexadecimal. It hashes the line "phonghop
// ballots 1 VOTE" and one line "TOKEN MARK,MARK…" per ballot. Tokens are in lower-case hexadecimal, and each line ends
// with a line feed.
func BallotListDigest(voteName string, list []ListedBallot) string {
	h := sha256.New()
	line := append([]byte(digestPrefix+voteName), '\n')
	for _, b := range list {
		h.Write(line)
		line = append(hex.AppendEncode(line[:0], b.Token[:]), ' ')
		for i, m := range b.Marks {
			if i > 0 {
				line = append(line, ',')
			}
			line = strconv.AppendInt(line, int64(m), 10)
		}
		line = append(line, '\n')
	}

	h.Write(line)
	return hex.EncodeToString(h.Sum(nil))
}
