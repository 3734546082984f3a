package web

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// editsFor splits a document's manual edits into those the caller may see, moved to their passages' current IDs, and
// the rest.
func (s *Server) editsFor(r *http.Request, a requestedDoc, who caller) (shown, kept passageEdits, err error) {
	all, err := s.loadEdits(r, a.name, a.item)
	if err != nil {
		return nil, nil, err
	}
	shown, kept = passageEdits{}, passageEdits{}
	for id, c := range all {
		if a.isVisible(id, who) {
			shown[id] = c
		} else {
			kept[id] = c
		}
	}
	return shown.reanchored(a.Passages()), kept, nil
}

// isVisible reports whether the caller may see the edit of a passage. Text of a restricted item appears only in that
// item's own documents, and secretaries' notes only to secretaries.
func (a requestedDoc) isVisible(id string, who caller) bool {
	if strings.Contains(id, "/said ") && !a.canEdit(who) {
		return false
	}
	if vote, of := strings.CutPrefix(id, "vote "); of {
		vote, _, _ = strings.Cut(vote, "/")
		for item, c := range a.state.Contents {
			if slices.ContainsFunc(c.Votes, func(v meeting.Voting) bool { return string(v.ID) == vote }) {
				return !a.state.Items[item].Restricted
			}
		}
		return false
	}
	for item, i := range a.state.Items {
		in := "item " + string(item) + "/"
		if i.Restricted && item != a.item && (strings.HasPrefix(id, in) || strings.HasPrefix(id, "programme/"+in)) {
			return false
		}
	}
	return true
}

// reanchored moves each edit to the passage that now has its source text. Passage IDs are positional, so inserting a
// paragraph changes them.
func (c passageEdits) reanchored(now []decree30.Passage) passageEdits {
	says := map[string]string{}
	for _, p := range now {
		says[p.ID] = p.Text
	}
	out, displaced := passageEdits{}, []string{}
	for _, id := range slices.Sorted(maps.Keys(c)) {
		if c[id].Source == says[id] {
			out[id] = c[id]
		} else {
			displaced = append(displaced, id)
		}
	}
	for _, id := range displaced {
		to := id
		for _, p := range now {
			if _, taken := out[p.ID]; !taken && p.Text == c[id].Source && sectionOf(p.ID) == sectionOf(id) {
				to = p.ID
				break
			}
		}
		for _, taken := out[to]; taken; _, taken = out[to] {
			to += "'" // matches no passage, so it is reported as orphaned
		}
		out[to] = c[id]
	}
	return out
}

// sectionOf returns the section prefix of a passage ID.
func sectionOf(id string) string { return id[:strings.LastIndexByte(id, '/')+1] }

// current returns the edits whose source text is unchanged.
func (c passageEdits) current(now []decree30.Passage) passageEdits {
	out := maps.Clone(c)
	for _, p := range now {
		if x, changed := out[p.ID]; changed && x.Source != p.Text {
			delete(out, p.ID)
		}
	}
	return out
}

// invitationEdits returns the manual edits for the invitation attached to emails. Outdated edits are omitted, so that
// the attachment agrees with the email on time and place.
func (s *Server) invitationEdits(r *http.Request, state meeting.State, who caller) (map[string]string, error) {
	paper, err := s.reportSession(state).Invitation()
	if err != nil {
		return nil, err
	}
	a := requestedDoc{Document: paper, state: state, name: protocol.ReportInvitation}
	edits, _, err := s.editsFor(r, a, who)
	return edits.current(paper.Passages()).texts(), err
}
