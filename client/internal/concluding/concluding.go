// Package concluding is how the secretaries write down what an item came to, and
// how the chair shows it to the room and approves it.
package concluding

import (
	"slices"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/shared/meeting"
)

// View is what an item came to, for everybody who sees the item.
type View struct {
	Status agenda.Status
	// Item is the item, with the text that stands; There: it is for this person.
	Item  agenda.ItemRow
	There bool
	// Earlier are the texts before that one, the newest first.
	Earlier []agenda.Conclusion
	// CanWrite: a secretary of the meeting or its chair.
	CanWrite bool
	// CanApprove: the chair, and nobody has approved the text that stands.
	CanApprove bool
	// OnWall: the big screens show it. CanShow: this person can change that.
	OnWall, CanShow bool
	// Speakers are those who reported or spoke on the item, in their order.
	Speakers []device.PersonRow
}

// Concluding is how what an item came to is written, shown and approved.
type Concluding struct{ device device.Host }

// New has a person do so on a device.
func New(d device.Host) *Concluding { return &Concluding{device: d} }

// Conclusion is what an item came to.
func (c *Concluding) Conclusion(id string, item meeting.ItemID) View {
	return viewOf(agenda.SceneOf(c.device.Seen(), id, c.device.Now()), item)
}

func viewOf(c agenda.Scene, item meeting.ItemID) View {
	out := View{Status: c.Status(), There: c.State.MaySee(c.Me, item)}
	if !out.There {
		return out
	}
	out.Item, out.CanWrite = c.Item(item), c.State.MayConclude(c.Me, item)
	if all := c.Conclusions(item); len(all) > 0 {
		out.Earlier = all[1:]
	}
	out.CanApprove = c.Does(meeting.ApproveConclusion{Item: item, Number: out.Item.Conclusion.Number})
	out.OnWall = item == c.State.Current && c.State.ProjectorView == meeting.ProjectorConclusion
	out.CanShow = item == c.State.Current && c.Can(meeting.SetProjectorView{Show: meeting.ProjectorConclusion})
	if out.CanWrite {
		out.Speakers = speakers(c, item)
	}
	return out
}

// speakers are who reports, and who has the floor or had it.
func speakers(c agenda.Scene, item meeting.ItemID) (out []device.PersonRow) {
	f := c.State.Contents[item].Floor
	who := []meeting.PersonID{c.State.ItemDetails(item).Reporter}
	for _, s := range f.History {
		who = append(who, s.Person)
	}
	for _, id := range append(who, f.Speech.Person) {
		p, known := c.State.Person(id)
		if known && !slices.ContainsFunc(out, func(r device.PersonRow) bool { return r.ID == id }) {
			out = append(out, agenda.ParticipantOf(p))
		}
	}
	return out
}

// RecordConclusion writes down what an item came to; the text before stays in the history.
func (c *Concluding) RecordConclusion(id string, item meeting.ItemID, text string) (code string) {
	return c.device.Submit(id, item, meeting.RecordConclusion{Item: item, Text: text})
}

// ApproveConclusion is the chair's consent to the text of this number.
func (c *Concluding) ApproveConclusion(id string, item meeting.ItemID, number int) (code string) {
	return c.device.Submit(id, item, meeting.ApproveConclusion{Item: item, Number: number})
}

// ShowConclusion puts the running item's conclusion on the big screens, or takes it off.
func (c *Concluding) ShowConclusion(id string, on bool) (code string) {
	show := meeting.ProjectorAuto
	if on {
		show = meeting.ProjectorConclusion
	}
	return c.device.Submit(id, "", meeting.SetProjectorView{Show: show})
}
