package officialdocs

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// Warning is a reason to check a document before it is signed: a translation key, and the list that is its argument.
type Warning struct {
	Key, List  string
	Conclusion meeting.ItemID // the item whose conclusion has the remedy, or ""
	// DoubtsResult is true if the document states a decision that may not have been taken. It matters until the issue.
	DoubtsResult bool
	// BlocksSubmission is true if the server would refuse to submit the document.
	BlocksSubmission bool
}

// TaskChecker compares the tasks of an item with its conclusion. *tasks.Service implements it.
type TaskChecker interface {
	HasOutdatedTasks(meetingID string, item meeting.ItemID) bool
	StatesOtherDeadline(meetingID string, kind official.Kind, item meeting.ItemID) bool
}

func (v *View) fillWarnings(c agenda.MeetingContext, version official.Version) {
	v.IssuerName = c.View.Roster.Org.Units[v.Issuing.Issuer].Name
	v.IsRescheduled = v.Ref.Type == official.Invitation && version.IsFrozen() && c.State.WasRescheduledBeforeOpening() &&
		c.State.Rescheduled.At.After(version.Approved.At)

	if item, id, _ := v.Ref.Vote(); v.Ref.Type == official.Resolution && v.isOpenToChange() {
		content := c.State.Contents[item]
		if vote, _ := content.FindVote(id); vote.Plan.AdoptsWithoutDraft() && len(content.Documents) > 0 {
			v.itemsWithoutDraft = []string{c.State.ItemNumber(item)}
		}
	}

	if v.Ref.Type == official.Resolution {
		v.RequiredIssuer = c.State.ResolutionIssuer(v.Ref, c.View.Roster)
	}

	if !version.WasIssued() {
		v.passedBelowHalf = resultsPassedBelowHalf(c.State, v.Ref)
		v.IssuerProblem = issuerProblem(c, v.Ref, version)
		v.withUnconfirmedSeats = resultsWithUnconfirmedSeats(c, v.Ref)
	}
}

// resultsWithUnconfirmedSeats names the decisions in a document whose seats are not known to be those of the meeting's body.
func resultsWithUnconfirmedSeats(c agenda.MeetingContext, ref meeting.OfficialRef) []string {
	return nameResults(c.State, ref, func(v meeting.Voting) bool {
		return c.State.Body != "" && c.State.IsDecision(v.Plan) && !v.HadSeatsOf(c.State.Body, c.View.Roster)
	})
}

// resultsPassedBelowHalf names the results in a document that release 0.1.0 announced as passed and the current rule fails.
func resultsPassedBelowHalf(s meeting.State, ref meeting.OfficialRef) []string {
	return nameResults(s, ref, func(v meeting.Voting) bool { return v.Result.PassedBelowHalf() })
}

// nameResults names the matching results that a document states, as in "2 (1/19)": the number of the item or question, and for
// a motion the votes in favour and the base.
func nameResults(s meeting.State, ref meeting.OfficialRef, match func(meeting.Voting) bool) (out []string) {
	stated := s.VotesStatedIn(ref)
	for _, item := range s.Agenda {
		for n, vote := range stated[item] {
			name := s.ItemNumber(item)
			if s.Purpose == meeting.ForOpinions {
				name = strconv.Itoa(n + 1)
			}
			if r := vote.Result; r.For > 0 {
				name += fmt.Sprintf(" (%d/%d)", r.For, r.Base)
			}
			if match(vote) {
				out = append(out, name)
			}
		}
	}

	return slices.Compact(out)
}

// issuerProblem returns the refusal that the next step of a resolution would meet because of its issuer, or "".
func issuerProblem(c agenda.MeetingContext, ref meeting.OfficialRef, version official.Version) meeting.Code {
	if ref.Type != official.Resolution || len(c.State.Agenda) == 0 { // a signer outside the meeting does not get its votes
		return ""
	}

	switch own := c.State.ResolutionIssuer(ref, c.View.Roster); {
	case own == "":
		return meeting.NoIssuingBody
	case version.State != "" && version.State != official.Draft && version.Issuing.Issuer != own:
		return meeting.IssuerOfOtherBody
	}

	return ""
}

// isOpenToChange reports whether the document is generated, and the user can still have it changed.
func (v View) isOpenToChange() bool {
	isEditor := v.Viewer.IsSecretary || v.Viewer.IsChair
	return isEditor && v.IsGenerated && v.Approved.At.IsZero()
}

// isOpenRecord is like isOpenToChange, but only for the minutes and the notice.
func (v View) isOpenRecord() bool {
	return v.isOpenToChange() && (v.Ref.Type == official.Minutes || v.Ref.Type == official.Notice)
}

// Warnings returns the reasons why the document may be untrue. items is the agenda, and unsaved has the items whose conclusion
// has unsaved text on this device. If tasks is nil, they are not checked.
func (v View) Warnings(items, unsaved []agenda.ItemRow, tasks TaskChecker) (out []Warning) {
	add := func(key string, values []string) {
		if len(values) > 0 {
			out = append(out, Warning{Key: key, List: strings.Join(values, ", ")})
		}
	}

	var withUnsavedText []string
	for _, i := range items {
		if isPrinted := i.ID == v.Ref.Item || (v.Ref.Item == "" && !i.Restricted); !isPrinted || !v.isOpenRecord() {
			continue
		}
		if slices.ContainsFunc(unsaved, func(u agenda.ItemRow) bool { return u.ID == i.ID }) {
			withUnsavedText = append(withUnsavedText, i.Number)
		}

		if tasks == nil {
			continue
		}

		isRefused := tasks.StatesOtherDeadline(v.Meeting, v.Ref.Type, i.ID)
		if isRefused || tasks.HasOutdatedTasks(v.Meeting, i.ID) {
			out = append(out, Warning{Key: "issuing.outdated_tasks", List: i.Number, Conclusion: i.ID, BlocksSubmission: isRefused})
		}
	}

	add("issuing.unsaved_help", withUnsavedText)
	add("issuing.omitted_assignees", v.omittedAssignees)
	add("issuing.changed_figures", v.changedFigures)
	add("issuing.no_draft", v.itemsWithoutDraft)

	if len(v.passedBelowHalf) > 0 {
		out = append(out, Warning{Key: "issuing.passed_by_tie", List: strings.Join(v.passedBelowHalf, ", "), DoubtsResult: true})
	}
	if len(v.withUnconfirmedSeats) > 0 {
		out = append(out, Warning{Key: "issuing.unconfirmed_members", List: strings.Join(v.withUnconfirmedSeats, ", "), DoubtsResult: true})
	}

	return out
}
