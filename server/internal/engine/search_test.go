package engine_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// search returns the hits for a phrase in the meetings that a person may see, as "meeting: place item".
func (fx *fixture) search(person, phrase string, filter engine.MeetingFilter) (out []string) {
	fx.t.Helper()
	q, _ := text.ParseQuery(phrase)

	err := fx.registry.SearchIndex().Search(context.Background(), person, filter, func(m engine.SearchableMeeting) bool {
		for _, at := range m.FindText(q, 9) {
			out = append(out, fmt.Sprintf("%s: %s %s", m.Summary.ID, at.In, at.Item))
		}
		return true
	})
	if err != nil {
		fx.t.Fatal(err)
	}

	return out
}

// checkSearchMatchesAccess checks that each person's search covers exactly the documents they may read.
func (fx *fixture) checkSearchMatchesAccess(when string) {
	fx.t.Helper()
	for _, who := range allTestPeople {
		found := map[string][]engine.ReadableFile{}
		index := fx.registry.SearchIndex()
		if err := index.Search(context.Background(), who, engine.MeetingFilter{}, func(m engine.SearchableMeeting) bool {
			found[m.Summary.ID] = m.Documents()
			return true
		}); err != nil {
			fx.t.Fatal(err)
		}

		want, ok, err := fx.registry.FileAccess().ReadableFiles(context.Background(), who, "m1", "", "")
		if _, listed := found["m1"]; err != nil || listed != ok {
			fx.t.Errorf("%s: %s finds the meeting: %v, may read it: %v, %v", when, who, listed, ok, err)
		}

		assertEqual(fx.t, when+": "+who+" searches", found["m1"], want)
	}
}

// Search applies the user's current permissions, both to meetings in memory and to meetings that are only in the log.
func TestSearchRespectsAccess(t *testing.T) { // [H24a] [A1] [A2]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		fx.checkSearchMatchesAccess("draft")
		for _, step := range []struct {
			who string
			c   meeting.Command
		}{
			{"desk", meeting.Publish{}}, {"head", meeting.OpenSitting{}}, {"head", meeting.SetItemState{Item: "i1", To: meeting.Running}},
			{"desk", meeting.SetAudience{ID: "i1", Restricted: true, Audience: []meeting.PersonID{"head"}}},
			{"desk", meeting.SetAudience{ID: "i1", Audience: []meeting.PersonID{"guest"}}},
			{"head", meeting.SetItemState{Item: "i1", To: meeting.Done}}, {"desk", meeting.RemoveParticipant{Person: "member"}},
			{"head", meeting.EndSitting{}}, {"head", meeting.Close{}},
		} {
			fx.mustSubmit(step.who, "m1", step.c)
			fx.checkSearchMatchesAccess(step.c.Kind())
			if step.c.Kind() == "sitting.end" {
				fx.registry.Close()
				fx.open()
				assertEqual(
					t,
					"after a start",
					fx.search("deputy", "kin", engine.MeetingFilter{}),
					[]string{"m1: item i2", "m1: document i2"},
				)
				fx.checkSearchMatchesAccess("after a start")
			}
		}

		fx.crash()
		fx.registry.SearchIndex().WarmSearchCache(context.Background())
		fx.checkSearchMatchesAccess("at the end")
	})
}

// Search matches meeting titles, kinds, venues, document titles and the current conclusion. A restricted agenda item is
// found only by the people who may see it.
func TestSearchFindsMeetingText(t *testing.T) { // [H24a]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("desk", "m1", meeting.ChangeItem{
			ID:      "i3",
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "Ba", Unit: "Sở Tài chính"},
		})

		fx.mustSubmit("desk", "m1", meeting.RecordConclusion{Item: "i1", Text: "Giao lập phương án cũ"})
		fx.mustSubmit("desk", "m1", meeting.RecordConclusion{
			Item:     "i1",
			Text:     "Thống nhất chủ trương.\n\nGiao Sở Xây dựng hoàn thiện.",
			Replaces: text.BaseOf("Giao lập phương án cũ"),
		})
		starts := time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)
		fx.mustSubmit("desk", "m2", meeting.Create{
			Description: meeting.Description{Title: "Họp giao ban", Kind: "Giao ban", Place: "Phòng họp số 2", Starts: starts},
		})

		for _, c := range []struct {
			who, phrase string
			filter      engine.MeetingFilter
			want        string
		}{
			{"member", "thuong ky", engine.MeetingFilter{}, "m1: meeting "},
			{"member", "thường kỳ", engine.MeetingFilter{}, "m1: meeting "},
			{"member", "thưởng ky", engine.MeetingFilter{}, ""},
			{"member", "chủ trương giao sở", engine.MeetingFilter{}, "m1: conclusion i1"},
			{"member", "phuong an", engine.MeetingFilter{}, ""},
			{"guest", "xay dung", engine.MeetingFilter{}, "m1: conclusion i1"},
			{"member", "kín", engine.MeetingFilter{}, ""},
			{"clerk", "kín", engine.MeetingFilter{}, ""},
			{"deputy", "kin", engine.MeetingFilter{}, "m1: item i2|m1: document i2"},
			{"member", "giao ban", engine.MeetingFilter{}, ""}, // a draft
			{"desk", "giao ban", engine.MeetingFilter{}, "m2: meeting |m2: meeting "},
			{"desk", "hop", engine.MeetingFilter{Kind: "Giao ban"}, "m2: meeting |m2: meeting "},
			{"desk", "hop", engine.MeetingFilter{After: starts, Before: starts.Add(1)}, "m2: meeting |m2: meeting "},
			{"desk", "hop", engine.MeetingFilter{Before: starts}, "m1: meeting "},
			{"desk", "hop", engine.MeetingFilter{Unit: query("tai chinh")}, "m1: meeting "},
			{"guest", "hop", engine.MeetingFilter{Unit: query("tai chinh")}, ""}, // the guest may not see that item
		} {
			if got := strings.Join(fx.search(c.who, c.phrase, c.filter), "|"); got != c.want {
				t.Errorf("%s finds %q in %+v: %q, want %q", c.who, c.phrase, c.filter, got, c.want)
			}
		}

		q := query("chu truong")
		_ = fx.registry.SearchIndex().Search(context.Background(), "member", engine.MeetingFilter{}, func(m engine.SearchableMeeting) bool {
			assertEqual(t, "the place", m.FindText(q, 9), []protocol.MeetingHit{{
				In:      protocol.HitInConclusion,
				Item:    "i1",
				Number:  "1",
				Title:   "Một",
				Excerpt: protocol.Excerpt{Before: "Thống nhất", Match: "chủ trương.", After: "Giao Sở Xây dựng hoàn thiện."},
			}})
			return false
		})
	})
}

func query(phrase string) text.Query {
	q, _ := text.ParseQuery(phrase)
	return q
}
