package task_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/text"
)

// appendOnlyKinds lists the commands whose text is new: it goes under a new ID, or states the reason of one step.
var appendOnlyKinds = []string{
	"meeting.create", "meeting.take_over", "meeting.discard", "meeting.cancel", "meeting.announce",
	"item.add", "item.set_state", "item.record", "document.attach", "document.replace",
	"note.take", "speaker.correct", "entry.object_to", "objection.answer", "question.ask", "service.request",
	"submission.submit", "submission.accept", "submission.return",
	"vote.cancel", "vote.annul", "vote.correct_manual_tally", "count.record", "consultation.return",
	"official.comment", "official.return", "official.correct",
	"stroke.add", "strokes.replace", // an edited note gets a new ID, and erases only the ID that its writer saw
	"note.edit", // of release 0.1.0; it keeps both texts
	"task.assign", "task.report", "task.ask", "task.answer", "task.set_due", "task.reassign", "task.decline", "task.submit",
	"task.confirm", "task.return", "task.withdraw", "task.take_over", "task.enter_result",
}

// restatingKinds lists the commands whose text belongs to a statement about one person, such as the reason of a reply. A new
// statement supersedes the old one together with its text, and the log keeps both.
var restatingKinds = []string{"rsvp.give", "floor.request", "recusal.declare", "attendance.correct", "vote.cast", "consultation.answer"}

// codeFields lists the fields of type string that nobody types. Entry has only the name of a file.
var codeFields = []string{
	"ID", "Before", "Hash", "Key", "PlanDigest", "Entry", "Rule", "Rules", "Due", "Subject", "Meeting", "Result", "Request",
}

// hasFreeText reports whether a type has a field that a person may have typed.
func hasFreeText(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Slice, reflect.Map, reflect.Pointer:
		return hasFreeText(t.Elem())
	case reflect.Struct:
		return slices.ContainsFunc(reflect.VisibleFields(t), func(f reflect.StructField) bool {
			return f.IsExported() && !slices.Contains(codeFields, f.Name) && f.Name != "IDs" && hasFreeText(f.Type)
		})
	default:
		return t == reflect.TypeFor[string]()
	}
}

func namesBase(t reflect.Type) bool {
	f, _ := t.FieldByName("Replaces")
	return f.Type == reflect.TypeFor[text.Base]() || f.Type == reflect.TypeFor[text.Digest]()
}

func TestNoCommandReplacesTextBlindly(t *testing.T) { // [C52] [C52a]
	types := map[string]reflect.Type{}
	for _, kind := range slices.Concat(meeting.CommandKinds(), task.CommandKinds()) {
		data := []byte(`{"kind":"` + kind + `"}`)
		if c, err := meeting.DecodeCommand(data); err == nil {
			types[kind] = reflect.TypeOf(c)
		} else if c, err := task.DecodeCommand(data); err == nil {
			types[kind] = reflect.TypeOf(c)
		} else {
			t.Fatal(kind, err)
		}
	}

	declared := slices.Concat(appendOnlyKinds, restatingKinds)
	for kind, typ := range types {
		if hasFreeText(typ) && !namesBase(typ) && !slices.Contains(declared, kind) {
			t.Errorf("%s has a free text: give it a field Replaces, or add it to appendOnlyKinds", kind)
		}
	}

	for _, kind := range declared {
		if typ := types[kind]; typ == nil || !hasFreeText(typ) || namesBase(typ) {
			t.Errorf("%s needs no entry", kind)
		}
	}
}

func TestAmendKeepsBothWritersDescriptions(t *testing.T) { // [C52]
	list := task.Apply(task.List{}, task.Event{By: "chair", Body: task.Assigned{
		Ref:         taskRef,
		Description: "Cũ",
		Assigner:    task.Party{Person: "chair"},
		Assignee:    task.Party{Person: "nam"},
	}})

	for _, words := range []string{"Một", "Hai"} {
		amend := task.Amend{Ref: taskRef, Description: words, Replaces: text.BaseOf("Cũ")}
		events, err := task.Decide(list, task.Actor{Person: "chair"}, amend, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		list = task.Apply(list, events...)
	}

	if got, _ := list.Task(taskRef.Task); got.Description != "Một\nHai" {
		t.Errorf("description = %q", got.Description)
	}
}
