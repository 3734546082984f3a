package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"

	"github.com/google/uuid"
)

// action is a user's command together with its target stream.
type action struct {
	stream   string
	document string // the annotated document; empty for other commands
	private  bool   // targets the user's private annotations
	body     json.RawMessage
}

// simUser generates the random actions of one person. No two people change the same value, so the ledger can predict
// the final state.
type simUser struct {
	room      *testRoom
	me        person
	random    *rand.Rand
	strokeIDs []string // shared strokes that it may erase
}

func (p *simUser) nextAction() action {
	switch p.me {
	case p.room.secretary():
		return p.newAction("meeting/"+meetingID, "item.set_audience", object{"id": restrictedItem, "restricted": p.randomBool()})
	case p.room.chair():
		if p.randomBool() {
			return p.inkAction("layer.clear", clearedDocument, false, object{"page": 1 + p.random.IntN(2)})
		}
		return p.strokeAction(clearedDocument, false)
	case p.room.presenter():
		if p.random.IntN(4) > 0 {
			return p.newAction("item/"+meetingID+"/"+runningItem, "page.show", object{"item": runningItem, "document": sharedDocument, "version": 1, "page": p.randomPage()})
		}
	}
	switch n := p.random.IntN(20); {
	case n < 7:
		return p.voteAction(runningItem)
	case n < 9:
		return p.voteAction(advanceVoteItem)
	case n < 11:
		return p.newAction("meeting/"+meetingID, "answer.give", []object{{"reply": "coming"}, {"reply": "absent", "reason": "Đi công tác"}}[p.random.IntN(2)])
	case n < 13:
		return p.inkAction("page.mark", sharedDocument, true, object{"version": 1, "page": p.randomPage(), "on": p.randomBool()})
	case n < 15 && len(p.strokeIDs) > 0:
		id := p.strokeIDs[p.random.IntN(len(p.strokeIDs))]
		return p.inkAction("strokes.erase", sharedDocument, false, object{"ids": []string{id}})
	}
	return p.strokeAction(sharedDocument, p.random.IntN(4) == 0)
}

func (p *simUser) randomBool() bool { return p.random.IntN(2) == 0 }
func (p *simUser) randomPage() int  { return 1 + p.random.IntN(pageCount) }

func (p *simUser) newAction(stream, kind string, data object) action {
	body, err := json.Marshal(object{"kind": kind, "data": data})
	if err != nil {
		panic(err) // only strings and numbers: cannot fail
	}
	return action{stream: stream, body: body}
}

func (p *simUser) voteAction(item string) action {
	return p.newAction("item/"+meetingID+"/"+item, "vote.cast", object{"item": item, "vote": "v-1", "ballot": object{"marks": []int{p.random.IntN(2)}}})
}

func (p *simUser) inkAction(kind, document string, private bool, data object) action {
	data["item"], data["document"] = runningItem, document
	stream := fmt.Sprintf("ink/%s/%s/%s", meetingID, runningItem, document)
	if private {
		stream = "person/" + meetingID
	}
	a := p.newAction(stream, kind, data)
	a.document, a.private = document, private
	return a
}

func (p *simUser) strokeAction(document string, private bool) action {
	id := uuid.NewString()
	if !private && document == sharedDocument {
		p.strokeIDs = append(p.strokeIDs, id)
	}
	return p.inkAction("stroke.add", document, private, object{"stroke": object{
		"id": id, "page": p.randomPage(), "version": 1, "tool": "pen", "colour": 1, "width": 1, "ink": "ECiMSIhgiIgYTjA",
	}})
}
