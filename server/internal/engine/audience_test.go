package engine_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var allTestPeople = []string{"desk", "clerk", "head", "deputy", "member", "guest", "wall", "outsider", "nobody"}

// allowedReaders lists the people who may subscribe to a stream.
func (fx *fixture) allowedReaders(stream string) (who []string) {
	fx.t.Helper()
	for _, w := range allTestPeople {
		r := fx.newSubscriberTo(w, stream)
		m := r.takeMessages(fx.t)[0]
		if m.Code == "" {
			who = append(who, w)
		} else if m.Code != protocol.CodeNotFound || m.Snapshot != nil || m.Events != nil || m.Seq != 0 {
			fx.t.Errorf("%s: refusal = %+v, want a bare not_found", w, m)
		}
		fx.registry.UnsubscribeAll(r)
	}

	return who
}

func TestDraftIsVisibleToSecretaries(t *testing.T) { // [A2]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		assertEqual(t, "the meeting", fx.allowedReaders("meeting/m1"), []string{"desk", "clerk"})
		assertEqual(t, "an item", fx.allowedReaders("item/m1/i1"), []string{"desk", "clerk"})
		if v := fx.view("head", "m1"); len(v) != 0 {
			t.Errorf("chair's view of a draft = %v, want none", v)
		}
		if _, ok, err := fx.registry.FileAccess().MayReadFile(context.Background(), "head", "m1", "i1", fakeHash("a")); ok || err != nil {
			t.Errorf("the head may read a draft's document: %v %v", ok, err)
		}

		fx.mustSubmit("desk", "m1", meeting.Publish{})
		assertEqual(t, "published", fx.allowedReaders("meeting/m1"), []string{"desk", "clerk", "head", "deputy", "member", "guest", "wall"})
	})
}

func TestStreamAccess(t *testing.T) { // [A3] [A4] [S5]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		all := []string{"desk", "clerk", "head", "deputy", "member", "guest", "wall"}
		for stream, want := range map[string][]string{
			"meeting/m1":        all,
			"item/m1/i1":        all,
			"item/m1/i2":        {"desk", "deputy"},
			"item/m1/i3":        slices.DeleteFunc(slices.Clone(all), func(w string) bool { return w == "guest" }),
			"item/m1/i9":        nil,
			"secretariat/m1":    {"desk", "clerk"},
			"secretariat/m1/i1": {"desk", "clerk"},
			"secretariat/m1/i2": {"desk"},
			"secretariat/m1/i9": nil,
			"inbox/m1/member":   {"member"},
			"inbox/m1/wall":     nil,
			"inbox/m1/nobody":   nil,
			"secretariat/m9":    nil,
			"meeting/m9":        nil,
			"item/m9/i1":        nil,
			"meeting/":          nil,
			"document/m1":       nil,
			"":                  nil,
		} {
			assertEqual(t, stream, fx.allowedReaders(stream), want)
		}

		for who, want := range map[string]bool{"deputy": true, "desk": true, "head": false, "guest": false, "nobody": false} {
			name, ok, err := fx.registry.FileAccess().MayReadFile(context.Background(), who, "m1", "i2", fakeHash("b"))
			if ok != want || err != nil || (ok && name != "kin.pdf") {
				t.Errorf("%s may read: %q %v %v", who, name, ok, err)
			}
		}

		for _, c := range [][3]string{{"m1", "i1", fakeHash("b")}, {"m1", "i9", fakeHash("a")}} {
			if _, ok, err := fx.registry.FileAccess().MayReadFile(context.Background(), "desk", c[0], c[1], c[2]); ok || err != nil {
				t.Errorf("%v: %v %v", c, ok, err)
			}
		}

		// The meeting's main event stream, which all participants receive, reveals nothing about the restricted agenda
		// item.
		if s := string(fx.view("head", "m1")["meeting/m1"].Snapshot); strings.Contains(s, "Kín") || strings.Contains(s, "kin.pdf") {
			t.Errorf("meeting snapshot leaks restricted content: %s", s)
		}
	})
}

func TestSubscriberWhoLosesAccessIsDroppedBeforeDelivery(t *testing.T) { // [A6]
	for name, c := range map[string]struct {
		cmd     meeting.Command
		by      string
		dropped []string // of the readers below
	}{
		"restricted": {
			meeting.SetAudience{ID: "i1", Restricted: true, Audience: []meeting.PersonID{"deputy"}},
			"desk",
			[]string{"member", "guest", "wall", "head"},
		},
		"no longer invited":   {meeting.SetAudience{ID: "i1"}, "desk", []string{"guest"}},
		"the item has ended":  {meeting.SetItemState{Item: "i1", To: meeting.Done}, "head", []string{"guest"}},
		"between sittings":    {meeting.EndSitting{}, "head", []string{"guest"}},
		"the meeting closed":  {meeting.Close{}, "head", []string{"guest"}},
		"participant removed": {meeting.RemoveParticipant{Person: "member"}, "desk", []string{"member"}},
		"now a guest": {
			meeting.SetParticipant{Participant: meeting.Participant{Person: "member", Roles: []meeting.Role{meeting.Guest}}},
			"desk",
			[]string{"member"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.openSitting()
				readers := map[string]*fakeSubscriber{}
				for _, who := range []string{"head", "deputy", "member", "guest", "wall"} {
					readers[who] = fx.newSubscriberTo(who, "item/m1/i1")
					readers[who].takeMessages(t)
				}

				fx.mustSubmit(c.by, "m1", c.cmd)
				// refused if the meeting is closed
				fx.submitAndWait("desk", "m1", meeting.RetitleDocument{Item: "i1", Document: "d1", Title: "Sau đó"})

				for who, r := range readers {
					got := withoutPresence(r.takeMessages(t))
					if slices.Contains(c.dropped, who) {
						expectMessages(t, who, got, "stream_access_lost item/m1/i1 "+protocol.CodeNotFound)
						continue
					}
					if _, last := c.cmd.(meeting.Close); !last {
						expectMessages(t, who, got[max(0, len(got)-1):], "event item/m1/i1 document.retitled")
					} else {
						expectMessages(t, who, got)
					}
				}
			})
		})
	}
}

func TestExcludedSubscriberGetsNothingFromSameBatch(t *testing.T) { // [A6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "meeting/m1", "item/m1/i3")
		r.takeMessages(t)
		release := fx.log.blockAppends()
		fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
		synctest.Wait()
		fx.send(fx.nextCommandKey("desk"), "m1", meeting.SetAudience{ID: "i3", Restricted: true})
		fx.send(fx.nextCommandKey("desk"), "m1", meeting.AttachDocument{Item: "i3", Document: "d7", Hash: fakeHash("a"), Name: "mật.pdf"})
		last := fx.send(fx.nextCommandKey("desk"), "m1", meeting.RemoveParticipant{Person: "member"})
		release()
		<-last
		got := describeMessages(withoutPresence(r.takeMessages(t)))
		slices.Sort(got)
		assertEqual(t, "the member", got, []string{"stream_access_lost item/m1/i3 not_found", "stream_access_lost meeting/m1 not_found"})
	})
}
