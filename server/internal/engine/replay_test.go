package engine_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// TestReplayedStateEqualsLiveState runs random commands with disk failures and restarts. The state must survive each
// restart and must equal the state built by replaying the log. A retried command must get its original result and
// change nothing.
func TestReplayedStateEqualsLiveState(t *testing.T) { // [R3] [C4] [C6]
	rapid.Check(t, func(t *rapid.T) {
		fx := newFixture(t)
		defer func() { fx.registry.Close() }()

		if rapid.Bool().Draw(t, "begun") {
			fx.openSitting()
		}

		var all, answered []issuedCommand // all has those whose answer is stored
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			switch rapid.IntRange(0, 19).Draw(t, "step") {
			case 0:
				fx.checkSameAfterRestart(fx.reopen)
			case 4:
				fx.checkSameAfterRestart(fx.crash)
			case 5:
				fx.checkSameAfterRestart(fx.registry.EvictIdle)
			case 1:
				fx.log.FailNext(errors.New("broken"))
			case 2:
				if len(all) > 0 {
					fx.checkRetryResult(rapid.SampledFrom(all).Draw(t, "again"))
				}
			case 3:
				who := rapid.SampledFrom(testPeople).Draw(t, "person")
				who.Name = rapid.SampledFrom([]string{"Một", "Hai"}).Draw(t, "name")
				_ = fx.registry.Roster().Do(context.Background(), ownerActor, setPersonCommand(who)) // the disk may fail
			default:
				g := generateRandomCommand(t)
				g.result = <-fx.send(g.key, g.meeting, g.cmd)

				again := slices.ContainsFunc(answered, func(o issuedCommand) bool { return o.key == g.key && o.meeting == g.meeting })
				if again || g.result.Code == protocol.CodeUnavailable {
					continue
				}

				// No receipts are stored for a meeting that does not exist, also not for a refused attempt to create it.
				s, err := fx.registry.Meetings().UnfilteredState(context.Background(), g.meeting)
				answered = append(answered, g)
				if err == nil && s.Exists() && g.result.RefusalSubject != "meeting" {
					all = append(all, g)
				}
			}
		}

		fx.checkSameAfterRestart(fx.crash)
		fx.checkSameAfterRestart(fx.reopen)
		fx.checkSameAfterRestart(fx.registry.EvictIdle)
		before := fx.captureObservedState()

		for _, g := range all {
			fx.checkRetryResult(g)
		}

		assertEqual(t, "state after retrying all commands", fx.captureObservedState(), before)
	})
}

// issuedCommand is a command and its answer.
type issuedCommand struct {
	key     engine.CommandKey
	meeting string
	cmd     meeting.Command
	result  engine.CommandResult
}

func (fx *fixture) checkRetryResult(issued issuedCommand) {
	fx.t.Helper()
	if len(issued.result.Positions) > 0 || !fx.log.hasLostReceipts() {
		assertEqual(fx.t, "retry", <-fx.send(issued.key, issued.meeting, issued.cmd), issued.result)
	}
}

// observedState is everything that clients can see of the room.
type observedState struct {
	views                map[string]map[string]protocol.StreamView
	meetingListsByPerson map[string][]protocol.MeetingSummary
	roster               any
}

func (fx *fixture) captureObservedState() observedState {
	o := observedState{map[string]map[string]protocol.StreamView{}, map[string][]protocol.MeetingSummary{}, fx.registry.Roster().State()}
	for _, who := range allTestPeople {
		o.meetingListsByPerson[who] = fx.registry.Catalog().Meetings(who)
		for _, id := range []string{"m1", "m2"} {
			all, err := fx.registry.Meetings().View(context.Background(), who, id)
			if err != nil && !errors.As(err, new(*meeting.Refusal)) {
				fx.t.Fatal(err)
			}
			for _, v := range all {
				if o.views[who] == nil {
					o.views[who] = map[string]protocol.StreamView{}
				}
				o.views[who][v.Stream] = v
			}
		}
	}

	return o
}

func (fx *fixture) checkSameAfterRestart(restart func()) {
	fx.t.Helper()
	before := fx.captureObservedState()
	fx.checkMatchesReplay()
	restart()
	after := fx.captureObservedState()
	assertEqual(fx.t, "the roster after a restart", after.roster, before.roster)
	assertEqual(fx.t, "the lists after a restart", after.meetingListsByPerson, before.meetingListsByPerson)

	for _, who := range allTestPeople {
		for stream, was := range before.views[who] {
			now := after.views[who][stream]
			if string(now.Snapshot) != string(was.Snapshot) || now.Seq != was.Seq {
				fx.t.Errorf("%s of %s\nwas %d %s\nis  %d %s", stream, who, was.Seq, was.Snapshot, now.Seq, now.Snapshot)
			}
		}
		if len(after.views[who]) != len(before.views[who]) {
			fx.t.Errorf("%s saw %d streams, and sees %d", who, len(before.views[who]), len(after.views[who]))
		}
	}
}

func (fx *fixture) checkMatchesReplay() {
	fx.t.Helper()
	const noReducer = -1 // so that every entry is read

	summaries, err := fx.log.Summaries(context.Background())
	if err != nil {
		fx.t.Fatal(err)
	}

	for _, id := range []string{"m1", "m2"} {
		saved, err := fx.log.Load(context.Background(), protocol.MeetingStream(id), noReducer)
		if err != nil {
			fx.t.Fatal(err)
		}

		replayer := engine.MeetingReplayer{ID: id}
		for _, e := range saved.Entries {
			if err := replayer.Apply(e); err != nil {
				fx.t.Fatal(err)
			}
		}

		s := replayer.State
		for _, stored := range summaries {
			if want, err := engine.SummaryOf(id, s); stored.MeetingID == id && (err != nil || string(stored.Body) != string(want)) {
				fx.t.Errorf("in the list\nlive %s\nlog  %s", stored.Body, want)
			}
		}

		for who := range s.People {
			for stream, v := range fx.view(string(who), id) {
				name, _ := protocol.ParseStream(stream)
				want, err := s.Snapshot(name.Stream)
				if err != nil || string(v.Snapshot) != string(want) {
					fx.t.Errorf("%s of %s\nlive %s\nlog  %s", stream, who, v.Snapshot, want)
				}
			}
		}
	}
}

// generateRandomCommand generates a command that is often valid and permitted.
func generateRandomCommand(t *rapid.T) issuedCommand {
	pick := func(label string, all ...string) string { return rapid.SampledFrom(all).Draw(t, label) }
	who := pick("who", "desk", "desk", "desk", "clerk", "head", "head", "head", "deputy", "member", "guest", "wall", "outsider")
	someone := meeting.PersonID(pick("someone", "clerk", "head", "deputy", "member", "guest", "outsider"))
	item := meeting.ItemID(pick("item", "i1", "i1", "i2", "i3", "i4"))
	other := meeting.ItemID(pick("other", "", "i1", "i3"))
	document := meeting.DocumentID(pick("document", "d1", "d1", "d2"))
	content := fakeHash(pick("hash", "a", "b", "c"))
	details := meeting.ItemDetails{
		Title:    pick("title", "Một", "Hai", "Ba", ""),
		Reporter: meeting.PersonID(pick("reporter", "", "member", "guest")),
	}
	yes := rapid.Bool().Draw(t, "yes")
	page := rapid.IntRange(1, 10).Draw(t, "page")
	state := meeting.ItemState(pick("state", "running", "running", "done", "suspended", "postponed", "withdrawn", "waiting"))
	role := meeting.Role(pick("function", "chair", "secretary", "guest", "projector"))

	cmds := []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: details.Title}},
		meeting.Describe{Description: meeting.Description{Title: details.Title}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: someone, Roles: []meeting.Role{role}}},
		meeting.RemoveParticipant{Person: someone},
		meeting.AddItem{
			ID:         item,
			Before:     other,
			Type:       meeting.ItemReport,
			Details:    details,
			Restricted: yes,
			Audience:   []meeting.PersonID{someone},
		},
		meeting.ChangeItem{ID: item, Type: meeting.ItemVote, Details: details, Minutes: page},
		meeting.MoveItem{ID: item, Before: other},
		meeting.RemoveItem{ID: item},
		meeting.SetAudience{ID: item, Restricted: yes, Audience: []meeting.PersonID{someone}},
		meeting.AttachDocument{Item: item, Document: document, Hash: content, Name: "x.pdf"},
		meeting.ReplaceDocument{Item: item, Document: document, Hash: content, Name: "y.pdf"},
		meeting.RetitleDocument{Item: item, Document: document, Title: details.Title},
		meeting.MoveDocument{Item: item, Document: document},
		meeting.SetDocumentHandling{Item: item, Document: document, Handling: meeting.Handling{NoOffline: yes}},
		meeting.RemoveDocument{Item: item, Document: document},
		meeting.Publish{},
		meeting.AllowActing{Person: someone, On: yes},
		meeting.OpenSitting{},
		meeting.PauseSitting{},
		meeting.ResumeSitting{},
		meeting.EndSitting{},
		meeting.PassChair{To: someone},
		meeting.SetItemState{Item: item, To: state, Reason: details.Title},
		meeting.RecallFollowers{Item: item},
		meeting.GivePresenter{Item: item, To: someone},
		meeting.RequestPresenter{Item: item},
		meeting.CancelPresenterRequest{Item: item, Person: someone},
		meeting.ShowPage{Item: item, PageRef: meeting.PageRef{Document: document, Page: page}},
		meeting.TakeNote{Item: item, Note: "n1", Text: details.Title},
		meeting.TakeNote{Note: "n2", Text: details.Title},
		meeting.EditNote{Item: item, Note: "n1", Text: details.Title},
		meeting.RemoveNote{Item: item, Note: "n1"},
		meeting.RequestService{Call: "c1", Type: "water"},
		meeting.SetServiceState{Call: "c1", State: "seen"},
		meeting.Announce{Notice: "t1", To: someone, Text: details.Title},
	}

	vote := meeting.VoteID(pick("vote", "v1", "v2"))
	mine := ballot(page)

	cmds = append(cmds,
		meeting.PrepareVote{Item: item, Vote: vote, Plan: namedVotePlan(yes, page%2 == 0)},
		meeting.OpenVote{Item: item, Vote: vote},
		meeting.CastVote{Item: item, Vote: vote, Ballot: mine},
		meeting.CastVote{Item: item, Vote: vote, Ballot: mine},
		meeting.CloseVote{Item: item, Vote: vote},
		meeting.AnnounceVote{Item: item, Vote: vote},
		meeting.RequestFloor{Item: item},
	)
	if rapid.IntRange(0, 30).Draw(t, "the end") == 0 {
		cmds = []meeting.Command{meeting.Close{}}
	}

	return issuedCommand{
		key: engine.CommandKey{
			PersonID:  who,
			ClientID:  pick("client", "c1", "c2"),
			CommandID: fmt.Sprint("k", rapid.Uint64().Draw(t, "command")),
		},
		meeting: pick("meeting", "m1", "m1", "m1", "m1", "m2"),
		cmd:     rapid.SampledFrom(cmds).Draw(t, "wish"),
	}
}

// namedVotePlan returns the plan of a vote that records each voter's name and lets voters change their ballots.
func namedVotePlan(live, closes bool) meeting.VotePlan {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	p := poll.Poll{
		Method:       poll.Approve,
		Mode:         poll.NamesShownAfterResult,
		Options:      poll.StandardAnswers(poll.AnswerSetLaw, false),
		Rule:         rule,
		AllowChanges: true,
	}
	if live {
		p.Mode = poll.NamesShownLive
	}

	return meeting.VotePlan{Question: "Thông qua?", Electors: meeting.Everybody, Poll: p, AllowLate: true, AutoClose: closes}
}

func ballot(n int) poll.Ballot { return poll.Ballot{Marks: []int{n % 3}} }
