// Package conclusions provides the view of an agenda item's conclusion, which secretaries record and the chair shows on
// the projector and approves.
package conclusions

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// View is the view model of an item's conclusion.
type View struct {
	Status agenda.Status
	// Item is the agenda item, including its current conclusion. Visible is true if the user may see the item.
	Item        agenda.ItemRow
	ItemVisible bool
	// EarlierRevisions lists the previous revisions, newest first.
	EarlierRevisions []agenda.Conclusion
	// CanWrite means that the user is a secretary or the chair of the meeting.
	CanWrite bool
	// CanApprove means that the user is the chair and the current text is not approved yet.
	CanApprove bool
	// ShownOnProjector means that the projectors show the conclusion. CanShowOnProjector means that the user can
	// toggle this.
	ShownOnProjector, CanShowOnProjector bool
	// Speakers lists the reporter and the people who spoke on the item, in order.
	Speakers []device.PersonRow
}

// Service provides the conclusion view.
type Service struct{ device device.Host }

// New creates the service.
func New(d device.Host) *Service { return &Service{device: d} }

// Conclusion returns the view of an item's conclusion.
func (svc *Service) Conclusion(meetingID string, item meeting.ItemID) View {
	return buildView(agenda.CurrentContext(svc.device, meetingID), item)
}

func buildView(c agenda.MeetingContext, item meeting.ItemID) View {
	out := View{Status: c.Status(), ItemVisible: c.State.MaySeeItem(c.Me, item)}
	if !out.ItemVisible {
		return out
	}

	out.Item = c.BuildItemRow(item)
	out.CanWrite = c.State.MayRecordConclusion(c.Me, item)
	if all := c.Conclusions(item); len(all) > 0 {
		out.EarlierRevisions = all[1:]
	}

	out.CanApprove = c.WouldCommandChangeState(meeting.ApproveConclusion{Item: item, Number: out.Item.Conclusion.Revision})
	out.ShownOnProjector = item == c.State.Current && c.State.ProjectorView == meeting.ProjectorConclusion
	out.CanShowOnProjector = item == c.State.Current && c.WouldAcceptCommand(meeting.SetProjectorView{Show: meeting.ProjectorConclusion})

	if out.CanWrite {
		out.Speakers = listSpeakers(c, item)
	}

	return out
}

// listSpeakers returns the item's reporter, or the stand-in of one who is away, and everyone who is speaking or has spoken on the item.
func listSpeakers(c agenda.MeetingContext, item meeting.ItemID) (out []device.PersonRow) {
	f := c.State.Contents[item].Floor
	who := []meeting.PersonID{c.State.ItemDetails(item).Reporter}
	if standIn, ok := c.State.StandIns()[who[0]]; ok && c.State.IsAway(who[0]) {
		who[0] = standIn.Person
	}

	for _, s := range f.History {
		who = append(who, s.Person)
	}

	for _, id := range append(who, f.Speech.Person) {
		p, known := c.State.Person(id)
		if known && !slices.ContainsFunc(out, func(r device.PersonRow) bool { return r.ID == id }) {
			out = append(out, agenda.PersonRowOf(p))
		}
	}

	return out
}
