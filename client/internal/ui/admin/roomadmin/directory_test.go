package roomadmin

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// samplePeopleOfOtherRooms returns sample people from the rosters of two other rooms. One of the people is also on the
// current room's roster.
func samplePeopleOfOtherRooms() []protocol.DirectoryPerson {
	return []protocol.DirectoryPerson{
		{
			Person: roster.Person{ID: "lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm", Position: "Chủ tịch UBND xã", Order: 10},
			Room:   "UBND xã Hải Lâm",
		},
		{Person: roster.Person{ID: "hung", Kind: roster.KindPerson, Name: "Đỗ Văn Hưng"}, Room: "UBND tỉnh"},
		{
			Person: roster.Person{ID: "nga", Kind: roster.KindPerson, Name: "Nguyễn Thị Nga", Position: "Phó Chủ tịch UBND phường"},
			Room:   "UBND phường Đông Sơn",
		},
	}
}

// typeNewPersonName opens the add-person form and types a name.
func typeNewPersonName(b harness, name string) {
	b.UI.addToRoster()
	first := desktest.FindAll[*input.TextField](b.Canvas)[0]
	first.Focusable().FocusGained()
	first.SetText(name)
}

func TestPeopleOfOtherRoomsAreOffered(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.PeopleOfOtherRooms = samplePeopleOfOtherRooms()
		typeNewPersonName(b, "N")
		if len(b.Fake.RequestsTo(protocol.SearchDirectory)) != 0 {
			t.Errorf("searched for a single letter: %q", b.Fake.RequestsTo(protocol.SearchDirectory))
		}

		b.TextFieldAt(0).SetText("Ng")
		if !b.ShowsText("Nguyễn Văn Lâm") || !b.ShowsText("Nguyễn Thị Nga") || b.ShowsText("Đỗ Văn Hưng") {
			t.Fatal("want suggestions only for people who are not on the roster")
		}

		b.TextFieldAt(3).SetText("70")
		b.TapCard("Nguyễn Văn Lâm")
		b.PressButton(i18n.T("join_room.request"))

		calls := fmt.Sprint(b.Fake.RecordedCalls)
		if !strings.Contains(calls, "PUT /v1/directory/lam/request") || !strings.Contains(calls, "Order:70") {
			t.Fatalf("calls: %s", calls)
		}

		b.Fake.PendingCallbacks[0](nil)
		if b.Host.Stack.Depth() != 0 {
			t.Error("the form is still open")
		}
	})
}

func TestSingleRoomSearchesDirectoryOnce(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		typeNewPersonName(b, "Ng")
		b.TextFieldAt(0).SetText("Nguyễn")
		if fmt.Sprint(b.Fake.RequestsTo(protocol.SearchDirectory)) != "[GET /v1/directory?q=Ng]" ||
			b.ShowsText(i18n.T("desk.other_rooms")) {
			t.Errorf("searches = %q", b.Fake.RequestsTo(protocol.SearchDirectory))
		}
	})
}
