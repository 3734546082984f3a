package apptest

import (
	"fmt"
	"net/http"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// AddAttendees adds people to the room and to the sample meeting, outside the committee, whose size is limited. They cannot sign
// in. It returns their IDs in the order of the names.
func (r *Room) AddAttendees(names ...string) (ids []meeting.PersonID) {
	r.T.Helper()
	count := len(r.Roster().People)

	var people []roster.Command
	var participants []meeting.Command
	for i, name := range names {
		order := count + i + 1
		id := meeting.PersonID(fmt.Sprint("attendee-", order))
		ids = append(ids, id)

		people = append(people, roster.SetPerson{Person: roster.Person{ID: id, Kind: roster.KindPerson, Name: name, Order: order}})
		participants = append(participants, meeting.SetParticipant{Participant: meeting.Participant{Person: id}})
	}

	r.ChangeRoster(people...)
	r.Do(Secretary, participants...)
	return ids
}

// UploadLongDocument uploads a document without text, and returns its hash. From then on each page image takes the server five
// seconds, so that a device does not download thousands of them in the background.
func (r *Room) UploadLongDocument(pages int) (hash string) {
	r.T.Helper()
	r.Intercept(protocol.GetPageImage, func(w http.ResponseWriter, request *http.Request) {
		select {
		case <-time.After(5 * time.Second):
			r.serveSmallPage(w, request)
		case <-request.Context().Done():
		}
	})

	return r.Upload(Secretary, "long.pdf", servertest.PDF(servertest.TitlePrefixFailingText, pages))
}
