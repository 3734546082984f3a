package engine

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Handovers lists what a person or a unit holds in the roster, in meetings and in tasks, and passes it on (SPEC [U18]). It is safe for
// concurrent use.
type Handovers struct{ reg *Registry }

// Handovers returns the room's handovers.
func (reg *Registry) Handovers() Handovers { return Handovers{reg} }

var taskParts = []roster.HoldingKind{roster.HoldsTaskGiven, roster.HoldsTaskTaken}

// Holdings lists what a person or a unit holds: first in the roster, then in meetings by day, then in tasks by due date. viewer gets the
// description of a task only if it involves them. It checks no permissions.
func (h Handovers) Holdings(ctx context.Context, viewer roster.PersonID, of roster.Holder) ([]roster.Holding, error) {
	inMeetings, err := h.holdingsInMeetings(ctx, of, h.dayAfterService(of))
	if err != nil {
		return nil, err
	}

	inTasks, err := h.holdingsInTasks(ctx, viewer, of)
	if err != nil {
		return nil, err
	}

	byDay := func(a, b roster.Holding) int { return cmp.Compare(a.Day, b.Day) }
	slices.SortStableFunc(inMeetings, byDay)
	slices.SortStableFunc(inTasks, byDay)

	inRoster := h.reg.rosterActor.State().Holdings(of, org.DateOf(h.reg.Now()))
	return slices.Concat(inRoster, inMeetings, inTasks), nil
}

// dayAfterService returns the day after a person's last one if they have left, and otherwise today.
func (h Handovers) dayAfterService(of roster.Holder) org.Date {
	today := org.DateOf(h.reg.Now())
	if last := h.reg.rosterActor.State().StandingOn(of.Person, today).LastDay; last != "" {
		return last.AddDays(1)
	}
	return today
}

// holdingsInMeetings gives each holding a key that begins with its meeting's ID and a slash.
func (h Handovers) holdingsInMeetings(ctx context.Context, of roster.Holder, day org.Date) (out []roster.Holding, err error) {
	var ids []string
	for id, s := range h.reg.catalog.all() {
		if s.body.mayInvolve(of) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)

	for _, id := range ids {
		s, err := h.reg.actors.committedStateOf(ctx, id)
		if err != nil {
			return nil, err
		}
		for _, x := range s.Holdings(of, day) {
			x.Key = id + "/" + x.Key
			out = append(out, x)
		}
	}

	return out, nil
}

// mayInvolve is false for the meetings in which a person or a unit certainly holds nothing, so that they need not be loaded.
func (b meetingSummaryBody) mayInvolve(of roster.Holder) bool {
	roles, takesPart := b.RolesByPerson[string(of.Person)]
	signs := slices.ContainsFunc(b.OfficialNotices, func(n officialNotices) bool { return n.Unsigned.Signers.Has(of.Person) })

	switch {
	case of.Unit != "":
		return slices.Contains(b.AwaitedHolders, of)
	case b.Purpose == string(meeting.ForLibrary), signs:
		return true
	}

	return takesPart && (!isClosed(b.Phase) || len(roles) > 0)
}

// onlyAwaitsWriteUp reports whether a meeting was planned for a day before a holder left, and needs nothing more of them to be written up.
func (b meetingSummaryBody) onlyAwaitsWriteUp(x roster.Holder, dayAfterService org.Date) bool {
	isSecretary := slices.Contains(b.RolesByPerson[string(x.Person)], string(meeting.Secretary))
	return b.isMeeting() && b.Since.IsZero() && !b.Starts.IsZero() && org.DateOf(b.Starts) < dayAfterService && !isSecretary
}

func (h Handovers) holdingsInTasks(ctx context.Context, viewer roster.PersonID, of roster.Holder) (out []roster.Holding, err error) {
	open, err := h.reg.tasks.ListOpen(ctx)
	if err != nil {
		return nil, err
	}

	for _, t := range open {
		for _, part := range taskParts {
			if !t.Holds(of, part) {
				continue
			}
			x, err := h.holdingOfTask(ctx, viewer, t, part)
			if err != nil {
				return nil, err
			}
			out = append(out, x)
		}
	}

	return out, nil
}

func (h Handovers) holdingOfTask(
	ctx context.Context,
	viewer roster.PersonID,
	t task.Task,
	part roster.HoldingKind,
) (roster.Holding, error) {
	out := roster.Holding{Kind: part, Key: string(t.ID), Day: org.Date(t.Due)}
	if t.Source.Meeting != "" {
		s, err := h.reg.actors.committedStateOf(ctx, t.Source.Meeting)
		if err != nil {
			return out, err
		}

		out.Title = s.PublicTitle()
		if out.IsRestricted = s.Items[t.Source.Item].Restricted; out.IsRestricted {
			out.Item = s.ItemNumber(t.Source.Item)
			return out, nil
		}
	}

	out.With = t.Assigner.Name
	if part == roster.HoldsTaskGiven {
		out.With = t.Assignee.Name
	}
	if t.Involves(viewer) {
		out.Title = t.Description
	}

	return out, nil
}

// HandOver executes a handover for an administrator. It changes the roster first, and then each meeting and task by itself. If it is
// interrupted, repeating it passes on the rest. A refusal of the whole is a *roster.Refusal. refused has the codes of the holdings that
// cannot pass to this successor, by ID.
func (h Handovers) HandOver(ctx context.Context, by roster.Actor, c roster.HandOver) (refused map[string]string, err error) {
	if err := h.reg.rosterActor.Do(ctx, by, c); err != nil {
		return nil, err
	}
	defer h.reg.rosterActor.NotifyMeetingListChanged()

	all, err := h.Holdings(ctx, by.Person, c.From)
	if err != nil {
		return nil, err
	}

	refused = map[string]string{}
	for _, x := range all {
		if !slices.Contains(c.Holdings, x.ID()) {
			continue
		}

		var refusal *meeting.Refusal
		if err := h.pass(ctx, by.Person, c, x); errors.As(err, &refusal) {
			refused[x.ID()] = string(refusal.Code)
		} else if err != nil {
			return nil, err
		}
	}

	return refused, nil
}

func (h Handovers) pass(ctx context.Context, by roster.PersonID, c roster.HandOver, x roster.Holding) error {
	id, item, _ := strings.Cut(x.Key, "/")
	inMeeting := meeting.HandOver{From: c.From, To: c.To, FirstDay: cmp.Or(c.FirstDay, org.DateOf(h.reg.Now())), Item: meeting.ItemID(item)}

	switch x.Kind {
	case roster.HoldsMeeting, roster.HoldsDocuments, roster.HoldsItem:
		return h.reg.ExecuteTrusted(ctx, id, by, inMeeting)
	case roster.HoldsTaskGiven, roster.HoldsTaskTaken:
		room := h.reg.rosterActor.State()
		to := task.PartyOf(room, c.To.Person)
		if c.To.Unit != "" {
			to = task.Party{UnitID: c.To.Unit, Unit: room.Org.Units[c.To.Unit].Name}
		}
		handOver := task.HandOver{Ref: task.Ref{Task: task.ID(id)}, From: c.From, To: to, Part: x.Kind}
		return h.reg.tasks.executeByServer(ctx, task.Actor{Person: by}, handOver)
	}

	return nil
}

// Awaited returns the value of protocol.Meetings.AwaitedHandovers.
func (h Handovers) Awaited(ctx context.Context) (out []protocol.AwaitedHandover, err error) {
	room := h.reg.rosterActor.State()
	today := org.DateOf(h.reg.Clock().Earliest())

	hasLeft := map[roster.Holder]bool{}
	for _, id := range slices.AppendSeq(slices.Collect(maps.Keys(room.People)), maps.Keys(room.RemovedPersonIDs)) {
		x := roster.Holder{Person: id}
		if room.IsHolder(x) && room.StandingOn(id, today).HasLeft {
			hasLeft[x] = true
		}
	}
	for id, u := range room.Org.Units {
		if u.Dissolved {
			hasLeft[roster.Holder{Unit: id}] = true
		}
	}

	if len(hasLeft) == 0 {
		return nil, nil
	}

	var all []roster.Holder
	for x := range hasLeft {
		if room.People[x.Person].HasAnyRole() {
			all = append(all, x)
		}
	}

	for _, s := range h.reg.catalog.all() {
		all = append(all, slices.DeleteFunc(slices.Clone(s.body.AwaitedHolders), func(x roster.Holder) bool {
			return hasLeft[x] && s.body.onlyAwaitsWriteUp(x, h.dayAfterService(x))
		})...)
	}

	open, err := h.reg.tasks.ListOpen(ctx)
	for _, t := range open {
		all = append(all, t.AwaitedHolders()...)
	}

	all = slices.DeleteFunc(all, func(x roster.Holder) bool { return !hasLeft[x] })
	slices.SortFunc(all, func(a, b roster.Holder) int {
		return cmp.Or(cmp.Compare(a.Unit, b.Unit), cmp.Compare(a.Person, b.Person))
	})
	for _, x := range slices.Compact(all) {
		out = append(out, protocol.AwaitedHandover{Holder: x, Name: room.NameOf(x)})
	}

	return out[:min(len(out), protocol.MaxAwaitedHandovers)], err
}
