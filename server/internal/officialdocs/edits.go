package officialdocs

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// passageEdit is a user's manual edit of one passage of a generated document. It holds the new text and the generated
// text that the new text replaced.
type passageEdit struct {
	Text                  string    `json:"text"`
	OriginalGeneratedText string    `json:"original_generated_text"`
	Style                 string    `json:"style"`
	EditedBy              string    `json:"edited_by"`
	EditedAt              time.Time `json:"edited_at"`
}

// passageEdits maps a passage ID to the manual edit of that passage. A passage without an entry keeps its generated
// text.
type passageEdits map[string]passageEdit

func (e passageEdits) textByPassageID() map[string]string {
	out := make(map[string]string, len(e))
	for id, edit := range e {
		out[id] = edit.Text
	}
	return out
}

const editsKeyPrefix kvstore.Prefix[passageEdits] = kvstore.EditedPassageKeyPrefix

// editsStorageKey returns the storage key of a document's edits.
func editsStorageKey(id ID) kvstore.Key[passageEdits] {
	return editsKeyPrefix.Key(id.Meeting + "/" + string(id.Ref.Type) + "/" + string(id.Ref.Item) + "/" + id.Ref.Key)
}

func (s *Service) loadEdits(ctx context.Context, id ID) (passageEdits, error) {
	edits, ok, err := editsStorageKey(id).Get(ctx, s.KV)
	if err != nil || !ok {
		return passageEdits{}, err
	}
	return edits, nil
}

// Text returns a generated document's passages, with manual edits applied, to the meeting's secretaries and chairs. See [H36].
func (s *Service) Text(ctx context.Context, caller meeting.PersonID, id ID) (out protocol.OfficialText, err error) {
	doc, err := s.buildDraft(ctx, caller, id)
	if err != nil {
		return out, err
	}

	edits, _, err := s.splitEditsByVisibility(ctx, doc)
	if err != nil {
		return out, err
	}

	return s.buildDraftText(doc, edits), nil
}

func (s *Service) buildDraftText(doc requestedDraft, edits passageEdits) protocol.OfficialText {
	out := protocol.OfficialText{Passages: []protocol.Passage{}, MayEdit: doc.canEdit() && !doc.isFrozen()}
	people := s.Registry.Roster().State().People
	remaining := maps.Clone(edits)
	withReasons := doc.textsWithAbsenceReasons()

	addPassage := func(id string, style decree30.PassageKind, source, conclusion string) {
		p := protocol.Passage{
			ID:          id,
			Style:       string(style),
			Text:        source,
			CanAppend:   style.InBody() && conclusion == "" && !strings.HasSuffix(id, protocol.AppendedPassageID("")),
			Conclusion:  conclusion,
			WithReasons: withReasons[id],
		}
		if edit, changed := remaining[id]; changed {
			p.Text = edit.Text
			p.GeneratedText = source
			p.SourceChanged = edit.OriginalGeneratedText != source
			p.At = edit.EditedAt
			p.By = people[roster.PersonID(edit.EditedBy)].Name
			delete(remaining, id)
		}

		p.ETag = passageETag(p.Text, source)
		out.Passages = append(out.Passages, p)
	}

	for _, passage := range doc.passagesToEdit() {
		addPassage(passage.ID, passage.Kind, passage.Text, passage.Conclusion)
		if appendedID := protocol.AppendedPassageID(passage.ID); remaining[appendedID].Text != "" {
			addPassage(appendedID, decree30.KindText, "", passage.Conclusion)
		}
	}

	for _, id := range slices.Sorted(maps.Keys(remaining)) {
		if edit := remaining[id]; edit.Text != "" {
			out.PassagesWithDeletedSource = append(out.PassagesWithDeletedSource, protocol.Passage{
				ID:    id,
				Style: edit.Style,
				Text:  edit.Text,
				ETag:  passageETag(edit.Text, ""),
				At:    edit.EditedAt,
				By:    people[roster.PersonID(edit.EditedBy)].Name,
			})
		}
	}

	return out
}

// canEdit reports whether the caller is a secretary of the meeting.
func (d requestedDraft) canEdit() bool {
	return d.meetingState.People[d.caller].HasRole(meeting.Secretary)
}

// passageETag returns a hash of a passage's text and source, used to detect concurrent edits.
func passageETag(text, source string) string {
	sum := sha256.Sum256([]byte(text + "\x00" + source))
	return hex.EncodeToString(sum[:8])
}

// EditText edits one passage and returns the whole text. It refuses the edit if the passage changed since the caller read it.
func (s *Service) EditText(
	ctx context.Context,
	caller meeting.PersonID,
	id ID,
	body protocol.PassageChange,
) (out protocol.OfficialText, err error) {
	s.editMu.Lock()
	defer s.editMu.Unlock()

	doc, err := s.buildDraft(ctx, caller, id)
	if err != nil {
		return out, err
	}
	if !doc.canEdit() {
		return out, errNotAllowed
	}
	if doc.isFrozen() {
		return out, refuse(meeting.BadState, string(official.Approved))
	}

	edits, stored, err := s.splitEditsByVisibility(ctx, doc)
	if err != nil {
		return out, err
	}

	next, err := s.applyEdit(doc, edits, body)
	if err != nil {
		return out, err
	}

	if !maps.Equal(next, edits) {
		maps.Copy(stored, next)
		data, err := json.Marshal(stored) // only to check the stored size
		if err != nil {
			return out, err
		}
		if len(stored) > protocol.MaxPassages || len(data) > protocol.MaxEditedTextBytes {
			return out, refuse(meeting.TooMany, "passages")
		}

		key := editsStorageKey(id)
		if err := key.Put(ctx, s.KV, stored, kvstore.Metadata{By: string(caller), At: s.Now()}); err != nil {
			return out, err
		}
	}

	return s.buildDraftText(doc, next), nil
}

// applyEdit returns the document's edits with change applied.
func (s *Service) applyEdit(doc requestedDraft, edits passageEdits, change protocol.PassageChange) (passageEdits, error) {
	body, ok := text.CleanParagraphs(change.Text, 0, protocol.MaxPassage)
	if !ok {
		return nil, invalid("text")
	}

	next := maps.Clone(edits)
	old := edits[change.ID]
	p, found := s.buildDraftText(doc, edits).Passage(change.ID)

	source := p.Text
	if !p.At.IsZero() {
		source = p.GeneratedText
	}

	reviewed := source
	if change.Unreviewed && p.SourceChanged {
		reviewed = old.OriginalGeneratedText
	}

	switch {
	case change.Undo && (!found || old.EditedAt.IsZero()):
		delete(next, change.ID) // also removes orphaned edits
		return next, nil
	case !found:
		return nil, errNotFound
	case !change.Undo && !old.EditedAt.IsZero() && old.Text == body && old.OriginalGeneratedText == reviewed:
		return edits, nil // already applied
	case isClosedToEdit(p, old, change.Undo, body):
		return nil, invalid("id")
	case change.ETag != p.ETag:
		return nil, refuse(meeting.ChangedSinceRead, "passage")
	case p.Style == string(decree30.KindTable) && !change.Undo && body != "":
		return nil, invalid("id") // a table can only be omitted
	case change.Undo || body == source:
		delete(next, change.ID)
	default:
		next[change.ID] = passageEdit{
			Text:                  body,
			OriginalGeneratedText: reviewed,
			Style:                 p.Style,
			EditedBy:              string(doc.caller),
			EditedAt:              s.Now().UTC().Truncate(time.Millisecond),
		}
	}

	return next, nil
}

// isClosedToEdit reports whether a passage states a record or a conclusion, which is changed at its source instead. An edit of a
// conclusion that was made in 0.1.0 can only be kept or undone.
func isClosedToEdit(p protocol.Passage, old passageEdit, isUndo bool, body string) bool {
	isNewText := !isUndo && (old.EditedAt.IsZero() || old.Text != body)
	return decree30.PassageKind(p.Style).IsRecorded() || (p.Conclusion != "" && isNewText)
}

// splitEditsByVisibility splits a document's manual edits into the edits that the caller may see and the edits that are
// hidden from the caller. The visible edits are keyed by the current IDs of their passages.
func (s *Service) splitEditsByVisibility(ctx context.Context, doc requestedDraft) (visible, hidden passageEdits, err error) {
	edits, err := s.loadEdits(ctx, doc.ID)
	visible, hidden = doc.splitEdits(edits)
	return visible, hidden, err
}

func (d requestedDraft) splitEdits(edits passageEdits) (visible, hidden passageEdits) {
	visible = passageEdits{}
	hidden = passageEdits{}
	for id, edit := range edits {
		if d.isPassageVisible(id) {
			visible[id] = edit
		} else {
			hidden[id] = edit
		}
	}

	return visible.moveToCurrentPassages(d.Passages()), hidden
}

// isPassageVisible reports whether this document may show the edit of the passage with the given ID. Text about a
// restricted agenda item may appear only in documents that are generated for that item.
func (d requestedDraft) isPassageVisible(id string) bool {
	for item, details := range d.meetingState.Items {
		prefix := "item " + string(item) + "/"
		isOtherRestrictedItem := details.Restricted && item != d.Ref.Item
		if isOtherRestrictedItem && (strings.HasPrefix(id, prefix) || strings.HasPrefix(id, "programme/"+prefix)) {
			return false
		}
	}
	return true
}

// moveToCurrentPassages updates the passage IDs of the edits. A passage ID is a position, so it changes when a
// paragraph is inserted. Each edit remembers the generated text that it replaced, and is moved to the passage that now
// has this text.
func (e passageEdits) moveToCurrentPassages(passages []decree30.Passage) passageEdits {
	textByID := map[string]string{}
	for _, p := range passages {
		textByID[p.ID] = p.Text
	}

	out := passageEdits{}
	displaced := []string{}
	for _, id := range slices.Sorted(maps.Keys(e)) {
		if e[id].OriginalGeneratedText == textByID[id] {
			out[id] = e[id]
		} else {
			displaced = append(displaced, id)
		}
	}

	for _, id := range displaced {
		newID := id
		for _, p := range passages {
			_, taken := out[p.ID]
			if !taken && p.Text == e[id].OriginalGeneratedText && sectionOfPassageID(p.ID) == sectionOfPassageID(id) {
				newID = p.ID
				break
			}
		}

		for _, taken := out[newID]; taken; _, taken = out[newID] {
			newID += "'" // matches no passage, so it is reported as orphaned
		}

		out[newID] = e[id]
	}

	return out
}

// sectionOfPassageID returns the section prefix of a passage ID.
func sectionOfPassageID(id string) string { return id[:strings.LastIndexByte(id, '/')+1] }

// withoutOutdatedEdits returns the edits that are still current. An edit is outdated if the generated text of its
// passage has changed since the edit was made.
func (e passageEdits) withoutOutdatedEdits(passages []decree30.Passage) passageEdits {
	out := maps.Clone(e)
	for _, p := range passages {
		if edit, changed := out[p.ID]; changed && edit.OriginalGeneratedText != p.Text {
			delete(out, p.ID)
		}
	}
	return out
}

// loadEditedInvitationTexts returns the manual edits for the invitation that is attached to emails. It omits an edit
// if the passage's generated text has changed since the edit. Otherwise the attachment could state a different time or
// place than the email.
func (s *Service) loadEditedInvitationTexts(ctx context.Context, meetingID string, state meeting.State) (map[string]string, error) {
	invitation, err := s.invitationData(meetingID, state).Invitation()
	if err != nil {
		return nil, err
	}
	doc := requestedDraft{Document: invitation, meetingState: state, ID: ID{Meeting: meetingID, Ref: invitationRef}}
	edits, err := s.loadEdits(ctx, doc.ID)
	edits, _ = doc.splitEdits(edits)
	return edits.withoutOutdatedEdits(invitation.Passages()).textByPassageID(), err
}
