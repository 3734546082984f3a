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
	// It also marks the offices that a person has just been given, or has given up earlier. These seldom pass to the same successor.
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

// Holdings lists what a person or a unit holds in the roster on a day or later. It also lists the terms that ended when a person
// left or succeeded somebody. A term with an end is listed only while its place is vacant.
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

	days := s.termDays(of.Person, day)
	out = append(out, s.heldPositions(of, day, days)...)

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
		out = append(out, holdingsInBody(b, of, days)...)
	}

	for _, id := range slices.Sorted(maps.Keys(s.Groups)) {
		if slices.ContainsFunc(s.Groups[id].Members, func(m GroupMember) bool { return m.Person == of.Person }) {
			add(Holding{Kind: HoldsGroup, Key: string(id), Title: s.Groups[id].Name}, func(h *handover) { h.passGroup(id) })
		}
	}

	return out
}

func (s State) heldPositions(of Holder, day org.Date, days termDays) (out []holding) {
	for _, p := range s.Org.Positions {
		isOfHolder := p.Person == of.Person || (of.Unit != "" && p.Unit == of.Unit && !s.RemovedPersonIDs[p.Person])
		if isOfHolder && days.lists(p.Period) && (of.Unit != "" || s.isVacantAfter(p)) {
			x := s.holdingOfPosition(of, p)
			x.IsFurtherOffice = of.Person != "" && p != s.postInOffice(of.Person, days.proposed)
			isPost := of.Person != "" && p == s.postInOffice(of.Person, cmp.Or(p.Until, max(p.From, day)))
			out = append(out, holding{x, func(h *handover) { h.passPosition(p, isPost) }})
		}
	}

	return out
}

// termDays holds the days that select the terms which a handover lists and proposes.
type termDays struct {
	// current is today, or the last day of a person who has left. previous is the day before they last succeeded somebody, or empty.
	current, previous org.Date
	// proposed is the day whose terms are proposed: previous if that succession is today or later, as after a promotion.
	proposed org.Date
}

func (s State) termDays(who PersonID, today org.Date) termDays {
	out := termDays{current: cmp.Or(s.StandingOn(who, today).LastDay, today)}
	out.proposed = out.current

	for _, p := range s.Org.PositionsOf(who) {
		isPredecessors := func(q org.Position) bool {
			return q.Person != who && q.Title == p.Title && q.Unit == p.Unit && q.Until != "" && q.Until.AddDays(1) == p.From
		}
		if slices.ContainsFunc(s.Org.Positions, isPredecessors) {
			out.previous = max(out.previous, p.From.AddDays(-1))
		}
	}

	if out.current == today && out.previous >= today.AddDays(-1) && len(s.Org.PositionsOn(who, out.previous)) > 0 {
		out.proposed = out.previous
	}
	return out
}

func (d termDays) lists(term org.Period) bool {
	return !term.EndedBefore(d.current) || term.Until == d.previous
}

// isVacant reports whether a term has no end, or fewer of the terms of its kind go on after its end than are held on its last day.
func isVacant(term org.Period, ofSameKind []org.Period) bool {
	lacking := 0
	for _, other := range ofSameKind {
		if other.Contains(term.Until) {
			lacking++
		}
		if !other.EndedBefore(term.Until.AddDays(1)) {
			lacking--
		}
	}

	return term.Until == "" || lacking > 0
}

func (s State) isVacantAfter(p org.Position) bool {
	var terms []org.Period
	for _, q := range s.Org.Positions {
		if q.Title == p.Title && q.Unit == p.Unit {
			terms = append(terms, q.Period)
		}
	}
	return isVacant(p.Period, terms)
}

func isSeatVacantAfter(b org.Body, m org.Membership) bool {
	var terms []org.Period
	for _, x := range b.Members {
		if x.Role == m.Role {
			terms = append(terms, x.Period)
		}
	}
	return isVacant(m.Period, terms)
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

func holdingsInBody(b org.Body, of Holder, days termDays) (out []holding) {
	add := func(h Holding, edit func(*handover, *org.Body)) {
		h.Key = string(b.ID) + h.Key
		h.Title = b.Name
		if !b.Dissolved {
			out = append(out, holding{h, func(h *handover) { h.editBody(b.ID, edit) }})
		}
	}

	for _, m := range b.Members {
		if m.Person == of.Person && days.lists(m.Period) && isSeatVacantAfter(b, m) {
			x := Holding{Kind: HoldsMembership, Key: "/" + string(m.From), Role: m.Role, Day: m.Until}
			x.IsFurtherOffice = !b.IssuesForOtherMeetings || !m.Contains(days.proposed)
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

// movesScheduledEnd reports whether a handover would give a person another last day than one that others' terms already follow, or a later
// one than was entered. Those terms would not move with it.
func (s State) movesScheduledEnd(c HandOver, today org.Date) bool {
	last := cmp.Or(c.FirstDay, today).AddDays(-1)
	isScheduled := func(day org.Date) bool { return day >= today && day != last }
	isSucceeded := func(p org.Position) bool { return isScheduled(p.Until) && !s.isVacantAfter(p) }

	until := s.People[c.From.Person].Until
	isPostponed := isScheduled(until) && last > until
	return c.Leaves && (isPostponed || (isScheduled(until) && slices.ContainsFunc(s.Org.PositionsOf(c.From.Person), isSucceeded)))
}

func (s State) checkHandOver(a Actor, c HandOver) error {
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
	case s.movesScheduledEnd(c, a.Today):
		return &Refusal{"other_last_day", "first_day"}
	case !needsSuccessor:
		return nil
	case c.To == c.From || !s.IsHolder(c.To) || (c.From.Unit == "") != (c.To.Unit == ""):
		return &Refusal{"invalid", "to"}
	case c.To.Unit != "" && successor.Dissolved:
		return &Refusal{"not_found", "to"}
	case gainsUnit, c.To.Person != "" && c.To.Person == a.Person:
		return &Refusal{"handover_to_self", "to"}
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
	if err := s.checkHandOver(a, c); err != nil {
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

	// A successor who has just handed over their own post is in office again only with the new one.
	if c.To.Person != "" && !h.StandingOn(c.To.Person, max(c.FirstDay, a.Today)).MayTakeWork() {
		return nil, &Refusal{"out_of_office", "to"}
	}
	if c.To.Person != "" && c.FirstDay <= a.Today {
		h.passRank()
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

// passPosition also ends the successor's own post, if p is a person's post in the office.
func (h *handover) passPosition(p org.Position, isPost bool) {
	h.endPosition(p)
	if isPost {
		h.endOwnPost(p)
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

func (h *handover) endOwnPost(p org.Position) {
	own := h.postInOffice(h.To.Person, h.FirstDay)
	if isSamePost := own.Title == p.Title && own.Unit == p.Unit; own.Person != "" && !isSamePost && !h.KeepsPosition {
		h.endPosition(own)
	}
}

// passRank gives the predecessor's place in the order of precedence, if it is higher, to a successor who has their post from FirstDay.
// Ranks have no dates, so it must not be called before that day. A predecessor with a new post may have that post's rank already.
func (h *handover) passRank() {
	lastDay := h.FirstDay.AddDays(-1)
	old := h.postInOffice(h.From.Person, cmp.Or(h.StandingOn(h.From.Person, h.FirstDay).LastDay, lastDay))
	succeeds := slices.ContainsFunc(h.Org.PositionsOf(h.To.Person), func(p org.Position) bool {
		return p.From == h.FirstDay && p.Title == old.Title && p.Unit == old.Unit
	})
	hasNewPost := h.postInOffice(h.From.Person, h.FirstDay).From == h.FirstDay

	from := h.People[h.From.Person]
	to := h.People[h.To.Person]
	if succeeds && !hasNewPost && text.ComparePrecedence(from.Order, to.Order) < 0 {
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
