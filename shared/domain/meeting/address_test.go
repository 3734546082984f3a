package meeting

import (
	"testing"

	"phonghop/shared/domain/roster"
)

func TestAddressIn(t *testing.T) {
	guest := func(r roster.Person) Participant { return Participant{WholeMeetingGuest: true}.WithDetailsOf(r) }
	for name, c := range map[string]struct {
		person                   Participant
		amongComrades, inCouncil FormOfAddress
	}{
		"unconfirmed staff":        {guest(roster.Person{Honorific: roster.Sir}), Comrade, SirMadam},
		"a company's director":     {guest(roster.Person{Sector: roster.PrivateSector}), SirMadam, SirMadam},
		"an outsider":              {guest(roster.Person{Kind: roster.KindOutsider}), SirMadam, SirMadam},
		"an official from outside": {guest(roster.Person{Kind: roster.KindOutsider, Sector: roster.PartySector}), Comrade, SirMadam},
		"a typed name":             {Participant{HasNoAccount: true, Position: "Giám đốc"}, SirMadam, SirMadam},
		"a member without account": {Participant{HasNoAccount: true, Position: "Ủy viên", Member: true}, Comrade, Deputy},
		"an elected director":      {Participant{Sector: roster.PrivateSector, Member: true}, SirMadam, Deputy},
	} {
		got := [3]FormOfAddress{c.person.AddressIn(""), c.person.AddressIn(Deputy), c.person.AddressIn(SirMadam)}
		if want := [3]FormOfAddress{c.amongComrades, c.inCouncil, SirMadam}; got != want {
			t.Errorf("%s: %v, want %v", name, got, want)
		}
	}
}
