// Package minutes lets a meeting's secretaries take notes on who said what, and correct attendance and speakers.
package minutes

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// NoteRow is one note.
type NoteRow struct {
	ID         secretariat.NoteID
	Item       meeting.ItemID
	ItemNumber string // item number, or "" for a general note
	At         time.Time
	// Speaker is the name of the person who was speaking, or "". AuthorName is the name of the note's author; it is set
	// only if another secretary wrote the note.
	Speaker, AuthorName string
	Text                string
	Edited              bool
}

// ItemForNotes is an agenda item that notes can be taken on.
type ItemForNotes struct {
	ID                  meeting.ItemID
	Number, Title       string
	Running, Restricted bool
}

// View is the view model of a meeting's notes and of the note being written.
type View struct {
	Status       agenda.Status
	CanTakeNotes bool
	// Target is the item for the next note. Its ID is "" for a general note.
	Target ItemForNotes
	// Speaker is the name of the current speaker. While the user types a note, Speaker stays the name of the person who
	// was speaking at the first keystroke.
	Speaker string
	// SpeakerIsAbsent means that the speaker is a member whom the roll call does not have as attending.
	SpeakerIsAbsent bool
	// Questions are those that are being answered in Target.
	Questions []agenda.Question
	// VotedCount and VoterCount are the turnout of the vote that is open on Target. VoterCount is 0 if there is none.
	VotedCount, VoterCount int
	// NeedsAmendedText means that a vote on Target waits for the secretary to upload the amended draft.
	NeedsAmendedText bool
	// TypingSince is when the user started typing, or zero.
	TypingSince time.Time
	// Rows holds the newest notes, up to the limit passed to NotesView. Total is the number of notes without that
	// limit.
	Rows  []NoteRow
	Total int
}

// Service provides the note-taking view and commands.
type Service struct {
	device device.Host

	mu              sync.Mutex
	draftsByMeeting map[string]noteDraft
	login           *device.Login
}

// noteDraft records a note's agenda item and time at the moment when the user starts typing.
type noteDraft struct {
	Item      meeting.ItemID `json:"item"`
	StartedAt time.Time      `json:"started_at"`
}

// draftsRecord is the record in the user's cache that holds draftsByMeeting. The text of a note survives a restart, and must
// then keep its item, which may be restricted, and its speaker.
const draftsRecord = "note-drafts"

// New creates the service and registers its hooks with d.
func New(d device.Host) *Service {
	svc := &Service{device: d}
	d.AddHooks(device.FeatureHooks{OnLoginStart: func(login *device.Login) {
		svc.mu.Lock()
		defer svc.mu.Unlock()
		svc.login = login
		svc.draftsByMeeting = nil
		login.UserCache.LoadJSON(draftsRecord, &svc.draftsByMeeting)
	}})

	return svc
}

// NotesView returns up to limit notes of an item, or of the whole meeting if itemID is "".
func (svc *Service) NotesView(meetingID string, itemID meeting.ItemID, limit int) View {
	device.PreferItem(svc.device, meetingID, itemID)
	svc.mu.Lock()
	draft := svc.draftsByMeeting[meetingID]
	svc.mu.Unlock()
	return buildView(svc.currentContext(meetingID), itemID, limit, draft)
}

type meetingContext struct{ agenda.MeetingContext }

func (svc *Service) currentContext(meetingID string) meetingContext {
	return meetingContext{agenda.CurrentContext(svc.device, meetingID)}
}

func buildView(c meetingContext, itemID meeting.ItemID, limit int, draft noteDraft) View {
	out := View{Status: c.Status(), CanTakeNotes: c.State.MayRead(c.Me, meeting.SecretariatStream(""))}
	if !out.CanTakeNotes {
		return out
	}

	on := c.itemForNextNote(itemID)
	at := c.Now
	if !draft.StartedAt.IsZero() {
		on = draft.Item
		at = draft.StartedAt
		out.TypingSince = draft.StartedAt
	}

	out.Target = c.noteTarget(on, c.State.ItemNumbers())
	speaker := c.State.Contents[on].Floor.SpeakerAt(at)
	presence := c.State.Attendance.LatestEntry(speaker).As
	out.Speaker = c.PersonName(speaker)
	out.SpeakerIsAbsent = c.State.People[speaker].Member && presence != attendance.Present && presence != attendance.AttendsByPhone
	out.Questions = c.QuestionsBeingAnswered(on)

	if v, ok := c.State.Contents[on].ActiveVote(); ok && v.State == meeting.AcceptingBallots {
		out.VotedCount = c.Voted(on, v).Len()
		out.VoterCount = len(v.Roll.Voters)
	}

	out.NeedsAmendedText = slices.ContainsFunc(c.State.Contents[on].Votes, func(v meeting.Voting) bool {
		if v.State != meeting.Prepared || v.Plan.Kind != meeting.Adoption {
			return false
		}
		refusal, ok := errors.AsType[*meeting.Refusal](c.State.Contents[on].CheckMatter(v))
		return ok && refusal.Code == meeting.NeedsAmendedText
	})

	out.Rows, out.Total = c.newestNoteRows(itemID, limit)
	return out
}

// itemForNextNote returns the agenda item that the next note belongs to: the item with the given ID or, if the ID is
// "", the running item.
func (c meetingContext) itemForNextNote(itemID meeting.ItemID) meeting.ItemID {
	if itemID == "" && c.State.MayRead(c.Me, meeting.SecretariatStream(c.State.Current)) {
		return c.State.Current
	}
	return itemID
}

func (c meetingContext) noteTarget(id meeting.ItemID, numbers map[meeting.ItemID]string) ItemForNotes {
	return ItemForNotes{
		ID:         id,
		Number:     numbers[id],
		Title:      c.State.ItemDetails(id).Title,
		Running:    id != "" && id == c.State.Current,
		Restricted: c.State.Items[id].Restricted,
	}
}

// newestNoteRows returns the newest notes of one item, or of all visible items if itemID is "".
func (c meetingContext) newestNoteRows(itemID meeting.ItemID, limit int) (out []NoteRow, total int) {
	numbers := c.State.ItemNumbers()
	left := map[meeting.ItemID][]secretariat.Note{}
	for item, d := range c.State.Secretariat {
		if itemID == "" || itemID == item {
			left[item] = d.Notes
			total += len(d.Notes)
		}
	}

	for len(out) < min(limit, total) {
		newest := c.itemWithNewestNote(left)
		notes := left[newest]
		n := notes[len(notes)-1]
		left[newest] = notes[:len(notes)-1]

		row := NoteRow{
			ID:         n.ID,
			Item:       newest,
			ItemNumber: numbers[newest],
			At:         n.At,
			Speaker:    c.PersonName(n.Speaker),
			Text:       n.Text,
			Edited:     !n.EditedAt.IsZero(),
		}
		if n.By != c.Me {
			row.AuthorName = c.PersonName(n.By)
		}

		out = append(out, row)
	}

	return out, total
}

// itemWithNewestNote returns the agenda item that has the newest note. If the newest notes of several items have equal
// times, it picks the item that is later in the agenda, so that the result is deterministic.
func (c meetingContext) itemWithNewestNote(notesByItem map[meeting.ItemID][]secretariat.Note) (newest meeting.ItemID) {
	var last time.Time
	for _, id := range append([]meeting.ItemID{""}, c.State.Agenda...) {
		if n := len(notesByItem[id]); n > 0 && !notesByItem[id][n-1].At.Before(last) {
			newest = id
			last = notesByItem[id][n-1].At
		}
	}
	return newest
}

// NoteTargets lists the items that notes can be taken on.
func (svc *Service) NoteTargets(meetingID string) []ItemForNotes {
	s := svc.currentContext(meetingID)
	numbers := s.State.ItemNumbers()
	var out []ItemForNotes
	for _, item := range s.State.Agenda {
		if s.State.MayRead(s.Me, meeting.SecretariatStream(item)) {
			out = append(out, s.noteTarget(item, numbers))
		}
	}

	return out
}

// UpdateNoteDraft must be called whenever the text of the note's input field changes. When the user types the first
// character, it records the note's time and agenda item. When the field is cleared, it discards both. itemID is the
// agenda item whose notes are shown, or "" for the whole meeting.
func (svc *Service) UpdateNoteDraft(meetingID string, itemID meeting.ItemID, text string) {
	s := svc.currentContext(meetingID)
	svc.mu.Lock()

	_, begun := svc.draftsByMeeting[meetingID]
	empty := strings.TrimSpace(text) == ""
	switch {
	case empty:
		delete(svc.draftsByMeeting, meetingID)
	case !begun:
		if svc.draftsByMeeting == nil {
			svc.draftsByMeeting = map[string]noteDraft{}
		}
		svc.draftsByMeeting[meetingID] = noteDraft{s.itemForNextNote(itemID), s.Now}
	}

	if begun == empty && svc.login != nil {
		svc.login.UserCache.SaveJSON(draftsRecord, svc.draftsByMeeting)
	}
	svc.mu.Unlock()

	if begun == empty {
		svc.device.MarkChanged()
	}
}

// TakeNote saves the text as a note.
func (svc *Service) TakeNote(meetingID string, itemID meeting.ItemID, text string) (err error) {
	svc.UpdateNoteDraft(meetingID, itemID, text)
	svc.mu.Lock()
	draft := svc.draftsByMeeting[meetingID]
	svc.mu.Unlock()

	err = svc.device.Submit(meetingID, meeting.TakeNote{
		Item: draft.Item,
		Note: secretariat.NoteID(uuid.NewString()),
		At:   draft.StartedAt,
		Text: text,
	})
	if err == nil {
		svc.UpdateNoteDraft(meetingID, itemID, "")
	}

	return err
}
