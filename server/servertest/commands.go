package servertest

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Execute decides a command as if the person's device had sent it. The error names the code of a refusal.
func (r *Room) Execute(meetingID string, person meeting.PersonID, cmd meeting.Command) error {
	answered := make(chan engine.CommandResult, 1)
	err := r.services.Registry.Submit(context.Background(), meetingID, engine.Command{
		Key:      newCommandKey(person),
		Actor:    meeting.Actor{Person: person},
		Payload:  cmd,
		OnResult: func(result engine.CommandResult) { answered <- result },
	})
	if err != nil {
		return err
	}

	return refusalOf(cmd.Kind(), <-answered)
}

// ExecuteTask is like Execute for a task command.
func (r *Room) ExecuteTask(person meeting.PersonID, cmd task.Command) error {
	result, err := r.services.Registry.Tasks().Do(context.Background(), engine.TaskCommand{Key: newCommandKey(person), Payload: cmd})
	if err != nil {
		return err
	}
	return refusalOf(cmd.Kind(), result)
}

// AddPrivateStroke adds a stroke to a person's private notes.
func (r *Room) AddPrivateStroke(meetingID string, person meeting.PersonID, cmd meeting.AddStroke) {
	r.t.Helper()
	_, err := r.services.Notes.Submit(context.Background(), privatenotes.Command{
		NotebookID: privatenotes.NotebookID{Person: string(person), Meeting: meetingID},
		Client:     "servertest",
		Command:    rand.Text(),
		Payload:    cmd,
	})
	if err != nil {
		r.t.Fatal(err)
	}
}

func newCommandKey(person meeting.PersonID) engine.CommandKey {
	return engine.CommandKey{PersonID: string(person), ClientID: "servertest", CommandID: rand.Text()}
}

func refusalOf(kind string, result engine.CommandResult) error {
	if result.Code == "" {
		return nil
	}
	return fmt.Errorf("%s is refused: %s %s", kind, result.Code, result.RefusalSubject)
}

// Upload stores a file as if the person had uploaded it, and returns its hash.
func (r *Room) Upload(person meeting.PersonID, name string, data []byte) (hash string) {
	r.t.Helper()
	stored, err := r.services.Documents.Upload(context.Background(), name, bytes.NewReader(data))
	if err != nil {
		r.t.Fatal(err)
	}
	if err := r.services.Documents.RecordUploader(context.Background(), stored.Hash, string(person)); err != nil {
		r.t.Fatal(err)
	}

	return stored.Hash
}

// OnMeetingEvent makes the room call f, on any goroutine, with each event of a meeting that it is about to commit. It replaces
// the function of FaultyLog.BeforeAppend.
func (r *Room) OnMeetingEvent(f func(meeting.Body)) {
	r.EventLog().BeforeAppend(func(b engine.LogWriteBatch) {
		for _, entry := range b.Entries {
			if body, err := meeting.DecodeBody(entry.Body); err == nil { // the log also has the events of tasks and the roster
				f(body)
			}
		}
	})
}
