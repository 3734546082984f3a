package generator

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// namedGroup is a body or an official group, whose name a document prints in place of its people.
type namedGroup struct {
	listEntry
	people []meeting.PersonID
}

// officialGroups returns the saved groups that documents print by name.
func (s MeetingData) officialGroups() (out []namedGroup) {
	for _, id := range slices.Sorted(maps.Keys(s.Office.Groups)) {
		if g := s.Office.Groups[id]; g.IsOfficial {
			out = append(out, namedGroup{listEntry{"group " + string(id), g.Name}, s.Office.GroupPeople(id, s.plannedDay())})
		}
	}

	return out
}

// byPrecedence sorts groups by the ranks of their people, so that the Party Committee precedes the Council also if one person leads
// both. It omits a group that is part of a larger one, or has the same people as an earlier one.
func (s MeetingData) byPrecedence(groups []namedGroup) (out []namedGroup) {
	for i, g := range groups {
		contains := func(other namedGroup) bool {
			return !slices.ContainsFunc(g.people, func(who meeting.PersonID) bool { return !slices.Contains(other.people, who) })
		}
		isLarger := func(other namedGroup) bool { return len(other.people) > len(g.people) && contains(other) }
		if !slices.ContainsFunc(groups[:i], contains) && !slices.ContainsFunc(groups, isLarger) {
			out = append(out, g)
		}
	}

	ranks := func(g namedGroup) (orders []int) {
		for _, who := range g.people {
			orders = append(orders, s.Office.People[who].Order)
		}
		slices.SortFunc(orders, text.ComparePrecedence)
		return orders
	}

	slices.SortStableFunc(out, func(a, b namedGroup) int { return slices.CompareFunc(ranks(a), ranks(b), text.ComparePrecedence) })
	return out
}

func (s MeetingData) plannedDay() org.Date {
	if starts := s.Meeting.Invitation.Starts; !starts.IsZero() {
		return org.DateOf(starts)
	}
	return s.Office.Day
}

// membersOf returns a body's members on the planned day. It has no people if the body has only its Chairman, as after the setup.
func (s MeetingData) membersOf(b org.Body) namedGroup {
	out := namedGroup{listEntry: listEntry{"body " + string(b.ID), s.recipientName(official.Invitation, org.Recipient{Body: b.ID})}}
	for _, m := range s.Office.MembersOn(b.ID, s.plannedDay()) {
		out.people = append(out.people, m.Person)
	}

	if len(out.people) < 2 {
		out.people = nil
	}

	return out
}

// invitedGroups returns the groups that may stand for invitees: the meeting's body, the Council or the Committee, and the official groups.
func (s MeetingData) invitedGroups() []namedGroup {
	out := []namedGroup{s.membersOf(s.Office.Org.Bodies[s.Meeting.Body])}
	for _, b := range s.Office.Org.SortedBodies() {
		if !b.Dissolved && (b.IsCouncil || b.IssuesForOtherMeetings) {
			out = append(out, s.membersOf(b))
		}
	}
	return append(out, s.officialGroups()...)
}

// isItemGuest reports whether a person is invited only to single items.
func isItemGuest(p record.Person) bool { return p.HasRole(meeting.Guest) && !p.Member }

// isRestrictedGuest reports whether a person is invited only to restricted items. Documents for the whole meeting do not name such a
// guest, whose position could reveal the subject.
func (s MeetingData) isRestrictedGuest(p record.Person) bool {
	items := slices.DeleteFunc(slices.Clone(s.Meeting.Items), func(i record.Item) bool { return !slices.Contains(i.Audience, p.Person) })
	return isItemGuest(p) && len(items) > 0 && !slices.ContainsFunc(items, func(i record.Item) bool { return !i.Restricted })
}

// inviteeBlocks lists who is invited to the whole meeting, and then the guests of single items (SPEC [O30]).
func (s MeetingData) inviteeBlocks() []decree30.Block {
	plan := s.Meeting.Invitation
	var people, itemGuests []record.Person
	hasRestrictedGuests := false
	for _, p := range plan.Invitees {
		switch {
		case slices.ContainsFunc(plan.Units, func(u record.InvitedUnit) bool { return slices.Contains(u.Added, p.Person) }):
			// A unit stands for the people whom it adds, so that its answer does not change an invitation that has been issued.
		case s.isRestrictedGuest(p):
			hasRestrictedGuests = true
		case isItemGuest(p):
			itemGuests = append(itemGuests, p)
		default:
			people = append(people, p)
		}
	}

	entries := s.inviteeEntries(people, append([]record.Person{plan.Chair}, plan.Secretaries...))
	for _, u := range plan.Units {
		entries = append(entries, listEntry{"unit " + string(u.ID), "Đại diện " + u.Name})
	}

	out := dashedList(entries)
	if len(itemGuests) > 0 {
		out = append(out, paragraphPart("item guests", "Mời dự nội dung có liên quan:"))
		out = append(out, dashedList(s.inviteeEntries(itemGuests, nil))...)
	}
	if hasRestrictedGuests {
		out = append(out, paragraphPart("restricted guests", "Đại biểu dự nội dung có thành phần hạn chế được mời theo danh sách riêng."))
	}

	return out
}

func dashedList(entries []listEntry) (out []decree30.Block) {
	for n, entry := range entries {
		out = append(out, paragraphPart(entry.id, "- "+entry.text+listPunctuation(n, len(entries))))
	}
	return out
}

// inviteeEntries sorts people and lists them: the meeting's body, then groups and the remaining people by rank. A group is named
// only if all its people are among people or hosts.
func (s MeetingData) inviteeEntries(people, hosts []record.Person) []listEntry {
	slices.SortStableFunc(people, func(a, b record.Person) int { return text.ComparePrecedence(a.Order, b.Order) })

	isInvited := map[meeting.PersonID]bool{}
	for _, p := range slices.Concat(people, hosts) {
		isInvited[p.Person] = true
	}

	groups := s.byPrecedence(slices.DeleteFunc(s.invitedGroups(), func(g namedGroup) bool {
		return slices.ContainsFunc(g.people, func(id meeting.PersonID) bool { return !isInvited[id] })
	}))

	var out []listEntry
	for _, p := range people {
		own := groupsOf(p, groups)
		if len(own) == 0 {
			out = append(out, listEntry{"person " + string(p.Person), s.capitalizedNameWithHonorific(p)})
		}

		for _, g := range own {
			switch {
			case slices.Contains(out, g.listEntry):
			case g.id == "body "+string(s.Meeting.Body):
				out = slices.Insert(out, 0, g.listEntry)
			default:
				out = append(out, g.listEntry)
			}
		}
	}

	return out
}

func groupsOf(p record.Person, groups []namedGroup) []namedGroup {
	return slices.DeleteFunc(slices.Clone(groups), func(g namedGroup) bool { return !slices.Contains(g.people, p.Person) })
}

// preparationText says who prepares an item, and by when. It is "" if that is not recorded.
func (s MeetingData) preparationText(item record.PlannedItem) string {
	due, err := time.Parse(time.DateOnly, item.Due)
	switch {
	case err != nil && item.Unit == "":
		return ""
	case err != nil:
		return item.Unit + " chuẩn bị"
	case item.Unit == "":
		return s.nameWithHonorific(item.Submitter) + " chuẩn bị, gửi tài liệu chậm nhất " + datefmt.LongDate(due)
	}

	return item.Unit + " chuẩn bị; " + s.addressedName(item.Submitter) + " gửi tài liệu chậm nhất " + datefmt.LongDate(due)
}

// contactBlocks says whom to call: the first of the secretaries, and the number that the issuer has recorded. It never prints a
// person's own number, which is private.
func (s MeetingData) contactBlocks(kind official.Kind, secretaries []record.Person) []decree30.Block {
	whom := ""
	if len(secretaries) > 0 {
		whom = s.nameWithHonorific(secretaries[0])
	}

	if phone := s.issuing(kind).Phone; phone != "" {
		whom = withPosition(cmp.Or(whom, s.issuerName(kind)), "điện thoại "+phone)
	}
	if whom == "" {
		return nil
	}

	return []decree30.Block{paragraphPart("contact", "Khi cần trao đổi, đề nghị liên hệ "+whom+".")}
}
