//go:build unix

package officetest

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// The size of the benchmark's office. The same secretary and chair take part in every meeting.
const (
	historyPeople, historyUnits, historyBodies = roster.MaxPeople, 200, 10
	historyMeetings, meetingsPerYear           = 1000, 200
	membersPerBody, guestsPerMeeting           = 15, 25
	itemsPerMeeting, pageTurnsPerItem          = 3, 5
	tasksPerMeeting                            = 2
)

var historyStart = time.Date(2022, 1, 1, 8, 0, 0, 0, workday.VietnamTimeZone)

// history writes five years of meetings through the engine.
type history struct {
	b        *testing.B
	room     *servertest.Room
	registry *engine.Registry
	files    []string // hashes of uploads
	pending  sync.WaitGroup
}

func staffID(n int) roster.PersonID {
	return roster.PersonID(fmt.Sprint("p", n%(historyPeople-len(servertest.People()))))
}

func unitID(n int) org.UnitID { return org.UnitID(fmt.Sprint("u", n%historyUnits)) }

func unitName(n int) string { return fmt.Sprint("Phòng chuyên môn số ", n%historyUnits) }

func (h *history) must(err error) {
	h.b.Helper()
	if err != nil {
		h.b.Fatal(err)
	}
}

// writeHistory adds what the room still lacks, so that an interrupted run can be continued.
func writeHistory(b *testing.B, room *servertest.Room) {
	h := &history{b: b, room: room, registry: room.Services().Registry}
	client := signIn(b, room, secretary)
	for i := range 2 * itemsPerMeeting {
		var file protocol.UploadResponse
		h.must(client.Call(
			b.Context(),
			http.MethodPost,
			"/v1/documents?name=a.pdf",
			servertest.PDF(fmt.Sprint("document ", i), pageTurnsPerItem),
			&file,
		))
		h.files = append(h.files, file.Hash)
	}

	if len(h.registry.Roster().State().Org.Units) == 0 {
		h.addOrganization()
	}

	for n := len(h.registry.Catalog().Meetings(secretary)); n < historyMeetings; n++ {
		starts := historyStart.AddDate(n/meetingsPerYear, 0, 1+n%meetingsPerYear*360/meetingsPerYear)
		h.holdMeeting(n, starts)
	}
}

func (h *history) addOrganization() {
	change := func(c roster.Command) { h.must(h.registry.Roster().Do(h.b.Context(), roster.Actor{IsOwner: true}, c)) }
	var structure org.Change
	for n := range historyUnits {
		unit := org.Unit{ID: unitID(n), Name: unitName(n)}
		if n > 0 {
			unit.Parent = unitID(n / 10)
		}
		structure.Units = append(structure.Units, unit)
	}

	for n := range historyPeople - len(servertest.People()) {
		change(roster.SetPerson{Person: roster.Person{ID: staffID(n), Kind: roster.KindPerson, Name: fmt.Sprint("Nguyễn Văn Bình ", n)}})
		structure.Positions = append(structure.Positions, org.Position{Person: staffID(n), Unit: unitID(n), Title: "Chuyên viên"})
	}

	for n := range historyBodies {
		body := org.Body{
			ID:      org.BodyID(fmt.Sprint("b", n)),
			Name:    fmt.Sprint("Ban số ", n),
			Members: []org.Membership{{Person: chair, Role: org.Chairman}},
		}
		for i := range membersPerBody - 1 {
			body.Members = append(body.Members, org.Membership{Person: staffID(n*membersPerBody + i)})
		}
		structure.Bodies = append(structure.Bodies, body)
	}

	change(roster.ChangeOrg{Change: structure})
}

// send queues commands, so that the engine commits many at once.
func (h *history) send(person meeting.PersonID, id string, commands ...meeting.Command) {
	for _, c := range commands {
		h.pending.Add(1)
		h.must(
			h.registry.Submit(
				h.b.Context(),
				id,
				engine.Command{
					Key:     newCommandKey(person),
					Actor:   meeting.Actor{Person: person},
					Payload: c,
					OnResult: func(r engine.CommandResult) {
						defer h.pending.Done()
						if r.Code != "" {
							h.b.Errorf("%s in %s: %s %s", c.Kind(), id, r.Code, r.RefusalSubject)
						}
					},
				},
			),
		)
	}
}

func newCommandKey(person meeting.PersonID) engine.CommandKey {
	return engine.CommandKey{PersonID: string(person), ClientID: "history", CommandID: rand.Text()}
}

// setTime waits for the queued commands, and then sets the clock.
func (h *history) setTime(at time.Time) {
	h.pending.Wait()
	if h.b.Failed() {
		h.b.FailNow()
	}
	h.room.AdvanceClock(at.Sub(h.room.Now()))
}

func (h *history) holdMeeting(n int, starts time.Time) {
	id := fmt.Sprint("m", n)
	body := org.BodyID(fmt.Sprint("b", n%historyBodies))
	h.setTime(starts.Add(-12 * time.Hour))

	h.send(secretary, id, meeting.Create{
		Description: meeting.Description{
			Title:    fmt.Sprint("Phiên họp thường kỳ số ", n),
			Place:    "Phòng họp số 1",
			Starts:   starts,
			Body:     body,
			HostUnit: unitID(n),
		},
	})

	var voters, guests []meeting.PersonID
	for _, m := range h.registry.Roster().State().Org.MembersOn(body, org.DateOf(starts)) {
		voters = append(voters, m.Person)
	}

	for i := range guestsPerMeeting {
		guests = append(guests, staffID(historyBodies*membersPerBody+(n*guestsPerMeeting+i)%(historyPeople-200)))
		h.send(secretary, id, meeting.SetParticipant{Participant: meeting.Participant{Person: guests[i]}})
	}

	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua dự thảo"

	items := make([]meeting.ItemID, itemsPerMeeting)
	for i := range items {
		items[i] = meeting.ItemID(fmt.Sprint("i", i))
		h.send(
			secretary,
			id,
			meeting.AddItem{
				ID:      items[i],
				Type:    meeting.ItemDecide,
				Details: meeting.ItemDetails{Title: "Báo cáo tình hình thực hiện kế hoạch", Unit: unitName(n + i)},
			},
			meeting.AttachDocument{Item: items[i], Document: "a", Title: "Tờ trình", Name: "a.pdf", Hash: h.files[2*i]},
			meeting.AttachDocument{Item: items[i], Document: "b", Title: "Dự thảo", Name: "b.pdf", Hash: h.files[2*i+1]},
			meeting.PrepareVote{Item: items[i], Vote: "v", Plan: plan},
		)
	}

	h.send(secretary, id, meeting.Publish{})
	h.setTime(starts)
	h.send(secretary, id, meeting.RecordPresence{People: append(guests, voters...), As: attendance.Present})
	h.send(chair, id, meeting.OpenSitting{})

	for i, item := range items {
		h.send(chair, id, meeting.SetItemState{Item: item, To: meeting.Running}, meeting.GivePresenter{Item: item, To: chair})
		for page := range pageTurnsPerItem {
			h.send(chair, id, meeting.ShowPage{Item: item, PageRef: meeting.PageRef{Document: "a", Page: page + 1}})
		}

		h.send(chair, id, meeting.OpenVote{Item: item, Vote: "v"})
		for _, voter := range voters {
			h.send(voter, id, meeting.CastVote{Item: item, Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}})
		}

		h.send(
			chair,
			id,
			meeting.CloseVote{Item: item, Vote: "v"},
			meeting.AnnounceVote{Item: item, Vote: "v"},
			meeting.GiveFloor{Item: item, To: guests[i]},
		)

		h.setTime(starts.Add(time.Duration(i+1) * 30 * time.Minute))
	}

	h.send(chair, id, meeting.Close{})
	h.setTime(starts.Add(3 * time.Hour))
	for i, item := range items[:tasksPerMeeting] {
		h.assignTask(task.Source{Meeting: id, Item: item}, guests[i], n < historyMeetings-meetingsPerYear/4)
	}
}

func (h *history) assignTask(source task.Source, assignee meeting.PersonID, isDone bool) {
	ref := task.Ref{Task: task.ID(source.Meeting + string(source.Item))}
	commands := []task.Command{task.Assign{
		Ref:         ref,
		Description: "Hoàn thiện dự thảo theo ý kiến tại phiên họp",
		Due:         string(org.DateOf(h.room.Now().AddDate(0, 0, 14))),
		Assignee:    task.Party{Person: assignee},
		Source:      source,
	}}
	if isDone {
		commands = append(commands, task.Confirm{Ref: ref})
	}

	for _, c := range commands {
		r, err := h.registry.Tasks().Do(h.b.Context(), engine.TaskCommand{Key: newCommandKey(chair), Payload: c})
		if err != nil || r.Code != "" {
			h.b.Fatalf("%s: %v %s %s", c.Kind(), err, r.Code, r.RefusalSubject)
		}
	}
}
