package roster

import "slices"

// Sector (khối) is the part of local government in which a person serves, as somebody has confirmed it. It decides the form of address,
// and proposes the place in the order of precedence (SPEC [U20]).
type Sector string

// Values of Sector.
const (
	NoSector         Sector = "" // not confirmed yet
	PartySector      Sector = "party"
	CouncilSector    Sector = "council"
	CommitteeSector  Sector = "committee"
	FrontSector      Sector = "front" // the Fatherland Front and its mass organisations
	DepartmentSector Sector = "department"
	HamletSector     Sector = "hamlet"
	// PrivateSector is for citizens and people from companies, who are no officials.
	PrivateSector Sector = "private"
)

// Sectors returns the confirmed values in order of precedence.
func Sectors() []Sector {
	return []Sector{PartySector, CouncilSector, CommitteeSector, FrontSector, DepartmentSector, HamletSector, PrivateSector}
}

// IsValid reports whether x is one of the constants.
func (x Sector) IsValid() bool { return x == NoSector || slices.Contains(Sectors(), x) }

// rank is the index in Sectors. NoSector comes last.
func (x Sector) rank() int {
	if x == NoSector {
		return len(Sectors())
	}
	return slices.Index(Sectors(), x)
}
