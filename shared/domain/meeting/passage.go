package meeting

import (
	"slices"

	"phonghop/shared/domain/ink"
)

// MaxPassageLines limits ShowPassage.Lines.
const MaxPassageLines = 60

type (
	// ShowPassage presents a page, and points out a part of it (SPEC [W12]). The presenter may send it, and so may the person who has the
	// floor, unless the chair has forbidden that. The presenter stays the same.
	ShowPassage struct {
		Item ItemID `json:"item"`
		PageRef
		// Lines has a box for each line: left, top, right and bottom, in points.
		Lines [][4]float64 `json:"lines"`
	}
	// PassageShown follows the PageShown of its page, if that was another one.
	PassageShown struct {
		Lines [][4]float64 `json:"lines"`
	}
	// ForbidPassages sets whether speakers are kept from showing passages. It lasts for the whole meeting.
	ForbidPassages struct {
		On bool `json:"on"`
	}
	// PassagesForbidden sets whether speakers are kept from showing passages.
	PassagesForbidden struct {
		On bool `json:"on"`
	}
)

// Kind implements Command or Body.
func (ShowPassage) Kind() string       { return "passage.show" }
func (PassageShown) Kind() string      { return "passage.shown" }
func (ForbidPassages) Kind() string    { return "passages.forbid" }
func (PassagesForbidden) Kind() string { return "passages.forbidden" }

var (
	_ = declare(command[ShowPassage]{decide: (*decision).showPassage})
	_ = declare(command[ForbidPassages]{decide: (*decision).forbidPassages, by: (*decision).requireChair})
	_ = declareEvent(StreamMeeting, State.applyPassagesForbidden)
)

func (d *decision) showPassage(c ShowPassage) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}

	who := d.actor.Person
	content := d.state.Contents[c.Item]
	limit := d.state.LastReadablePage(who, c.Item, c.Document)
	maySpeakerShow := content.Floor.Speech.Person == who && !d.state.ForbidsPassages && (limit == 0 || c.Page <= limit)
	if content.Presenter != who && !maySpeakerShow {
		return newRefusal(NotAllowed, c.Kind())
	}

	isInvalid := func(b [4]float64) bool {
		return !(b[0] >= 0 && b[1] >= 0 && b[0] < b[2] && b[1] < b[3] && max(b[2], b[3]) <= ink.MaxCoordinate)
	}
	if len(c.Lines) == 0 || len(c.Lines) > MaxPassageLines || slices.ContainsFunc(c.Lines, isInvalid) {
		return newRefusal(Invalid, "lines")
	}

	place, err := content.findPage(c.PageRef)
	if err != nil {
		return err
	}
	if place != content.Shown {
		d.emit(c.Item, PageShown{place})
	}
	if place != content.Shown || !slices.Equal(content.Passage, c.Lines) {
		d.emit(c.Item, PassageShown{c.Lines})
	}
	return nil
}

func (d *decision) forbidPassages(c ForbidPassages) error {
	if d.state.ForbidsPassages != c.On {
		d.emit("", PassagesForbidden(c))
	}
	return nil
}

func (s State) applyPassagesForbidden(b PassagesForbidden, _ Event) State {
	s.ForbidsPassages = b.On
	return s
}
