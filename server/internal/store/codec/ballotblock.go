package codec

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sort"

	"phonghop/server/internal/vote/ballotbox"
	"phonghop/shared/domain/poll"
)

// BallotBlock is the storage layout of secret ballots; its value is the record size in bytes. Records are sorted by
// token and followed by zeros, so the bytes do not reveal the order of casting.
type BallotBlock int

// signatureSize is the size of a ballot signature in bytes.
const signatureSize = ballotbox.KeyBits / 8

const headerSize = 2 // holds 1 + the number of marks; 0 means an unused record

// BallotBlockFor returns the layout for ballots with at most the given number of marks.
func BallotBlockFor(marks int) BallotBlock {
	return BallotBlock(headerSize + poll.TokenSize + signatureSize + 2*marks)
}

func (r BallotBlock) recordAt(data []byte, n int) []byte { return data[n*int(r) : (n+1)*int(r)] }

func (r BallotBlock) token(record []byte) []byte {
	return record[headerSize : headerSize+poll.TokenSize]
}

// Len returns the number of ballots in data.
func (r BallotBlock) Len(data []byte) int {
	return sort.Search(len(data)/int(r), func(n int) bool { return binary.BigEndian.Uint16(r.recordAt(data, n)) == 0 })
}

// find returns the index of token, or the index at which to insert it.
func (r BallotBlock) find(data []byte, token []byte) (n int, found bool) {
	return sort.Find(r.Len(data), func(n int) int { return bytes.Compare(token, r.token(r.recordAt(data, n))) })
}

// CheckDuplicate looks for b's token in data. answer is nil if it is new, ballotbox.ErrDuplicate if it is stored with
// the same marks, and ballotbox.ErrTokenUsed if the marks differ.
func (r BallotBlock) CheckDuplicate(data []byte, b ballotbox.Ballot) (answer, err error) {
	n, found := r.find(data, b.Token[:])
	if !found {
		return nil, nil
	}
	old, err := r.unpack(r.recordAt(data, n))
	if err != nil {
		return nil, err
	}
	if !slices.Equal(old.Marks, b.Marks) {
		return ballotbox.ErrTokenUsed, nil
	}
	return ballotbox.ErrDuplicate, nil
}

// Insert inserts a new packed ballot in token order and returns the updated data. If data is full, it grows by more
// records.
func (r BallotBlock) Insert(data, record []byte, more int) []byte {
	used := r.Len(data)
	if (used+1)*int(r) > len(data) {
		data = append(data[:len(data):len(data)], make([]byte, int(r)*more)...)
	}
	n, _ := r.find(data, r.token(record))
	copy(data[(n+1)*int(r):], data[n*int(r):used*int(r)])
	copy(r.recordAt(data, n), record)
	return data
}

// Pack encodes a ballot. It returns an error if the ballot does not fit this layout or has a mark out of range.
func (r BallotBlock) Pack(b ballotbox.Ballot) ([]byte, error) {
	if len(b.Signature) != signatureSize || BallotBlockFor(len(b.Marks)) > r {
		return nil, errors.New("ballot does not fit the record layout")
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

func (r BallotBlock) unpack(record []byte) (b ballotbox.Ballot, err error) {
	n := int(binary.BigEndian.Uint16(record)) - 1
	rest := record[headerSize+poll.TokenSize+signatureSize:]
	if n < 0 || 2*n > len(rest) {
		return b, fmt.Errorf("the ballot %x is damaged", r.token(record))
	}
	copy(b.Token[:], r.token(record))
	b.Signature = bytes.Clone(record[headerSize+poll.TokenSize : headerSize+poll.TokenSize+signatureSize])
	b.Marks = make([]int, n)
	for i := range b.Marks {
		b.Marks[i] = int(binary.BigEndian.Uint16(rest[2*i:]))
	}
	return b, nil
}

// Ballots decodes all ballots in data, in token order.
func (r BallotBlock) Ballots(vote string, data []byte) ([]ballotbox.Ballot, error) {
	out := make([]ballotbox.Ballot, r.Len(data))
	for n := range out {
		b, err := r.unpack(r.recordAt(data, n))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", vote, err)
		}
		b.Vote = vote
		out[n] = b
	}
	return out, nil
}
