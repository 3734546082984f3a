package meeting

import (
	"slices"

	"phonghop/shared/domain/attendance"
)

// departingPeople returns the people whom the current command marks as having left the current item or sitting, or
// as absent.
func (d *decision) departingPeople() (out []PersonID) {
	for _, e := range d.events {
		switch b := e.Body.(type) {
		case GuestPresenceSet:
			if b.ID == d.state.Current && b.As == attendance.Left {
				out = append(out, b.People...)
			}
		case PresenceRecorded:
			if b.Sitting == 0 && (b.As == attendance.Left || b.As == attendance.Absent) {
				out = append(out, b.People...)
			}
		}
	}

	return out
}

// handleDepartures updates the running item for each person who leaves: it ends their speech, cancels their request to
// speak, and removes them as presenter.
func (d *decision) handleDepartures() {
	cur := d.state.Current
	f := d.state.Contents[cur].Floor
	for _, who := range d.departingPeople() {
		if f.Speech.Person == who {
			d.emit(cur, SpeechEnded{})
		}
		if f.QueuePosition(who) > 0 {
			d.emit(cur, FloorRequestCancelled{Person: who})
		}
		if who != d.state.Presiding {
			d.returnPresenterRoleToChair(d.state, who)
		}
	}

	if !slices.ContainsFunc(d.events, mayAffectSpeakerQueue) {
		return
	}

	after := d.stateAfterEvents()
	if who := after.Contents[cur].Presenter; who != "" && after.Current == cur && !after.maySpeak(who, cur) {
		d.returnPresenterRoleToChair(after, who) // they may no longer see the item
	}
}

// returnPresenterRoleToChair replaces the given person with the chair as presenter of the running item. It also
// cancels that person's request to present. The state s is used to check that the chair may see the item.
func (d *decision) returnPresenterRoleToChair(s State, who PersonID) {
	cur := d.state.Current
	if d.state.Contents[cur].Presenter == who {
		to := d.state.Presiding
		if to == who || !s.MaySeeItem(to, cur) {
			to = ""
		}
		d.emit(cur, PresenterSet{to})
	}

	if slices.Contains(d.state.Contents[cur].PresenterRequests, who) {
		d.emit(cur, PresenterRequestCancelled{who})
	}
}

// isPresenterFormerChair reports whether the item's presenter chaired the meeting earlier, and is now neither the chair
// nor the item's reporter.
func (s State) isPresenterFormerChair(c Content) bool {
	return c.Presenter != s.Presiding && c.Presenter != c.Details.Reporter &&
		slices.ContainsFunc(s.Sittings, func(x Sitting) bool { return slices.Contains(x.Presided, c.Presenter) })
}
