package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Commands on the settings of an official document. Only a secretary may give them.
type (
	// ConfigureOfficial replaces the settings of a document whose newest version is not approved, or adds a document. It
	// comes from an HTTP handler, which has checked that the sender uploaded Settings.Source.
	ConfigureOfficial struct {
		OfficialRef
		Version  int
		Settings official.Settings
	}
	// RemoveOfficial deletes an added document that was never approved.
	RemoveOfficial struct{ OfficialRef }
)

// Kind implements Command.
func (ConfigureOfficial) Kind() string { return "official.configure" }
func (RemoveOfficial) Kind() string    { return "official.remove" }

var (
	_ = canServe && declare(command[ConfigureOfficial]{purposes: meetingsAndPolls, byServer: decideOfficial[ConfigureOfficial]})
	_ = declare(officialCommandOfClients[RemoveOfficial]())
)

func (c ConfigureOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, c.Version }

func (c RemoveOfficial) officialTarget() (OfficialRef, int) { return c.OfficialRef, 1 }

func (ConfigureOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (RemoveOfficial) isAllowedFor(w official.Viewer) bool { return w.IsSecretary }

func (c ConfigureOfficial) decide(o officialDecision) error {
	settings, err := o.normalizeSettings(c.Settings)
	added := slices.DeleteFunc(o.state.RecordedOfficialRefs(), func(r OfficialRef) bool { return !r.IsAdded() || r.Item != c.Item })
	isNew := c.IsAdded() && !slices.Contains(added, o.ref)
	hasFinalAudience := o.state.Items[c.Item].Restricted && o.state.Phase == Closed
	switch {
	case err != nil || settings.Equal(o.document.Settings):
		return err
	case o.version.IsFrozen():
		return o.badState()
	case isNew && len(added) >= official.MaxAdded:
		return newRefusal(TooMany, "documents")
	case isNew && c.Item != "" && !hasFinalAudience:
		return newRefusal(BadState, "item")
	}

	o.record(official.Configured{Target: o.target, Settings: settings})
	return nil
}

func (o officialDecision) normalizeSettings(s official.Settings) (_ official.Settings, err error) {
	var ok bool
	s.Subject, ok = text.CleanLine(s.Subject, 0, official.MaxSubject)
	isSubjectMissing := o.ref.IsAdded() && s.Subject == ""
	isSubjectUnwanted := !o.ref.AcceptsSubject() && s.Subject != ""
	if !ok || isSubjectMissing || isSubjectUnwanted {
		return s, newRefusal(Invalid, "subject")
	}
	if len(s.Fills) > official.MaxFills {
		return s, newRefusal(TooMany, "fills")
	}

	s.Fills = append([]string(nil), s.Fills...)
	for n := range s.Fills {
		if s.Fills[n], err = cleanLine("fills", s.Fills[n], 0, official.MaxFillText); err != nil {
			return s, err
		}
	}

	if s.Issuing.Issuer == "" {
		s.Issuing = org.Issuing{}
	} else if s.Issuing, err = o.checkIssuing(s.Issuing); err != nil {
		return s, err
	}

	return s, o.checkTextChoice(s)
}

// checkTextChoice checks that the settings name one text that the document can have.
func (o officialDecision) checkTextChoice(s official.Settings) error {
	_, _, isAdopted := o.state.AdoptedText(o.ref)
	hasSource := s.Source != official.File{}
	isStatistics := s.Statistics != org.Period{}
	isBounded := s.Statistics.IsValid() && s.Statistics.From != "" && s.Statistics.Until != ""
	hasOtherText := hasSource || isAdopted || isStatistics
	switch {
	case isStatistics && (o.ref.Type != official.Report || !isBounded):
		return newRefusal(Invalid, "statistics")
	case o.ref.IsAdded() && hasSource == isStatistics, s.UseTemplate && hasOtherText:
		return newRefusal(Invalid, "source")
	case hasSource:
		return checkOfficialFile(s.Source)
	}

	return nil
}

// checkIssuing returns the normalized value, if its issuer, signer and recipients exist.
func (o officialDecision) checkIssuing(i org.Issuing) (org.Issuing, error) {
	room := o.actor.Roster
	i, err := i.Normalize()
	issuerErr := o.checkIssuer(i.Issuer)
	switch {
	case issuerErr != nil && i.Issuer == "" && o.state.BodyOfResolution(o.ref, room) == "": // there is none to choose
		return i, issuerErr
	case err != nil:
		return i, newRefusal(Invalid, "issuing")
	case !room.Org.Units[i.Issuer].IsIssuer(), o.ref.Type.IsNumbered() && i.Symbol == "":
		return i, newRefusal(NotFound, "issuer")
	case issuerErr != nil:
		return i, issuerErr
	case i.Signer != "" && (room.People[i.Signer].Kind != roster.KindPerson || !o.state.isInAudience(i.Signer, o.ref)):
		return i, newRefusal(NotFound, "signer")
	case room.StandingOn(i.Signer, o.today()).HasLostCapacity(o.state.Body, i.Capacity):
		return i, newRefusal(SignerHasLeft, "signer")
	case room.Org.CheckIssuing(i) != nil, slices.ContainsFunc(i.People(), func(who PersonID) bool { return room.People[who].ID == "" }):
		return i, newRefusal(NotFound, "recipients")
	}

	return i, nil
}

// ResolutionIssuer returns the only unit that may issue a resolution, which is that of the body that voted (SPEC [O20]). It
// returns "" if no body voted, or if that body has no unit of its own.
func (s State) ResolutionIssuer(ref OfficialRef, room roster.State) org.UnitID {
	return room.Org.IssuerOfBody(s.BodyOfResolution(ref, room), org.DocumentKind(official.Resolution))
}

// checkIssuer refuses a resolution in the name of anybody but the body that voted.
func (o officialDecision) checkIssuer(issuer org.UnitID) error {
	if o.ref.Type != official.Resolution {
		return nil
	}

	switch own := o.state.ResolutionIssuer(o.ref, o.actor.Roster); {
	case own == "":
		return newRefusal(NoIssuingBody, "issuer")
	case own != issuer:
		return newRefusal(IssuerOfOtherBody, "issuer")
	}

	return nil
}

// isInAudience reports whether a person may sign or receive the document.
func (s State) isInAudience(who PersonID, ref OfficialRef) bool {
	item := s.RestrictedItemOf(ref)
	return who != "" && (item == "" || s.MaySeeItem(who, item))
}

func (c RemoveOfficial) decide(o officialDecision) error {
	switch {
	case !c.IsAdded():
		return newRefusal(Invalid, "key")
	case o.version.IsFrozen():
		return o.badState()
	case slices.Contains(o.state.RecordedOfficialRefs(), o.ref):
		o.record(official.Removed{Target: o.target})
	}

	return nil
}

// OfficialIssuing returns who issues, signs and receives a document on a day: as its approved file prints, or else as the
// secretary has chosen, or else the body's default. It has no signer once that person has left office. A resolution has
// no issuer but ResolutionIssuer. A document about a restricted item goes only to the item's audience.
func (s State) OfficialIssuing(ref OfficialRef, room roster.State, day org.Date) org.Issuing {
	doc := s.OfficialDocument(ref)
	if v := doc.Latest(); v.IsFrozen() {
		return v.Issuing
	}

	out := doc.Settings.Issuing
	body := s.Body
	if ref.Type == official.Resolution {
		body = s.BodyOfResolution(ref, room)
		if out.Issuer != s.ResolutionIssuer(ref, room) {
			out = org.Issuing{}
		}
	}

	usual, _ := room.Org.DefaultIssuing(body, org.DocumentKind(ref.Type))
	if out.Issuer == "" && (body != "" || ref.Type != official.Resolution) {
		out = usual
	}

	hasLostCapacity := func() bool { return room.StandingOn(out.Signer, day).HasLostCapacity(body, out.Capacity) }
	if hasLostCapacity() && usual.Issuer == out.Issuer {
		out.Signer = usual.Signer
		out.Capacity = usual.Capacity
	}
	if hasLostCapacity() {
		out.Signer = ""
		out.Capacity = nil
	}

	out.Recipients = slices.DeleteFunc(slices.Clone(out.Recipients), func(r org.Recipient) bool {
		return !room.HasRecipient(r) || room.StandingOn(r.Person, day).HasLeft
	})
	if s.RestrictedItemOf(ref) != "" {
		out.Recipients = []org.Recipient{{Participants: true}}
	}

	return out
}

// readersIfIssued returns the value of official.Version.Readers for a version that is issued now. Guests of single items are not
// among "the participants", because a document may cover items that they may not see.
func (s State) readersIfIssued(v OfficialVersion, room roster.State, now time.Time) []PersonID {
	var all []PersonID
	for _, r := range v.Issuing.Recipients {
		all = append(all, room.AccountsOf(r, org.DateOf(now))...)
		for who, p := range s.People {
			if r.Participants && p.WholeMeetingGuest {
				all = append(all, who)
			}
		}
	}

	all = slices.DeleteFunc(all, func(who PersonID) bool {
		return room.StandingOn(who, org.DateOf(now)).HasLeft || !s.isInAudience(who, v.Ref) || s.OfficialViewer(who, v.Ref).IsReader
	})
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

// OfficialAddressees returns the people on the roster to whom a version was issued, or would be issued now, by precedence.
func (s State) OfficialAddressees(v OfficialVersion, room roster.State, now time.Time) []roster.Person {
	var added []PersonID
	if s.Phase == Draft { // issuing the invitation publishes the meeting
		s.Phase = Published
	}
	if !v.WasIssued() {
		added = s.readersIfIssued(v, room, now)
		v.State = official.Issued
	}

	return slices.DeleteFunc(room.PeopleOn(org.DateOf(now)), func(p roster.Person) bool {
		_, isAdded := slices.BinarySearch(added, p.ID)
		return !isAdded && !s.OfficialViewer(p.ID, v.Ref).Receives(v.Version)
	})
}
