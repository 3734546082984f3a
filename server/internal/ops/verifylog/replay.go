package verifylog

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

// uncheckedMeetingAndTaskRows holds the stored rows of the meeting list and the task list that have not yet been
// compared with replayed events.
type uncheckedMeetingAndTaskRows struct {
	meetings map[string]engine.StoredMeetingSummary
	tasks    map[string]engine.TaskRow
	// awaitRebuild is true if another program version derived all rows. Their contents cannot be compared then. The server
	// rebuilds all rows in one transaction, so a row of another version beside a current one is a mismatch.
	awaitRebuild bool
}

// isMismatch reports whether the result of comparing a row is a problem.
func (u uncheckedMeetingAndTaskRows) isMismatch(err error) bool {
	return err != nil && (!u.awaitRebuild || !errors.Is(err, engine.ErrOutdatedRow))
}

// Summaries returns the meeting list that the server would load, by meeting ID. It rebuilds the rows of other program versions
// in memory, and does not verify the others.
func Summaries(view codec.View) (map[string]engine.StoredMeetingSummary, error) {
	summaries, err := readSummaries(view.Query)
	if err != nil {
		return nil, err
	}

	for id, s := range summaries {
		if engine.IsCurrentRow(s.Body) {
			continue
		}

		replay := &engine.MeetingReplayer{ID: id}
		if err := forEachEntry(view.Query, protocol.MeetingStream(id), replay.Apply); err != nil {
			return nil, fmt.Errorf("replay %q: %w", id, err)
		}
		if s.Body, err = replay.Summary(); err != nil {
			return nil, err
		}
		summaries[id] = s
	}

	return summaries, nil
}

func readSummaries(query codec.Query) (map[string]engine.StoredMeetingSummary, error) {
	out := map[string]engine.StoredMeetingSummary{}
	err := query(`SELECT meeting, changed_at, body FROM meeting_summary`, nil, func(scan codec.ScanFunc) error {
		var s engine.StoredMeetingSummary
		var changed int64
		err := scan(&s.MeetingID, &changed, &s.Body)
		s.ChangedAt = time.UnixMilli(changed).UTC()
		out[s.MeetingID] = s
		return err
	})

	return out, err
}

// checkAllStreamOwners replays and checks the events of the roster, of every meeting and of every group of tasks. It
// handles one at a time, so that memory use does not grow with the room's history.
func (a *verifier) checkAllStreamOwners() error {
	summaries, err := readSummaries(a.Query)
	if err != nil {
		return err
	}

	rows, err := a.Tasks()
	if err != nil {
		return err
	}

	unchecked := uncheckedMeetingAndTaskRows{meetings: summaries, tasks: map[string]engine.TaskRow{}, awaitRebuild: true}
	for _, row := range rows {
		unchecked.tasks[row.TaskID] = row
		unchecked.awaitRebuild = unchecked.awaitRebuild && !engine.IsCurrentRow(row.Body)
	}
	for _, s := range summaries {
		unchecked.awaitRebuild = unchecked.awaitRebuild && !engine.IsCurrentRow(s.Body)
	}

	if count := len(summaries) + len(rows); unchecked.awaitRebuild && count > 0 {
		a.HasOutdatedLists = true
		a.Unchecked = append(a.Unchecked, fmt.Sprintf("%d list rows of another program version, which this version rebuilds at its start",
			count))
	} else {
		a.ListRows = count
	}

	owners, err := queryColumn(a.Query, allOwnersSQL)
	if err != nil {
		return err
	}

	for _, owner := range owners {
		if err := a.checkStreamOwner(owner, unchecked); err != nil {
			return fmt.Errorf("replay %q: %w", owner, err)
		}
	}

	for _, id := range slices.Sorted(maps.Keys(unchecked.meetings)) {
		a.addProblem("meeting list: %q is not in the log", id)
	}

	for _, id := range slices.Sorted(maps.Keys(unchecked.tasks)) {
		a.addProblem("task list: %q is not in the log", id)
	}

	return nil
}

func (a *verifier) checkStreamOwner(owner string, unchecked uncheckedMeetingAndTaskRows) error {
	replay := engine.NewEventReplayer(owner)
	if replay == nil {
		return nil
	}

	times, err := a.checkSnapshots(owner, replay)
	if err != nil || len(times) == 0 {
		return err
	}

	switch r := replay.(type) {
	case *engine.MeetingReplayer:
		a.checkMeetingSummary(r, times, unchecked)
		a.checkBallots(r)
	case *engine.TasksReplayer:
		return a.checkTasks(r, unchecked)
	}

	return nil
}

// checkSnapshots replays all log entries of a stream owner, such as a meeting. It compares each snapshot with the
// replayed state at the same sequence number. It skips snapshots of another reducer version, which the server does not
// load. It returns the times of the entries in Unix ms.
func (a *verifier) checkSnapshots(owner string, replay engine.EventReplayer) (times []int64, err error) {
	all, err := a.LoadSnapshots(owner, replay.ReducerVersion())
	if err != nil {
		return nil, err
	}

	a.Snapshots += len(all)
	pending := map[string]engine.Snapshot{}
	for _, s := range all {
		pending[s.Stream] = s
	}

	err = forEachEntry(a.Query, owner, func(e engine.LogEntry) error {
		times = append(times, e.At.UnixMilli())
		if err := replay.Apply(e); err != nil {
			return err
		}

		if s, ok := pending[e.Stream]; ok && s.Seq == e.Seq {
			delete(pending, e.Stream)
			if err := replay.Check(s); err != nil {
				a.addProblem("snapshot of %q: %v", s.Stream, err)
			}
		}

		return nil
	})

	for _, stream := range slices.Sorted(maps.Keys(pending)) {
		a.addProblem("snapshot of %q: the log has no event %d", stream, pending[stream].Seq)
	}

	return times, err
}

func (a *verifier) checkMeetingSummary(r *engine.MeetingReplayer, times []int64, unchecked uncheckedMeetingAndTaskRows) {
	stored, ok := unchecked.meetings[r.ID]
	delete(unchecked.meetings, r.ID)
	if !ok {
		a.addProblem("meeting list: %q is missing", r.ID)
	} else if err := r.CheckSummary(stored.Body); unchecked.isMismatch(err) {
		a.addProblem("meeting list: %q: %v", r.ID, err)
	} else if !slices.Contains(times, stored.ChangedAt.UnixMilli()) { // which event it is depends on batching
		a.addProblem("meeting list: %q: no event has its time of change", r.ID)
	}
}

func (a *verifier) checkTasks(r *engine.TasksReplayer, unchecked uncheckedMeetingAndTaskRows) error {
	rows, err := r.Rows()
	for _, want := range rows {
		stored, ok := unchecked.tasks[want.TaskID]
		delete(unchecked.tasks, want.TaskID)
		if !ok {
			a.addProblem("task list: %q is missing", want.TaskID)
		} else if err := engine.CheckTaskRow(stored, want); unchecked.isMismatch(err) {
			a.addProblem("task list: %q: %v", want.TaskID, err)
		}
	}

	return err
}

// checkBallots recounts each secret vote whose result was announced. It counts the list of ballots that the server
// gives to clients.
func (a *verifier) checkBallots(r *engine.MeetingReplayer) {
	for _, item := range slices.Sorted(maps.Keys(r.State.Contents)) {
		for _, v := range r.State.Contents[item].Votes {
			if v.Plan.Poll.Mode != poll.Secret || !v.WasAnnounced() {
				continue
			}

			name := engine.VoteNameInBallotBox(r.ID, item, v.ID)
			stored, err := a.Ballots(name)
			if errors.Is(err, ballotbox.ErrNoVote) {
				// The ballot list can be missing after a restore. That is not an error, because the event log still has
				// the result of the vote.
				a.Unchecked = append(a.Unchecked, fmt.Sprintf("the ballots of secret vote %q: they are not stored here", name))
				continue
			}

			a.BallotLists++
			if err != nil {
				a.addProblem("ballots of %q: %v", name, err)
				continue
			}

			if err := recountBallots(name, v, stored); err != nil {
				a.addProblem("ballots of %q: %v", name, err)
			}
		}
	}
}

func recountBallots(name string, v meeting.Voting, stored []ballotbox.Ballot) error {
	list, err := ballotbox.PublicList(name, v, stored)
	if err != nil {
		return err
	}
	_, err = secretballot.Recount(list)
	return err
}

// checkNotes compares the snapshots of private notes with their log entries. These entries have no hash chain, because
// entries with outdated reading positions are deleted.
func (a *verifier) checkNotes() error {
	type snapshot struct {
		book, seq       int64
		person, meeting string
	}
	var all []snapshot
	const sql = `SELECT b.id, s.seq, b.person, b.meeting FROM note_snapshot s JOIN notebook b ON b.id = s.notebook WHERE s.reducer_version = $1 ORDER BY b.id`

	err := a.Query(sql, []any{notes.ReducerVersion}, func(scan codec.ScanFunc) error {
		var s snapshot
		err := scan(&s.book, &s.seq, &s.person, &s.meeting)
		all = append(all, s)
		return err
	})
	if err != nil {
		return err
	}

	a.Snapshots += len(all)
	for _, s := range all {
		if err := checkNotebook(a.Query, s.book, s.seq); err != nil {
			a.addProblem("snapshot of the private notes of %q in %q: %v", s.person, s.meeting, err)
		}
	}

	return nil
}

func checkNotebook(query codec.Query, book, seq int64) error {
	var state notes.State
	var last int64

	err := query(
		`SELECT seq, at, body FROM note_entry WHERE notebook = $1 AND seq <= $2 ORDER BY seq`,
		[]any{book, seq},
		func(scan codec.ScanFunc) error {
			var at int64
			var body []byte
			if err := scan(&last, &at, &body); err != nil {
				return err
			}
			event, err := notes.Decode(body, time.UnixMilli(at).UTC())
			if err == nil {
				state = notes.Apply(state, event)
			}
			return err
		},
	)
	if err != nil {
		return err
	}

	if last != seq {
		return fmt.Errorf("there is no entry %d", seq)
	}

	return query(`SELECT state FROM note_snapshot WHERE notebook = $1`, []any{book}, func(scan codec.ScanFunc) error {
		var stored []byte
		if err := scan(&stored); err != nil {
			return err
		}
		return engine.CheckSnapshot(stored, state, notes.Restore)
	})
}
