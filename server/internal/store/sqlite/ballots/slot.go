package ballots

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/vote/ballotbox"
	"phonghop/shared/domain/poll"
)

const (
	slotBytes = 3900 // fits in a 16 KB page without overflow pages
	maxSlots  = 4096
)

// slotLayout describes how a ballot box is divided into slots (blocks of ballots): the number of slots, and the number
// of ballots that fit in each.
type slotLayout struct {
	codec.BallotBlock
	ballotsPerSlot, slotCount int
}

// newSlotLayout sizes the slots so that they are a quarter full on average when everyone votes, which makes overflow
// rare.
func newSlotLayout(marks, voters int) slotLayout {
	l := slotLayout{BallotBlock: codec.BallotBlockFor(marks), slotCount: 1}
	l.ballotsPerSlot = max(4, slotBytes/int(l.BallotBlock))
	for l.slotCount*l.ballotsPerSlot < 4*voters && l.slotCount < maxSlots {
		l.slotCount *= 2
	}
	return l
}

// slotOf returns the slot number for a token. Devices generate the tokens, so they are hashed in case they are not
// uniformly random.
func (l slotLayout) slotOf(token [poll.TokenSize]byte) int {
	h := sha256.Sum256(token[:])
	return int(binary.BigEndian.Uint32(h[:4])) % l.slotCount
}

func sortByToken(all []ballotbox.Ballot) {
	slices.SortFunc(all, func(a, b ballotbox.Ballot) int { return bytes.Compare(a.Token[:], b.Token[:]) })
}
