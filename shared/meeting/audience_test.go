package meeting_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/desk"
	"phonghop/shared/meeting"
)

// ofItems are the kinds of event that ride in an item's stream; every other
// kind rides in the meeting's.
var ofItems = append(ofFloor,
	meeting.ConclusionRecorded{}.Kind(), meeting.ConclusionApproved{}.Kind(), meeting.ItemBriefed{}.Kind(), meeting.ItemReasoned{}.Kind(), meeting.DocumentAttached{}.Kind(),
	meeting.DocumentReplaced{}.Kind(), meeting.DocumentRetitled{}.Kind(), meeting.DocumentMoved{}.Kind(),
	meeting.DocumentRemoved{}.Kind(), meeting.PresenterSet{}.Kind(), meeting.PresentAsked{}.Kind(),
	meeting.PresentDropped{}.Kind(), meeting.PageShown{}.Kind(), meeting.FollowersRecalled{}.Kind(), meeting.FollowersHeld{}.Kind(),
	meeting.InkOpened{}.Kind(), meeting.InkClosed{}.Kind(),
	meeting.VotePrepared{}.Kind(), meeting.VoteRemoved{}.Kind(), meeting.VotePosed{}.Kind(), meeting.VoteOpened{}.Kind(),
	meeting.VoterAdmitted{}.Kind(), meeting.VoteTaken{}.Kind(), meeting.VoteCast{}.Kind(), meeting.VotersReminded{}.Kind(),
	meeting.VoteExtended{}.Kind(), meeting.VoteHeld{}.Kind(), meeting.VoteClosed{}.Kind(), meeting.VoteTallied{}.Kind(),
	meeting.VoteCancelled{}.Kind(), meeting.VoteAnnounced{}.Kind(), meeting.VoteCorrected{}.Kind(),
)

// ofFloor are the kinds of an item's floor, which ride there too.
var ofFloor = []string{
	meeting.FloorAsked{}.Kind(), meeting.FloorDropped{}.Kind(), meeting.FloorMoved{}.Kind(), meeting.FloorSorted{}.Kind(), meeting.FloorGiven{}.Kind(),
	meeting.FloorLimited{}.Kind(), meeting.FloorEnded{}.Kind(), meeting.FloorClosed{}.Kind(), meeting.FloorCleared{}.Kind(),
	meeting.QuestionAsked{}.Kind(), meeting.QuestionMarked{}.Kind(),
}

// ofSealed are the kinds that ride in an item's sealed stream.
var ofSealed = []string{meeting.BallotSealed{}.Kind(), meeting.VoteCounted{}.Kind()}

// ofDesk are the kinds that ride in a secretaries' stream.
var ofDesk = []string{meeting.NoteTaken{}.Kind(), meeting.NoteMended{}.Kind(), meeting.NoteRemoved{}.Kind(),
	meeting.PapersAsked{}.Kind(), meeting.PapersReminded{}.Kind(), meeting.PaperHandedIn{}.Kind(), meeting.PaperSettled{}.Kind()}

// ofCalls are the kinds that ride in the secretaries' stream of the meeting and in
// that of who called; notices ride in the stream of those they are for.
var (
	ofCalls   = []string{meeting.CallMade{}.Kind(), meeting.CallMarked{}.Kind()}
	ofNotice  = meeting.NoticeGiven{}.Kind()
	ofAbsence = meeting.AbsenceExplained{}.Kind() // in the absence stream and in the person's
)

// Each kind folds in the stream it belongs to and nowhere else, so that an
// event in the wrong stream can tell nobody anything.
func TestEveryKindFoldsInItsOwnStreamOnly(t *testing.T) {
	s := opened(t).s
	for _, kind := range meeting.EventKinds() {
		rapid.Check(t, func(rt *rapid.T) {
			e := drawEventOf(rt, kind)
			for _, item := range []meeting.ItemID{"", "alpha"} {
				for _, rides := range []string{"", "sealed", "desk", "box", "absence"} {
					sealed := rides == "sealed"
					e.Item, e.Sealed, e.Desk, e.To = item, sealed, rides == "desk", ""
					e.Absence = rides == "absence"
					if rides == "box" {
						e.Item, e.To = "", member
					}
					called := slices.Contains(ofCalls, kind)
					switch {
					case kind == ofAbsence && (e.Absence || e.To != ""):
						continue
					case kind == ofAbsence || e.Absence:
					case kind == ofNotice && !e.Desk && !sealed, called && (e.To != "" || e.Desk && item == ""):
						continue
					case e.To != "" || called || kind == ofNotice:
					case slices.Contains(ofDesk, kind) || e.Desk:
						if slices.Contains(ofDesk, kind) && e.Desk {
							continue
						}
					case slices.Contains(ofSealed, kind):
						if sealed {
							continue
						}
					case slices.Contains(ofItems, kind) == (item != "") && !sealed:
						continue
					}
					equal(rt, s, meeting.Apply(s, e))
				}
			}
		})
	}
}

// marked is a command whose texts of an item are recognisable, and the marks.
func marked(c meeting.Command, n int) (meeting.Command, meeting.ItemID, []string) {
	mark := func(what string) string { return fmt.Sprintf("mark-%s-%d-", what, n) }
	brief := func(b meeting.Brief) meeting.Brief {
		return meeting.Brief{Title: mark("title"), Unit: mark("unit"), Reporter: b.Reporter}
	}
	switch c := c.(type) {
	case meeting.AddItem:
		c.Brief = brief(c.Brief)
		return c, c.ID, []string{c.Brief.Title, c.Brief.Unit}
	case meeting.ChangeItem:
		c.Brief = brief(c.Brief)
		return c, c.ID, []string{c.Brief.Title, c.Brief.Unit}
	case meeting.SetItemState:
		c.Reason = mark("reason")
		return c, c.Item, []string{c.Reason}
	case meeting.AttachDocument:
		c.Title, c.Type, c.Name = mark("document"), mark("type"), mark("file")
		c.Pages, c.Bytes = 5, 5
		return c, c.Item, []string{c.Title, c.Type, c.Name, c.Hash}
	case meeting.ReplaceDocument:
		c.Name, c.Pages, c.Bytes = mark("file"), 5, 5
		return c, c.Item, []string{c.Name, c.Hash}
	case meeting.HandIn:
		c.Name, c.Pages, c.Bytes = mark("paper"), 5, 5
		return c, c.Item, []string{c.Name, c.Hash}
	case meeting.ReturnPaper:
		c.Text = mark("returned")
		return c, c.Item, []string{c.Text}
	case meeting.PrepareVote:
		c.Plan.Question = mark("question")
		return c, c.Item, []string{c.Plan.Question}
	case meeting.RecordConclusion:
		c.Text = mark("conclusion")
		return c, c.Item, []string{c.Text}
	case meeting.AskQuestion:
		c.Text = mark("asked")
		return c, c.Item, []string{c.Text}
	case meeting.TakeNote:
		c.Text = mark("note")
		return c, c.Item, []string{c.Text}
	case meeting.MendNote:
		c.Text = mark("note")
		return c, c.Item, []string{c.Text}
	case meeting.GiveAnswer:
		c.Reason = mark("absence")
		return c, "beta", []string{c.Reason}
	case meeting.MakeCall:
		c.Type, c.Text = desk.Ask, mark("call")
		return c, "beta", []string{c.Text}
	case meeting.GiveNotice:
		if c.Item == "" && c.To == "" {
			return c, "", nil // for all
		}
		c.Text = mark("notice")
		return c, cmp.Or(c.Item, "beta"), []string{c.Text}
	case meeting.CorrectFigures:
		c.Reason = mark("reason")
		return c, c.Item, []string{c.Reason}
	case meeting.CancelVote:
		c.Reason = mark("reason")
		return c, c.Item, []string{c.Reason}
	case meeting.RetitleDocument:
		c.Title, c.Type = mark("document"), mark("type")
		return c, c.Item, []string{c.Title, c.Type}
	}
	return c, "", nil
}

// From the moment an item is restricted, nothing of it is in what the whole
// meeting reads: neither in the events nor in the snapshot. Reasons and
// documents never are, of any item.
func TestMeetingsStreamKeepsTheSecretsOfItems(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := started(rt, t)
		marks := map[meeting.ItemID][]string{"beta": {"Beta"}}
		for n := range rapid.IntRange(1, 60).Draw(rt, "commands") {
			c, item, more := marked(drawCommand(rt), n)
			marks[item] = append(marks[item], more...)
			events, err := w.do(drawActor(rt, w.s), c)
			if err != nil {
				continue
			}
			public, err := w.s.Snapshot()
			if err != nil {
				rt.Fatal(err)
			}
			for _, e := range events {
				checkStream(rt, e)
				if e.Item == "" && !e.Desk && !e.Absence && e.To == "" {
					data, err := meeting.EncodeBody(e.Body)
					if err != nil {
						rt.Fatal(err)
					}
					public = append(public, data...)
				}
			}
			checkPublic(rt, w.s, string(public), marks)
		}
	})
}

func checkStream(t rapid.TB, e meeting.Event) {
	if kind := e.Body.Kind(); slices.Contains(ofCalls, kind) {
		if e.Item != "" || e.Desk == (e.To != "") {
			t.Fatalf("%s in the stream of %q, to %q", kind, e.Item, e.To)
		}
		return
	} else if kind == ofAbsence && e.Absence == (e.To != "") {
		t.Fatalf("%s is not in exactly one private stream", kind)
	} else if kind == ofNotice {
		return
	}
	if ofLayer := slices.Contains(ofLayers, e.Body.Kind()); ofLayer != (e.Document != "") {
		t.Fatalf("%s in the stream of %q, %q", e.Body.Kind(), e.Item, e.Document)
	} else if ofLayer {
		return
	}
	if ofDesk := slices.Contains(ofDesk, e.Body.Kind()); ofDesk != e.Desk {
		t.Fatalf("%s at the desk: %v", e.Body.Kind(), e.Desk)
	} else if ofDesk {
		return
	}
	ofItem := slices.Contains(ofItems, e.Body.Kind()) || slices.Contains(ofSealed, e.Body.Kind())
	if ofItem != (e.Item != "") || slices.Contains(ofSealed, e.Body.Kind()) != e.Sealed {
		t.Fatalf("%s in the stream of %q", e.Body.Kind(), e.Item)
	}
}

func checkPublic(t rapid.TB, s meeting.State, public string, marks map[meeting.ItemID][]string) {
	for id, all := range marks {
		i := s.Items[id]
		if i.Restricted && i.Brief != (meeting.Brief{}) {
			t.Fatalf("the meeting knows %+v of the restricted %s", i.Brief, id)
		}
		for _, m := range all {
			ofText := strings.HasPrefix(m, "mark-title") || strings.HasPrefix(m, "mark-unit") || m == "Beta"
			if (!ofText || i.Restricted) && strings.Contains(public, m) {
				t.Fatalf("%s of %s (restricted: %v) is public: %s", m, id, i.Restricted, public)
			}
		}
	}
}

// An item's events say everything about it: whoever may read its stream gets
// its text from there, restricted or not.
func TestItemsStreamHasItsText(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := lived(rt, t, nil)
		for id, i := range w.s.Items {
			if w.s.Contents[id].Brief.Title == "" {
				rt.Fatalf("%s has no text in its own stream", id)
			}
			if !i.Restricted && i.Brief != w.s.Contents[id].Brief {
				rt.Fatalf("%s: the meeting reads %+v, its stream %+v", id, i.Brief, w.s.Contents[id].Brief)
			}
		}
	})
}

func TestWhoSeesWhichItem(t *testing.T) {
	names, states := phases(t)
	var out strings.Builder
	for _, id := range []meeting.ItemID{"alpha", "beta", "gamma"} {
		table(&out, string(id), names, func(who meeting.PersonID, phase string) string {
			if states[phase].MaySee(who, id) {
				return "sees"
			}
			return "-"
		})
	}
	table(&out, "the meeting", names, func(who meeting.PersonID, phase string) string {
		if states[phase].MaySeeMeeting(who) {
			return "sees"
		}
		return "-"
	})
	for _, id := range []meeting.ItemID{"", "alpha", "beta"} {
		table(&out, "notes on "+cmp.Or(string(id), "none"), names, func(who meeting.PersonID, phase string) string {
			if states[phase].MaySeeDesk(who, id) {
				return "sees"
			}
			return "-"
		})
	}
	golden(t, "audience.txt", out.String())
}

func TestGuestLeavesWithHisItem(t *testing.T) {
	w := opened(t)
	if !w.s.MaySee(invited, "alpha") {
		t.Fatal("an invited guest does not see his item")
	}
	w.must(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	if w.s.MaySee(invited, "alpha") {
		t.Error("a guest sees the item after its end")
	}
	if w.s.MaySee(invited, "gamma") || !w.s.MaySeeMeeting(invited) {
		t.Error("a guest sees an item he is not invited to, or not even the meeting")
	}
}

func TestNobodySeesBeyondTheAudienceUntilLetIn(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := lived(rt, t, nil)
		for id, i := range w.s.Items {
			for _, who := range cast {
				_, takesPart := w.s.People[who]
				sees := w.s.MaySee(who, id)
				if sees && (!takesPart && who != wall || i.Restricted && !slices.Contains(i.Audience, who)) {
					rt.Fatalf("%s sees %s", who, id)
				}
			}
		}
	})
}

// The room's big screen shows what everybody in the room may see, and does
// nothing: it gives no command, is counted by no vote and is in no list.
func TestTheRoomsScreenOnlyShows(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := lived(rt, t, func(_ *world, before meeting.State, who meeting.PersonID, c meeting.Command, events []meeting.Event, _ error) {
			_, takesPart := before.People[wall]
			if who == wall && !takesPart && len(events) > 0 {
				rt.Fatalf("the wall did %s: %v", c.Kind(), events)
			}
		})
		if _, takesPart := w.s.People[wall]; takesPart {
			return // a secretary has made it a part of this meeting
		}
		w.s.Screens = []meeting.PersonID{wall}
		sitting := w.s.Phase == meeting.Open || w.s.Phase == meeting.Paused
		for id, i := range w.s.Items {
			if sees := w.s.MaySee(wall, id); sees != (sitting && !i.Restricted) {
				rt.Fatalf("%s, restricted: %v: the wall sees %s: %v", w.s.Phase, i.Restricted, id, sees)
			}
			for _, v := range w.s.Contents[id].Votes {
				if w.s.MayVote(wall, id, v) {
					rt.Fatalf("the wall votes on %s", v.ID)
				}
			}
		}
		if w.s.MaySeeMeeting(wall) != (w.s.Exists() && w.s.Phase != meeting.Draft) || w.s.MayAnswer(wall) || w.s.MayChair(wall) {
			rt.Fatalf("%s: the wall is taken for a person", w.s.Phase)
		}
	})
}
