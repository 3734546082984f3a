package deskscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// directoryPeople returns people of two other rooms. One of them is also in this room.
func directoryPeople() []protocol.DirectoryPerson {
	return []protocol.DirectoryPerson{
		{Person: roster.Person{ID: "lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm", Position: "Chủ tịch UBND xã", Order: 10}, Room: "UBND xã Hải Lâm"},
		{Person: roster.Person{ID: "hung", Kind: roster.KindPerson, Name: "Đỗ Văn Hưng"}, Room: "UBND tỉnh"},
		{Person: roster.Person{ID: "nga", Kind: roster.KindPerson, Name: "Nguyễn Thị Nga", Position: "Phó Chủ tịch UBND phường"}, Room: "UBND phường Đông Sơn"},
	}
}

// typeNewPersonName opens the add-person form and types a name.
func typeNewPersonName(s *Screen, name string) {
	s.addToRoster()
	first := findAll[*input.TextField](fyne.CurrentApp().Driver().CanvasForObject(s.Object()))[0]
	first.Focusable().FocusGained()
	first.SetText(name)
}

// A person from another room is added with one tap and keeps their PIN.
func TestPeopleOfOtherRoomsAreOffered(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.directory = directoryPeople()
		typeNewPersonName(b.s, "N")
		if len(b.r.searches) != 0 {
			t.Errorf("one letter was looked for: %q", b.r.searches)
		}
		b.field(0).SetText("Ng")
		if !b.showsText("Nguyễn Văn Lâm") || !b.showsText("Nguyễn Thị Nga") || b.showsText("Đỗ Văn Hưng") {
			t.Fatal("others are offered than those who are not here yet")
		}
		b.field(3).SetText("70")
		b.tapCard("Nguyễn Văn Lâm")
		b.wantCalls("add person Nguyễn Văn Lâm|Chủ tịch UBND xã||70|false|person PIN 0 digits")
		b.r.pending[0]("")
		if b.s.stack.Depth() != 0 {
			t.Error("the form stays")
		}
	})
}

func TestSingleRoomSearchesDirectoryOnce(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		typeNewPersonName(b.s, "Ng")
		b.field(0).SetText("Nguyễn")
		if !slices.Equal(b.r.searches, []string{"Ng"}) || b.showsText(i18n.T("desk.other_rooms")) {
			t.Errorf("looked for %q", b.r.searches)
		}
	})
}
