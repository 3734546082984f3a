package engine

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/release"
)

// The rows of the meeting list and of the task list are derived from the events. Each row begins with the version of the code
// that derived it. Open rebuilds the rows of any other version before it reads them.

// listRowRevision must be increased when summaryOf or taskRowOf gives other values for the same state. A new, removed or
// retyped field changes the version by itself, and so does a new release or reducer version.
const listRowRevision = 1

// listRowPrefix is the start of the JSON of every current row.
var listRowPrefix = func() []byte {
	sum := sha256.Sum256(fmt.Appendln(nil,
		listRowRevision,
		release.Version,
		meeting.ReducerVersion,
		task.ReducerVersion,
		jsonShape(reflect.TypeFor[meetingSummaryBody]()),
		jsonShape(reflect.TypeFor[task.Task]()),
	))
	return fmt.Appendf(nil, `{"row_version":"%x",`, sum[:6])
}()

// ErrOutdatedRow reports a row of the meeting list or the task list that another version of the program derived.
var ErrOutdatedRow = errors.New("the row is of another program version")

// IsCurrentRow reports whether this version of the program derived the Body of a StoredMeetingSummary or a TaskRow.
func IsCurrentRow(body []byte) bool { return bytes.HasPrefix(body, listRowPrefix) }

// encodeRow returns the JSON of a struct that has at least one field, with the version as its first field.
func encodeRow(body any) ([]byte, error) {
	data, err := json.Marshal(body)
	if err != nil {
		return nil, err
	}
	return slices.Concat(listRowPrefix, data[1:]), nil
}

// jsonShape describes the fields that the JSON of a type can have. outer holds the structs that contain the type.
func jsonShape(t reflect.Type, outer ...reflect.Type) string {
	if slices.Contains(outer, t) {
		return "recursive"
	}

	switch t.Kind() {
	case reflect.Array, reflect.Slice, reflect.Map, reflect.Pointer:
		return t.Kind().String() + " of " + jsonShape(t.Elem(), outer...)
	case reflect.Struct:
		var fields []string
		for i := range t.NumField() {
			if f := t.Field(i); f.IsExported() || f.Anonymous {
				fields = append(fields, f.Name+" "+f.Tag.Get("json")+" "+jsonShape(f.Type, append(outer, t)...))
			}
		}
		return "{" + strings.Join(fields, "; ") + "}"
	default:
		return t.Kind().String()
	}
}

// updateListRows rebuilds the list rows of other versions, and returns the Log that the room then uses.
//
// If the events are damaged, the stored rows are the better record: a rebuilt row could lack a file's handling rules or a
// document's number. The room then goes on with the stored rows, and verify-log reports the damage.
func updateListRows(ctx context.Context, options Options) (Log, error) {
	log := options.Log
	batches, err := outdatedRows(ctx, log)
	if err != nil || len(batches) == 0 {
		return currentTaskRows{log}, err
	}

	isIntact := true
	if options.IsLogIntact != nil {
		if isIntact, err = options.IsLogIntact(ctx); err != nil {
			return nil, err
		}
	}

	if isIntact {
		slog.Info("rebuilding the lists of meetings and tasks for this version", "streams", len(batches))
		if err := rebuildRows(ctx, log, batches); err != nil {
			return nil, err
		}
		if batches, err = outdatedRows(ctx, log); err != nil || len(batches) == 0 {
			return currentTaskRows{log}, err
		}
	}

	slog.Error("rows of the meeting or task list cannot be rebuilt, because the stored data is damaged; run phonghop-server verify-log")
	return log, nil
}

// outdatedRows returns a batch for each owner that has a row of another version. The batch of a meeting has its stored row.
func outdatedRows(ctx context.Context, log Log) ([]LogWriteBatch, error) {
	summaries, err := log.Summaries(ctx)
	if err != nil {
		return nil, err
	}
	rows, err := log.Tasks(ctx, TaskFilter{})
	if err != nil {
		return nil, err
	}

	var batches []LogWriteBatch
	for _, s := range summaries {
		if !IsCurrentRow(s.Body) {
			batches = append(batches, LogWriteBatch{Owner: logOwnerOf(s.MeetingID), Summary: &s})
		}
	}

	roots := map[string]bool{}
	for _, row := range rows {
		if !IsCurrentRow(row.Body) && !roots[row.RootTaskID] {
			roots[row.RootTaskID] = true
			batches = append(batches, LogWriteBatch{Owner: rootTaskStreamPrefix + row.RootTaskID})
		}
	}

	return batches, nil
}

// rebuildRows derives the rows of the batches and writes them. It uses one transaction, so that rows of different versions are
// evidence of tampering.
func rebuildRows(ctx context.Context, log Log, batches []LogWriteBatch) error {
	replays, replayCtx := errgroup.WithContext(ctx)
	replays.SetLimit(runtime.GOMAXPROCS(0))
	for i := range batches {
		replays.Go(func() error { return deriveRows(replayCtx, log, &batches[i]) })
	}
	if err := replays.Wait(); err != nil {
		return err
	}

	return log.Append(ctx, LogWriteBatch{Owner: rosterLogOwner, OtherOwners: batches})
}

// deriveRows sets the rows of b from the events of b.Owner. A summary keeps its time of change. If there are no events, or they
// cannot be decoded, b stays as it is.
func deriveRows(ctx context.Context, log Log, b *LogWriteBatch) error {
	saved, err := log.Load(ctx, b.Owner, noSnapshots)
	if err != nil {
		return err
	}

	replayer := NewEventReplayer(b.Owner)
	if replayer == nil || len(saved.Entries) == 0 {
		return nil // verify-log reports a row without events
	}

	for _, e := range saved.Entries {
		if err := replayer.Apply(e); err != nil {
			slog.Error("cannot rebuild a list row", "owner", b.Owner, "err", err)
			return nil
		}
	}

	switch r := replayer.(type) {
	case *MeetingReplayer:
		b.Summary.Body, err = r.Summary()
	case *TasksReplayer:
		b.Tasks, err = r.Rows()
	}

	return err
}

// currentTaskRows is a Log that refuses task rows of another version. The server reads task rows for each request, and
// verify-log cannot compare such rows with the events.
type currentTaskRows struct{ Log }

// Tasks implements Log. It returns an error that wraps ErrOutdatedRow if a matching row is of another version.
func (l currentTaskRows) Tasks(ctx context.Context, filter TaskFilter) ([]TaskRow, error) {
	rows, err := l.Log.Tasks(ctx, filter)
	for _, row := range rows {
		if !IsCurrentRow(row.Body) {
			return nil, fmt.Errorf("task %s: %w", row.TaskID, ErrOutdatedRow)
		}
	}
	return rows, err
}
