package kept

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sort"

	"phonghop/server/internal/ballotbox"
	"phonghop/shared/poll"
)

// Rack is how secret ballots are kept side by side, each in as many bytes: in the
// order of their tokens, with zeros behind the last. So the same ballots are the
// same bytes, in whatever order they were cast.
type Rack int

// signatureSize is that of ballotbox.KeyBits.
const signatureSize = ballotbox.KeyBits / 8

const headBytes = 2 // of a ballot: 1 + the number of its marks; 0 is a free place

// RackFor is for ballots with up to so many marks.
func RackFor(marks int) Rack { return Rack(headBytes + poll.TokenSize + signatureSize + 2*marks) }

func (r Rack) at(data []byte, n int) []byte { return data[n*int(r) : (n+1)*int(r)] }

func (r Rack) token(record []byte) []byte { return record[headBytes : headBytes+poll.TokenSize] }

// Len counts the ballots.
func (r Rack) Len(data []byte) int {
	return sort.Search(len(data)/int(r), func(n int) bool { return binary.BigEndian.Uint16(r.at(data, n)) == 0 })
}

// find returns where a token is, or belongs.
func (r Rack) find(data []byte, token []byte) (n int, found bool) {
	return sort.Find(r.Len(data), func(n int) int { return bytes.Compare(token, r.token(r.at(data, n))) })
}

// Known says how a ballot is answered whose token is there already: ErrAlready or
// ErrUsed of ballotbox. nil: it is new.
func (r Rack) Known(data []byte, b ballotbox.Ballot) (answer, err error) {
	n, found := r.find(data, b.Token[:])
	if !found {
		return nil, nil
	}
	old, err := r.unpack(r.at(data, n))
	if err != nil {
		return nil, err
	}
	if !slices.Equal(old.Marks, b.Marks) {
		return ballotbox.ErrTokenUsed, nil
	}
	return ballotbox.ErrDuplicate, nil
}

// Insert puts a packed ballot that is new into its place, and returns the whole.
// Where there is no more room, it gets some for so many more.
func (r Rack) Insert(data, record []byte, more int) []byte {
	used := r.Len(data)
	if (used+1)*int(r) > len(data) {
		data = append(data[:len(data):len(data)], make([]byte, int(r)*more)...)
	}
	n, _ := r.find(data, r.token(record))
	copy(data[(n+1)*int(r):], data[n*int(r):used*int(r)])
	copy(r.at(data, n), record)
	return data
}

// Pack makes the bytes of a ballot. An error: it is none of this vote.
func (r Rack) Pack(b ballotbox.Ballot) ([]byte, error) {
	if len(b.Signature) != signatureSize || RackFor(len(b.Marks)) > r {
		return nil, errors.New("it does not fit")
	}
	out := make([]byte, 0, r)
	out = binary.BigEndian.AppendUint16(out, uint16(len(b.Marks)+1)) //nolint:gosec // bounded by size
	out = append(out, b.Token[:]...)
	out = append(out, b.Signature...)
	for _, m := range b.Marks {
		if m < 0 || m >= poll.MaxOptions {
			return nil, errors.New("no such option")
		}
		out = binary.BigEndian.AppendUint16(out, uint16(m)) //nolint:gosec // checked above
	}
	return out[:r], nil
}

func (r Rack) unpack(record []byte) (b ballotbox.Ballot, err error) {
	n := int(binary.BigEndian.Uint16(record)) - 1
	rest := record[headBytes+poll.TokenSize+signatureSize:]
	if n < 0 || 2*n > len(rest) {
		return b, fmt.Errorf("the ballot %x is damaged", r.token(record))
	}
	copy(b.Token[:], r.token(record))
	b.Signature = bytes.Clone(record[headBytes+poll.TokenSize : headBytes+poll.TokenSize+signatureSize])
	b.Marks = make([]int, n)
	for i := range b.Marks {
		b.Marks[i] = int(binary.BigEndian.Uint16(rest[2*i:]))
	}
	return b, nil
}

// Ballots reads all ballots of a vote, by their tokens.
func (r Rack) Ballots(vote string, data []byte) ([]ballotbox.Ballot, error) {
	out := make([]ballotbox.Ballot, r.Len(data))
	for n := range out {
		b, err := r.unpack(r.at(data, n))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", vote, err)
		}
		b.Vote = vote
		out[n] = b
	}
	return out, nil
}
