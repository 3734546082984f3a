package drafts

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// refusedRecord is the record in the user's cache that holds Service.refused.
const refusedRecord = "refused-texts"

const (
	minRefusedText  = 20 // runes; a shorter text is quicker to type again than to recover
	maxRefusedTexts = 20
)

// RefusedText is what the user typed into a queued command that the server refused later.
type RefusedText struct {
	ID      string `json:"id"`                // of the command
	Meeting string `json:"meeting,omitempty"` // "" for a task
	Kind    string `json:"kind"`              // of the command
	// Code and What are those of the meeting.Refusal.
	Code string `json:"code"`
	What string `json:"what,omitempty"`
	Text string `json:"text"`
}

// RefusedTexts returns the latest refused texts that the user has not discarded, oldest first.
func (svc *Service) RefusedTexts() []RefusedText {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	return slices.Clone(svc.refused)
}

// DiscardRefusedText removes a text from RefusedTexts.
func (svc *Service) DiscardRefusedText(id string) {
	svc.changeRefused(func(all []RefusedText) []RefusedText {
		return slices.DeleteFunc(all, func(t RefusedText) bool { return t.ID == id })
	})
}

func (svc *Service) onCommandRefused(r replica.RefusedCommand) (handled bool) {
	text := typedText(r.Command)
	isConflict := r.Code == string(meeting.ChangedSinceRead) && r.What == "replaces"
	if isConflict {
		text = strings.TrimSpace(typedFormFields(r.Command) + "\n" + text)
	}

	if isConflict || utf8.RuneCountInString(text) >= minRefusedText {
		stream, _ := protocol.ParseStream(r.Stream)
		refused := RefusedText{
			ID:      r.ID,
			Meeting: stream.Meeting,
			Kind:    r.Command.Kind(),
			Code:    r.Code,
			What:    r.What,
			Text:    text,
		}

		svc.changeRefused(func(all []RefusedText) []RefusedText {
			return append(all[max(0, len(all)+1-maxRefusedTexts):], refused)
		})
	}

	return false
}

func (svc *Service) changeRefused(change func([]RefusedText) []RefusedText) {
	svc.mu.Lock()
	svc.refused = change(svc.refused)
	svc.drafts.area.SaveJSON(refusedRecord, svc.refused) // after a failure they are still in memory
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// typedText returns a command's free text. It reads the JSON field names, so that new commands need no entry here.
func typedText(c meeting.Command) string {
	if _, isKeptOnItsPage := c.(meeting.AskQuestion); isKeptOnItsPage {
		return ""
	}

	var fields struct {
		Text, Reason, Description string
		Ballot                    poll.Ballot
		Ballots                   []poll.Ballot
	}

	data, _ := json.Marshal(c)        // it was sent as JSON
	_ = json.Unmarshal(data, &fields) // a field of another type is skipped

	texts := []string{fields.Description, fields.Text, fields.Reason}
	for _, b := range append(fields.Ballots, fields.Ballot) {
		texts = append(texts, b.Remark)
	}

	return strings.TrimSpace(strings.Join(texts, "\n"))
}

// typedFormFields returns, one per line, the fields of a command that replaces a form (SPEC [C52a]).
func typedFormFields(c meeting.Command) string {
	var f struct {
		Title, Kind, Place, Note string
		Questions                []string
		Details                  meeting.ItemDetails
		Participant              meeting.Participant
		Plan                     meeting.VotePlan
	}

	data, _ := json.Marshal(c)
	_ = json.Unmarshal(data, &f)

	p := f.Participant
	texts := []string{f.Title, f.Kind, f.Place, f.Note, f.Details.Title, f.Details.Unit, p.Name, p.Position, p.Unit, f.Plan.Question}
	for _, option := range f.Plan.Poll.Options {
		texts = append(texts, option.Label)
	}

	return strings.Join(slices.DeleteFunc(append(texts, f.Questions...), func(s string) bool { return s == "" }), "\n")
}
