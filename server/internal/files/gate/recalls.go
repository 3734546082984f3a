package gate

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Recalls lists the removed confidential documents that a person manages, unless all files that their rules protect were erased.
// See [A24].
func (g *Gate) Recalls(ctx context.Context, person meeting.PersonID) (protocol.Recalls, error) {
	out := protocol.Recalls{Documents: []protocol.Recall{}}

	ids := g.records.MeetingsWithRemovedFiles()
	for _, m := range g.registry.Catalog().List(string(person), meeting.ForMeeting, meeting.ForOpinions) {
		if !slices.Contains(ids, m.ID) {
			continue
		}

		s, err := g.registry.Meetings().UnfilteredState(ctx, m.ID)
		if err != nil {
			return out, err
		}
		for _, item := range slices.Sorted(maps.Keys(s.Contents)) {
			out.Documents = append(out.Documents, g.recallsOfItem(s, person, m.ID, item)...)
		}
	}

	if len(out.Documents) == 0 {
		return out, nil
	}

	uses, err := g.registry.FileUsage().FileUses(ctx)
	for i, r := range out.Documents {
		for _, use := range uses {
			if use.Stream.Meeting == r.Meeting && use.Stream.Item == r.Item && slices.Contains(r.Hashes, use.Hash) {
				out.Documents[i].Name = cmp.Or(use.Name, out.Documents[i].Name)
			}
		}
	}

	return out, err
}

// recallsOfItem returns entries without a Name.
func (g *Gate) recallsOfItem(s meeting.State, person meeting.PersonID, meetingID string, item meeting.ItemID) (out []protocol.Recall) {
	for f := range s.ConfidentialFiles(item) {
		if !f.IsRemoved || g.isAllErased(f.Hash) || !s.ManagesConfidentialFile(person, item, f) {
			continue
		}

		at := slices.IndexFunc(out, func(r protocol.Recall) bool { return r.Document == f.Document })
		if at < 0 {
			at = len(out)
			out = append(out, protocol.Recall{Meeting: meetingID, Item: item, Document: f.Document, MeetingTitle: s.Title})
		}
		out[at].Hashes = append(out[at].Hashes, f.Hash)
		out[at].IsFinal = out[at].IsFinal || f.Handling.Grade != ""
	}

	return out
}

// isAllErased reports whether a file and all that share its rules were erased.
func (g *Gate) isAllErased(hash string) bool {
	return !slices.ContainsFunc(g.records.LinkedFiles(hash), func(linked string) bool {
		return !g.records.State(protocol.FileRef{Hash: linked}).IsErased()
	})
}
