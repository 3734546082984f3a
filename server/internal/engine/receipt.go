package engine

import (
	"context"
	"log/slog"

	"phonghop/shared/protocol"
)

// receiptCache holds the newest command results (receipts), so that a quick retry needs no log lookup.
type receiptCache struct {
	byKey                map[CommandKey]Receipt
	keysInInsertionOrder []CommandKey
}

const (
	maxCachedReceipts = 2048
	// maxUnsavedReceipts limits how many command results (receipts) may wait for the next log write. The limit is low
	// enough that every unsaved receipt stays in the receipt cache.
	maxUnsavedReceipts = maxCachedReceipts/2 - maxRequestsPerBatch
)

func newReceiptCache() *receiptCache { return &receiptCache{byKey: map[CommandKey]Receipt{}} }

func (c *receiptCache) put(r Receipt) {
	if _, ok := c.byKey[r.CommandKey]; !ok {
		c.keysInInsertionOrder = append(c.keysInInsertionOrder, r.CommandKey)
	}

	c.byKey[r.CommandKey] = r
	if len(c.keysInInsertionOrder) > maxCachedReceipts {
		for _, k := range c.keysInInsertionOrder[:maxCachedReceipts/2] {
			delete(c.byKey, k)
		}
		c.keysInInsertionOrder = append(c.keysInInsertionOrder[:0:0], c.keysInInsertionOrder[maxCachedReceipts/2:]...)
	}
}

// findReceiptInMemory looks up a receipt in the pending batch and the cache.
func (a *MeetingActor) findReceiptInMemory(k CommandKey) (Receipt, bool) {
	for _, r := range a.batch.receipts {
		if r.CommandKey == k {
			return r, true
		}
	}
	r, ok := a.receipts.byKey[k]
	return r, ok
}

// findReceipt looks up a receipt in memory, then in the log.
func (a *MeetingActor) findReceipt(k CommandKey) (Receipt, bool, error) {
	if r, ok := a.findReceiptInMemory(k); ok {
		return r, true, nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	return a.options.Log.Receipt(ctx, a.streamGroupName, k)
}

// isOutOfOrder reports whether c depends on an earlier command that has no final result yet. The client must resend
// that command first.
func (a *MeetingActor) isOutOfOrder(c *Command) bool {
	if c.AfterCommandID == "" {
		return false
	}
	before := c.Key
	before.CommandID = c.AfterCommandID
	_, answered, err := a.findReceipt(before)
	return err != nil || !answered
}

// queueReceiptsForNextWrite queues the results (receipts) of commands that changed nothing. They are written to the
// log with the next state change. Until then, a retried command sees an unchanged state and gets its original result
// again. After the state changes, the stored receipt prevents a retried command from overwriting newer data.
func (a *MeetingActor) queueReceiptsForNextWrite(receipts []Receipt) {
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

	if err := a.options.Log.Append(ctx, LogWriteBatch{Owner: a.streamGroupName, Receipts: a.unsavedReceipts}); err != nil {
		// Losing the receipts is harmless for now: the state is unchanged, so a retry still changes nothing.
		slog.Warn("cannot save command receipts", "owner", a.streamGroupName, "answers", len(a.unsavedReceipts), "err", err)
		if len(a.unsavedReceipts) > maxUnsavedReceipts {
			a.unsavedReceipts = nil
		}
		return false
	}

	a.unsavedReceipts = nil
	return true
}

// result converts the receipt to a Result.
func (r Receipt) result(epoch string) CommandResult {
	if r.Code != "" {
		return CommandResult{Code: r.Code, RefusalSubject: r.RefusalSubject}
	}
	return CommandResult{Positions: withEpoch(r.Positions, epoch)}
}

func withEpoch(positions []protocol.Position, epoch string) []protocol.Position {
	out := make([]protocol.Position, len(positions))
	for i, p := range positions {
		p.Epoch = epoch
		out[i] = p
	}
	return out
}
