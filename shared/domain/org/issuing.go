package org

import (
	"maps"
	"slices"
	"strings"

	"phonghop/shared/text"
)

// Limits on how documents are issued.
const (
	MaxDocumentKinds   = 20 // defaults of one body
	MaxLetterheadLines = 4
	MaxCapacityLines   = 3
	MaxRecipients      = 100
	MaxSymbol          = 40 // runes
	MaxIssuingPhone    = 60 // runes
)

// Letterhead is what a unit prints at the top of the documents that it issues (Decree 30/2020, annex I). A unit with a
// letterhead is an issuer, and has its own number series.
type Letterhead struct {
	// Superior has the lines of the superior body, or none. Name has those of the issuer, such as "ỦY BAN NHÂN DÂN" and
	// "XÃ TÂN MINH".
	Superior []string `json:"superior,omitempty"`
	Name     []string `json:"name"`
	// Place stands before the date, such as "Tân Minh".
	Place string `json:"place"`
	// UsesDocumentSystem means that the unit's documents are signed and numbered in the province's document system (SPEC [O22]).
	UsesDocumentSystem bool `json:"uses_document_system,omitempty"`
}

// IsIssuer reports whether the unit can issue documents.
func (u Unit) IsIssuer() bool { return len(u.Letterhead.Name) > 0 && !u.Dissolved }

// Authority is the ground on which a person signs for somebody else (Decree 30/2020, article 13).
type Authority string

// Values of Authority.
const (
	OwnOffice       Authority = ""
	OnBehalfOf      Authority = "on_behalf_of"     // TM., for a collective body
	AsDeputy        Authority = "as_deputy"        // KT., for the head
	ByOrder         Authority = "by_order"         // TL.
	ByAuthorization Authority = "by_authorization" // TUQ.
	Acting          Authority = "acting"           // Q., the acting head
)

var authorityPrefixes = map[Authority]string{
	OwnOffice:       "",
	OnBehalfOf:      "TM. ",
	AsDeputy:        "KT. ",
	ByOrder:         "TL. ",
	ByAuthorization: "TUQ. ",
	Acting:          "Q. ",
}

// CapacityLine is one line above a signature, such as "TL. CHỦ TỊCH".
type CapacityLine struct {
	Authority Authority `json:"authority,omitempty"`
	Title     string    `json:"title"`
}

// String returns the line as it is printed.
func (l CapacityLine) String() string {
	return authorityPrefixes[l.Authority] + strings.ToUpper(l.Title)
}

// Recipient is one entry of "Nơi nhận". Exactly one of Person, Unit, Group, Body and Participants is set.
type Recipient struct {
	Person PersonID `json:"person,omitempty"`
	Unit   UnitID   `json:"unit,omitempty"`
	// Group is the ID of one of the roster's saved groups. It may have been removed since.
	Group string `json:"group,omitempty"`
	// Body stands for the body's members, and Participants for everybody who was invited to the meeting.
	Body         BodyID `json:"body,omitempty"`
	Participants bool   `json:"participants,omitempty"`
	// Note is printed in brackets after the name, such as "để báo cáo".
	Note string `json:"note,omitempty"`
}

// DocumentKind is a value of official.Kind.
type DocumentKind string

// Issuing says who issues, signs and receives a document.
type Issuing struct {
	// Issuer is a unit with a letterhead. Symbol follows the number, such as "TB-UBND"; it is empty for a kind without numbers.
	Issuer UnitID `json:"issuer"`
	Symbol string `json:"symbol,omitempty"`
	// Signer signs in the Capacity, whose last line is the signer's own title. Both are empty for a kind that is signed
	// by whoever presided, such as the minutes.
	Signer     PersonID       `json:"signer,omitempty"`
	Capacity   []CapacityLine `json:"capacity,omitempty"`
	Recipients []Recipient    `json:"recipients,omitempty"`
	// UsesPresentName heads a document with the names of today, and not with those of its meeting's day (SPEC [U17]).
	UsesPresentName bool `json:"uses_present_name,omitempty"`
	// Phone is the number that an invitation or a request for opinions tells its readers to call, or "".
	Phone string `json:"phone,omitempty"`
}

// HasRecipient reports whether r is among the recipients, with any note.
func (i Issuing) HasRecipient(r Recipient) bool {
	return slices.ContainsFunc(i.Recipients, func(other Recipient) bool {
		other.Note = r.Note
		return other == r
	})
}

// IssuingBody returns the body whose defaults serve the meetings of a body. The empty ID stands for the meetings without
// a body. The result is the zero Body if there is none.
func (s State) IssuingBody(body BodyID) Body {
	for _, b := range s.Bodies {
		if body == "" && b.IssuesForOtherMeetings {
			return b
		}
	}
	return s.Bodies[body]
}

// IssuerName returns the name of the unit that issues a document of a body's meeting, for use in a sentence. For the body's
// own unit, or an unknown one, that is the body's name, because a unit's name is usually abbreviated. It may be "".
func (s State) IssuerName(body BodyID, issuer UnitID) string {
	unit := s.Units[issuer]
	b := s.IssuingBody(body)
	if unit.ID == "" || unit.ID == b.Unit {
		return b.Name
	}
	return unit.Name
}

// DefaultIssuing returns the saved default for a kind of document of a body's meetings; see IssuingBody. ok is false if
// nobody has saved one. A meeting without a body sends nothing to the members of the body that issues for it.
func (s State) DefaultIssuing(body BodyID, kind DocumentKind) (out Issuing, ok bool) {
	out, ok = s.IssuingBody(body).Documents[kind]
	if body == "" {
		out.Recipients = filter(out.Recipients, func(r Recipient) bool { return r.Body == "" })
	}
	return out, ok
}

// UsesDocumentSystem reports whether any issuer has Letterhead.UsesDocumentSystem.
func (s State) UsesDocumentSystem() bool {
	for _, u := range s.Units {
		if u.IsIssuer() && u.Letterhead.UsesDocumentSystem {
			return true
		}
	}
	return false
}

// HasBodies reports whether the office has a body that is not dissolved.
func (s State) HasBodies() bool {
	for _, b := range s.Bodies {
		if !b.Dissolved {
			return true
		}
	}
	return false
}

// IssuerOfBody returns the unit under whose letterhead a body issues a kind of document in its own name: that of its default,
// or else the unit that it heads. It returns "" if there is neither, and if the unit stands for another body, as the
// Committee's does for a steering group that it hosts.
func (s State) IssuerOfBody(id BodyID, kind DocumentKind) UnitID {
	body := s.Bodies[id]
	issuer := body.Documents[kind].Issuer
	if body.HeadsItsUnit() && (issuer == "" || issuer == body.Unit) {
		return body.Unit
	}

	for _, other := range s.Bodies {
		if other.HeadsItsUnit() && other.Unit == issuer && !other.Dissolved {
			return ""
		}
	}

	return issuer
}

// HeadsItsUnit is true for the Committee and for a Council. Other bodies, such as a steering group, only belong to their unit.
func (b Body) HeadsItsUnit() bool { return b.IsCouncil || b.IssuesForOtherMeetings }

// AccountsOf returns who receives a document for a recipient on a day: the person, the body's members, or the
// administrators of the unit and those who hold a position in the unit itself. The unit of the Committee or of a Council also
// includes that body's Chairman, whom a staff list often gives no unit. It does not know a meeting's participants.
func (s State) AccountsOf(r Recipient, day Date) []PersonID {
	out := append([]PersonID{r.Person}, s.Units[r.Unit].Admins...)
	for _, m := range s.MembersOn(r.Body, day) {
		out = append(out, m.Person)
	}

	for _, p := range s.Positions {
		if r.Unit != "" && p.Unit == r.Unit && p.Contains(day) {
			out = append(out, p.Person)
		}
	}

	return filter(append(out, s.chairmenOfUnit(r.Unit, day)...), func(id PersonID) bool { return id != "" })
}

func (s State) chairmenOfUnit(unit UnitID, day Date) (out []PersonID) {
	for _, b := range s.SortedBodies() {
		if unit == "" || b.Unit != unit || b.Dissolved || !b.HeadsItsUnit() {
			continue
		}
		for _, m := range s.MembersOn(b.ID, day) {
			if m.Role == Chairman {
				out = append(out, m.Person)
			}
		}
	}

	return out
}

// Equal reports whether two values are the same.
func (i Issuing) Equal(o Issuing) bool {
	return i.Issuer == o.Issuer && i.Symbol == o.Symbol && i.Signer == o.Signer && slices.Equal(i.Capacity, o.Capacity) &&
		slices.Equal(i.Recipients, o.Recipients) && i.UsesPresentName == o.UsesPresentName && i.Phone == o.Phone
}

// Normalize returns the value in its stored form, or a *Refusal. See also State.CheckIssuing.
func (i Issuing) Normalize() (Issuing, error) {
	var ok bool
	if i.Symbol, ok = text.CleanLine(i.Symbol, 0, MaxSymbol); !ok {
		return i, &Refusal{"invalid", "issuing.symbol"}
	}
	if i.Phone, ok = text.CleanLine(i.Phone, 0, MaxIssuingPhone); !ok {
		return i, &Refusal{"invalid", "issuing.phone"}
	}
	if len(i.Capacity) > MaxCapacityLines || (i.Signer == "") != (len(i.Capacity) == 0) {
		return i, &Refusal{"invalid", "issuing.capacity"}
	}
	if len(i.Recipients) > MaxRecipients {
		return i, &Refusal{"too_many", "issuing.recipients"}
	}

	i.Capacity = append([]CapacityLine(nil), i.Capacity...)
	i.Recipients = append([]Recipient(nil), i.Recipients...)
	for n, line := range i.Capacity {
		_, known := authorityPrefixes[line.Authority]
		isOwnTitle := line.Authority == OwnOffice || line.Authority == Acting
		if i.Capacity[n].Title, ok = text.CleanLine(line.Title, 1, MaxText); !ok || !known || isOwnTitle != (n == len(i.Capacity)-1) {
			return i, &Refusal{"invalid", "issuing.capacity"}
		}
	}

	for n, r := range i.Recipients {
		if i.Recipients[n].Note, ok = text.CleanLine(r.Note, 0, MaxText); !ok || !r.hasOneTarget() {
			return i, &Refusal{"invalid", "issuing.recipients"}
		}
	}

	return i, nil
}

func (r Recipient) hasOneTarget() bool {
	targets := []bool{r.Person != "", r.Unit != "", r.Group != "", r.Body != "", r.Participants}
	return len(filter(targets, func(isSet bool) bool { return isSet })) == 1 && (r.Group == "" || text.ValidID(r.Group))
}

// People returns the people whom the value names. The roster checks that they exist.
func (i Issuing) People() []PersonID {
	all := []PersonID{i.Signer}
	for _, r := range i.Recipients {
		all = append(all, r.Person)
	}
	return filter(all, func(id PersonID) bool { return id != "" })
}

// CheckIssuing returns a *Refusal unless the issuer has a letterhead, and the receiving units and bodies exist.
func (s State) CheckIssuing(i Issuing) error {
	if len(s.Units[i.Issuer].Letterhead.Name) == 0 {
		return &Refusal{"not_found", "issuing.issuer"}
	}
	if slices.ContainsFunc(i.Recipients, func(r Recipient) bool { return s.Units[r.Unit].ID != r.Unit || s.Bodies[r.Body].ID != r.Body }) {
		return &Refusal{"not_found", "issuing.recipients"}
	}
	return nil
}

// checkDefaults checks all bodies' defaults, because a change to a unit or to another body can break them.
func (s State) checkDefaults() error {
	forOthers := 0
	for _, b := range s.Bodies {
		if b.IssuesForOtherMeetings {
			forOthers++
		}
	}

	if forOthers > 1 {
		return &Refusal{"id_already_used", "body.issues_for_other_meetings"}
	}

	for _, b := range s.SortedBodies() {
		for _, kind := range slices.Sorted(maps.Keys(b.Documents)) {
			if err := s.CheckIssuing(b.Documents[kind]); err != nil {
				return err
			}
		}
	}

	return nil
}

func normalizeDefaults(all map[DocumentKind]Issuing) (out map[DocumentKind]Issuing, err error) {
	if len(all) > MaxDocumentKinds {
		return nil, &Refusal{"too_many", "body.documents"}
	}
	if len(all) > 0 {
		out = map[DocumentKind]Issuing{}
	}

	for _, kind := range slices.Sorted(maps.Keys(all)) {
		if !text.ValidID(string(kind)) {
			return nil, &Refusal{"invalid", "body.documents"}
		}
		if out[kind], err = all[kind].Normalize(); err != nil {
			return nil, err
		}
	}

	return out, nil
}

func (l Letterhead) normalize() (out Letterhead, err error) {
	if len(l.Name)+len(l.Superior)+len(l.Place) == 0 {
		return out, nil
	}
	if len(l.Name) == 0 || max(len(l.Name), len(l.Superior)) > MaxLetterheadLines {
		return out, &Refusal{"invalid", "unit.letterhead"}
	}

	out.UsesDocumentSystem = l.UsesDocumentSystem
	out.Superior = append(out.Superior, l.Superior...)
	out.Name = append(out.Name, l.Name...)
	for _, lines := range [][]string{out.Superior, out.Name} {
		for n := range lines {
			if lines[n], err = cleanLine("unit.letterhead", strings.ToUpper(lines[n]), 1); err != nil {
				return out, err
			}
		}
	}

	out.Place, err = cleanLine("unit.letterhead", l.Place, 1)
	return out, err
}
