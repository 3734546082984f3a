package engine

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// FileUsage finds where uploaded files are used, so that a file is erased only if it may be. It is safe for concurrent use.
type FileUsage struct {
	log     Log
	actors  *actorPool
	catalog *Catalog
	records *FileRecords
	tasks   *Tasks
}

// FileUse is an event that added a file to a meeting, a shelf or a task. The file may have been removed since.
type FileUse struct {
	Hash, Name string
	Event      string // its kind
	Stream     protocol.StreamName
	By         string
	At         time.Time
	IsTask     bool
	Task       task.ID // "" unless the event names its task
	// OfficialTitle is the kind of the official document that uses the file, such as "Biên bản". Such a use has no Name.
	OfficialTitle string
	// Source is the hash of the own or adopted text, if the event submits the file as its fair copy.
	Source string
	// IsRecord is true for a file of an approved official version, for the form of a member's answer, and for any unknown kind of use.
	IsRecord bool
	// IsDocument is true if the file became a document of a meeting or a shelf, and false for a submission or an answer.
	IsDocument bool
	Document   meeting.DocumentID // "" unless IsDocument
	// IsRepeat is true if the event only removes the file, or shows an earlier use to another person. By is then not who added the file.
	IsRepeat bool
}

// FileUses returns the uses of all files, oldest first.
func (u *FileUsage) FileUses(ctx context.Context) (uses []FileUse, err error) {
	entries, err := u.log.EntriesWithFiles(ctx)
	if err != nil {
		return nil, err
	}

	type officialDocument struct{ stream, kind, key string }
	submittedSources := map[officialDocument]string{} // of the latest submission

	for _, e := range entries {
		if e.Stream == protocol.RoomStream {
			continue // it names only erased files
		}

		var body struct {
			Kind string         `json:"kind"`
			Data map[string]any `json:"data"`
		}
		if err := json.Unmarshal(e.Body, &body); err != nil {
			return nil, fmt.Errorf("event %d of %s: %w", e.Seq, e.Stream, err)
		}

		topic, _, _ := strings.Cut(body.Kind, ".")
		use := FileUse{
			Event:      body.Kind,
			By:         e.By,
			At:         e.At,
			IsTask:     topic == "task",
			IsDocument: topic == "document",
			Task:       task.ID(textAt(body.Data, "task")),
		}

		document := officialDocument{e.Stream, textAt(body.Data, "type"), textAt(body.Data, "key")}
		if topic == "official" {
			use.OfficialTitle = official.Kind(document.kind).TitleWithKey(document.key)
		}
		if use.IsDocument {
			use.Document = meeting.DocumentID(textAt(body.Data, "document"))
		}

		isSubmission := body.Kind == official.VersionSubmitted{}.Kind()
		isUnapprovedText := isSubmission || body.Kind == official.Configured{}.Kind()
		isRecord := !use.IsTask && !use.IsDocument && topic != "submission" && !isUnapprovedText
		use.IsRepeat = body.Kind == task.Shown{}.Kind() || body.Kind == meeting.DocumentRemoved{}.Kind()
		use.Stream, _ = protocol.ParseStoredStream(e.Stream)

		add := func(hash, name string) {
			use := use
			use.Hash = hash
			use.Name = name
			use.IsRecord = isRecord && hash != textAt(body.Data, "answer", "file", "hash")
			if isSubmission && hash == textAt(body.Data, "file", "hash") {
				use.Source = textAt(body.Data, "source", "hash")
				submittedSources[document] = use.Source
			}
			uses = append(uses, use)
		}

		forEachFile(body.Data, add)
		isApproval := body.Kind == official.VersionApproved{}.Kind()
		if isApproval && submittedSources[document] != "" { // the event names only the fair copy
			add(submittedSources[document], "")
		}
	}

	return uses, nil
}

// textAt returns the string at a path in decoded JSON, or "".
func textAt(value any, path ...string) string {
	for _, key := range path {
		object, _ := value.(map[string]any)
		value = object[key]
	}
	text, _ := value.(string)
	return text
}

// forEachFile visits every object with a field "hash" in decoded JSON. It does not depend on the kinds of event, so it
// also finds the files of kinds that are added later.
func forEachFile(value any, visit func(hash, name string)) {
	switch value := value.(type) {
	case []any:
		for _, v := range value {
			forEachFile(v, visit)
		}
	case map[string]any:
		if hash, _ := value["hash"].(string); hash != "" {
			name, _ := value["name"].(string)
			visit(hash, name)
		}
		for _, v := range value {
			forEachFile(v, visit)
		}
	}
}

// IsMentioned reports whether any event contains a text, in whatever field. It reads the whole log.
func (u *FileUsage) IsMentioned(ctx context.Context, text string) (bool, error) {
	entries, err := u.log.EntriesContaining(ctx, text)
	return len(entries) > 0, err
}

// ManagesFileUse reports whether a person is a secretary of the meeting of a use, or edits its shelf, and sees its item, or is
// involved in its task. Of a removed item, only the person who added the file counts. An official document that is in no item counts
// for every secretary of the meeting. title is that of the meeting.
func (u *FileUsage) ManagesFileUse(ctx context.Context, person roster.Person, use FileUse) (title string, ok bool, err error) {
	id := use.Stream.Meeting
	if use.IsTask || id == "" {
		return "", use.Stream.Kind == protocol.StreamTasks && use.Stream.Person == person.ID, nil
	}
	if id != meeting.SharedShelfID && !u.catalog.isParticipant(string(person.ID), id) {
		return "", false, nil
	}

	s, err := u.actors.committedStateOf(ctx, id)
	item := use.Stream.Item
	_, itemExists := s.Items[item]
	addedToRemovedItem := !itemExists && use.By == string(person.ID)
	isOfWholeMeeting := use.OfficialTitle != "" && use.Stream.Kind == meeting.StreamMeeting
	editsShelf := (id == meeting.SharedShelfID && person.IsSecretary()) || id == meeting.PrivateShelfID(person.ID)
	isSecretary := s.People[person.ID].HasRole(meeting.Secretary) || editsShelf

	return s.Title, isSecretary && (s.MaySeeItem(person.ID, item) || addedToRemovedItem || isOfWholeMeeting), err
}

// IsProtected reports whether a file with these uses must be kept: it has a secrecy grade, belongs to an approved official
// version or to the submitted result of a task, or see meeting.State.IsDecidedOn. It loads their meetings.
func (u *FileUsage) IsProtected(ctx context.Context, uses []FileUse) (bool, error) {
	for _, use := range uses {
		switch {
		case use.IsRecord ||
			slices.ContainsFunc(u.records.ConfidentialUses(use.Hash), func(f ConfidentialFile) bool { return f.Secret.Hash != "" }):
			return true, nil
		case use.Task != "" && use.Stream.Kind == protocol.StreamTasks:
			t, err := u.tasks.findTask(ctx, "", use.Task)
			if err != nil {
				return false, err
			}

			isHandedIn := t.State == task.Submitted || t.State == task.Confirmed
			if isHandedIn && slices.ContainsFunc(t.Result.Files, func(f task.File) bool { return f.Hash == use.Hash }) {
				return true, nil
			}
		case !use.IsTask && use.Stream.Meeting != "":
			s, err := u.actors.committedStateOf(ctx, use.Stream.Meeting)
			if err != nil {
				return false, err
			}
			if s.IsDecidedOn(use.Hash) {
				return true, nil
			}
		}
	}

	return false, nil
}

// WaitForCommits returns when every meeting or task command that was decided before the call is committed or has failed. Commands
// are decided against the current roster.State.ErasedFiles, so after an erasure's event and this call, FileUses and IsProtected
// include every command that did not know of the erasure.
func (u *FileUsage) WaitForCommits(ctx context.Context) error {
	for _, id := range u.actors.loadedIDs() {
		if err := u.actors.queryActor(ctx, id, func(*MeetingActor) {}); err != nil {
			return err
		}
	}

	return u.tasks.waitForCommits(ctx)
}
