package web

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"phonghop/server/internal/official"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// changesFor are those of a paper as its reader may have them, each at the place
// where its passage stands by now; kept are the others.
func (s *Server) changesFor(r *http.Request, a asked, who caller) (shown, kept changes, err error) {
	all, err := s.changes(r, a.name, a.item)
	if err != nil {
		return nil, nil, err
	}
	shown, kept = changes{}, changes{}
	for id, c := range all {
		if a.open(id, who) {
			shown[id] = c
		} else {
			kept[id] = c
		}
	}
	return shown.moved(a.Passages()), kept, nil
}

// open reports whether the words at a place of a paper may be told: those of a
// restricted item stand in its own papers alone, a secretary's notes are for secretaries.
func (a asked) open(id string, who caller) bool {
	if strings.Contains(id, "/said ") && !a.mayChange(who) {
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

// moved has each change follow its words: paragraphs are named by their order, and
// one that is put before them gives them other names.
func (c changes) moved(now []official.Passage) changes {
	says := map[string]string{}
	for _, p := range now {
		says[p.ID] = p.Text
	}
	out, astray := changes{}, []string{}
	for _, id := range slices.Sorted(maps.Keys(c)) {
		if c[id].Source == says[id] {
			out[id] = c[id]
		} else {
			astray = append(astray, id)
		}
	}
	for _, id := range astray {
		to := id
		for _, p := range now {
			if _, taken := out[p.ID]; !taken && p.Text == c[id].Source && part(p.ID) == part(id) {
				to = p.ID
				break
			}
		}
		for _, taken := out[to]; taken; _, taken = out[to] {
			to += "'" // no place of the paper: it is told as gone
		}
		out[to] = c[id]
	}
	return out
}

// part is the part of a paper that a place is in.
func part(id string) string { return id[:strings.LastIndexByte(id, '/')+1] }

// current are those that answer to what the meeting says by now.
func (c changes) current(now []official.Passage) changes {
	out := maps.Clone(c)
	for _, p := range now {
		if x, changed := out[p.ID]; changed && x.Source != p.Text {
			delete(out, p.ID)
		}
	}
	return out
}

// invitationWords are those changed by hand in the invitation that hangs on
// letters. Where the meeting says something else since, they are left out: the
// letter itself has the new time and place.
func (s *Server) invitationWords(r *http.Request, state meeting.State, who caller) (map[string]string, error) {
	paper, err := s.paperSession(state).Invitation()
	if err != nil {
		return nil, err
	}
	a := asked{Document: paper, state: state, name: protocol.ReportInvitation}
	byHand, _, err := s.changesFor(r, a, who)
	return byHand.current(paper.Passages()).words(), err
}
