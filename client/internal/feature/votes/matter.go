package votes

import (
	"cmp"
	"errors"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// VoteInMatter describes what a vote decides, and how it relates to the other votes on its matter.
type VoteInMatter struct {
	Kind          meeting.VoteKind
	EarlierRounds int
	// TextTitle and TextVersion name the document that is or would now be voted on. TextTitle is "" if there is none.
	TextTitle   string
	TextVersion int
	// Elected names the winners of an election up to this round.
	Elected poll.Phrase
	// IsReplaced is true if a further round counts instead of this announced vote.
	IsReplaced bool
	// Obstacle is why the other votes keep this one from being opened, or "".
	Obstacle meeting.Code
	Tellers  []EligibleVoter
	// CanAnnul is true even if later votes prevent it, so that the refusal can explain the next step.
	CanAnnul, CanAppointTellers bool
}

func (c meetingContext) fillMatter(item meeting.ItemID, v meeting.Voting, out *VoteRow) {
	content := c.State.Contents[item]
	m := content.MatterOf(v)
	doc, _ := content.Document(v.Plan.About.Document)
	isAnnounced := v.State == meeting.Announced
	out.VoteInMatter = VoteInMatter{Kind: v.Plan.Kind, EarlierRounds: v.EarlierRounds, Elected: m.ElectedAfter(v.ID),
		TextTitle: doc.Title, TextVersion: cmp.Or(v.TextVersion, doc.LatestVersion().Number), IsReplaced: isAnnounced && !m.Counts(v.ID),
		CanAnnul: isAnnounced && c.State.MayChair(c.Me) && c.State.Phase != meeting.Closed}
	out.CanAppointTellers = (v.Plan.Poll.Mode == poll.Secret || v.Plan.Kind == meeting.Election || v.Cause == meeting.ClosedByManualTally) &&
		!v.State.IsVoid() && c.State.Phase != meeting.Draft && c.WouldAcceptCommand(meeting.AppointTellers{Item: item, Vote: v.ID})
	var refusal *meeting.Refusal
	if (v.State == meeting.Prepared || v.State == meeting.QuestionDisplayed) && errors.As(content.CheckMatter(v), &refusal) {
		out.Obstacle = refusal.Code
	}
	for _, who := range c.sortByPrecedence(slices.Clone(v.Tellers)) {
		out.Tellers = append(out.Tellers, EligibleVoter{ID: who, Name: c.PersonName(who)})
	}
}

// Kinds lists the kinds of vote that can be held with the template.
func (t Template) Kinds() []meeting.VoteKind {
	p, _ := meeting.VoteTemplate(string(t))
	return slices.DeleteFunc(meeting.VoteKinds(), func(k meeting.VoteKind) bool { return !k.Fits(p.Poll) })
}

// EffectiveKind returns the chosen kind, or else that of the template.
func (f VoteForm) EffectiveKind() meeting.VoteKind {
	p, _ := meeting.VoteTemplate(string(f.Template))
	return cmp.Or(f.Kind, p.Kind)
}

// IsAboutDraft reports whether Document is the draft that the vote amends or adopts.
func (f VoteForm) IsAboutDraft() bool {
	return f.EffectiveKind() == meeting.Amendment || f.EffectiveKind() == meeting.Adoption && !f.Template.NeedsOptions()
}
