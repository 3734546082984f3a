package codec

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sort"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/shared/domain/poll"
)

// BallotBlockLayout describes how secret ballots are stored as fixed-size records; its value is the record size in
// bytes. The records are sorted by ballot token, and unused space is filled with zeros. The stored bytes therefore do
// not reveal the order in which ballots were cast.
type BallotBlockLayout int

// signatureSize is the size of a ballot signature in bytes.
const signatureSize = ballotbox.RSAKeyBits / 8

const ballotRecordHeaderSize = 2 // holds 1 + the number of marks; 0 means an unused record

// BallotBlockLayoutFor returns the layout for ballots with at most the given number of marks.
func BallotBlockLayoutFor(marks int) BallotBlockLayout {
	return BallotBlockLayout(ballotRecordHeaderSize + poll.TokenSize + signatureSize + 2*marks)
}

func (block BallotBlockLayout) recordAt(data []byte, n int) []byte {
	return data[n*int(block) : (n+1)*int(block)]
}

func (block BallotBlockLayout) token(record []byte) []byte {
	return record[ballotRecordHeaderSize : ballotRecordHeaderSize+poll.TokenSize]
}

// Len returns the number of ballots in data.
func (block BallotBlockLayout) Len(data []byte) int {
	return sort.Search(len(data)/int(block), func(n int) bool { return binary.BigEndian.Uint16(block.recordAt(data, n)) == 0 })
}

// find returns the index of token, or the index at which to insert it.
func (block BallotBlockLayout) find(data []byte, token []byte) (n int, found bool) {
	return sort.Find(block.Len(data), func(n int) int { return bytes.Compare(token, block.token(block.recordAt(data, n))) })
}

// CheckDuplicate looks for the token of ballot b among the ballots in data. rejection is nil if the token is not found.
// It is ballotbox.ErrDuplicate if the stored ballot has the same marks as b, and ballotbox.ErrTokenUsed if the marks
// differ.
func (block BallotBlockLayout) CheckDuplicate(data []byte, b ballotbox.Ballot) (rejection, err error) {
	n, found := block.find(data, b.Token[:])
	if !found {
		return nil, nil
	}

	old, err := block.unpack(block.recordAt(data, n))
	if err != nil {
		return nil, err
	}
	if !slices.Equal(old.Marks, b.Marks) {
		return ballotbox.ErrTokenUsed, nil
	}

	return ballotbox.ErrDuplicate, nil
}

// Insert inserts a new packed ballot in token order and returns the updated data. If data is full, it grows by growBy
// records.
func (block BallotBlockLayout) Insert(data, record []byte, growBy int) []byte {
	used := block.Len(data)
	if (used+1)*int(block) > len(data) {
		data = append(data[:len(data):len(data)], make([]byte, int(block)*growBy)...)
	}
	n, _ := block.find(data, block.token(record))
	copy(data[(n+1)*int(block):], data[n*int(block):used*int(block)])
	copy(block.recordAt(data, n), record)
	return data
}

// Pack encodes a ballot. It returns an error if the ballot does not fit this layout or has a mark out of range.
func (block BallotBlockLayout) Pack(b ballotbox.Ballot) ([]byte, error) {
	if len(b.Signature) != signatureSize || BallotBlockLayoutFor(len(b.Marks)) > block {
		return nil, errors.New("ballot does not fit the record layout")
	}

	out := make([]byte, 0, block)
	out = binary.BigEndian.AppendUint16(out, uint16(len(b.Marks)+1)) //nolint:gosec // bounded by size
	out = append(out, b.Token[:]...)
	out = append(out, b.Signature...)
	for _, m := range b.Marks {
		if m < 0 || m >= poll.MaxOptions {
			return nil, errors.New("no such option")
		}
		out = binary.BigEndian.AppendUint16(out, uint16(m)) //nolint:gosec // checked above
	}

	return out[:block], nil
}

func (block BallotBlockLayout) unpack(record []byte) (b ballotbox.Ballot, err error) {
	n := int(binary.BigEndian.Uint16(record)) - 1
	rest := record[ballotRecordHeaderSize+poll.TokenSize+signatureSize:]
	if n < 0 || 2*n > len(rest) {
		return b, fmt.Errorf("the ballot %x is damaged", block.token(record))
	}

	copy(b.Token[:], block.token(record))
	b.Signature = bytes.Clone(record[ballotRecordHeaderSize+poll.TokenSize : ballotRecordHeaderSize+poll.TokenSize+signatureSize])

	b.Marks = make([]int, n)
	for i := range b.Marks {
		b.Marks[i] = int(binary.BigEndian.Uint16(rest[2*i:]))
	}

	return b, nil
}

// Ballots decodes the secret ballots stored in data. They are sorted by their tokens, not by when they were cast.
func (block BallotBlockLayout) Ballots(vote string, data []byte) ([]ballotbox.Ballot, error) {
	out := make([]ballotbox.Ballot, block.Len(data))
	for n := range out {
		b, err := block.unpack(block.recordAt(data, n))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", vote, err)
		}
		b.Vote = vote
		out[n] = b
	}

	return out, nil
}
