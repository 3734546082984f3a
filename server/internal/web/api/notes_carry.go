package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

// maxEarlierMeetings limits the meetings in which carryOverNotes looks for a document.
const maxEarlierMeetings = 200

// carryOverClient is the client ID of the commands that carry notes over.
const carryOverClient = "carry-over"

// noteSource is a document of another meeting on which the caller has notes.
type noteSource struct {
	place    protocol.FileRef // without a hash
	document meeting.Document
	notes    notes.State
	isDone   bool // its item was dealt with
	// hasOnlySameTitle means that it shares no file with the later document.
	hasOnlySameTitle bool
}

// carryOverNotes adds the caller's notes on the documents of a meeting from the last earlier meeting that had them (SPEC [W11]).
func (h *DocumentHandler) carryOverNotes(r httpx.Request) error {
	ctx := r.Context()
	id := r.PathValue("meeting")
	s, ok, err := h.Registry.Meetings().VisibleState(ctx, r.Caller.ID(), id)
	if err != nil || !ok {
		return errors.Join(err, httpx.ErrNotFound)
	}

	isDone := map[meeting.LayerID]bool{}
	for _, earlier := range h.meetingsBefore(r.Caller, id) {
		m, loadErr := h.Registry.SearchIndex().Searchable(ctx, r.Caller.ID(), earlier)
		if loadErr != nil {
			continue // it was discarded meanwhile, or cannot be loaded
		}

		// Notes are loaded only for a shared document, because a whole hall asks at once.
		for target, source := range sharedDocuments(s, m.NoteSource(notes.State{}).State, r.Caller.Person.ID) {
			if source.notes, loadErr = h.Notes.Notes(ctx, r.Caller.ID(), earlier); loadErr != nil {
				return loadErr
			}

			hasNotes := source.notes.Layer(source.layer()).Len() > 0 || len(source.points(target)) > 0
			if hasNotes && !isDone[target] {
				isDone[target] = true
				source.place.Meeting = earlier
				err = cmp.Or(err, h.carryOver(ctx, r.Caller, id, target, s, source)) // the other documents still get theirs
			}
		}
	}

	return err
}

// meetingsBefore returns the caller's meetings that began before one, latest first, and then the shelves of the library.
func (h *DocumentHandler) meetingsBefore(caller httpx.Caller, id string) (out []string) {
	all := h.Registry.Catalog().List(caller.ID(), meeting.ForMeeting, meeting.ForOpinions)
	at := slices.IndexFunc(all, func(m protocol.MeetingSummary) bool { return m.ID == id })
	if at < 0 {
		return nil
	}

	this := all[at]
	isLater := func(m protocol.MeetingSummary) bool {
		return m.ID == id || (!this.Starts.IsZero() && !m.Starts.Before(this.Starts))
	}
	all = slices.DeleteFunc(slices.Clone(all), isLater)
	slices.SortStableFunc(all, func(a, b protocol.MeetingSummary) int { return b.Starts.Compare(a.Starts) })
	for _, m := range slices.Concat(all[:min(len(all), maxEarlierMeetings)], h.Registry.Catalog().Shelves(caller.ID())) {
		out = append(out, m.ID)
	}
	return out
}

// sharedDocuments returns, for each document of a meeting, the one of an earlier meeting with which it shares a file, or else that of an
// unfinished item with the same title.
func sharedDocuments(now, earlier meeting.State, who meeting.PersonID) map[meeting.LayerID]noteSource {
	byHash := map[string]noteSource{}
	byTitle := map[string]noteSource{}
	for _, item := range earlier.Agenda {
		if !earlier.MaySeeItem(who, item) {
			continue
		}

		isDone := earlier.Items[item].State == meeting.Done || earlier.Purpose != meeting.ForMeeting
		for _, d := range earlier.Contents[item].Documents {
			source := noteSource{place: protocol.FileRef{Item: item}, document: d, isDone: isDone}
			for _, v := range d.Versions {
				byHash[v.Hash] = source
			}
			if !isDone {
				source.hasOnlySameTitle = true
				byTitle[d.Title] = source
			}
		}
	}

	out := map[meeting.LayerID]noteSource{}
	for item, content := range now.Contents {
		for _, d := range content.Documents {
			id := meeting.LayerID{Item: item, Document: d.ID}
			if source, ok := byTitle[d.Title]; ok {
				out[id] = source
			}
			for _, v := range d.Versions {
				if source, ok := byHash[v.Hash]; ok {
					out[id] = source
				}
			}
		}
	}
	return out
}

func (s noteSource) layer() meeting.LayerID {
	return meeting.LayerID{Item: s.place.Item, Document: s.document.ID}
}

// points returns the points that the person could not make yet, for the document with an ID in the later meeting.
func (s noteSource) points(target meeting.LayerID) (out []notes.Point) {
	for _, p := range s.notes.Points(s.place.Item) {
		if p.Document == s.document.ID {
			p.Document = target.Document
		} else if p.Document != "" {
			continue
		}
		if !s.isDone {
			out = append(out, p)
		}
	}
	return out
}

// strokesFor returns the strokes of a source for a later document, whose latest file is to. Those on a version that it lacks move to that
// file, and a note counts those that cannot. ok is false if the two documents have only their title in common.
func (h *DocumentHandler) strokesFor(
	ctx context.Context,
	caller httpx.Caller,
	d meeting.Document,
	to protocol.FileRef,
	source noteSource,
) (out []ink.Stroke, ok bool, err error) {
	var others []ink.Stroke
	for _, s := range source.notes.Layer(source.layer()).StrokesOnPage(0) {
		if v, _ := source.document.Version(s.Version); d.HasFile(v.Hash) {
			s.Version = d.VersionWithFile(v.Hash).Number
			out = append(out, s)
		} else {
			others = append(others, s)
		}
	}

	next := source.document.LatestVersion().Number + 1
	placed, err := h.placeStrokes(ctx, caller, others, placement{document: source.document, from: source.place, to: to, version: next})
	version := d.LatestVersion().Number
	for _, s := range placed.strokes {
		s.Version = version
		out = append(out, s.Stroke)
		others = slices.DeleteFunc(others, func(other ink.Stroke) bool { return other.ID == s.ID })
	}

	if len(others) > 0 {
		text := fmt.Sprintf("Còn %d ghi chú ở phiên họp trước, không chuyển được sang bản này", len(others))
		out = append(out, newMarginNote(notesummary.WarningIDPrefix+"earlier-meeting", version, 220, 340, text).Stroke)
	}
	return out, placed.isSimilar || !source.hasOnlySameTitle, err
}

// carryOver adds what the target lacks. Each stroke and point has a command ID of its own, so one that the person deletes stays deleted.
func (h *DocumentHandler) carryOver(
	ctx context.Context,
	caller httpx.Caller,
	id string,
	target meeting.LayerID,
	s meeting.State,
	source noteSource,
) error {
	own, err := h.Notes.Notes(ctx, caller.ID(), id)
	if err != nil {
		return err
	}
	d, _ := s.Contents[target.Item].Document(target.Document)
	to := protocol.FileRef{Meeting: id, Item: target.Item, Hash: d.LatestVersion().Hash}
	if !h.Gate.Allows(to, meeting.FormPages) {
		return nil
	}

	strokes, ok, err := h.strokesFor(ctx, caller, d, to, source)
	if err != nil || !ok {
		return err
	}

	submit := func(key string, c meeting.Command) error {
		sum := sha256.Sum256(fmt.Appendf(nil, "%s/%s", target.Item, key))
		_, err := h.Notes.Submit(ctx, privatenotes.Command{
			NotebookID: privatenotes.NotebookID{Person: caller.ID(), Meeting: id},
			Client:     carryOverClient,
			Command:    fmt.Sprintf("%x", sum[:16]),
			Payload:    c,
		})
		if _, isRefused := errors.AsType[*meeting.Refusal](err); isRefused {
			return nil // it stays in the earlier meeting
		}
		return err
	}

	for _, stroke := range strokes {
		if _, isKnown := own.Layer(target).Stroke(stroke.ID); !isKnown && err == nil {
			err = submit(string(d.ID)+"/"+stroke.ID, meeting.AddStroke{Item: target.Item, Document: d.ID, Stroke: stroke})
		}
	}
	for _, p := range source.points(target) {
		isKnown := slices.ContainsFunc(own.Points(target.Item), func(other notes.Point) bool { return other.ID == p.ID })
		if !isKnown && err == nil {
			err = submit(p.ID, meeting.SetPoint{Item: target.Item, Point: p})
		}
	}
	return err
}
