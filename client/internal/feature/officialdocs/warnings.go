package officialdocs

import (
	"slices"
	"strconv"
	"strings"

	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// Warning is a reason to check a document before it is signed: a translation key, and the list that is its argument.
type Warning struct {
	Key, List  string
	Conclusion meeting.ItemID // the item whose conclusion has the remedy, or ""
}

func (v *View) fillWarnings(c agenda.MeetingContext, version official.Version) {
	v.IssuerName = c.View.Roster.Org.Units[v.Issuing.Issuer].Name
	v.IsRescheduled = v.Ref.Type == official.Invitation && version.IsFrozen() && c.State.WasRescheduledBeforeOpening() &&
		c.State.Rescheduled.At.After(version.Approved.At)
	if v.Ref == (meeting.OfficialRef{Type: official.Minutes}) && v.isOpenRecord() {
		for _, who := range c.State.SpokeWhileAbsent() {
			v.absentSpeakers = append(v.absentSpeakers, c.PersonName(who))
		}
	}
	if item, id, _ := v.Ref.Vote(); v.Ref.Type == official.Resolution && v.isOpenToChange() {
		content := c.State.Contents[item]
		if vote, _ := content.FindVote(id); vote.Plan.AdoptsWithoutDraft() && len(content.Documents) > 0 {
			v.itemsWithoutDraft = []string{c.State.ItemNumber(item)}
		}
	}
	if v.Ref.Type == official.OpinionSummary && !version.WasIssued() {
		for n, q := range c.State.ConsultationQuestions() {
			if q.Result.PassedBelowThreshold() {
				v.tiedQuestions = append(v.tiedQuestions, strconv.Itoa(n+1))
			}
		}
	}
}

// isOpenToChange reports whether the document is generated, and the user can still have it changed.
func (v View) isOpenToChange() bool {
	return v.IsGenerated && v.Approved.At.IsZero() && (v.Viewer.IsSecretary || v.Viewer.IsChair)
}

// isOpenRecord is like isOpenToChange, but only for the minutes and the notice.
func (v View) isOpenRecord() bool {
	return v.isOpenToChange() && (v.Ref.Type == official.Minutes || v.Ref.Type == official.Notice)
}

// Warnings returns the reasons why the document may be untrue. items is the agenda, and unsaved has the items whose conclusion
// has unsaved text on this device.
func (v View) Warnings(items, unsaved []agenda.ItemRow, hasOutdatedTasks func(meetingID string, item meeting.ItemID) bool) (out []Warning) {
	add := func(key string, values []string) {
		if len(values) > 0 {
			out = append(out, Warning{Key: key, List: strings.Join(values, ", ")})
		}
	}
	var withUnsavedText, neverOpened []string
	for _, i := range items {
		if isPrinted := i.ID == v.Ref.Item || v.Ref.Item == "" && !i.Restricted; !isPrinted || !v.isOpenRecord() {
			continue
		}
		if slices.ContainsFunc(unsaved, func(u agenda.ItemRow) bool { return u.ID == i.ID }) {
			withUnsavedText = append(withUnsavedText, i.Number)
		}
		if i.State == meeting.Waiting && i.Conclusion.Text != "" && i.Conclusion.ApprovedAt.IsZero() { // the text may have been drafted before the discussion
			neverOpened = append(neverOpened, i.Number)
		}
		if v.Ref.Type == official.Notice && hasOutdatedTasks(v.Meeting, i.ID) {
			out = append(out, Warning{"issuing.outdated_tasks", i.Number, i.ID})
		}
	}
	add("issuing.unsaved_help", withUnsavedText)
	add("issuing.concluded_unopened", neverOpened)
	add("issuing.skipped_items", v.skippedItems)
	add("issuing.absent_speakers", v.absentSpeakers)
	add("issuing.omitted_assignees", v.omittedAssignees)
	add("issuing.changed_figures", v.changedFigures)
	add("issuing.no_draft", v.itemsWithoutDraft)
	add("issuing.passed_by_tie", v.tiedQuestions)
	return out
}
