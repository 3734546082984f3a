package engine

import (
	"context"
	"log/slog"

	"phonghop/shared/protocol"
)

// receiptCache holds the newest receipts, so that a quick retry needs no log lookup.
type receiptCache struct {
	byKey map[CommandKey]Receipt
	order []CommandKey
}

const (
	maxCachedReceipts = 2048
	// maxUnsavedReceipts limits the receipts waiting for the next write. The cache always holds at least that many.
	maxUnsavedReceipts = maxCachedReceipts/2 - batchSize
)

func newReceiptCache() *receiptCache { return &receiptCache{byKey: map[CommandKey]Receipt{}} }

func (c *receiptCache) put(r Receipt) {
	if _, ok := c.byKey[r.CommandKey]; !ok {
		c.order = append(c.order, r.CommandKey)
	}
	c.byKey[r.CommandKey] = r
	if len(c.order) > maxCachedReceipts {
		for _, k := range c.order[:maxCachedReceipts/2] {
			delete(c.byKey, k)
		}
		c.order = append(c.order[:0:0], c.order[maxCachedReceipts/2:]...)
	}
}

// recentReceipt looks up a receipt in the pending batch and the cache.
func (a *MeetingActor) recentReceipt(k CommandKey) (Receipt, bool) {
	for _, r := range a.batch.receipts {
		if r.CommandKey == k {
			return r, true
		}
	}
	r, ok := a.receipts.byKey[k]
	return r, ok
}

// receipt looks up a receipt in memory, then in the log.
func (a *MeetingActor) receipt(k CommandKey) (Receipt, bool, error) {
	if r, ok := a.recentReceipt(k); ok {
		return r, true, nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	return a.options.Log.Receipt(ctx, a.logOwner, k)
}

// isOutOfOrder reports whether c would overtake its predecessor, which the client must resend first.
func (a *MeetingActor) isOutOfOrder(c *Command) bool {
	if c.AfterCommandID == "" {
		return false
	}
	before := c.Key
	before.CommandID = c.AfterCommandID
	_, answered, err := a.receipt(before)
	return err != nil || !answered
}

// deferReceipts queues the receipts of commands that changed nothing, to be written with the next change. Until then a
// retry sees the same state and has the same result. After it, a retry without a receipt could overwrite newer
// changes.
func (a *MeetingActor) deferReceipts(receipts []Receipt) {
	for _, r := range receipts {
		a.receipts.put(r)
	}
	a.unsavedReceipts = append(a.unsavedReceipts, receipts...)
	if len(a.unsavedReceipts) > maxUnsavedReceipts {
		a.flushReceipts()
	}
}

// flushReceipts writes the deferred receipts and reports whether it succeeded.
func (a *MeetingActor) flushReceipts() bool {
	if len(a.unsavedReceipts) == 0 {
		return true
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	if err := a.options.Log.Append(ctx, Batch{Owner: a.logOwner, Receipts: a.unsavedReceipts}); err != nil {
		// Losing the receipts is harmless for now: the state is unchanged, so a retry still changes nothing.
		slog.Warn("cannot save command receipts", "owner", a.logOwner, "answers", len(a.unsavedReceipts), "err", err)
		if len(a.unsavedReceipts) > maxUnsavedReceipts {
			a.unsavedReceipts = nil
		}
		return false
	}
	a.unsavedReceipts = nil
	return true
}

// result converts the receipt to a Result.
func (r Receipt) result(epoch string) Result {
	if r.Code != "" {
		return Result{Code: r.Code, What: r.What}
	}
	return Result{Positions: withEpoch(r.Positions, epoch)}
}

func withEpoch(positions []protocol.Position, epoch string) []protocol.Position {
	out := make([]protocol.Position, len(positions))
	for i, p := range positions {
		p.Epoch = epoch
		out[i] = p
	}
	return out
}
