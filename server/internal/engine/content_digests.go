package engine

import (
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"

	"phonghop/shared/domain/meeting"
)

// contentDigests makes a meeting's list entry, and so its ChangedAt, change with the content that other systems can read
// (SPEC [I5]). The digests must not depend on the events that affectsSummary ignores.
type contentDigests struct {
	// Milestones covers the changes of the date, the reopenings, and the versions of documents.
	Milestones string `json:"milestones"`
	// Details covers the participants, the agenda, the titles of documents and the decisions.
	Details string `json:"details"`
}

func contentDigestsOf(s meeting.State) contentDigests {
	const digestBytes = 12
	if s.Purpose != meeting.ForMeeting {
		return contentDigests{}
	}

	milestones, details := sha256.New(), sha256.New()
	writeValues(milestones, s.Starts.UnixMilli(), s.Ends.UnixMilli(), s.Rescheduled.At.UnixMilli())
	if s.WasReopened() {
		writeValues(milestones, s.Reopened.At.UnixMilli())
	}

	for _, id := range slices.Sorted(maps.Keys(s.People)) {
		p := s.People[id]
		writeValues(details, id, p.Name, p.Position, p.Unit, p.Order, p.Member, p.WholeMeetingGuest)
	}

	for _, id := range s.Agenda {
		item := s.Items[id]
		content := s.Contents[id]
		if item.Restricted {
			continue
		}

		writeValues(details, id, item.Number, item.Parent, item.Kind, item.Details, item.Minutes, item.State)
		for _, d := range content.Documents {
			if s.FileState(id, d.LatestVersion().Hash).Allows(meeting.FormExact) {
				writeValues(milestones, id, d.ID, d.LatestVersion().Number, d.LatestVersion().Hash)
				writeValues(details, d.Title, d.Kind)
			}
		}

		writeDecisions(details, content)
	}

	return contentDigests{fmt.Sprintf("%x", milestones.Sum(nil)[:digestBytes]), fmt.Sprintf("%x", details.Sum(nil)[:digestBytes])}
}

func writeDecisions(w io.Writer, content meeting.Content) {
	if c, _ := content.Conclusion(); !c.ApprovedAt.IsZero() {
		writeValues(w, c.Text, c.ApprovedAt.UnixMilli())
	}

	for _, v := range content.Votes {
		if v.WasAnnounced() {
			matter := content.MatterOf(v)
			writeValues(w, v.ID, v.Reason, matter.Verdict, matter.Counts(v.ID))
		}
	}
}

func writeValues(hash io.Writer, values ...any) {
	_, _ = fmt.Fprintln(hash, values...) // a hash never fails
}

// differsForDevices reports whether two entries differ in more than their digests, which are not sent to devices.
func (b meetingSummaryBody) differsForDevices(other meetingSummaryBody) bool {
	other.Content = b.Content
	other.OfficialFiles = b.OfficialFiles
	return !reflect.DeepEqual(b, other)
}
