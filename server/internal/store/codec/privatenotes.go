package codec

import (
	"phonghop/server/internal/engine"
	"phonghop/server/internal/privatenotes"
	"phonghop/shared/protocol"
)

// NotesReceiptOwner returns the owner name under which the results of private-note commands are stored in the receipt
// table.
func NotesReceiptOwner(b privatenotes.BookID) string { return "notes/" + b.Meeting }

// NotesToReceipt converts the result of a private-note command to a receipt for storage.
func NotesToReceipt(b privatenotes.BookID, a privatenotes.Result) engine.Receipt {
	r := engine.Receipt{CommandKey: engine.CommandKey{Person: b.Person, Client: a.Client, Command: a.Command}, Code: a.Code, What: a.What}
	if a.Seq > 0 {
		r.Positions = []protocol.Position{{Seq: a.Seq}} // the stream is implied by b
	}
	return r
}

// NotesFromReceipt is the inverse of NotesToReceipt.
func NotesFromReceipt(r engine.Receipt) privatenotes.Result {
	a := privatenotes.Result{Client: r.Client, Command: r.Command, Code: r.Code, What: r.What}
	if len(r.Positions) > 0 {
		a.Seq = r.Positions[0].Seq
	}
	return a
}
