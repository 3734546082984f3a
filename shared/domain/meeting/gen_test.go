package meeting_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
)

// People in the tests. All are participants of the meeting, except the outsider and the room's projector.
const (
	secretary        = meeting.PersonID("secretary")
	secondSecretary  = meeting.PersonID("typist") // a second secretary
	chair            = meeting.PersonID("chair")  // the Chairman
	viceChair        = meeting.PersonID("vice")   // may preside too
	member           = meeting.PersonID("member")
	delegate         = meeting.PersonID("delegate")
	invitedPerson    = meeting.PersonID("invited")
	guest            = meeting.PersonID("guest") // invited to nothing
	meetingProjector = meeting.PersonID("screen")
	roomProjector    = meeting.PersonID("wall")
	outsider         = meeting.PersonID("outsider")
)

var allPeople = []meeting.PersonID{
	secretary, secondSecretary, chair, viceChair, member, delegate, invitedPerson, guest, meetingProjector,
	roomProjector, outsider,
}

var itemIDs = []meeting.ItemID{"alpha", "beta", "gamma", "delta"}

var documentIDs = []meeting.DocumentID{"report", "annex", "draft"}

var meetingStartTime = time.Date(2026, 11, 24, 1, 0, 0, 0, time.UTC)

func fakeHash(c string) string { return strings.Repeat(c, 64) }

func participants() []meeting.Participant {
	return []meeting.Participant{
		{Person: secondSecretary, Name: "Thư ký Hai", Roles: []meeting.Role{meeting.Secretary}},
		{Person: chair, Name: "Chủ tịch", Order: 1, Member: true, Chairman: true, Roles: []meeting.Role{meeting.Chair}},
		{Person: viceChair, Name: "Phó Chủ tịch", Order: 2, Member: true, Roles: []meeting.Role{meeting.Chair}},
		{Person: member, Name: "Ủy viên", Order: 3, Member: true},
		{Person: delegate, Name: "Đại biểu", Order: 4},
		{Person: invitedPerson, Name: "Khách mời", Order: 5, Roles: []meeting.Role{meeting.Guest}},
		{Person: guest, Name: "Khách khác", Order: 6, Roles: []meeting.Role{meeting.Guest}},
		{Person: meetingProjector, Name: "Màn hình chung", Roles: []meeting.Role{meeting.Projector}},
	}
}

// meetingFixture is a meeting with its event history.
type meetingFixture struct {
	state  meeting.State
	events []meeting.Event
	now    time.Time
	room   *roster.State // replaces officeRoster
}

// do runs a command as the server would: it calls Decide and then applies the resulting events to the fixture's state.
func (w *meetingFixture) do(who meeting.PersonID, c meeting.Command) ([]meeting.Event, error) {
	w.now = w.now.Add(time.Second)
	by := actor(who)
	if w.room != nil {
		by.Roster = *w.room
	}

	events, err := meeting.Decide(w.state, by, c, w.now)
	if err != nil {
		return nil, err
	}

	for _, e := range events {
		w.state = meeting.Apply(w.state, e)
	}

	w.events = append(w.events, events...)
	return events, nil
}

// mustDo is like do, but fails the test on a refusal.
func (w *meetingFixture) mustDo(t testing.TB, who meeting.PersonID, c meeting.Command) []meeting.Event {
	t.Helper()
	events, err := w.do(who, c)
	if err != nil {
		t.Fatalf("%s by %s: %v", c.Kind(), who, err)
	}
	return events
}

func actor(who meeting.PersonID) meeting.Actor {
	return meeting.Actor{Person: who, IsRoomSecretary: who == secretary, Roster: officeRoster}
}

// newDraftMeeting returns a draft meeting with participants and three agenda items. Item "alpha" is visible to all
// participants and to the invited guest. Item "beta" is restricted to the secretary, the vice chair and the member.
// Item "gamma" is visible to everyone except guests.
func newDraftMeeting(t testing.TB) *meetingFixture {
	w := &meetingFixture{now: meetingStartTime}
	w.state.RoomProjectors = []meeting.PersonID{roomProjector}
	w.mustDo(t, secretary, meeting.Create{
		Description: meeting.Description{Title: "Phiên họp thường kỳ", Starts: meetingStartTime, Ends: meetingStartTime.Add(8 * time.Hour)},
		Creator:     meeting.Participant{Name: "Thư ký Một"},
	})

	for _, p := range participants() {
		w.mustDo(t, secretary, meeting.SetParticipant{Participant: p})
	}

	w.mustDo(t, secretary, meeting.AddItem{
		ID:       "alpha",
		Type:     meeting.ItemReport,
		Details:  meeting.ItemDetails{Title: "Alpha"},
		Audience: []meeting.PersonID{invitedPerson},
	})

	w.mustDo(t, secretary, meeting.AddItem{
		ID:         "beta",
		Type:       meeting.ItemDecide,
		Restricted: true,
		Details:    meeting.ItemDetails{Title: "Beta", Reporter: member},
		Audience:   []meeting.PersonID{viceChair},
	})

	w.mustDo(t, secretary, meeting.AddItem{ID: "gamma", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Gamma"}})
	for _, item := range []meeting.ItemID{"alpha", "beta"} {
		w.mustDo(t, secretary, meeting.AttachDocument{
			Item:     item,
			Document: "report",
			Hash:     fakeHash("a"),
			Name:     "a.pdf",
			Pages:    5,
			Bytes:    100,
		})

		w.mustDo(t, secretary, meeting.AttachDocument{
			Item:     item,
			Document: "annex",
			Hash:     fakeHash("b"),
			Name:     "b.pdf",
			Pages:    3,
			Bytes:    100,
		})
	}

	prepareVotes(t, w)
	return w
}

// newOpenMeeting is like newMeetingBeforeRollCall, but all members are present.
func newOpenMeeting(t testing.TB) *meetingFixture {
	w := newMeetingBeforeRollCall(t)
	w.mark(t, attendance.Present, viceChair, member)
	return w
}

func (w *meetingFixture) mark(t testing.TB, as attendance.Presence, people ...meeting.PersonID) {
	t.Helper()
	w.mustDo(t, secretary, meeting.RecordPresence{People: people, As: as})
}

// newMeetingBeforeRollCall returns the meeting of newDraftMeeting in its first sitting, with the item "alpha" running.
func newMeetingBeforeRollCall(t testing.TB) *meetingFixture {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, secretary, meeting.AllowActing{Person: secondSecretary, On: true})
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	return w
}

// genMeeting generates a meeting in a random phase.
func genMeeting(t *rapid.T, tb testing.TB) *meetingFixture {
	switch rapid.IntRange(0, 3).Draw(t, "start") {
	case 0:
		return &meetingFixture{now: meetingStartTime}
	case 1:
		return newDraftMeeting(tb)
	default:
		return newOpenMeeting(tb)
	}
}

// genActor generates an actor, preferring privileged ones.
func genActor(t *rapid.T, s meeting.State) meeting.PersonID {
	if s.Presiding != "" && rapid.Bool().Draw(t, "presiding") {
		return s.Presiding
	}
	return rapid.SampledFrom(append([]meeting.PersonID{secretary, secretary, secondSecretary, chair}, allPeople...)).Draw(t, "actor")
}

// genCommand generates a command of any kind, with mostly valid fields.
func genCommand(t *rapid.T) meeting.Command {
	kind := rapid.SampledFrom(meeting.CommandKinds()).Draw(t, "kind")
	return newCommandOfKind(kind, func(typ reflect.Type) reflect.Value { return genValue(t, typ, "") })
}

// genEvent generates an arbitrary event of any stream.
func genEvent(t *rapid.T) meeting.Event {
	return genEventOfKind(t, rapid.SampledFrom(meeting.EventKinds()).Draw(t, "kind"))
}

func genEventOfKind(t *rapid.T, kind string) meeting.Event {
	e := meeting.Event{
		By: rapid.SampledFrom(allPeople).Draw(t, "by"),
		At: meetingStartTime.Add(time.Duration(rapid.IntRange(-1000, 1000).Draw(t, "at")) * time.Second),
	}
	e.Body = newEventBodyOfKind(kind, func(typ reflect.Type) reflect.Value { return genValue(t, typ, "") })

	var item meeting.ItemID
	if rapid.Bool().Draw(t, "of an item") {
		item = rapid.SampledFrom(itemIDs).Draw(t, "item")
	}

	e.Stream = generalStream(item)
	if slices.Contains(secretariatEventKinds, kind) || (slices.Contains(serviceEventKinds, kind) && item == "") {
		e.Stream = meeting.SecretariatStream(item)
	} else if item == "" && rapid.IntRange(0, 5).Draw(t, "to one") == 0 {
		e.Stream = meeting.InboxStream(rapid.SampledFrom(allPeople).Draw(t, "to"))
	}

	return e
}

func newCommandOfKind(kind string, value func(reflect.Type) reflect.Value) meeting.Command {
	empty, err := meeting.DecodeCommand(fmt.Appendf(nil, `{"kind":%q}`, kind))
	if err != nil {
		panic(err)
	}
	return value(reflect.TypeOf(empty)).Interface().(meeting.Command)
}

func newEventBodyOfKind(kind string, value func(reflect.Type) reflect.Value) meeting.Body {
	empty, err := meeting.DecodeBody(fmt.Appendf(nil, `{"kind":%q,"v":1}`, kind))
	if err != nil {
		panic(err)
	}
	return value(reflect.TypeOf(empty)).Interface().(meeting.Body)
}

// genValue generates a value of the type, using the field name to pick plausible values.
func genValue(t *rapid.T, typ reflect.Type, field string) reflect.Value {
	if pick := genValueOfKnownType(t, typ, field); pick.IsValid() {
		return pick
	}

	v := reflect.New(typ).Elem()
	switch typ.Kind() {
	case reflect.Struct:
		for i := range typ.NumField() {
			v.Field(i).Set(genValue(t, typ.Field(i).Type, typ.Field(i).Name))
		}
	case reflect.Slice:
		for range rapid.IntRange(0, 3).Draw(t, field) {
			v = reflect.Append(v, genValue(t, typ.Elem(), field))
		}
	case reflect.Array:
		for i := range typ.Len() {
			v.Index(i).Set(genValue(t, typ.Elem(), field))
		}
	case reflect.Map:
		v = reflect.MakeMap(typ)
		for range rapid.IntRange(0, 3).Draw(t, field) {
			v.SetMapIndex(genValue(t, typ.Key(), field), genValue(t, typ.Elem(), field))
		}
	case reflect.Bool:
		v.SetBool(rapid.Bool().Draw(t, field))
	case reflect.Int, reflect.Int64:
		v.SetInt(int64(rapid.SampledFrom([]int{0, 1, 1, 2, 3, 3, 5, -1, 9000}).Draw(t, field)))
	case reflect.Float64:
		v.SetFloat(rapid.Float64Range(0, 842).Draw(t, field))
	case reflect.String:
		v.SetString(rapid.SampledFrom([]string{"", "Một", "Hai", "Ba", "x\u202e\x00y"}).Draw(t, field))
	default:
		panic("no generator for " + typ.String())
	}

	return v
}

func genValueOfKnownType(t *rapid.T, typ reflect.Type, field string) reflect.Value {
	var v any
	switch typ {
	case reflect.TypeFor[meeting.PersonID]():
		v = rapid.SampledFrom(append([]meeting.PersonID{"", ""}, allPeople...)).Draw(t, field)
	case reflect.TypeFor[meeting.ItemID]():
		v = rapid.SampledFrom(append([]meeting.ItemID{"", "no such"}, append(itemIDs, itemIDs...)...)).Draw(t, field)
	case reflect.TypeFor[meeting.DocumentID]():
		v = rapid.SampledFrom(append([]meeting.DocumentID{""}, append(documentIDs, documentIDs...)...)).Draw(t, field)
	case reflect.TypeFor[meeting.ItemKind]():
		v = rapid.SampledFrom([]meeting.ItemKind{"", meeting.ItemReport, meeting.ItemDiscuss, meeting.ItemDecide, meeting.ItemVote}).
			Draw(t, field)
	case reflect.TypeFor[meeting.ItemState]():
		v = rapid.SampledFrom([]meeting.ItemState{"", meeting.Waiting, meeting.Running, meeting.Running, meeting.Suspended,
			meeting.Done, meeting.Postponed, meeting.Withdrawn, "odd"}).Draw(t, field)
	case reflect.TypeFor[meeting.Role]():
		v = rapid.SampledFrom([]meeting.Role{meeting.Chair, meeting.Secretary, meeting.Guest, meeting.Projector, "odd"}).Draw(t, field)
	case reflect.TypeFor[attendance.Presence]():
		v = rapid.SampledFrom([]attendance.Presence{
			"", attendance.Present, attendance.Present, attendance.Left, attendance.Absent, attendance.AttendsByPhone,
			attendance.CalledIntoRoom, attendance.CalledIntoRoom, "odd",
		}).Draw(t, field)
	case reflect.TypeFor[official.Kind]():
		v = rapid.SampledFrom([]official.Kind{official.Minutes, official.Minutes, official.Invitation, "odd"}).Draw(t, field)
	case reflect.TypeFor[seating.Shape]():
		v = rapid.SampledFrom([]seating.Shape{seating.NoSeatingPlan, seating.UShape, seating.UShape, seating.Round, seating.Hall, "odd"}).
			Draw(t, field)
	case reflect.TypeFor[meeting.FormOfAddress]():
		v = rapid.SampledFrom([]meeting.FormOfAddress{"", meeting.Comrade, meeting.Deputy, "odd"}).Draw(t, field)
	case reflect.TypeFor[time.Time]():
		v = rapid.SampledFrom([]time.Time{{}, meetingStartTime, meetingStartTime.Add(time.Hour)}).Draw(t, field)
	default:
		if v := genFloorField(t, typ, field); v != nil {
			return reflect.ValueOf(v)
		}
		if v := genSecretariatField(t, typ, field); v != nil {
			return reflect.ValueOf(v)
		}
		if v := genVoteField(t, typ, field); v != nil {
			return reflect.ValueOf(v)
		}

		switch field {
		case "Due":
			v = rapid.SampledFrom([]string{"2026-11-20", "2026-11-23", "20/11/2026"}).Draw(t, field)
		case "Hash":
			v = rapid.SampledFrom([]string{fakeHash("a"), fakeHash("b"), fakeHash("c"), "short"}).Draw(t, field)
		default:
			return reflect.Value{}
		}
	}

	return reflect.ValueOf(v)
}
