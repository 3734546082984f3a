package engine

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// The register of document numbers has no table of its own. It consists of the numbers in the meetings' summaries,
// which are written in the same transaction as the events.

// officialSummary is a numbered, an issued or the newest version in a meeting's summary.
type officialSummary struct {
	meeting.OfficialRef
	Version int             `json:"version"`
	State   official.State  `json:"state"`
	Number  official.Number `json:"number,omitzero"`
	Issuer  org.UnitID      `json:"issuer"`
	Symbol  string          `json:"symbol,omitempty"`
	// Subject is empty for a document about a restricted item.
	Subject string `json:"subject,omitempty"`
	// MailedAt is when the version was issued, if it is sent by e-mail.
	MailedAt time.Time `json:"mailed_at,omitzero"`
}

func officialSummaries(s meeting.State) (out []officialSummary) {
	for _, ref := range s.RecordedOfficialRefs() {
		for _, v := range s.OfficialDocument(ref).Versions {
			entry := officialSummary{
				OfficialRef: ref,
				Version:     v.Version,
				State:       v.State,
				Number:      v.Number,
				Issuer:      v.Issuing.Issuer,
				Symbol:      v.Issuing.Symbol,
			}
			if ref.Item == "" {
				entry.Subject = s.OfficialSubject(ref, v)
			}
			if v.Mail {
				entry.MailedAt = v.Issued.At
			}

			if v.Number.Serial == 0 && v.WasIssued() {
				entry.Number.Date = v.Issued.At.In(workday.VietnamTimeZone).Format(time.DateOnly)
			}
			if v.Number.Serial > 0 || v.WasIssued() || v.Version == s.OfficialDocument(ref).Latest().Version {
				out = append(out, entry)
			}
		}
	}

	return out
}

// officialTimesByPerson returns the value of protocol.MeetingSummary.OfficialAt for each person who has one.
func officialTimesByPerson(s meeting.State) map[string]time.Time {
	out := map[string]time.Time{}
	for _, ref := range s.RecordedOfficialRefs() {
		for _, v := range s.OfficialDocument(ref).Versions {
			at := laterTime(v.Submitted.At, laterTime(v.Approved.At, v.Issued.At))
			for who := range s.People {
				if at.After(out[string(who)]) && s.OfficialViewer(who, ref).MayRead(v) {
					out[string(who)] = at
				}
			}
		}
	}

	return out
}

// UnfilteredState returns a meeting's committed state with all streams. It checks no permissions. The state of an
// unknown meeting is empty.
func (reg *Registry) UnfilteredState(ctx context.Context, id string) (meeting.State, error) {
	return reg.committedStateOf(ctx, id)
}

// ExecuteTrusted executes a command whose facts the server has checked, such as meeting.SignOfficial, with the
// permissions of person. It returns once the events are durable. A refusal is a *meeting.Refusal. After any other error
// the command may still be executed; it is safe to repeat.
func (reg *Registry) ExecuteTrusted(ctx context.Context, id string, person meeting.PersonID, cmd meeting.Command) error {
	return reg.runOnMeeting(ctx, id, func(actor *MeetingActor) error { return actor.executeTrusted(reg.rosterActor.State(), person, cmd) })
}

// errMeetingChanged reports that a meeting changed while a command was being prepared.
var errMeetingChanged = errors.New("the meeting changed while the command was being prepared")

// ExecuteTrustedIfUnchanged is like ExecuteTrusted for a command that depends on the meeting's whole log. It executes
// the command only if no event was committed while prepare ran, and otherwise calls prepare again, a few times.
func (reg *Registry) ExecuteTrustedIfUnchanged(
	ctx context.Context,
	id string,
	person meeting.PersonID,
	prepare func() (meeting.Command, error),
) error {
	const maxAttempts = 5
	for range maxAttempts {
		var before *MeetingActor
		var stateVersion uint64

		err := reg.runOnMeeting(ctx, id, func(actor *MeetingActor) error {
			before = actor
			stateVersion = actor.stateVersion
			return nil
		})
		if err != nil {
			return err
		}

		cmd, err := prepare()
		if err != nil {
			return err
		}

		err = reg.runOnMeeting(ctx, id, func(actor *MeetingActor) error {
			if actor != before || actor.stateVersion != stateVersion {
				return errMeetingChanged
			}
			return actor.executeTrusted(reg.rosterActor.State(), person, cmd)
		})
		if !errors.Is(err, errMeetingChanged) {
			return err
		}
	}

	return errMeetingChanged
}

// runOnMeeting runs f on a meeting's goroutine and returns its error.
func (reg *Registry) runOnMeeting(ctx context.Context, id string, f func(*MeetingActor) error) error {
	return reg.withActor(ctx, id, false, func(actor *MeetingActor) error {
		var result error
		if err := actor.runOnActorGoroutine(ctx, func() {
			actor.correctTimes()
			result = f(actor)
		}); err != nil {
			return err
		}
		return result
	})
}

// executeTrusted decides and commits one command. These commands are idempotent by state, so the ID can be random.
func (a *MeetingActor) executeTrusted(room roster.State, person meeting.PersonID, cmd meeting.Command) error {
	var result CommandResult
	(&Command{
		Key:      CommandKey{PersonID: string(person), ClientID: "room", CommandID: rand.Text()},
		Actor:    meeting.Actor{Person: person, IsServer: true, Roster: room},
		Payload:  cmd,
		OnResult: func(r CommandResult) { result = r },
	}).handle(a)

	a.commit()
	switch result.Code {
	case "":
		return nil
	case protocol.CodeStorageFull:
		return ErrStorageFull
	case protocol.CodeUnavailable:
		return fmt.Errorf("cannot commit %s", cmd.Kind())
	}

	return &meeting.Refusal{Code: meeting.Code(result.Code), What: result.RefusalSubject}
}

// NumberOfficial executes cmd with a number that no other version of that issuer, series and year has; a typed
// duplicate is refused with meeting.IDAlreadyUsed. An empty date or serial keeps the version's own, or else becomes
// today or the next free number. While the time is in doubt, a missing date is refused with meeting.ClockInDoubt.
// After a restore, a new serial is refused with protocol.CodeLastSerialUnknown until Options.LastSerial is known.
// Other errors are those of ExecuteTrusted.
func (reg *Registry) NumberOfficial(ctx context.Context, id string, person meeting.PersonID, cmd meeting.NumberOfficial) error {
	return reg.runOnMeeting(ctx, id, func(actor *MeetingActor) error {
		reg.numberMu.Lock() // until the commit has updated the summary
		defer reg.numberMu.Unlock()

		now := actor.eventTime()
		current, _ := actor.state.OfficialDocument(cmd.OfficialRef).Version(cmd.Version)
		number := &cmd.Number
		isInDoubt := actor.isInDoubt()
		isDateUnconfirmed := isInDoubt && number.Date == "" && current.Number.Date == ""
		number.Date = cmp.Or(number.Date, current.Number.Date, now.In(workday.VietnamTimeZone).Format(time.DateOnly))

		year := number.Day().Year()
		if year == current.Number.Day().Year() {
			number.Serial = cmp.Or(number.Serial, current.Number.Serial)
		}

		number.Serial = cmp.Or(number.Serial, reg.NextSerial(current.Issuing.Issuer, cmd.Type, year))
		sender := meeting.Actor{Person: person, IsServer: true, IsClockInDoubt: isInDoubt, Roster: reg.Roster().State()}
		if _, err := meeting.Decide(actor.state, sender, cmd, now); err != nil {
			return err // so that only those who may take a number learn which ones are in use
		}

		_, isKnown := reg.options.LastSerial(current.Issuing.Issuer, cmd.Type, year)
		if !isKnown && number.Serial != current.Number.Serial {
			return &meeting.Refusal{Code: protocol.CodeLastSerialUnknown, What: "last_serial"}
		}
		if isDateUnconfirmed {
			return &meeting.Refusal{Code: meeting.ClockInDoubt, What: "date"}
		}

		if slices.ContainsFunc(reg.NumberRegister(year), func(e protocol.RegisterEntry) bool {
			isOwn := e.Meeting == id && e.Kind == cmd.Type && e.Item == string(cmd.Item) && e.Key == cmd.Key && e.Version == cmd.Version
			return e.Issuer == current.Issuing.Issuer && e.Kind.Series() == cmd.Type.Series() && e.Serial == number.Serial && !isOwn
		}) {
			return &meeting.Refusal{Code: meeting.IDAlreadyUsed, What: "serial"}
		}

		return actor.executeTrusted(reg.rosterActor.State(), person, cmd)
	})
}

// NextSerial returns the highest number in an issuer's series for a kind and year, plus one. It does not reserve that number.
func (reg *Registry) NextSerial(issuer org.UnitID, kind official.Kind, year int) int {
	highest, _ := reg.options.LastSerial(issuer, kind, year)
	for _, e := range reg.NumberRegister(year) {
		if e.Issuer == issuer && e.Kind.Series() == kind.Series() {
			highest = max(highest, e.Serial)
		}
	}
	return highest + 1
}

// NumberRegister lists the numbers of a year by issuer, series and number. For 0 it lists all years, and also the documents
// without a number, except those about restricted items. It checks no permissions.
func (reg *Registry) NumberRegister(year int) []protocol.RegisterEntry {
	reg.mu.Lock()
	defer reg.mu.Unlock()

	out := []protocol.RegisterEntry{}
	for id, s := range reg.summaryByMeeting {
		for _, v := range s.body.OfficialVersions {
			if isNumbered := v.Number.Serial > 0; year == 0 && (isNumbered || v.Item == "") || isNumbered && v.Number.Day().Year() == year {
				out = append(out, protocol.RegisterEntry{
					Issuer:  v.Issuer,
					Kind:    v.Type,
					Number:  v.Number,
					Symbol:  v.Symbol,
					State:   v.State,
					Meeting: id,
					Title:   s.body.Title,
					Subject: v.Subject,
					Item:    string(v.Item),
					Key:     v.Key,
					Version: v.Version,
				})
			}
		}
	}

	kinds := official.AllKinds()
	slices.SortFunc(out, func(a, b protocol.RegisterEntry) int {
		return cmp.Or(
			cmp.Compare(a.Issuer, b.Issuer),
			slices.Index(kinds, a.Kind.Series())-slices.Index(kinds, b.Kind.Series()),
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
}

// IssuedForMail lists the versions in force that were issued with e-mail after the given time, in no particular order.
func (reg *Registry) IssuedForMail(after time.Time) (out []IssuedVersion) {
	reg.mu.Lock()
	defer reg.mu.Unlock()

	for id, s := range reg.summaryByMeeting {
		for _, v := range s.body.OfficialVersions {
			if v.State == official.Issued && v.MailedAt.After(after) {
				out = append(out, IssuedVersion{id, v.OfficialRef, v.Version})
			}
		}
	}

	return out
}

// findOfficialFile returns the version that has the file, if the person may read it under that item.
func findOfficialFile(s meeting.State, who meeting.PersonID, item meeting.ItemID, hash string) (meeting.OfficialVersion, bool) {
	for _, v := range s.ReadableOfficialVersions(who) {
		if (item == "" || item == v.Ref.RouteItem()) &&
			slices.ContainsFunc(v.Files(), func(f official.File) bool { return f.Hash == hash }) {
			return v, true
		}
	}
	return meeting.OfficialVersion{}, false
}

// searchableOfficialFiles is the counterpart of readableFiles for official documents. Without a hash it lists the
// versions in force.
func searchableOfficialFiles(s meeting.State, who meeting.PersonID, item meeting.ItemID, hash string) (out []ReadableFile) {
	add := func(v meeting.OfficialVersion, hash string) {
		out = append(out, ReadableFile{Item: v.Ref.RouteItem(), Version: v.Version.Version, Hash: hash, Official: v.Ref})
	}
	if hash != "" {
		if v, ok := findOfficialFile(s, who, item, hash); ok {
			add(v, hash)
		}
		return out
	}

	for _, v := range s.ReadableOfficialVersions(who) {
		if v.State == official.Issued && (item == "" || item == v.Ref.RouteItem()) {
			add(v, v.SearchableFile().Hash)
		}
	}

	return out
}
