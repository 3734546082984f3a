package task

import (
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

func cleanText(field, s string, minLen int) (string, error) {
	out, ok := text.CleanParagraphs(s, minLen, MaxText)
	if !ok {
		return "", newRefusal(meeting.Invalid, field)
	}
	return out, nil
}

func (p Party) normalize(field string) (Party, error) {
	if p.Person == "" {
		return p, newRefusal(meeting.Invalid, field)
	}
	return p.normalizeAssignee(field)
}

// normalizeAssignee is like normalize, but accepts a name in place of a person.
func (p Party) normalizeAssignee(field string) (Party, error) {
	for _, id := range []string{string(p.Person), string(p.UnitID)} {
		if id != "" && !text.ValidID(id) {
			return p, newRefusal(meeting.Invalid, field)
		}
	}

	out := Party{Person: p.Person, UnitID: p.UnitID}
	for _, f := range []struct {
		to   *string
		from string
		most int
	}{
		{&out.Name, p.Name, max(roster.MaxName, roster.MaxUnit)},
		{&out.Position, p.Position, roster.MaxPosition},
		{&out.Unit, p.Unit, roster.MaxUnit},
	} {
		var ok bool
		if *f.to, ok = text.CleanLine(f.from, 0, f.most); !ok {
			return p, newRefusal(meeting.Invalid, field)
		}
	}

	if out.IsZero() {
		return p, newRefusal(meeting.Invalid, field)
	}

	return out, nil
}

// normalizeHelpers validates a list of helpers. It returns the list without duplicates and without the task's assignee.
func normalizeHelpers(parties []Party, assignee PersonID) ([]Party, error) {
	if len(parties) > MaxHelpers {
		return nil, newRefusal(meeting.TooMany, "helpers")
	}

	var out []Party
	for _, p := range parties {
		p, err := p.normalize("helpers")
		if err != nil {
			return nil, err
		}
		if p.Person != assignee && !slices.ContainsFunc(out, p.Is) {
			out = append(out, p)
		}
	}

	return out, nil
}

func (s Source) normalize() (Source, error) {
	for _, id := range []string{s.Meeting, string(s.Item), string(s.Document), string(s.Vote)} {
		if id != "" && !text.ValidID(id) {
			return s, newRefusal(meeting.Invalid, "source")
		}
	}

	if !s.namesEnclosingParts() || !s.hasNumbersInRange() {
		return s, newRefusal(meeting.Invalid, "source")
	}

	var ok bool
	if s.Title, ok = text.CleanLine(s.Title, 0, MaxSourceTitleLen); !ok {
		return s, newRefusal(meeting.Invalid, "source.title")
	}

	return s, nil
}

// namesEnclosingParts reports whether the source names the meeting of its item, the item of its document, vote or
// conclusion, and the document of its version or page.
func (s Source) namesEnclosingParts() bool {
	needsMeeting := s.Item != ""
	needsItem := s.Document != "" || s.Vote != "" || s.Conclusion != 0
	needsDocument := s.Version != 0 || s.Page != 0
	switch {
	case needsMeeting && s.Meeting == "", needsItem && s.Item == "", needsDocument && s.Document == "":
		return false
	default:
		return true
	}
}

// maxConclusionNumber only keeps the number within 32 bits. Every autosave of a conclusion raises it.
const maxConclusionNumber = 1<<31 - 1

func (s Source) hasNumbersInRange() bool {
	inRange := func(n, limit int) bool { return n >= 0 && n <= limit }
	return inRange(s.Version, meeting.MaxVersions) && inRange(s.Page, meeting.MaxPages) && inRange(s.Conclusion, maxConclusionNumber)
}

// normalize validates and normalizes the message in place.
func (msg *Message) normalize() error {
	if !text.ValidID(string(msg.Step)) {
		return newRefusal(meeting.Invalid, "step")
	}

	var err error
	if msg.Text, err = cleanText("text", msg.Text, 0); err != nil {
		return err
	}
	if len(msg.Files) > MaxFiles {
		return newRefusal(meeting.TooMany, "files")
	}

	msg.Files = slices.Clone(msg.Files)
	for i := range msg.Files {
		if err := msg.Files[i].normalize(); err != nil {
			return err
		}
	}

	if len(msg.Files) == 0 {
		msg.Files = nil
	}

	return nil
}

func (f *File) normalize() error {
	isHex := strings.Trim(f.Hash, "0123456789abcdef") == ""
	if len(f.Hash) != 64 || !isHex {
		return newRefusal(meeting.Invalid, "hash")
	}
	if f.Pages < 0 || f.Pages > meeting.MaxPages || f.Bytes < 0 || f.Bytes > meeting.MaxBytes {
		return newRefusal(meeting.Invalid, "files")
	}

	var ok bool
	if f.Name, ok = text.CleanLine(f.Name, 1, meeting.MaxFileName); !ok {
		return newRefusal(meeting.Invalid, "name")
	}

	return nil
}

// matches reports whether history step s has the same text and files as msg.
func (msg Message) matches(s HistoryStep) bool {
	return msg.Text == s.Text && slices.Equal(msg.Files, s.Files)
}
