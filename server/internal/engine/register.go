package engine

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Register gives official documents their numbers. It has no table of its own: it consists of the numbers in the meetings'
// list entries, which are written in the same transaction as the events. It is safe for concurrent use.
type Register struct {
	room       func() roster.State
	lastSerial func(series official.Series, year int) (serial int, isKnown bool) // see Options.LastSerial
	actors     *actorPool
	catalog    *Catalog

	numberMu sync.Mutex // held while a number is chosen and committed
}

// NumberOfficial executes cmd with a number that no other version of that issuer, series and year has; a typed
// duplicate is refused with meeting.IDAlreadyUsed. An empty date or serial keeps the version's own, or else becomes
// today or the next free number. While the time is in doubt, a missing date is refused with meeting.ClockInDoubt.
// After a restore, a new serial is refused with protocol.CodeLastSerialUnknown until Options.LastSerial is known.
// The number of a version with InDocumentSystem is only recorded: it must be stated, and is not checked against the others.
// Other errors are those of Registry.ExecuteTrusted.
func (r *Register) NumberOfficial(ctx context.Context, id string, person meeting.PersonID, cmd meeting.NumberOfficial) error {
	return r.actors.runOnMeeting(ctx, id, func(actor *MeetingActor) error {
		r.numberMu.Lock() // until the commit has updated the summary
		defer r.numberMu.Unlock()

		now := actor.eventTime()
		current, _ := actor.state.OfficialDocument(cmd.OfficialRef).Version(cmd.Version)
		if current.InDocumentSystem {
			return actor.executeTrusted(r.room(), person, cmd)
		}

		series := official.SeriesOf(cmd.Type, current.Issuing.Issuer, current.Issuing.Symbol)
		number := &cmd.Number
		isInDoubt := actor.isInDoubt()
		isDateUnconfirmed := isInDoubt && number.Date == "" && current.Number.Date == ""
		number.Date = cmp.Or(number.Date, current.Number.Date, now.In(workday.VietnamTimeZone).Format(time.DateOnly))

		year := number.Day().Year()
		if year == current.Number.Day().Year() {
			number.Serial = cmp.Or(number.Serial, current.Number.Serial)
		}

		number.Serial = cmp.Or(number.Serial, r.NextSerial(series, year))
		sender := meeting.Actor{Person: person, IsServer: true, IsClockInDoubt: isInDoubt, Roster: r.room()}
		if _, err := meeting.Decide(actor.state, sender, cmd, now); err != nil {
			return err // so that only those who may take a number learn which ones are in use
		}

		_, isKnown := r.lastSerial(series, year)
		if !isKnown && number.Serial != current.Number.Serial {
			return &meeting.Refusal{Code: protocol.CodeLastSerialUnknown, What: "last_serial"}
		}
		if isDateUnconfirmed {
			return &meeting.Refusal{Code: meeting.ClockInDoubt, What: "date"}
		}

		if slices.ContainsFunc(r.NumberRegister(year), func(e protocol.RegisterEntry) bool {
			isOwn := e.Meeting == id && e.Kind == cmd.Type && e.Item == string(cmd.Item) && e.Key == cmd.Key && e.Version == cmd.Version
			return e.Series() == series && e.Serial == number.Serial && !isOwn
		}) {
			return &meeting.Refusal{Code: meeting.IDAlreadyUsed, What: "serial"}
		}

		return actor.executeTrusted(r.room(), person, cmd)
	})
}

// NextSerial returns the highest number of a series in a year, plus one. It does not reserve that number.
func (r *Register) NextSerial(series official.Series, year int) int {
	highest, _ := r.lastSerial(series, year)
	for _, e := range r.NumberRegister(year) {
		if e.Series() == series {
			highest = max(highest, e.Serial)
		}
	}
	return highest + 1
}

// NumberRegister lists the numbers of a year by issuer, series and number. For 0 it lists all years, and also the documents
// without a number, except those about restricted items. It checks no permissions.
func (r *Register) NumberRegister(year int) []protocol.RegisterEntry {
	out := []protocol.RegisterEntry{}
	for id, s := range r.catalog.all() {
		for _, v := range s.body.OfficialVersions {
			isNumbered := v.Number.Serial > 0
			isInFullList := year == 0 && (isNumbered || v.Item == "")
			isOfYear := isNumbered && v.Number.Day().Year() == year
			if isInFullList || isOfYear {
				out = append(out, protocol.RegisterEntry{
					Issuer:     v.Issuer,
					IssuerName: cmp.Or(v.IssuerName, r.room().Org.UnitOn(v.Issuer, org.Date(v.Number.Date)).Name),
					Kind:       v.Type,
					Number:     v.Number,
					Symbol:     v.Symbol,
					State:      v.State,
					Meeting:    id,
					Title:      s.body.Title,
					Subject:    v.Subject,
					Item:       string(v.Item),
					Key:        v.Key,
					Version:    v.Version,
				})
			}
		}
	}

	kinds := official.AllKinds()
	slices.SortFunc(out, func(a, b protocol.RegisterEntry) int {
		return cmp.Or(
			cmp.Compare(a.Issuer, b.Issuer),
			slices.Index(kinds, a.Kind.NumberedAs())-slices.Index(kinds, b.Kind.NumberedAs()),
			official.YearOfSymbol(a.Symbol)-official.YearOfSymbol(b.Symbol),
			a.Serial-b.Serial,
		)
	})

	return out
}

// IssuedVersion identifies an issued version of an official document.
type IssuedVersion struct {
	Meeting string
	meeting.OfficialRef
	Version int
	// ScanChanges is how often its scan was replaced or withdrawn.
	ScanChanges int
}

// IssuedForMail lists the versions in force that were issued with e-mail after the given time, in no particular order.
func (r *Register) IssuedForMail(after time.Time) (out []IssuedVersion) {
	for id, s := range r.catalog.all() {
		for _, v := range s.body.OfficialVersions {
			if v.State == official.Issued && v.MailedAt.After(after) {
				out = append(out, IssuedVersion{Meeting: id, OfficialRef: v.OfficialRef, Version: v.Version, ScanChanges: v.ScanChanges})
			}
		}
	}

	return out
}
