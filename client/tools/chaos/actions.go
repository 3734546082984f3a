package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"

	"github.com/google/uuid"
)

// userAction is a user's command together with its target stream.
type userAction struct {
	streamName string
	documentID string // the annotated document; empty for other commands
	isPrivate  bool   // targets the user's private annotations
	body       json.RawMessage
}

// simulatedUser generates the random actions of one person. No two people change the same value, so the order of their
// actions does not matter. This lets the ledger (the test's record of all commands) predict the final state.
type simulatedUser struct {
	room      *testRoom
	user      person
	random    *rand.Rand
	strokeIDs []string // shared strokes that this user may erase
}

func (u *simulatedUser) nextAction() userAction {
	switch u.user {
	case u.room.secretary():
		return u.newAction("meeting/"+meetingID, "item.set_audience", jsonObject{"id": restrictedItemID, "restricted": u.randomBool()})
	case u.room.chair():
		if u.randomBool() {
			return u.inkAction("layer.clear", clearedDocumentID, false, jsonObject{"page": 1 + u.random.IntN(2)})
		}
		return u.strokeAction(clearedDocumentID, false)
	case u.room.presenter():
		if u.random.IntN(4) > 0 {
			return u.newAction("item/"+meetingID+"/"+runningItemID, "page.show", jsonObject{
				"item":     runningItemID,
				"document": sharedDocumentID,
				"version":  1,
				"page":     u.randomPage(),
			})
		}
	}

	switch n := u.random.IntN(20); {
	case n < 7:
		return u.voteAction(runningItemID)
	case n < 9:
		return u.voteAction(advanceVoteItemID)
	case n < 11:
		return u.newAction(
			"meeting/"+meetingID,
			"rsvp.give",
			[]jsonObject{{"reply": "coming"}, {"reply": "absent", "reason": "Đi công tác"}}[u.random.IntN(2)],
		)
	case n < 13:
		return u.inkAction("page.bookmark", sharedDocumentID, true, jsonObject{"version": 1, "page": u.randomPage(), "on": u.randomBool()})
	case n < 15 && len(u.strokeIDs) > 0:
		id := u.strokeIDs[u.random.IntN(len(u.strokeIDs))]
		return u.inkAction("strokes.erase", sharedDocumentID, false, jsonObject{"ids": []string{id}})
	}

	return u.strokeAction(sharedDocumentID, u.random.IntN(4) == 0)
}

func (u *simulatedUser) randomBool() bool { return u.random.IntN(2) == 0 }
func (u *simulatedUser) randomPage() int  { return 1 + u.random.IntN(pageCount) }

func (u *simulatedUser) newAction(stream, kind string, data jsonObject) userAction {
	body, err := json.Marshal(jsonObject{"kind": kind, "data": data})
	if err != nil {
		panic(err) // only strings and numbers: cannot fail
	}
	return userAction{streamName: stream, body: body}
}

func (u *simulatedUser) voteAction(item string) userAction {
	return u.newAction("item/"+meetingID+"/"+item, "vote.cast", jsonObject{
		"item":   item,
		"vote":   "v-1",
		"ballot": jsonObject{"marks": []int{u.random.IntN(2)}},
	})
}

func (u *simulatedUser) inkAction(kind, document string, private bool, data jsonObject) userAction {
	data["item"] = runningItemID
	data["document"] = document

	stream := fmt.Sprintf("ink/%s/%s/%s", meetingID, runningItemID, document)
	if private {
		stream = "private_notes/" + meetingID
	}

	a := u.newAction(stream, kind, data)
	a.documentID = document
	a.isPrivate = private
	return a
}

func (u *simulatedUser) strokeAction(document string, private bool) userAction {
	id := uuid.NewString()
	if !private && document == sharedDocumentID {
		u.strokeIDs = append(u.strokeIDs, id)
	}
	return u.inkAction("stroke.add", document, private, jsonObject{"stroke": jsonObject{
		"id": id, "page": u.randomPage(), "version": 1, "tool": "pen", "colour": 1, "width": 1, "ink": "ECiMSIhgiIgYTjA",
	}})
}
