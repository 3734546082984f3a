package preparing

import (
	"slices"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
)

func deskView(v session.View, id string, uploads []Upload, clock time.Time) DeskView {
	c := sceneOf(v, id, clock)
	out := DeskView{MeetingView: agenda.MeetingOf(v, id, clock), Uploads: uploads}
	if !out.Exists {
		return out
	}
	s := c.State
	out.Form = MeetingForm{Title: s.Title, Kind: s.Description.Kind, Place: s.Place, Starts: s.Starts, Ends: s.Ends, Address: s.Address}
	out.CanAttach = out.IsSecretary && !s.IsDiscarded()
	out.CanEdit = out.IsSecretary && s.Phase != meeting.Closed && !s.IsDiscarded()
	out.CanDiscard = out.CanEdit && s.Phase == meeting.Draft
	if d := s.Discarded; s.IsDiscarded() {
		out.Discarded = Discarded{d.Reason, c.Name(d.By), d.At}
	}
	for _, p := range agenda.ByPrecedence(s) {
		_, known := v.Roster.People[p.Person]
		out.People = append(out.People, ParticipantRow{Participant: p, RoleKey: roleKey(p), InRoster: known})
		switch {
		case p.Has(meeting.Projector):
		case p.Has(meeting.Guest):
			out.Guests++
		case p.Member:
			out.Members++
		case p.Has(meeting.Secretary):
			// takes part to write, not as a delegate
		default:
			out.Delegates++
		}
	}
	for _, p := range v.Roster.Sorted() {
		if _, in := s.People[p.ID]; !in {
			out.Others = append(out.Others, device.PersonOf(p))
		}
	}
	for _, i := range out.Items {
		out.Documents += len(i.Documents)
		out.Minutes += int(i.Planned / time.Minute)
	}
	if !s.Starts.IsZero() {
		out.Due, out.DueDays = dueDay(v.Roster.DaysOff, s.Description.Kind, s.Starts.Local())
		out.Overdue = after(c.Now.Local(), out.Due)
		out.DueUnsure = !v.Roster.DaysOff.HasSchedule(out.Due) || !v.Roster.DaysOff.HasSchedule(s.Starts)
	}
	out.Answers = c.answers()
	out.Papers = c.papers(out.Items)
	out.Checks = c.checks(out)
	out.CanPublish = s.Phase == meeting.Draft && c.Can(meeting.Publish{})
	for _, k := range out.Checks {
		out.CanPublish = out.CanPublish && !k.Blocks
	}
	return out
}

// roleKey names a person's part by its weightiest function.
func roleKey(p meeting.Participant) string {
	switch {
	case p.Has(meeting.Projector):
		return "role.projector"
	case p.Has(meeting.Chair):
		return "role.chair"
	case p.Has(meeting.Secretary):
		return "role.secretary"
	case p.Has(meeting.Guest):
		return "role.guest"
	case p.StandInFor != "":
		return "role.stand_in"
	case p.Member:
		return "role.member"
	}
	return "role.delegate"
}

// checks lists what lacks before the meeting is sent, what blocks first.
func (c scene) checks(v DeskView) []Check {
	if v.Phase != meeting.Draft || c.State.IsDiscarded() {
		return nil
	}
	var out []Check
	chairs := 0
	for _, p := range c.State.People {
		if p.Has(meeting.Chair) {
			chairs++
		}
	}
	if chairs == 0 {
		out = append(out, Check{Key: "desk.lacking_chair", Blocks: true})
	}
	if len(v.Items) == 0 {
		out = append(out, Check{Key: "desk.lacking_items", Blocks: true})
	}
	busy, failed := unfinished(v.Uploads)
	bare, lonely := unready(v.Items)
	for _, k := range []Check{busy, failed, bare, lonely, c.uninvited(v), alone(v), c.late(v)} {
		if k.N > 0 {
			out = append(out, k)
		}
	}
	if v.Starts.IsZero() {
		out = append(out, Check{Key: "desk.lacking_time"})
	}
	if v.Members > 0 && !slices.ContainsFunc(v.People, func(p ParticipantRow) bool { return p.Chairman }) {
		out = append(out, Check{Key: "desk.lacking_chairman"})
	}
	if v.Members > 0 && len(c.View.Roster.Rules) == 0 && c.View.Me.Admin {
		out = append(out, Check{Key: "desk.lacking_rules"})
	}
	if !c.anybodyElse() {
		out = append(out, Check{Key: "desk.lacking_people"})
	}
	return out
}

// unfinished counts the files that are on their way, and those that failed.
func unfinished(all []Upload) (busy, failed Check) {
	busy = Check{Key: "desk.lacking_uploads", Blocks: true}
	failed = Check{Key: "desk.failed_files"}
	for _, u := range all {
		switch u.Stage {
		case UploadDone:
		case UploadFailed:
			failed.N++
			failed.Items = append(failed.Items, u.Item)
		default:
			busy.N++
			busy.Items = append(busy.Items, u.Item)
		}
	}
	return busy, failed
}

// unready counts the items without a document, and the restricted ones that
// only one person may see.
func unready(all []agenda.ItemRow) (bare, lonely Check) {
	bare = Check{Key: "desk.lacking"}
	lonely = Check{Key: "desk.lacking_audience"}
	for _, i := range all {
		if i.Readable && len(i.Documents) == 0 {
			bare.N++
			bare.Items = append(bare.Items, i.ID)
		}
		if i.Restricted && len(i.Audience) < 2 {
			lonely.N++
			lonely.Items = append(lonely.Items, i.ID)
		}
	}
	return bare, lonely
}

// uninvited counts the guests who would see no item at all: a guest sees what
// he is invited to, nothing else.
func (c scene) uninvited(v DeskView) Check {
	out := Check{Key: "desk.lacking_invitation"}
	if len(v.Items) == 0 {
		return out
	}
	for _, p := range c.State.People {
		if p.Has(meeting.Guest) && !slices.ContainsFunc(v.Items, func(i agenda.ItemRow) bool { return slices.Contains(i.Audience, p.Person) }) {
			out.N++
		}
	}
	return out
}

// anybodyElse reports whether somebody takes part besides those who chair,
// write and show.
func (c scene) anybodyElse() bool {
	for _, p := range c.State.People {
		if !p.Has(meeting.Chair) && !p.Has(meeting.Secretary) && !p.Has(meeting.Projector) {
			return true
		}
	}
	return false
}

func (f MeetingForm) description() meeting.Description {
	return meeting.Description{Title: f.Title, Kind: f.Kind, Place: f.Place, Starts: f.Starts, Ends: f.Ends, Address: f.Address}
}

func (f ItemForm) brief() meeting.ItemDetails {
	return meeting.ItemDetails{Title: f.Title, Unit: f.Unit, Reporter: f.Reporter}
}

// FormOf gives an item's own fields, for editing.
func FormOf(i agenda.ItemRow) ItemForm {
	return ItemForm{Title: i.Title, Unit: i.Unit, Reporter: i.ReporterID, Kind: i.Kind, Minutes: int(i.Planned / time.Minute),
		Parent: i.Parent, Restricted: i.Restricted, Audience: i.Audience, Wider: i.Wider}
}

// Desk is the secretary's screen for one meeting.
func (c *Preparing) Desk(id string) DeskView {
	return deskView(c.device.Seen(), id, c.uploadsOf(id, false), c.device.Now())
}
