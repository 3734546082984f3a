package participants

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// saveParticipant saves a participant. The committee has only one Chairman, so a new Chairman replaces the previous
// one.
func (pp *Pages) saveParticipant(want meeting.Participant) error {
	if old, ok := pp.findCommitteeChairman(); ok && want.Chairman && old.Person != want.Person {
		old.Chairman = false
		if err := pp.meeting.Submit(meeting.SetParticipant{Participant: old.Participant}); err != nil {
			return err
		}
	}
	return pp.meeting.Submit(meeting.SetParticipant{Participant: want})
}

// withPreset returns people from the roster as participants with a preset's roles. A member for whom isChairman holds
// becomes the Chairman if the meeting has none, and then also its chair if it has none.
func (pp *Pages) withPreset(ids []string, preset rolePreset) (out []meeting.Participant) {
	_, hasChairman := pp.findCommitteeChairman()
	hasChair := slices.ContainsFunc(pp.meeting.View.People, func(p desk.ParticipantRow) bool { return p.HasRole(meeting.Chair) })
	for _, person := range pp.meeting.View.NonParticipants {
		if !slices.Contains(ids, string(person.ID)) {
			continue
		}

		p := preset.applyTo(meeting.Participant{Person: person.ID})
		if person.IsOutsider {
			p = p.WithDetailsOf(person.Person()) // a guest, whatever the preset
		}
		if person.IsProjector {
			p = meeting.Participant{Person: person.ID, Roles: []meeting.Role{meeting.Projector}}
		}

		if p.Member && !hasChairman && pp.isChairman(person) {
			p.Chairman = true
			hasChairman = true
			if !hasChair {
				p.Roles = []meeting.Role{meeting.Chair}
			}
		}

		out = append(out, p)
	}

	return out
}

// isChairman reports whether a person is the recorded chairman of the meeting's body.
func (pp *Pages) isChairman(person device.PersonRow) bool {
	structure := pp.env.RoomAdmin.People().Org
	m := pp.meeting.View.Form

	day := pp.env.RoomAdmin.Org().Me.Today
	if !m.Starts.IsZero() {
		day = org.DateOf(m.Starts)
	}

	return slices.ContainsFunc(structure.MembersOn(structure.IssuingBody(m.Body).ID, day), func(x org.Membership) bool {
		return x.Person == person.ID && x.Role == org.Chairman
	})
}

// addParticipants adds those of the people who are not in the meeting yet, as one undo step.
func (pp *Pages) addParticipants(people []meeting.Participant) {
	m := pp.meeting
	_, hasChairman := pp.findCommitteeChairman()

	people = slices.DeleteFunc(slices.Clone(people), func(p meeting.Participant) bool {
		_, ok := m.Participant(p.Person)
		return ok
	})
	if len(people) == 0 {
		m.ShowUndoNotice(i18n.T("groups.nobody_new"))
	}

	m.ShowCommandResult(meetingedit.DoEach(m, people, "desk.did_people", func(p meeting.Participant) error {
		p.Chairman = p.Chairman && !hasChairman
		return m.Do(meetingedit.UndoStep{
			Redo: func() error { return m.Submit(meeting.SetParticipant{Participant: p}) },
			Undo: func() error { return m.Submit(meeting.RemoveParticipant{Person: p.Person}) },
		})
	}))
}

// setRoles gives participants the roles of a preset, as one undo step. In a selection of several people, it skips
// secretaries and shared displays, so that "select all" cannot lock the user out of the meeting.
func (pp *Pages) setRoles(people []desk.ParticipantRow, preset rolePreset) {
	if len(people) > 1 {
		people = slices.DeleteFunc(people, func(p desk.ParticipantRow) bool {
			return p.HasRole(meeting.Secretary) || p.HasRole(meeting.Projector)
		})
	}

	pp.meeting.ShowCommandResult(meetingedit.DoEach(pp.meeting, people, "desk.did_roles", func(p desk.ParticipantRow) error {
		next := preset.applyTo(p.Participant)
		if next.HasRole(meeting.Secretary) && pp.meeting.View.Form.Body != "" { // a body's member who takes the minutes still votes
			next.Member = p.Member
			next.Chairman = p.Chairman
		}
		return pp.newEditTracker(p).Save(next)
	}))
}

// newEditTracker returns the tracker that saves changes to a participant and records their undo step.
func (pp *Pages) newEditTracker(p desk.ParticipantRow) *meetingedit.FormEditTracker[meeting.Participant] {
	return &meetingedit.FormEditTracker[meeting.Participant]{
		Session:   pp.meeting,
		BaseValue: p.Participant,
		Merge:     mergeParticipant,
		Equal:     sameParticipant,
		Current: func() (meeting.Participant, bool) {
			now, ok := pp.meeting.Participant(p.Person)
			return now.Participant, ok
		},
		Set:      func(_, want meeting.Participant) error { return pp.saveParticipant(want) },
		Describe: func() string { return i18n.T("desk.did_person", p.Name) },
	}
}

// removeParticipant removes a person from the meeting. Undo adds the person again and also restores the person's access
// to individual agenda items.
func (pp *Pages) removeParticipant(p desk.ParticipantRow) error {
	var named []agenda.ItemRow
	for _, i := range pp.meeting.View.Items {
		if slices.Contains(i.Audience, p.Person) {
			named = append(named, i)
		}
	}

	remove := func() error { return pp.meeting.Submit(meeting.RemoveParticipant{Person: p.Person}) }
	return pp.meeting.Do(meetingedit.UndoStep{Description: i18n.T("desk.did_person_remove", p.Name), Redo: remove, Undo: func() error {
		err := pp.meeting.Submit(meeting.SetParticipant{Participant: p.Participant})
		for _, was := range named {
			if i, ok := pp.meeting.FindItem(was.ID); ok && err == nil && !slices.Contains(i.Audience, p.Person) {
				err = pp.meeting.Submit(meeting.SetAudience{
					ID:         i.ID,
					Restricted: i.Restricted,
					Audience:   append(slices.Clone(i.Audience), p.Person),
					Wider:      i.AudienceWiderThanParent,
				})
			}
		}

		return err
	}})
}
