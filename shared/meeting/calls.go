package meeting

import (
	"encoding/json"
	"maps"
	"slices"

	"phonghop/shared/desk"
	"phonghop/shared/text"
)

// Commands of calls to those who serve the meeting, and of their notices.
type (
	// MakeCall asks for something, under an id the client chose. Who has asked for
	// the same already waits for that. Only a question has a text.
	MakeCall struct {
		Call desk.CallID   `json:"call"`
		Type desk.CallKind `json:"type"`
		Text string        `json:"text,omitempty"`
	}
	// MarkCall says where a call stands: a secretary, that it was seen or done;
	// who called, that it is withdrawn.
	MarkCall struct {
		Call  desk.CallID    `json:"call"`
		State desk.CallState `json:"state"`
	}
	// GiveNotice tells something to all, to those who see an Item, or To one person.
	GiveNotice struct {
		Notice desk.NoticeID `json:"notice"`
		Item   ItemID        `json:"item,omitempty"`
		To     PersonID      `json:"to,omitempty"`
		Text   string        `json:"text"`
	}
)

// Events of calls, each in the secretaries' stream and in that of who called; and
// notices, in the stream of those they are for.
type (
	// CallMade adds a call.
	CallMade struct {
		Call   desk.CallID   `json:"call"`
		Person PersonID      `json:"person"`
		Type   desk.CallKind `json:"type"`
		Text   string        `json:"text,omitempty"`
	}
	// CallMarked says where a call stands.
	CallMarked struct {
		Call  desk.CallID    `json:"call"`
		State desk.CallState `json:"state"`
	}
	// NoticeGiven adds a notice.
	NoticeGiven struct {
		Notice desk.NoticeID `json:"notice"`
		Text   string        `json:"text"`
	}
)

// The kinds, as they travel.
func (MakeCall) Kind() string   { return "call.make" }
func (MarkCall) Kind() string   { return "call.mark" }
func (GiveNotice) Kind() string { return "notice.give" }

// The kinds, as they stand in the log. Never change one.
func (CallMade) Kind() string    { return "call.made" }
func (CallMarked) Kind() string  { return "call.marked" }
func (NoticeGiven) Kind() string { return "notice.given" }

// MaySeeBox reports whether the person may read the stream that is between
// somebody and those who run the meeting: himself.
func (s State) MaySeeBox(who, of PersonID) bool {
	return who == of && s.Phase != Draft && s.MaySeeMeeting(who) && !s.IsScreen(who)
}

// MayHear reports whether an event is in a stream that the person may read:
// what is sealed, at the secretaries' desk, or between them and somebody is not
// for everybody who gives a command. Of other events it says yes.
func (s State) MayHear(who PersonID, e Event) bool {
	switch {
	case e.Sealed:
		return false
	case e.Desk:
		return s.MaySeeDesk(who, e.Item)
	case e.Absence:
		return s.MaySeeAbsences(who)
	case e.To != "":
		return s.MaySeeBox(who, e.To)
	}
	return true
}

// BoxSnapshot encodes the part of the state that such a stream has.
func (s State) BoxSnapshot(of PersonID) ([]byte, error) { return json.Marshal(s.Boxes[of]) }

// RestoreBox replaces it by a snapshot.
func (s State) RestoreBox(of PersonID, snapshot []byte) (State, error) {
	var b desk.Box
	if err := json.Unmarshal(snapshot, &b); err != nil {
		return s, err
	}
	return s.withBox(of, b), nil
}

// ForgetBox drops what is known of it.
func (s State) ForgetBox(of PersonID) State {
	if _, ok := s.Boxes[of]; ok {
		s.Boxes = maps.Clone(s.Boxes)
		delete(s.Boxes, of)
	}
	return s
}

func (s State) withBox(of PersonID, b desk.Box) State {
	s.Boxes = maps.Clone(s.Boxes)
	if s.Boxes == nil {
		s.Boxes = map[PersonID]desk.Box{}
	}
	s.Boxes[of] = b
	return s
}

// applyBox folds an event of a person's stream.
func (s State) applyBox(e Event) State {
	box := s.Boxes[e.To]
	switch b := e.Body.(type) {
	case NoticeGiven:
		box.Notices = box.Notices.Put(e.notice(b))
	case CallMade, CallMarked:
		box.Calls = e.calls(box.Calls)
	case AbsenceExplained:
		box.Absence = b.Reason
	default:
		return s
	}
	return s.withBox(e.To, box)
}

func (e Event) notice(b NoticeGiven) desk.Notice {
	return desk.Notice{ID: b.Notice, By: e.By, At: e.At, Text: b.Text}
}

// calls folds an event of calls.
func (e Event) calls(all desk.Calls) desk.Calls {
	switch b := e.Body.(type) {
	case CallMade:
		return all.Put(desk.Call{ID: b.Call, Person: b.Person, Kind: b.Type, Text: b.Text, Since: e.At})
	case CallMarked:
		return all.Mark(b.Call, b.State, e.By)
	}
	return all
}

// calls decides the commands of calls and notices.
func (d *decision) calls(c Command) error {
	switch c := c.(type) {
	case MakeCall:
		return d.makeCall(c)
	case MarkCall:
		return d.markCall(c)
	case GiveNotice:
		return d.giveNotice(c)
	}
	return refuse(UnknownKind, c.Kind())
}

// callEvent tells the secretaries and who called.
func (d *decision) callEvent(of PersonID, b Body) {
	d.note("", b)
	d.emit("", b)
	d.events[len(d.events)-1].To = of
}

func (d *decision) makeCall(c MakeCall) error {
	who := d.a.Person
	mine := d.s.Boxes[who].Calls
	least, most := 0, 0
	if c.Type == desk.Ask {
		least, most = 1, desk.MaxCallText
	}
	body, ok := text.Paragraphs(c.Text, least, most)
	if !d.s.MaySeeBox(who, who) {
		return refuse(NotAllowed, c.Kind())
	}
	if err := d.s.checksIn(d.at); err != nil {
		return err
	}
	switch {
	case !slices.Contains(desk.CallKinds, c.Type):
		return refuse(Invalid, "type")
	case !ok:
		return refuse(Invalid, "text")
	case !text.ValidID(string(c.Call)):
		return refuse(Invalid, "call")
	case slices.ContainsFunc(mine, func(o desk.Call) bool {
		return (o.Waits() || o.ID == c.Call) && o.Kind == c.Type && o.Text == body
	}):
		return nil
	}
	if _, taken := d.s.Desks[""].Calls.Find(c.Call); taken {
		return refuse(Exists, "call")
	}
	if mine.Recent(d.at) >= desk.MaxRecent || d.s.Desks[""].Calls.Waiting() >= desk.MaxCalls {
		return refuse(TooMany, "calls")
	}
	d.callEvent(who, CallMade{c.Call, who, c.Type, body})
	return nil
}

func (d *decision) markCall(c MarkCall) error {
	call, there := d.s.Boxes[d.a.Person].Calls.Find(c.Call)
	serves := d.s.MaySeeDesk(d.a.Person, "")
	if !there && serves {
		call, there = d.s.Desks[""].Calls.Find(c.Call)
	}
	mine := there && call.Person == d.a.Person
	switch {
	case c.State != desk.Noticed && c.State != desk.Served && c.State != desk.Withdrawn:
		return refuse(Invalid, "state")
	case !there && !serves:
		return refuse(NotAllowed, c.Kind())
	case !there:
		return refuse(NotFound, "call")
	case c.State == desk.Withdrawn && !mine, c.State != desk.Withdrawn && !serves:
		return refuse(NotAllowed, c.Kind())
	case !call.Waits() || call.State == c.State:
		return nil // somebody was quicker
	}
	d.callEvent(call.Person, CallMarked(c))
	return nil
}

func (d *decision) giveNotice(c GiveNotice) error {
	if !d.s.People[d.a.Person].Has(Secretary) {
		if err := d.asChair(c); err != nil {
			return err
		}
	}
	body, ok := text.Paragraphs(c.Text, 1, desk.MaxNoticeText)
	switch {
	case d.s.Phase == Draft:
		return refuse(BadState, string(Draft))
	case !ok:
		return refuse(Invalid, "text")
	case !text.ValidID(string(c.Notice)):
		return refuse(Invalid, "notice")
	case c.Item != "" && c.To != "":
		return refuse(Invalid, "to")
	case c.Item != "" && !d.s.MaySee(d.a.Person, c.Item):
		return refuse(NotFound, "item")
	case c.To != "" && (d.s.People[c.To].Person == "" || d.s.IsScreen(c.To)):
		return refuse(NotFound, "to")
	}
	all := d.s.Notices
	if c.Item != "" {
		all = d.s.Contents[c.Item].Notices
	} else if c.To != "" {
		all = d.s.Boxes[c.To].Notices
	}
	if old, there := all.Find(c.Notice); there {
		if old.By == d.a.Person && old.Text == body {
			return nil
		}
		return refuse(Exists, "notice")
	}
	if all.Recent(d.a.Person, d.at) >= desk.MaxRecent {
		return refuse(TooMany, "notices")
	}
	d.emit(c.Item, NoticeGiven{c.Notice, body})
	d.events[len(d.events)-1].To = c.To
	return nil
}
