package roster

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// Holder is a person or a unit. Exactly one field is set.
type Holder struct {
	Person PersonID   `json:"person,omitempty"`
	Unit   org.UnitID `json:"unit,omitempty"`
}

// HoldingKind is a kind of Holding.
type HoldingKind string

// What a person or a unit holds in the roster.
const (
	HoldsRole       HoldingKind = "role"       // a role in the room
	HoldsUnitAdmin  HoldingKind = "unit_admin" // the administration of a unit
	HoldsPosition   HoldingKind = "position"   // a position of the person, or any position in the unit
	HoldsMembership HoldingKind = "membership"
	HoldsSigning    HoldingKind = "signing"   // the signature in a body's defaults; for a unit, their issue
	HoldsReceiving  HoldingKind = "receiving" // a place among the recipients in a body's defaults
	HoldsGroup      HoldingKind = "group"     // a place in a saved group
	HoldsSubunit    HoldingKind = "subunit"
	HoldsBody       HoldingKind = "body" // a body that the unit hosts
)

// What a person or a unit holds in meetings and tasks.
const (
	HoldsMeeting   HoldingKind = "meeting"   // a part in a meeting or poll that is not over
	HoldsDocuments HoldingKind = "documents" // the preparation or approval of a closed meeting's documents
	HoldsItem      HoldingKind = "item"      // a place in the audience of a restricted item or folder
	// HoldsSignature is a submitted or approved file that prints the person as its signer. It cannot pass to anybody: the secretary is
	// asked for the new signer.
	HoldsSignature HoldingKind = "signature"
	HoldsTaskGiven HoldingKind = "task_given" // a task that the person must review, or has entered for its assigner
	HoldsTaskTaken HoldingKind = "task_taken" // a task that the person or unit must do or help with
)

// Holding is something that a handover can pass on (SPEC [U18]).
type Holding struct {
	Kind HoldingKind `json:"kind"`
	// Key tells the holdings of one kind apart.
	Key string `json:"key"`
	// Title names it. For HoldsRole it is a Role. It says nothing that is restricted.
	Title string `json:"title,omitempty"`
	// With is the name of the other party of a task.
	With string `json:"with,omitempty"`
	// Role is set for HoldsMembership.
	Role org.Role `json:"role,omitempty"`
	// IsFurtherOffice marks a position other than the person's post in the office, and a seat in a body other than the Committee.
	// Such an office seldom passes to the same successor.
	IsFurtherOffice bool `json:"is_further_office,omitempty"`
	// Day is the day of a meeting, the due date of a task, or the last day of a term. It may be empty.
	Day org.Date `json:"day,omitempty"`
	// Item is the number of a restricted item. IsRestricted is true for it, for its tasks, and for a restricted folder.
	Item         string `json:"item,omitempty"`
	IsRestricted bool   `json:"is_restricted,omitempty"`
}

// ID identifies the holding among those of its holder.
func (h Holding) ID() string { return string(h.Kind) + "/" + h.Key }

// IsTerm reports whether the ID of a Holding names a position or a membership. Only these have dates, and so can pass on a later day.
func IsTerm(holdingID string) bool {
	kind, _, _ := strings.Cut(holdingID, "/")
	return kind == string(HoldsPosition) || kind == string(HoldsMembership)
}

// maxDaysAhead limits HandOver.FirstDay.
const maxDaysAhead = 366

// HandOver is the command that passes the chosen Holdings of a person or a unit to another. Only an administrator may send it, and never
// in their own favour. It skips the IDs that the holder does not have, so it can be repeated.
type HandOver struct {
	From Holder `json:"from"`
	// To may be empty if Holdings is.
	To Holder `json:"to,omitzero"`
	// Holdings has the IDs of what passes.
	Holdings []string `json:"holdings,omitempty"`
	// FirstDay is the successor's first day. The terms that pass end on the day before. Empty means today. It may be up to
	// 366 days ahead if IsTerm is true for all Holdings.
	FirstDay org.Date `json:"first_day,omitempty"`
	// KeepsPosition lets the successor keep their own post in the office beside the predecessor's. Otherwise it ends.
	KeepsPosition bool `json:"keeps_position,omitempty"`
	// Leaves ends the person's other terms and their account on the day before FirstDay, or dissolves the unit. The successor of a
	// dissolved unit gets its name as a short name.
	Leaves bool `json:"leaves,omitempty"`
}

func (HandOver) requiredRole() Role { return Administrator }

// holding is a Holding with the way to pass it on.
type holding struct {
	Holding
	pass func(*handover)
}

// handover is the state of the roster while holdings are being passed on.
type handover struct {
	HandOver
	State
	// events has those that are not part of the structure.
	events []Event
}

// Holdings lists what a person or a unit holds in the roster on a day or later. For a person who has left, it also lists the terms of
// their last day that nobody has succeeded to.
func (s State) Holdings(of Holder, day org.Date) (out []Holding) {
	for _, h := range s.holdings(of, day) {
		out = append(out, h.Holding)
	}
	return out
}

func (s State) holdings(of Holder, day org.Date) (out []holding) {
	add := func(h Holding, pass func(*handover)) { out = append(out, holding{h, pass}) }

	for _, role := range s.People[of.Person].HeldRoles() {
		add(Holding{Kind: HoldsRole, Key: string(role), Title: string(role)}, func(h *handover) { h.passRole(role) })
	}

	day = cmp.Or(s.StandingOn(of.Person, day).LastDay, day)
	for _, p := range s.Org.Positions {
		isOfHolder := p.Person == of.Person || (of.Unit != "" && p.Unit == of.Unit && !s.RemovedPersonIDs[p.Person])
		if isOfHolder && !p.EndedBefore(day) && !s.hasSuccessor(p) {
			x := s.holdingOfPosition(of, p)
			x.IsFurtherOffice = of.Person != "" && p != s.postInOffice(of.Person, day)
			add(x, func(h *handover) { h.passPosition(p, of.Person != "" && !x.IsFurtherOffice) })
		}
	}

	for _, id := range s.Org.Descendants("") {
		u := s.Org.Units[id]
		if slices.Contains(u.Admins, of.Person) && !u.Dissolved {
			add(Holding{Kind: HoldsUnitAdmin, Key: string(id), Title: u.Name}, func(h *handover) { h.passUnitAdmin(id) })
		}
		if of.Unit != "" && u.Parent == of.Unit && !u.Dissolved {
			add(Holding{Kind: HoldsSubunit, Key: string(id), Title: u.Name}, func(h *handover) { h.passSubunit(id) })
		}
	}

	for _, b := range s.Org.SortedBodies() {
		out = append(out, holdingsInBody(b, of, day)...)
	}

	for _, id := range slices.Sorted(maps.Keys(s.Groups)) {
		if slices.ContainsFunc(s.Groups[id].Members, func(m GroupMember) bool { return m.Person == of.Person }) {
			add(Holding{Kind: HoldsGroup, Key: string(id), Title: s.Groups[id].Name}, func(h *handover) { h.passGroup(id) })
		}
	}

	return out
}

// hasSuccessor reports whether a position has an end, after which its title is given to somebody in the same unit.
func (s State) hasSuccessor(p org.Position) bool {
	return p.Until != "" && slices.ContainsFunc(s.Org.Positions, func(q org.Position) bool {
		return q.Title == p.Title && q.Unit == p.Unit && q.From > p.Until && q.Person != p.Person
	})
}

// postInOffice returns the position in which a person works for the office on a day, or the zero Position. It need not be the one that is
// printed first, which is often a Party title.
func (s State) postInOffice(who PersonID, day org.Date) org.Position {
	rank := func(p org.Position) int {
		switch office := s.Org.IssuingBody("").Unit; {
		case p.Title == "":
			return 3
		case office != "" && s.Org.IsWithin(p.Unit, office):
			return 0
		case p.Unit == "" && p.Main:
			return 2
		}
		return 1
	}

	held := s.Org.PositionsOn(who, day)
	if len(held) == 0 {
		return org.Position{}
	}
	return slices.MinFunc(held, func(a, b org.Position) int { return rank(a) - rank(b) })
}

func (s State) holdingOfPosition(of Holder, p org.Position) Holding {
	out := Holding{
		Kind:  HoldsPosition,
		Key:   strings.Join([]string{string(p.Person), string(p.Unit), string(p.From), p.Title}, "/"),
		Title: org.TitleWithUnit(p.Title, s.Org.Units[p.Unit].Name),
		Day:   p.Until,
	}
	if of.Unit != "" {
		out.Title = strings.TrimSuffix(s.People[p.Person].Name+", "+p.Title, ", ")
	}
	return out
}

func holdingsInBody(b org.Body, of Holder, day org.Date) (out []holding) {
	add := func(h Holding, edit func(*handover, *org.Body)) {
		h.Key = string(b.ID) + h.Key
		h.Title = b.Name
		if !b.Dissolved {
			out = append(out, holding{h, func(h *handover) { h.editBody(b.ID, edit) }})
		}
	}

	for _, m := range b.Members {
		isSuccessor := func(x org.Membership) bool {
			return m.Until != "" && x.From > m.Until && x.Role == m.Role && x.Person != m.Person
		}
		if m.Person == of.Person && !m.EndedBefore(day) && !slices.ContainsFunc(b.Members, isSuccessor) {
			x := Holding{Kind: HoldsMembership, Key: "/" + string(m.From), Role: m.Role, Day: m.Until, IsFurtherOffice: !b.IssuesForOtherMeetings}
			add(x, func(h *handover, b *org.Body) { h.passMembership(b, m) })
		}
	}

	if of.Unit != "" && b.Unit == of.Unit {
		add(Holding{Kind: HoldsBody}, func(h *handover, b *org.Body) { b.Unit = h.To.Unit })
	}

	defaults := slices.Collect(maps.Values(b.Documents))
	if slices.ContainsFunc(defaults, of.issues) {
		add(Holding{Kind: HoldsSigning}, (*handover).passSigning)
	}
	if slices.ContainsFunc(defaults, func(i org.Issuing) bool { return slices.ContainsFunc(i.Recipients, of.isRecipient) }) {
		add(Holding{Kind: HoldsReceiving}, (*handover).passReceiving)
	}

	return out
}

func (x Holder) issues(i org.Issuing) bool {
	return x == Holder{Person: i.Signer} || x == Holder{Unit: i.Issuer}
}

func (x Holder) isRecipient(r org.Recipient) bool { return x == Holder{Person: r.Person, Unit: r.Unit} }

// CheckHandOver returns the *Refusal that Decide gives a command before it looks at the holdings, or nil.
func (s State) CheckHandOver(a Actor, c HandOver) error {
	day := cmp.Or(c.FirstDay, a.Today)
	needsSuccessor := len(c.Holdings) > 0 || c.To != Holder{}
	successor := s.Org.Units[c.To.Unit]

	latest := a.Today.AddDays(maxDaysAhead)
	if c.From.Unit != "" || slices.ContainsFunc(c.Holdings, func(id string) bool { return !IsTerm(id) }) {
		latest = a.Today
	}

	// The administrator of a unit names who attends for it.
	gainsUnit := s.Org.Administers(a.Person, c.To.Unit) && !s.Org.Administers(a.Person, c.From.Unit) && !s.People[a.Person].IsSecretary()

	switch {
	case !(org.Period{From: day}).IsValid() || day > latest:
		return &Refusal{"invalid", "first_day"}
	case !s.IsHolder(c.From):
		return &Refusal{"not_found", "from"}
	case !needsSuccessor:
		return nil
	case c.To == c.From || !s.IsHolder(c.To) || (c.From.Unit == "") != (c.To.Unit == ""):
		return &Refusal{"invalid", "to"}
	case c.To.Unit != "" && successor.Dissolved:
		return &Refusal{"not_found", "to"}
	case gainsUnit, c.To.Person != "" && c.To.Person == a.Person:
		return &Refusal{"handover_to_self", "to"}
	case c.To.Person != "" && !s.StandingOn(c.To.Person, max(day, a.Today)).MayTakeWork():
		return &Refusal{"out_of_office", "to"}
	}

	return nil
}

// NameOf returns the name of a person or a unit. It is empty for a person who was removed.
func (s State) NameOf(x Holder) string { return s.People[x.Person].Name + s.Org.Units[x.Unit].Name }

// IsHolder reports whether the value names one unit, or one present or former member of the staff.
func (s State) IsHolder(x Holder) bool {
	if x.Person == "" {
		return s.Org.Units[x.Unit].ID != ""
	}
	return x.Unit == "" && (s.People[x.Person].Kind == KindPerson || s.RemovedPersonIDs[x.Person])
}

func (c HandOver) decide(s State, a Actor) ([]Event, error) {
	if err := s.CheckHandOver(a, c); err != nil {
		return nil, err
	}

	c.FirstDay = cmp.Or(c.FirstDay, a.Today)
	h := &handover{HandOver: c, State: s}
	for _, x := range s.holdings(c.From, min(c.FirstDay, a.Today)) {
		if slices.Contains(c.Holdings, x.ID()) {
			x.pass(h)
		}
	}
	if c.Leaves {
		h.leave()
	}

	if s.isLastAdmin(s.People[c.From.Person]) && !h.hasLastingAdmin("") {
		return nil, &Refusal{"last_secretary", "a room keeps at least one secretary"}
	}

	changed, err := ChangeOrg{Change: org.Difference(s.Org, h.Org)}.decide(s, a)
	if err != nil {
		return nil, err
	}

	return append(h.events, changed...), nil
}

func (h *handover) emit(e Event) {
	h.events = append(h.events, e)
	h.State = e.apply(h.State)
}

func (h *handover) setPerson(p Person) {
	if old, exists := h.People[p.ID]; exists && old != p {
		h.emit(PersonSet{p.WithoutPosition()})
	}
}

func (h *handover) passRole(role Role) {
	from := h.People[h.From.Person]
	to := h.People[h.To.Person]
	h.setPerson(to.WithRoles(append(to.HeldRoles(), role)...))
	h.setPerson(from.WithRoles(slices.DeleteFunc(from.HeldRoles(), func(r Role) bool { return r == role })...))
}

func (h *handover) endPosition(p org.Position) {
	if !p.EndedBefore(h.FirstDay) {
		h.Org = org.Apply(h.Org, org.Change{RemovedPositions: []org.Position{p}, Positions: p.Before(h.FirstDay)})
	}
}

// passPosition also passes the place in the order of precedence, if p is a person's post in the office and that place is higher.
func (h *handover) passPosition(p org.Position, isPost bool) {
	h.endPosition(p)
	if isPost {
		h.takePlaceOfPredecessor(p)
	}

	next := p
	next.From = max(p.From, h.FirstDay)
	next.Person = cmp.Or(h.To.Person, p.Person)
	next.Unit = cmp.Or(h.To.Unit, p.Unit)
	if h.To.Person != "" {
		next.Until = "" // the end may be the predecessor's last day
		held := slices.Concat(h.Org.PositionsOn(h.To.Person, h.FirstDay), h.Org.PositionsOn(p.Person, h.FirstDay.AddDays(-1)))
		followsMain := slices.ContainsFunc(held, func(q org.Position) bool { return q.Main && q.Title != p.Title })
		next.Main = p.Title != "" && (p.Main || (isPost && (h.KeepsPosition || !followsMain)))
	}

	if next.IsValid() && !slices.ContainsFunc(h.Org.PositionsOf(next.Person), next.ConflictsWith) {
		h.Org = org.Apply(h.Org, org.Change{Positions: []org.Position{next}})
	}
}

func (h *handover) takePlaceOfPredecessor(p org.Position) {
	own := h.postInOffice(h.To.Person, h.FirstDay)
	if isSamePost := own.Title == p.Title && own.Unit == p.Unit; own.Person != "" && !isSamePost && !h.KeepsPosition {
		h.endPosition(own)
	}

	from := h.People[h.From.Person]
	to := h.People[h.To.Person]
	if text.ComparePrecedence(from.Order, to.Order) < 0 {
		to.Order = from.Order
		to.Sector = cmp.Or(from.Sector, to.Sector)
		h.setPerson(to)
	}
}

func (h *handover) editUnit(id org.UnitID, edit func(*org.Unit)) {
	u := h.Org.Units[id]
	edit(&u)
	h.Org = org.Apply(h.Org, org.Change{Units: []org.Unit{u}})
}

func (h *handover) passUnitAdmin(id org.UnitID) {
	h.editUnit(id, func(u *org.Unit) { u.Admins = replaced(u.Admins, h.From.Person, h.To.Person) })
}

func (h *handover) passSubunit(id org.UnitID) {
	parent := h.To.Unit
	if h.Org.IsWithin(parent, id) { // the successor, or a unit above it, takes the place of the predecessor
		parent = h.Org.Units[h.From.Unit].Parent
	}
	h.editUnit(id, func(u *org.Unit) { u.Parent = parent })
}

func (h *handover) editBody(id org.BodyID, edit func(*handover, *org.Body)) {
	b := h.Org.Bodies[id]
	b.Documents = maps.Clone(b.Documents)
	edit(h, &b)
	h.Org = org.Apply(h.Org, org.Change{Bodies: []org.Body{b}})
}

// endMemberships ends those that match on the day before FirstDay.
func (h *handover) endMemberships(b *org.Body, match func(org.Membership) bool) {
	var kept []org.Membership
	for _, m := range b.Members {
		if match(m) && !m.EndedBefore(h.FirstDay) {
			m.Until = h.FirstDay.AddDays(-1)
		}
		if m.IsValid() { // not a term that would have begun later
			kept = append(kept, m)
		}
	}

	b.Members = kept
}

// passMembership leaves a successor who is a member already with the higher of the two offices.
func (h *handover) passMembership(b *org.Body, m org.Membership) {
	h.endMemberships(b, func(x org.Membership) bool { return x == m })

	next := org.Membership{Person: h.To.Person, Role: m.Role, Period: org.Period{From: max(m.From, h.FirstDay)}}
	isSuccessors := func(x org.Membership) bool { return x.Person == next.Person && x.Overlaps(next.Period) }
	ranks := []org.Role{org.Chairman, org.ViceChairman, org.OrdinaryMember}
	if slices.ContainsFunc(b.Members, func(x org.Membership) bool {
		return isSuccessors(x) && slices.Index(ranks, x.Role) <= slices.Index(ranks, next.Role)
	}) {
		return
	}

	h.endMemberships(b, isSuccessors)
	b.Members = append(b.Members, next)
}

func (h *handover) passSigning(b *org.Body) {
	for kind, i := range b.Documents {
		if h.From.issues(i) {
			i.Signer = cmp.Or(h.To.Person, i.Signer)
			i.Issuer = cmp.Or(h.To.Unit, i.Issuer)
			b.Documents[kind] = i
		}
	}
}

func (h *handover) passReceiving(b *org.Body) {
	for kind, i := range b.Documents {
		i.Recipients = slices.Clone(i.Recipients)
		if slices.ContainsFunc(i.Recipients, h.To.isRecipient) {
			i.Recipients = slices.DeleteFunc(i.Recipients, h.From.isRecipient)
		}
		for n, r := range i.Recipients {
			if h.From.isRecipient(r) {
				i.Recipients[n] = org.Recipient{Person: h.To.Person, Unit: h.To.Unit, Note: r.Note}
			}
		}
		b.Documents[kind] = i
	}
}

func (h *handover) passGroup(id GroupID) {
	g := h.Groups[id]
	hasSuccessor := slices.ContainsFunc(g.Members, func(m GroupMember) bool { return m.Person == h.To.Person })

	g.Members = nil
	for _, m := range h.Groups[id].Members {
		if m.Person != h.From.Person {
			g.Members = append(g.Members, m)
		} else if !hasSuccessor {
			g.Members = append(g.Members, GroupMember{Person: h.To.Person, Roles: m.Roles})
		}
	}

	h.emit(GroupSet{g})
}

// leave implements HandOver.Leaves.
func (h *handover) leave() {
	for _, p := range h.Org.Positions {
		if p.Person == h.From.Person || (h.From.Unit != "" && p.Unit == h.From.Unit) {
			h.endPosition(p)
		}
	}

	if h.From.Unit != "" {
		h.dissolve()
		return
	}

	for _, b := range h.Org.SortedBodies() {
		h.editBody(b.ID, func(h *handover, b *org.Body) {
			h.endMemberships(b, func(m org.Membership) bool { return m.Person == h.From.Person })
		})
	}

	p := h.People[h.From.Person]
	if lastDay := h.FirstDay.AddDays(-1); p.Until == "" || lastDay < p.Until {
		p.Until = lastDay
		h.setPerson(p)
	}
}

func (h *handover) dissolve() {
	names := h.Org.Units[h.From.Unit].Names()
	h.editUnit(h.From.Unit, func(u *org.Unit) { u.Dissolved = true })
	if h.To.Unit == "" {
		return
	}

	h.editUnit(h.To.Unit, func(u *org.Unit) {
		for _, name := range names {
			if len(u.ShortNames) < org.MaxShortNames && len(h.Org.UnitsNamed(name)) == 0 {
				u.ShortNames = append(slices.Clip(u.ShortNames), name)
			}
		}
	})
}

// replaced returns a copy of list without old, and with next.
func replaced[T comparable](list []T, old, next T) []T {
	return append(slices.DeleteFunc(slices.Clone(list), func(x T) bool { return x == old || x == next }), next)
}
