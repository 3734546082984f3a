package meeting_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// newDraftWithSubItem returns a draft with the items "alpha" (unrestricted), "beta" (restricted to the secretary, the
// vice chair and the member) and "gamma". Item "delta" is a sub-item of "alpha".
func newDraftWithSubItem(t testing.TB) *meetingFixture {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.AddItem{
		ID:      "delta",
		Parent:  "alpha",
		Type:    meeting.ItemOther,
		Details: meeting.ItemDetails{Title: "Delta"},
	})
	return w
}

func formatAgenda(s meeting.State) string {
	var out []string
	for _, id := range s.Agenda {
		out = append(out, string(id)+" "+s.ItemNumber(id))
	}
	return strings.Join(out, ", ")
}

func wantAgenda(t *testing.T, w *meetingFixture, want string) {
	t.Helper()
	if got := formatAgenda(w.state); got != want {
		t.Errorf("the agenda is %q, want %q", got, want)
	}
}

func TestSubItemsFollowTheirParent(t *testing.T) {
	w := newDraftWithSubItem(t)
	wantAgenda(t, w, "alpha 1, delta 1.1, beta 2, gamma 3")
	w.mustDo(t, secretary, meeting.MoveItem{ID: "alpha"})
	wantAgenda(t, w, "beta 1, gamma 2, alpha 3, delta 3.1")
	w.mustDo(t, secretary, meeting.MoveItem{ID: "gamma", Parent: "alpha", Before: "delta"})
	wantAgenda(t, w, "beta 1, alpha 2, gamma 2.1, delta 2.2")
	w.mustDo(t, secretary, meeting.MoveItem{ID: "beta", Before: "delta"}) // before delta's parent: no change
	wantAgenda(t, w, "beta 1, alpha 2, gamma 2.1, delta 2.2")
	w.mustDo(t, secretary, meeting.MoveItem{ID: "delta", Before: "alpha"})
	wantAgenda(t, w, "beta 1, delta 2, alpha 3, gamma 3.1")
}

func TestOneLevelOfSubItems(t *testing.T) {
	w := newDraftWithSubItem(t)
	for name, c := range map[string]meeting.Command{
		"below a sub-item":  meeting.MoveItem{ID: "gamma", Parent: "delta"},
		"with sub-items":    meeting.MoveItem{ID: "alpha", Parent: "gamma"},
		"below itself":      meeting.MoveItem{ID: "gamma", Parent: "gamma"},
		"below nothing":     meeting.MoveItem{ID: "gamma", Parent: "none"},
		"before a stranger": meeting.MoveItem{ID: "gamma", Parent: "alpha", Before: "beta"},
		"a new one too deep": meeting.AddItem{
			ID:      "omega",
			Parent:  "delta",
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "O"},
		},
		"a new one below nothing": meeting.AddItem{
			ID:      "omega",
			Parent:  "none",
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "O"},
		},
	} {
		if _, err := w.do(secretary, c); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}

	wantAgenda(t, w, "alpha 1, delta 1.1, beta 2, gamma 3")
}

func TestNumbersOfSubItemsAreFixedByPublishing(t *testing.T) {
	w := newDraftWithSubItem(t)
	w.mustDo(t, secretary, meeting.Publish{})
	add := func(id, parent, before meeting.ItemID) {
		w.mustDo(t, secretary, meeting.AddItem{
			ID:      id,
			Parent:  parent,
			Before:  before,
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: string(id)},
		})
	}

	add("e", "alpha", "")
	add("f", "alpha", "e")
	add("g", "alpha", "delta")
	add("h", "", "beta")
	add("i", "beta", "")
	wantAgenda(t, w, "alpha 1, g 1.0a, delta 1.1, f 1.1a, e 1.2, h 1a, beta 2, i 2.1, gamma 3")
	w.mustDo(t, secretary, meeting.MoveItem{ID: "e", Parent: "alpha", Before: "g"})
	w.mustDo(t, secretary, meeting.MoveItem{ID: "alpha"})
	wantAgenda(t, w, "h 1a, beta 2, i 2.1, gamma 3, alpha 1, e 1.2, g 1.0a, delta 1.1, f 1.1a")

	for _, c := range []meeting.Command{meeting.MoveItem{ID: "delta"}, meeting.MoveItem{ID: "gamma", Parent: "beta"}} {
		if _, err := w.do(secretary, c); refusalCode(err) != meeting.BadState {
			t.Errorf("%+v after publication: %v", c, err)
		}
	}
}

func TestSubItemAudienceIsLimitedToParent(t *testing.T) {
	w := newDraftMeeting(t)
	add := meeting.AddItem{ID: "delta", Parent: "beta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Delta"}}
	w.mustDo(t, secretary, add)
	if i := w.state.Items["delta"]; !i.Restricted || i.Details.Title != "" || !slices.Equal(i.Audience, w.state.Items["beta"].Audience) {
		t.Errorf("a sub-item of a restricted item: %+v", i)
	}

	wide := meeting.SetAudience{ID: "delta", Restricted: true, Audience: []meeting.PersonID{viceChair, delegate}}
	if _, err := w.do(secretary, wide); refusalCode(err) != meeting.AudienceWiderThanParent {
		t.Errorf("a wider audience: %v", err)
	}

	report := meeting.ChangeItem{ID: "delta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Delta", Reporter: delegate}}
	if _, err := w.do(secretary, report); refusalCode(err) != meeting.AudienceWiderThanParent {
		t.Errorf("a reporter from outside: %v", err)
	}

	wide.Wider = true
	w.mustDo(t, secretary, wide)
	w.mustDo(t, secretary, report)

	w.mustDo(t, secretary, meeting.AddItem{
		ID:      "omega",
		Parent:  "beta",
		Type:    meeting.ItemOther,
		Details: meeting.ItemDetails{Title: "Omega"},
	})

	// People who lose access to a parent item also lose access to its sub-items, except sub-items whose Wider field is
	// set.
	w.mustDo(t, secretary, meeting.SetAudience{ID: "beta", Restricted: true, Audience: []meeting.PersonID{viceChair}})
	if got := w.state.Items["omega"].Audience; !slices.Equal(got, w.state.Items["beta"].Audience) {
		t.Errorf("omega is seen by %v", got)
	}
	if got := w.state.Items["delta"].Audience; !slices.Contains(got, delegate) {
		t.Errorf("delta, said to be wider, is seen by %v", got)
	}
}

func TestMovingUnderRestrictedItemRestrictsSubItem(t *testing.T) {
	w := newDraftMeeting(t)
	events := w.mustDo(t, secretary, meeting.MoveItem{ID: "alpha", Parent: "beta"})
	if _, ok := events[0].Body.(meeting.AudienceSet); !ok {
		t.Errorf("the item is moved before it is restricted: %+v", events)
	}
	if i := w.state.Items["alpha"]; !i.Restricted || i.Details.Title != "" || i.Parent != "beta" {
		t.Errorf("%+v", i)
	}
	if w.state.MaySeeItem(delegate, "alpha") {
		t.Error("still seen by all")
	}
}

func TestRestrictingAnItemRestrictsItsSubItems(t *testing.T) {
	w := newDraftWithSubItem(t)
	w.mustDo(t, secretary, meeting.SetAudience{ID: "alpha", Restricted: true, Audience: []meeting.PersonID{chair}})
	i := w.state.Items["delta"]
	if !i.Restricted || i.Details.Title != "" || !slices.Equal(i.Audience, []meeting.PersonID{chair, secretary}) {
		t.Errorf("%+v", i)
	}
}

func TestSubItemFollowsItsParentUnlessItIsNarrower(t *testing.T) {
	w := newDraftWithSubItem(t)
	restrict := func(id meeting.ItemID, audience ...meeting.PersonID) {
		w.mustDo(t, secretary, meeting.SetAudience{ID: id, Restricted: true, Audience: audience})
	}
	restrict("alpha")
	restrict("alpha", chair)
	if !slices.Contains(w.state.Items["delta"].Audience, chair) {
		t.Error("the chair was added to the parent only")
	}

	w.mustDo(t, secretary, meeting.AddItem{
		ID:         "later",
		Parent:     "alpha",
		Type:       meeting.ItemReport,
		Details:    meeting.ItemDetails{Title: "Phụ lục"},
		Restricted: true,
		Audience:   w.state.Items["alpha"].Audience,
	}) // as the editor proposes it

	w.mustDo(t, secretary, meeting.MoveItem{ID: "gamma", Parent: "alpha"})
	restrict("alpha", chair, member)
	for _, id := range []meeting.ItemID{"later", "gamma"} {
		if !slices.Contains(w.state.Items[id].Audience, member) {
			t.Errorf("%s does not follow", id)
		}
	}

	w.mustDo(t, secretary, meeting.ChangeItem{
		ID:      "alpha",
		Type:    meeting.ItemReport,
		Details: meeting.ItemDetails{Title: "Báo cáo", Reporter: viceChair},
	})

	if !slices.Contains(w.state.Items["later"].Audience, viceChair) {
		t.Error("the new reporter was added to the parent only")
	}

	w.mustDo(t, secretary, meeting.ChangeItem{ID: "alpha", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	restrict("delta")
	restrict("alpha") // by mistake; now both lists are equal
	restrict("alpha", chair, member)
	if len(w.state.Items["delta"].Audience) != 1 {
		t.Error("a narrower sub-item was opened")
	}
}

func TestRestoredItemIsUnchanged(t *testing.T) {
	w := newDraftWithSubItem(t)
	before := stateFingerprint(t, w.state)
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "alpha"})
	wantAgenda(t, w, "beta 1, gamma 2")
	w.mustDo(t, secretary, meeting.RestoreItem{ID: "alpha", Before: "beta"})
	w.mustDo(t, secretary, meeting.RestoreItem{ID: "delta", Parent: "alpha"})
	if after := stateFingerprint(t, w.state); after != before {
		t.Errorf("after:\n%s\nbefore:\n%s", after, before)
	}
	if events := w.mustDo(t, secretary, meeting.RestoreItem{ID: "delta", Parent: "alpha"}); len(events) != 0 {
		t.Errorf("put back twice: %+v", events)
	}
}

func TestRestoreRequiresItemAccess(t *testing.T) {
	w := newDraftMeeting(t)
	was := w.state.Items["beta"].Audience
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "beta"})
	if _, err := w.do(secondSecretary, meeting.RestoreItem{ID: "beta"}); refusalCode(err) != meeting.NotFound {
		t.Errorf("put back by somebody else: %v", err)
	}

	w.mustDo(t, secretary, meeting.RestoreItem{ID: "beta"})
	if i := w.state.Items["beta"]; !i.Restricted || !slices.Equal(i.Audience, was) {
		t.Error("seen by others than before")
	}

	w.mustDo(t, secretary, meeting.RemoveItem{ID: "beta"})
	w.mustDo(t, secretary, meeting.Publish{})
	if _, err := w.do(secretary, meeting.RestoreItem{ID: "beta"}); refusalCode(err) != meeting.NotFound || w.state.RemovedItems != nil {
		t.Errorf("put back after publication: %v, kept %v", err, w.state.RemovedItems)
	}
}

func TestHiddenSubItemBlocksParentRemoval(t *testing.T) {
	w := newDraftWithSubItem(t)
	w.mustDo(t, secretary, meeting.SetAudience{ID: "delta", Restricted: true, Audience: []meeting.PersonID{viceChair}})
	if _, err := w.do(secondSecretary, meeting.RemoveItem{ID: "alpha"}); refusalCode(err) != meeting.InUse {
		t.Errorf("taken off by somebody who does not see all of it: %v", err)
	}
	wantAgenda(t, w, "alpha 1, delta 1.1, beta 2, gamma 3")
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "alpha"})
	wantAgenda(t, w, "beta 1, gamma 2")
}

func TestItemRestoredUnderRestrictedParentIsRestricted(t *testing.T) {
	w := newDraftWithSubItem(t)
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "delta"})
	w.mustDo(t, secretary, meeting.RestoreItem{ID: "delta", Parent: "beta"})
	if i := w.state.Items["delta"]; !i.Restricted || i.Details.Title != "" || !slices.Equal(i.Audience, w.state.Items["beta"].Audience) {
		t.Errorf("put back as %+v", i)
	}
}

func TestRestoredItemExcludesRemovedParticipants(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.RemoveItem{ID: "beta"})
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: viceChair})
	w.mustDo(t, secretary, meeting.RestoreItem{ID: "beta"})
	if i := w.state.Items["beta"]; len(i.Audience) == 0 || slices.Contains(i.Audience, viceChair) {
		t.Errorf("put back for %v", i.Audience)
	}
}

func TestParentItemFinishesAfterSubItems(t *testing.T) {
	w := newDraftWithSubItem(t)
	w.mustDo(t, secretary, meeting.AddItem{ID: "omega", Parent: "alpha", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "O"}})
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, chair, meeting.OpenSitting{})

	want := func(states ...meeting.ItemState) {
		t.Helper()
		for i, id := range []meeting.ItemID{"alpha", "delta", "omega"} {
			if got := w.state.Items[id].State; got != states[i] {
				t.Errorf("%s is %s, want %s", id, got, states[i])
			}
		}
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	w.mustDo(t, chair, meeting.SetItemState{Item: "delta", To: meeting.Running})
	want(meeting.Suspended, meeting.Running, meeting.Waiting)
	w.mustDo(t, chair, meeting.SetItemState{Item: "omega", To: meeting.Running})
	want(meeting.Suspended, meeting.Done, meeting.Running)
	w.mustDo(t, chair, meeting.SetItemState{Item: "beta", To: meeting.Running})
	want(meeting.Done, meeting.Done, meeting.Done)
}

func TestSubItemsAreWithdrawnAndReinstatedWithParent(t *testing.T) {
	w := newDraftWithSubItem(t)
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Postponed, Reason: "Chưa đủ hồ sơ"})
	if got := w.state.Items["delta"].State; got != meeting.Postponed || w.state.Contents["delta"].Reason == "" {
		t.Errorf("the sub-item is %s", got)
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Waiting})
	if got := w.state.Items["delta"].State; got != meeting.Waiting {
		t.Errorf("the sub-item stays %s", got)
	}
}

// After any sequence of commands, the agenda is still a two-level tree, and ItemNumber agrees with ItemNumbers. No
// sub-item has a larger audience than its parent.
func TestTheAgendaStaysATree(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		runRandomCommands(
			rt,
			t,
			func(w *meetingFixture, before meeting.State, who meeting.PersonID, c meeting.Command, _ []meeting.Event, _ error) {
				s := w.state
				last := meeting.ItemID("")
				if len(s.Agenda) != len(s.Items) {
					rt.Fatalf("%d in order, %d items", len(s.Agenda), len(s.Items))
				}

				numbers := s.ItemNumbers()
				for _, id := range s.Agenda {
					i := s.Items[id]
					if i.Parent == "" {
						last = id
					} else if i.Parent != last {
						rt.Fatalf("after %s %+v: %s of %s stands behind %s", c.Kind(), c, id, i.Parent, last)
					}

					if numbers[id] != s.ItemNumber(id) {
						rt.Fatalf("%s is %s or %s", id, numbers[id], s.ItemNumber(id))
					}

					if p := s.Items[i.Parent]; i.Parent != "" && p.Restricted && !i.Wider {
						for _, x := range i.Audience {
							if !slices.Contains(p.Audience, x) {
								rt.Fatalf("after %s by %s: %s sees %s and not %s", c.Kind(), who, x, id, i.Parent)
							}
						}
						if !i.Restricted {
							rt.Fatalf("after %s: %s is open below %s", c.Kind(), id, i.Parent)
						}
					}
				}
			},
		)
	})
}

func TestRestrictedHeadingHasNoNotice(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.AddItem{
		ID:      "sub",
		Parent:  "beta",
		Type:    meeting.ItemDecide,
		Details: meeting.ItemDetails{Title: "Bổ nhiệm"},
	})

	for item, want := range map[meeting.ItemID]bool{"beta": false, "sub": true} {
		if slices.Contains(w.state.OfficialRefs(), meeting.OfficialRef{Type: official.Notice, Item: item}) != want {
			t.Errorf("a notice for %s: want %v", item, want)
		}
	}
}

func TestBareHeadingNeedNotBeStartedAndHasNoMinutes(t *testing.T) { // [C13]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.AddItem{
		ID:         "group",
		Type:       meeting.ItemDecide,
		Details:    meeting.ItemDetails{Title: "Công tác cán bộ"},
		Restricted: true,
		Audience:   []meeting.PersonID{chair},
	})

	w.mustDo(t, secretary, meeting.AddItem{
		ID:      "sub",
		Parent:  "group",
		Type:    meeting.ItemDecide,
		Details: meeting.ItemDetails{Title: "Bổ nhiệm"},
	})

	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.SetItemState{Item: "sub", To: meeting.Running})
	w.mustDo(t, chair, meeting.SetItemState{Item: "sub", To: meeting.Done})

	hasMinutes := func() bool {
		return slices.Contains(w.state.OfficialRefs(), meeting.OfficialRef{Type: official.Minutes, Item: "group"})
	}
	if got := w.state.Items["group"].State; got != meeting.Done || hasMinutes() {
		t.Errorf("the heading is %s; has minutes: %t", got, hasMinutes())
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "group", To: meeting.Running})
	if !hasMinutes() {
		t.Error("a heading that is discussed has no minutes")
	}
}
