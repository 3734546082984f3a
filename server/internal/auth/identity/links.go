package identity

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/google/uuid"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	maxCandidates = 10
	orderStep     = 10 // leaves room between imported people in the order of precedence
)

// Status returns the settings without their secrets, the results of the last check, and the accounts.
func (s *Service) Status(ctx context.Context) (protocol.IdentityProvider, error) {
	contacts, err := s.config.Contacts.Contacts(ctx)
	if err != nil {
		return protocol.IdentityProvider{}, err
	}

	s.mu.Lock()
	out := protocol.IdentityProvider{Settings: s.settings, LDAPCheck: s.ldapCheck, OIDCCheck: s.oidcCheck}
	entries := s.entries
	s.mu.Unlock()
	out.Settings.LDAP.Password = ""
	out.Settings.OIDC.ClientSecret = ""
	out.Accounts = listAccounts(entries, s.copyLinks(), s.config.Roster.State(), contacts)

	return out, nil
}

// listAccounts returns the directory's accounts, and a row for each link that none of them has.
func listAccounts(
	entries []entry,
	links map[roster.PersonID]link,
	state roster.State,
	contacts map[roster.PersonID]roster.Contact,
) (out []protocol.DirectoryAccount) {
	personByAccount := map[string]roster.PersonID{}
	unlinkedByMail := map[string][]roster.Person{}
	matcher := roster.NewMatcher(state.Org, state.SortedPeople())

	isUnlinked := map[roster.PersonID]bool{}
	for _, p := range state.SortedPeople() {
		if id := links[p.ID].Account; id != "" {
			personByAccount[id] = p.ID
		} else if p.Kind == roster.KindPerson {
			isUnlinked[p.ID] = true
			if mail := strings.ToLower(contacts[p.ID].Mail); mail != "" {
				unlinkedByMail[mail] = append(unlinkedByMail[mail], p)
			}
		}
	}

	for _, e := range entries {
		row := e.DirectoryAccount
		row.Person = personByAccount[e.ID]
		if row.Person != "" {
			delete(links, row.Person)
		} else {
			found := slices.Concat(unlinkedByMail[strings.ToLower(e.contact.Mail)], matcher.Match(e.Name, org.Post{}).Candidates)
			row.Candidates, row.HasNamesake = candidatesFor(found, isUnlinked)
			if !e.Disabled && !row.HasNamesake {
				matcher.Add(roster.Person{ID: roster.PersonID("account " + e.ID), Name: e.Name}, org.Post{})
			}
		}

		out = append(out, row)
	}

	for person, l := range links {
		if p, ok := state.People[person]; ok {
			out = append(out, protocol.DirectoryAccount{
				ID:       cmp.Or(l.Account, string(person)),
				Login:    l.Login,
				Name:     p.Name,
				Person:   person,
				Disabled: l.Locked,
			})
		}
	}

	text.SortPeople(out, func(a protocol.DirectoryAccount) (int, string, string) { return 0, a.Name, a.ID })
	return out
}

// candidatesFor returns the unlinked people among found, each once, and whether anybody else is among them.
func candidatesFor(found []roster.Person, isUnlinked map[roster.PersonID]bool) (out []roster.Person, hasNamesake bool) {
	for _, p := range found {
		if !isUnlinked[p.ID] {
			hasNamesake = true
		} else if len(out) < maxCandidates && !slices.Contains(out, p) {
			out = append(out, p)
		}
	}
	return out, hasNamesake
}

// ChangeLinks imports, links or unlinks people on behalf of an administrator. It applies the changes in order and stops
// at the first error, which is a *roster.Refusal for an invalid change. Repeating a request is harmless.
func (s *Service) ChangeLinks(ctx context.Context, changes []protocol.IdentityLink, by roster.PersonID) error {
	if len(changes) > protocol.MaxIdentityLinks {
		return &roster.Refusal{Code: protocol.CodeTooMany, What: "links"}
	}

	s.changeMu.Lock()
	defer s.changeMu.Unlock()

	ctx = context.WithoutCancel(ctx) // an import has several writes
	for _, c := range changes {
		change := s.link
		if c.Account == "" {
			change = s.unlink
		}
		if err := change(ctx, c, by); err != nil {
			return err
		}
	}

	return nil
}

// unlink removes a person's links. The person keeps their PIN, sessions and lock.
func (s *Service) unlink(ctx context.Context, c protocol.IdentityLink, by roster.PersonID) error {
	l := s.linkOf(c.Person)
	if l == (link{}) {
		return nil
	}
	if err := s.recordLink(ctx, protocol.AuditAccountUnlinked, c.Person, l, by); err != nil {
		return err
	}

	s.ForgetCode(c.Person)
	return s.saveLink(ctx, c.Person, link{})
}

func (s *Service) link(ctx context.Context, c protocol.IdentityLink, by roster.PersonID) error {
	e, linked := s.findEntry(c.Account)
	l := s.linkOf(c.Person)
	switch {
	case e.ID == "":
		return &roster.Refusal{Code: protocol.CodeNotFound, What: "account"}
	case linked != "" && (c.Person == "" || c.Person == linked):
		return nil
	case linked != "" || l.Account != "":
		return &roster.Refusal{Code: "id_already_used", What: "link"}
	case e.Disabled:
		return &roster.Refusal{Code: "bad_state", What: "account"}
	case c.Person == "" && !c.Namesake && s.config.Roster.State().HasNamesake(e.Name):
		return &roster.Refusal{Code: "id_already_used", What: "name"}
	}

	person := cmp.Or(c.Person, roster.PersonID(uuid.NewString()))
	var err error
	if c.Person != "" {
		err = s.checkLinkable(ctx, person)
	} else if s.config.Cluster != nil {
		_, err = s.config.Cluster.Claim(ctx, person) // a random ID is free
	}

	if err != nil {
		return err
	}

	// The link is stored before a new person, so that no imported person escapes being disabled. A link without a person
	// has no effect, and the next check deletes it.
	l.Account = e.ID
	l.Login = e.Login
	if err := s.storeNewLink(ctx, person, l, by); err != nil {
		return err
	}

	if c.Person == "" {
		if err := s.addPerson(ctx, person, e, by); err != nil {
			return errors.Join(err, s.config.Accounts.RemoveSecret(ctx, person))
		}
	}

	return s.completeContact(ctx, person, e.contact)
}

// findEntry returns an account from the last search, and the person who is linked to it.
func (s *Service) findEntry(id string) (e entry, linked roster.PersonID) {
	people := s.config.Roster.State().People
	s.mu.Lock()
	defer s.mu.Unlock()

	if i := slices.IndexFunc(s.entries, func(e entry) bool { return e.ID == id }); i >= 0 {
		e = s.entries[i]
	}

	for person, l := range s.links {
		if l.Account == id && people[person].ID != "" {
			return e, person
		}
	}

	return e, ""
}

// checkLinkable refuses projectors and the guests from other rooms. Sessions are valid in all rooms of a cluster, so a
// link to a guest would give this room's provider access to the guest's home room.
func (s *Service) checkLinkable(ctx context.Context, person roster.PersonID) error {
	if s.config.Roster.State().People[person].Kind != roster.KindPerson {
		return &roster.Refusal{Code: protocol.CodeNotFound, What: "person"}
	}

	err := s.config.Accounts.RequireHomeRoom(ctx, person)
	var other *account.OtherRoomError
	if errors.As(err, &other) {
		return &roster.Refusal{Code: protocol.CodeOtherRoom, What: other.HomeRoom}
	}

	return err
}

// unlessGuest drops the refusal to change a guest's account. A link can outlast the person's move to another home room, and
// must not stop the checks of other people.
func unlessGuest(err error) error {
	if account.IsOtherRoom(err) {
		return nil
	}
	return err
}

// recordLink writes a change of a link to the audit log. by is empty for a link that a first sign-in made.
func (s *Service) recordLink(ctx context.Context, action string, person roster.PersonID, l link, by roster.PersonID) error {
	return s.config.AuditLog.Record(ctx, audit.Entry{
		Action:   action,
		Category: protocol.AuditRights,
		Account:  string(by),
		Object:   string(person),
		Title:    s.config.Roster.State().People[person].Name,
		Detail:   l.Login,
	})
}

func (s *Service) storeNewLink(ctx context.Context, person roster.PersonID, l link, by roster.PersonID) error {
	if err := s.recordLink(ctx, protocol.AuditAccountLinked, person, l, by); err != nil {
		return err
	}
	if err := s.config.Accounts.EnsureAccount(ctx, person); err != nil {
		return err
	}
	return s.saveLink(ctx, person, l)
}

// addPerson adds an account's person, last in the order of precedence and without any rights, and their missing units.
func (s *Service) addPerson(ctx context.Context, id roster.PersonID, e entry, by roster.PersonID) error {
	state := s.config.Roster.State()
	actor := roster.Actor{Person: by}
	add := roster.SetPerson{Person: roster.Person{ID: id, Kind: roster.KindPerson, Position: e.Position}}
	add.Person.Name, add.Person.Honorific = roster.ParseName(e.Name, "")

	for _, p := range state.People {
		add.Person.Order = min(max(add.Person.Order, p.Order+orderStep), roster.MaxOrder)
	}

	unit, newUnits, _ := state.Org.ResolveUnit(e.UnitPath) // an ambiguous name gives no unit
	if len(newUnits) > 0 {
		if err := s.config.Roster.Do(ctx, actor, roster.ChangeOrg{Change: org.Change{Units: newUnits}}); err != nil {
			return err
		}
	}

	if unit.ID != "" {
		add.Positions = []org.Position{{Unit: unit.ID, Title: e.Position}}
	}

	return s.config.Roster.Do(ctx, actor, add)
}

// completeContact fills in the contact details that a person lacks.
func (s *Service) completeContact(ctx context.Context, person roster.PersonID, c roster.Contact) error {
	contacts, err := s.config.Contacts.Contacts(ctx)
	old := contacts[person]
	if merged := (roster.Contact{Mail: cmp.Or(old.Mail, c.Mail), Phone: cmp.Or(old.Phone, c.Phone)}); err == nil && merged != old {
		return s.config.Contacts.SetContact(ctx, person, merged)
	}
	return err
}
