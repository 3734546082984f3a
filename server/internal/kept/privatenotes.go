package kept

import (
	"phonghop/server/internal/notebook"
	"phonghop/server/internal/room"
	"phonghop/shared/protocol"
)

// NotesReceiptOwner returns the owner name under which the results of private-note commands are stored in the receipt
// table.
func NotesReceiptOwner(b notebook.BookID) string { return "notes/" + b.Meeting }

// NotesToReceipt converts the result of a private-note command to a receipt for storage.
func NotesToReceipt(b notebook.BookID, a notebook.Result) room.Receipt {
	r := room.Receipt{CommandKey: room.CommandKey{Person: b.Person, Client: a.Client, Command: a.Command}, Code: a.Code, What: a.What}
	if a.Seq > 0 {
		r.Positions = []protocol.Position{{Seq: a.Seq}} // the stream is implied by b
	}
	return r
}

// NotesFromReceipt is the inverse of NotesToReceipt.
func NotesFromReceipt(r room.Receipt) notebook.Result {
	a := notebook.Result{Client: r.Client, Command: r.Command, Code: r.Code, What: r.What}
	if len(r.Positions) > 0 {
		a.Seq = r.Positions[0].Seq
	}
	return a
}
