package minutes

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// saveInterval is the time from a keystroke until the text is sent. It is on the device long before.
const saveInterval = 2 * time.Second

// unsentText is a text that the user has typed and that no command has yet.
type unsentText struct {
	Item meeting.ItemID `json:"item,omitempty"`
	// Note is "" for the item's conclusion. Placement is used if the note does not exist.
	Note      secretariat.NoteID `json:"note,omitempty"`
	Placement meeting.Placement  `json:"placement,omitzero"`
	Replaces  text.Base          `json:"replaces,omitempty"`
	Text      string             `json:"text,omitempty"`
	Reason    string             `json:"reason,omitempty"`

	err error // why it was refused
}

// isEmpty reports whether the text is a turn that was begun, or a correction that was announced, and nothing more.
func (t *unsentText) isEmpty() bool {
	return text.BaseOf(t.Text) == t.Replaces && (t.Replaces == "" || t.Reason != "")
}

// unsentTexts holds the unsent texts of one meeting.
type unsentTexts struct {
	Texts []*unsentText `json:"texts"`
	timer *time.Timer   // nil unless saving is scheduled
}

func (u *unsentTexts) find(item meeting.ItemID, note secretariat.NoteID) *unsentText {
	for _, t := range u.Texts {
		if t.Note == note && (note != "" || t.Item == item) {
			return t
		}
	}
	return nil
}

func (u *unsentTexts) remove(t *unsentText) {
	u.Texts = slices.DeleteFunc(u.Texts, func(other *unsentText) bool { return other == t })
}

func (u *unsentTexts) hasText() bool {
	return slices.ContainsFunc(u.Texts, func(t *unsentText) bool { return !t.isEmpty() })
}

func draftName(meetingID string) string { return "proceedings/" + meetingID }

// unsent returns the unsent texts of a meeting. At first they are those that were left on the device. The caller holds svc.mu.
func (svc *Service) unsent(meetingID string) *unsentTexts {
	if u := svc.unsentByMeeting[meetingID]; u != nil {
		return u
	}

	u := &unsentTexts{}
	if json.Unmarshal([]byte(svc.drafts.LoadDraft(draftName(meetingID))), u) != nil || slices.Contains(u.Texts, nil) {
		u.Texts = nil
	}
	if svc.unsentByMeeting == nil {
		svc.unsentByMeeting = map[string]*unsentTexts{}
	}

	svc.unsentByMeeting[meetingID] = u
	svc.scheduleSaving(meetingID, u)
	return u
}

// store keeps the texts on the device, and schedules their saving.
func (svc *Service) store(meetingID string, u *unsentTexts) {
	draft := ""
	if u.hasText() {
		data, _ := json.Marshal(unsentTexts{Texts: slices.DeleteFunc(slices.Clone(u.Texts), (*unsentText).isEmpty)}) // cannot fail
		draft = string(data)
	}

	svc.drafts.SaveDraft(draftName(meetingID), draft)
	svc.scheduleSaving(meetingID, u)
}

// scheduleSaving starts the timer. Without a connection, it only waits: a command for every few words would fill the device's queue.
func (svc *Service) scheduleSaving(meetingID string, u *unsentTexts) {
	if u.timer != nil || !slices.ContainsFunc(u.Texts, func(t *unsentText) bool { return !t.isEmpty() && t.err == nil }) {
		return
	}

	u.timer = time.AfterFunc(saveInterval, func() {
		svc.mu.Lock()
		defer svc.mu.Unlock()

		u.timer = nil
		switch {
		case svc.unsentByMeeting[meetingID] != u || svc.device.CurrentLogin() == nil: // the user has signed out
		case svc.device.SessionView().ConnState.IsDisconnected():
			svc.scheduleSaving(meetingID, u)
		default:
			svc.send(meetingID, u)
		}
	})
}

// SaveTexts queues what the user has typed in a meeting now, also without a connection. A text that is refused stays on the device,
// and Page shows the error.
func (svc *Service) SaveTexts(meetingID string) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.send(meetingID, svc.unsent(meetingID))
}

func (svc *Service) send(meetingID string, u *unsentTexts) {
	c := svc.currentContext(meetingID)
	if !u.hasText() || !c.State.Exists() {
		return
	}

	for _, t := range slices.Clone(u.Texts) {
		if t.isEmpty() {
			continue
		}
		if t.err = svc.device.Submit(meetingID, t.command(c.entered())); t.err == nil {
			u.remove(t)
		}
	}

	svc.store(meetingID, u)
	svc.device.MarkChanged()
}

func (t *unsentText) command(entered meeting.Entered) meeting.Command {
	if t.Note == "" {
		return meeting.RecordConclusion{
			Entered:   entered,
			Item:      t.Item,
			Text:      t.Text,
			Replaces:  t.Replaces,
			Reason:    t.Reason,
			Autosaved: true,
		}
	}
	return meeting.WriteNote{Entered: entered, Item: t.Item, Note: t.Note, Placement: t.Placement, Text: t.Text, Replaces: t.Replaces}
}

// typed changes an unsent text, or adds first if there is none yet. seen is the text that was on the screen before the edit.
func (svc *Service) typed(meetingID string, first unsentText, seen, typed string) {
	u := svc.unsent(meetingID)
	t := u.find(first.Item, first.Note)
	if t == nil {
		t = &first
		t.Replaces = text.BaseOf(seen)
		u.Texts = append(u.Texts, t)
	}

	t.Text = typed
	t.err = nil
	if first.Reason != "" {
		t.Reason = first.Reason
	}

	svc.store(meetingID, u)
}

// TypeTurn takes the text of a turn after each edit. seen is the text that was on the screen before it.
func (svc *Service) TypeTurn(meetingID string, item meeting.ItemID, turn Turn, seen, typed string) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	c := svc.currentContext(meetingID)
	if t := svc.unsent(meetingID).find(item, turn.ID); t != nil && t.isEmpty() && t.Placement.Speaker == "" && isLive(c.State.Phase) {
		t.Placement.At = c.Now // it was waiting on an empty page
	}
	svc.typed(meetingID, unsentText{Item: item, Note: turn.ID, Placement: turn.Placement}, seen, typed)
}

// TypeConclusion is like TypeTurn for an item's conclusion. reason is needed for the first change of an approved text.
func (svc *Service) TypeConclusion(meetingID string, item meeting.ItemID, seen, typed, reason string) {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.typed(meetingID, unsentText{Item: item, Reason: strings.TrimSpace(reason)}, seen, typed)
}

// ConclusionText returns an item's conclusion, with what the user has typed.
func (svc *Service) ConclusionText(meetingID string, item meeting.ItemID) string {
	return svc.Conclusion(meetingID, item).Text
}

// Conclusion returns an item's conclusion as Page has it.
func (svc *Service) Conclusion(meetingID string, item meeting.ItemID) Conclusion {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return svc.currentContext(meetingID).conclusion(item, svc.unsent(meetingID))
}

// DiscardText drops the unsent text of a turn, or of the conclusion if note is "".
func (svc *Service) DiscardText(meetingID string, item meeting.ItemID, note secretariat.NoteID) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	u := svc.unsent(meetingID)
	u.remove(u.find(item, note))
	svc.store(meetingID, u)
}

// RefusedItems lists the items that have a text which cannot be saved.
func (svc *Service) RefusedItems(meetingID string) (out []meeting.ItemID) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	for _, t := range svc.unsent(meetingID).Texts {
		if t.err != nil && !slices.Contains(out, t.Item) {
			out = append(out, t.Item)
		}
	}
	return out
}

// MarkReviewed says that the user has looked at both versions in the text of a turn, or of the conclusion if note is "".
func (svc *Service) MarkReviewed(meetingID string, item meeting.ItemID, note secretariat.NoteID) error {
	svc.SaveTexts(meetingID)
	s := svc.currentContext(meetingID).State
	if note == "" {
		c, _ := s.Contents[item].Conclusion()
		return svc.device.Submit(meetingID, meeting.RecordConclusion{
			Item:      item,
			Text:      c.Text,
			Replaces:  text.BaseOf(c.Text),
			Autosaved: true,
			Reviewed:  true,
		})
	}

	n, _ := s.Secretariat[item].Note(note)
	c := meeting.WriteNote{Item: item, Note: note, Text: n.Text, Replaces: text.BaseOf(n.Text), Reviewed: true}
	return svc.device.Submit(meetingID, c)
}
