package bundle

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/export/hashzip"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

type verifier struct {
	*hashzip.Archive
	room     RoomLog // may be nil
	manifest Manifest
	paths    []string // sorted
}

// Verify checks the checksums of an export and the hash chain of each log. It compares the documents, the states and the
// recounted secret ballots with the logs, and each meeting with the room's log unless that is nil. It adds the result to a.Report,
// and returns false if a is not a data export.
func Verify(a *hashzip.Archive, room RoomLog) bool {
	if _, ok := a.Entries[manifestName]; !ok {
		return false
	}

	a.Format = "data export (" + Format + ")"
	v := &verifier{Archive: a, room: room, paths: slices.Sorted(maps.Keys(a.Entries))}

	list, _ := a.Read(checksumsName)
	sums := map[string]string{}
	for line := range strings.Lines(string(list)) {
		sum, name, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "  ")
		sums[name] = sum
	}

	a.Compare(checksumsName, sums)
	if !v.readJSON(manifestName, &v.manifest) {
		return true
	}

	if v.manifest.Format != Format {
		a.AddProblem("the format is %q; use a newer phonghop-server", v.manifest.Format)
		return true
	}

	for _, name := range v.manifest.Omitted {
		a.AddUnchecked("%q: the server could not read it", name)
	}

	v.checkLogs()
	return true
}

func (v *verifier) readJSON(name string, into any) bool {
	data, ok := v.Read(name)
	if ok && json.Unmarshal(data, into) != nil {
		v.AddProblem("%q is not the expected JSON", name)
		return false
	}
	return ok
}

func (v *verifier) checkLogs() {
	listed := map[string]bool{}
	partial := 0
	for _, log := range v.manifest.Logs {
		listed[log.Folder] = true
		entries, ok := v.readLog(log)
		if ok && log.Folder != TasksFolder && !v.checkMeeting(log, entries) {
			partial++
		}
	}

	if partial > 0 {
		v.Unchecked = append(v.Unchecked, fmt.Sprintf(
			"%s against the events, in %d of %d logs: events were withheld, or another program version wrote it",
			StateName,
			partial,
			len(listed),
		))
	}

	for _, name := range v.paths {
		base := path.Base(name)
		isLogFile := (base == StateName || base == eventsName) && strings.Count(name, "/") <= 2
		if isLogFile && !listed[path.Dir(name)] {
			v.AddProblem("%q belongs to no log in the manifest", name)
		}
	}
}

// readLog returns the events of a log, or false if its chain is broken.
func (v *verifier) readLog(log Log) (entries []engine.LogEntry, ok bool) {
	name := log.Folder + "/" + eventsName
	data, ok := v.Read(name)
	head := ""
	lastSeq := map[string]uint64{}
	for text := range bytes.Lines(data) {
		var line logLine
		var e loggedEvent
		if json.Unmarshal(text, &line) != nil || line.Hash != chainHash(head, line.Event) || json.Unmarshal(line.Event, &e) != nil {
			v.AddProblem("%q: line %d was modified, or the line before it is missing", name, len(entries)+1)
			return nil, false
		}

		if e.Seq <= lastSeq[e.Stream] || (log.Withheld == 0 && e.Seq != lastSeq[e.Stream]+1) {
			v.AddProblem("%q: line %d does not continue its stream", name, len(entries)+1)
			return nil, false
		}

		head = line.Hash
		lastSeq[e.Stream] = e.Seq
		entries = append(entries, engine.LogEntry{
			Stream: e.Stream,
			Seq:    e.Seq,
			At:     e.At,
			By:     e.By,
			For:    e.For,
			Body:   e.Body,
		})
	}

	if ok && (head != log.Head || len(entries) != log.Events) {
		v.AddProblem("%q does not end where the manifest says", name)
		return nil, false
	}

	v.Logs, v.Events = v.Logs+1, v.Events+len(entries)
	return entries, ok
}

// checkMeeting compares the files of a meeting with its events. It returns false if it could not check the state.
func (v *verifier) checkMeeting(log Log, entries []engine.LogEntry) (stateChecked bool) {
	defer func() {
		if recover() != nil { // Apply trusts that Decide produced the events
			v.AddProblem("%q: the events cannot be replayed", log.Folder)
		}
	}()

	var state State
	if !v.readJSON(log.Folder+"/"+StateName, &state) {
		return true
	}

	contents := v.readContents(log.Folder, state)
	v.checkDocuments(log, state, entries)
	v.checkNoDocumentIsMissing(log.Folder, contents)
	v.checkIssuedFiles(log.Folder, restore(state), entries)

	if v.room != nil {
		v.compareWithRoom(log.Folder, state.ID, entries, contents)
	}

	v.checkBallots(log.Folder, state.ID, secretVotes(log, contents, entries))
	if log.Withheld > 0 || state.Reducer != meeting.ReducerVersion {
		return false
	}

	replay := &engine.MeetingReplayer{ID: state.ID}
	for _, e := range entries {
		if err := replay.Apply(e); err != nil {
			return false // an event of a newer program
		}
		if state.Streams[e.Stream] == nil {
			state.Streams[e.Stream] = json.RawMessage("null")
		}
	}

	for _, stream := range slices.Sorted(maps.Keys(state.Streams)) {
		if replay.Check(engine.Snapshot{Stream: stream, State: state.Streams[stream]}) != nil {
			v.AddProblem("%q: the state of %q differs from its events", log.Folder, stream)
		}
	}

	return true
}

// readContents returns the content of each item that state has.
func (v *verifier) readContents(folder string, state State) map[meeting.ItemID]meeting.Content {
	out := map[meeting.ItemID]meeting.Content{}
	for stream, snapshot := range state.Streams {
		name, _ := protocol.ParseStream(stream)
		if name.Kind != meeting.StreamItem || name.Meeting != state.ID {
			continue
		}
		item := name.Item
		s, err := meeting.State{}.Restore(name.Stream, snapshot)
		if err != nil {
			v.AddProblem("%q: the state of %q cannot be read", folder, stream)
		}
		out[item] = s.Contents[item]
	}

	return out
}

// restore returns the meeting that the snapshots describe. It ignores those that cannot be read.
func restore(state State) (s meeting.State) {
	for _, stream := range slices.Sorted(maps.Keys(state.Streams)) {
		name, _ := protocol.ParseStream(stream)
		s, _ = s.Restore(name.Stream, state.Streams[stream])
	}
	return s
}

// filesAndOmissions returns the hashes of the files below a folder, and how many files of it the manifest lists as omitted.
func (v *verifier) filesAndOmissions(folder string) (present map[string]bool, omitted int) {
	present = map[string]bool{}
	for _, name := range v.filesIn(folder) {
		present[v.Entries[name].SHA256] = true
	}

	for _, name := range v.manifest.Omitted {
		if strings.HasPrefix(name, folder+"/") {
			omitted++
		}
	}

	return present, omitted
}

// filesIn returns the paths below a folder.
func (v *verifier) filesIn(folder string) []string {
	from, _ := slices.BinarySearch(v.paths, folder+"/")
	to, _ := slices.BinarySearch(v.paths, folder+"0") // "0" follows "/"
	return v.paths[from:to]
}

var hashPattern = regexp.MustCompile(`"[0-9a-f]{64}"`)

// checkDocuments requires that an event has the hash of each PDF. If events were withheld, the state may have it instead.
func (v *verifier) checkDocuments(log Log, state State, entries []engine.LogEntry) {
	known := map[string]bool{}
	collect := func(data []byte) {
		for _, quoted := range hashPattern.FindAll(data, -1) {
			known[string(quoted[1:len(quoted)-1])] = true
		}
	}

	for _, e := range entries {
		collect(e.Body)
	}

	for _, snapshot := range state.Streams {
		if log.Withheld > 0 {
			collect(snapshot)
		}
	}

	for _, name := range v.filesIn(log.Folder) {
		if path.Ext(name) == ".pdf" && !strings.HasPrefix(name, log.Folder+"/"+OriginalsFolder+"/") && !known[v.Entries[name].SHA256] {
			v.AddProblem("%q is not a file of this meeting", name)
		}
	}
}

// checkNoDocumentIsMissing requires a file for each version of each item's documents, unless the manifest lists it as
// omitted.
func (v *verifier) checkNoDocumentIsMissing(folder string, contents map[meeting.ItemID]meeting.Content) {
	present, omitted := v.filesAndOmissions(folder + "/" + DocumentsFolder)
	var missing []string
	for _, item := range slices.Sorted(maps.Keys(contents)) {
		for _, d := range contents[item].Documents {
			for _, version := range d.Versions {
				if !present[version.Hash] {
					missing = append(missing, fmt.Sprintf("%s (version %d)", d.Title, version.Number))
				}
			}
		}
	}

	if len(missing) > omitted {
		v.AddProblem("%q lacks the documents %q", folder, missing)
	}
}

// BallotListPath returns the path of a secret vote's ballots.
func BallotListPath(folder string, item meeting.ItemID, vote meeting.VoteID) string {
	return shortenPath(fmt.Sprintf("%s/%s/%s.%s.json", folder, BallotsFolder, item, vote))
}

// secretVote is what a meeting says about an announced secret vote.
type secretVote struct {
	item meeting.ItemID
	meeting.Voting
}

// secretVotes returns the announced secret votes by the path of their ballots. It takes their ID, key, digest and result
// from the events, and from the contents only where events may have been withheld.
func secretVotes(log Log, contents map[meeting.ItemID]meeting.Content, entries []engine.LogEntry) map[string]secretVote {
	out := map[string]secretVote{}
	for item, content := range contents {
		for _, vote := range content.Votes {
			if log.Withheld > 0 && vote.WasAnnounced() {
				out[BallotListPath(log.Folder, item, vote.ID)] = secretVote{item, vote}
			}
		}
	}

	for _, e := range entries {
		stream, _ := protocol.ParseStream(e.Stream)
		item := stream.Item
		switch body, _ := meeting.DecodeBody(e.Body); body := body.(type) {
		case meeting.VoteOpened:
			vote := out[BallotListPath(log.Folder, item, body.Vote)]
			vote.Key = body.Key
			out[BallotListPath(log.Folder, item, body.Vote)] = vote
		case meeting.VoteAnnounced:
			name := BallotListPath(log.Folder, item, body.Vote)
			out[name] = secretVote{item, meeting.Voting{
				ID:     body.Vote,
				Key:    out[name].Key,
				Digest: body.Digest,
				Result: body.Result,
			}}
		}
	}

	maps.DeleteFunc(out, func(_ string, vote secretVote) bool { return vote.Digest == "" })
	return out
}

// checkBallots recounts each announced secret vote, and compares the key, the digest and the result.
func (v *verifier) checkBallots(folder, meetingID string, votes map[string]secretVote) {
	for _, name := range slices.Sorted(maps.Keys(votes)) {
		var list protocol.BallotList
		if (slices.Contains(v.manifest.Omitted, name) && v.Entries[name].Path == "") || !v.readJSON(name, &list) {
			continue
		}

		v.BallotLists++
		vote := votes[name]
		if list.Vote != engine.VoteNameInBallotBox(meetingID, vote.item, vote.ID) ||
			list.Digest != vote.Digest ||
			base64.StdEncoding.EncodeToString(list.Key) != vote.Key {
			v.AddProblem("%q: these are not the ballots that the events name", name)
		}

		list.Result = vote.Result
		if _, err := secretballot.Recount(list); err != nil {
			v.AddProblem("%q: %q", name, err)
		}
	}

	for _, name := range v.filesIn(folder + "/" + BallotsFolder) {
		if _, announced := votes[name]; !announced {
			v.AddProblem("%q: no event announces this vote", name)
		}
	}
}
