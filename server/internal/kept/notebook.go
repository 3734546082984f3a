package kept

import (
	"phonghop/server/internal/notebook"
	"phonghop/server/internal/room"
	"phonghop/shared/protocol"
)

// AnswersOf names the owner of a book's answers, which lie with the receipts of
// the meetings' logs.
func AnswersOf(b notebook.BookID) string { return "notes/" + b.Meeting }

// ReceiptOf is the receipt in whose form an answer is kept.
func ReceiptOf(b notebook.BookID, a notebook.Result) room.Receipt {
	r := room.Receipt{CommandKey: room.CommandKey{Person: b.Person, Client: a.Client, Command: a.Command}, Code: a.Code, What: a.What}
	if a.Seq > 0 {
		r.Positions = []protocol.Position{{Seq: a.Seq}} // whose stream it is the book knows
	}
	return r
}

// AnswerOf is the answer that a receipt keeps.
func AnswerOf(r room.Receipt) notebook.Result {
	a := notebook.Result{Client: r.Client, Command: r.Command, Code: r.Code, What: r.What}
	if len(r.Positions) > 0 {
		a.Seq = r.Positions[0].Seq
	}
	return a
}
