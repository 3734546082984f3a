package meeting

import (
	"cmp"

	"phonghop/shared/domain/roster"
)

// AddressIn returns how documents and screens address the participant in a meeting with the given form of address. SirMadam stands
// for the recorded Honorific, which may be none. Officials are comrades even as guests, and only members are deputies (SPEC [U23]).
func (p Participant) AddressIn(form FormOfAddress) FormOfAddress {
	switch form = cmp.Or(form, Comrade); {
	case form == Comrade && p.isOfficial():
		return Comrade
	case form == Deputy && p.Member && (!p.HasNoAccount || p.isOfficial()):
		return Deputy
	}
	return SirMadam
}

// LacksHonorific reports whether the participant is a guest whom documents would name without any form of address.
func (p Participant) LacksHonorific(form FormOfAddress) bool {
	return p.IsGuest() && p.Honorific == roster.NoHonorific && p.AddressIn(form) == SirMadam
}

// isOfficial follows the confirmed sector. Without one, an account is an official's; see also sectorOf. A person without an account
// is one only as a member or chair who has a position, and for whom the secretary has typed no form of address.
func (p Participant) isOfficial() bool {
	if p.Sector != roster.NoSector || !p.HasNoAccount {
		return p.Sector != roster.PrivateSector
	}
	return p.Honorific == roster.NoHonorific && p.Position != "" && (p.Member || p.HasRole(Chair))
}

// sectorOf returns the sector that a meeting copies from the roster. An outsider is no official until that is confirmed.
func sectorOf(r roster.Person) roster.Sector {
	if r.IsOutsider() {
		return cmp.Or(r.Sector, roster.PrivateSector)
	}
	return r.Sector
}
