package ballots

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/domain/poll"
)

const (
	slotBytes = 3900 // fits in a 16 KB page without overflow pages
	maxSlots  = 4096
)

// slotLayout describes how a ballot box is divided into slots (blocks of ballots): the number of slots, and the number
// of ballots that fit in each.
type slotLayout struct {
	codec.BallotBlockLayout
	ballotsPerSlot, slotCount int
}

// newSlotLayout chooses the number and size of the slots (blocks of ballots). When everyone votes, a slot is a quarter
// full on average, so a slot rarely overflows.
func newSlotLayout(marks, voters int) slotLayout {
	l := slotLayout{BallotBlockLayout: codec.BallotBlockLayoutFor(marks), slotCount: 1}
	l.ballotsPerSlot = max(4, slotBytes/int(l.BallotBlockLayout))
	for l.slotCount*l.ballotsPerSlot < 4*voters && l.slotCount < maxSlots {
		l.slotCount *= 2
	}
	return l
}

// slotOf returns the number of the slot (block of ballots) for a ballot's token. It hashes the token first, because
// devices generate the tokens and their values may not be evenly distributed.
func (l slotLayout) slotOf(token [poll.TokenSize]byte) int {
	h := sha256.Sum256(token[:])
	return int(binary.BigEndian.Uint32(h[:4])) % l.slotCount
}

func sortByToken(all []ballotbox.Ballot) {
	slices.SortFunc(all, func(a, b ballotbox.Ballot) int { return bytes.Compare(a.Token[:], b.Token[:]) })
}
