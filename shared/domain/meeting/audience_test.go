package meeting_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
)

// itemEventKinds lists the event kinds of an item's stream. An event kind that no list in this file contains belongs to
// the meeting stream.
var itemEventKinds = append(floorEventKinds,
	meeting.AmendedTextConfirmed{}.Kind(),
	meeting.ConclusionRecorded{}.Kind(),
	meeting.ConclusionApproved{}.Kind(),
	meeting.ConclusionApprovalDenied{}.Kind(),
	meeting.ItemDetailsSet{}.Kind(),
	meeting.ItemReasonSet{}.Kind(),
	meeting.DocumentAttached{}.Kind(),
	meeting.DocumentReplaced{}.Kind(),
	meeting.DocumentRetitled{}.Kind(),
	meeting.DocumentMoved{}.Kind(),
	meeting.DocumentRemoved{}.Kind(),
	meeting.DocumentHandlingSet{}.Kind(),
	meeting.PresenterSet{}.Kind(),
	meeting.PresenterRequested{}.Kind(),
	meeting.PresenterRequestCancelled{}.Kind(),
	meeting.PageShown{}.Kind(),
	meeting.PassageShown{}.Kind(),
	meeting.FollowersRecalled{}.Kind(),
	meeting.FollowersHeld{}.Kind(),
	meeting.InkOpened{}.Kind(),
	meeting.InkClosed{}.Kind(),
	meeting.RecusalSet{}.Kind(),
	meeting.VotePrepared{}.Kind(),
	meeting.VoteRemoved{}.Kind(),
	meeting.VotePosed{}.Kind(),
	meeting.VoteOpened{}.Kind(),
	meeting.VoteSeatChanged{}.Kind(),
	meeting.VoterParticipated{}.Kind(),
	meeting.VoteCast{}.Kind(),
	meeting.VotersReminded{}.Kind(),
	meeting.VoteExtended{}.Kind(),
	meeting.VoteHeldOpen{}.Kind(),
	meeting.VoteClosed{}.Kind(),
	meeting.VoteTallied{}.Kind(),
	meeting.VoteCancelled{}.Kind(),
	meeting.VoteAnnounced{}.Kind(),
	meeting.VoteCorrected{}.Kind(),
	meeting.VoteDated{}.Kind(),
	meeting.DissentersNamed{}.Kind(),
	meeting.VoteAnnulled{}.Kind(),
	meeting.TellersAppointed{}.Kind(),
)

// floorEventKinds lists the event kinds of the speakers' list. They also belong to the item's stream.
var floorEventKinds = []string{
	meeting.FloorRequested{}.Kind(),
	meeting.FloorRequestCancelled{}.Kind(),
	meeting.FloorRequestMoved{}.Kind(),
	meeting.FloorRequestsSorted{}.Kind(),
	meeting.FloorGiven{}.Kind(),
	meeting.SpeechLimited{}.Kind(),
	meeting.SpeechEnded{}.Kind(),
	meeting.SpeakerListClosed{}.Kind(),
	meeting.FloorCleared{}.Kind(),
	meeting.QuestionAsked{}.Kind(),
	meeting.QuestionStateSet{}.Kind(),
}

var sealedEventKinds = []string{meeting.BallotSealed{}.Kind(), meeting.VoteCounted{}.Kind()}

var secretariatEventKinds = []string{
	official.RemarkAdded{}.Kind(),
	meeting.NoteTaken{}.Kind(),
	meeting.NoteEdited{}.Kind(),
	meeting.NotePlaced{}.Kind(),
	meeting.EntryMade{}.Kind(),
	meeting.EntryObjected{}.Kind(),
	meeting.ObjectionAnswered{}.Kind(),
	meeting.EntriesRead{}.Kind(),
	meeting.NoteRemoved{}.Kind(),
	meeting.SpeakerCorrected{}.Kind(),
	meeting.AttendanceCorrectionExplained{}.Kind(),
	meeting.SubmissionRequested{}.Kind(),
	meeting.SubmitterReminded{}.Kind(),
	meeting.Submitted{}.Kind(),
	meeting.SubmissionResolved{}.Kind(),
}

// Events about service requests go to two streams: the stream for the meeting's secretaries and the requester's inbox.
// An announcement goes to the stream that its recipients read.
var (
	serviceEventKinds     = []string{meeting.ServiceRequested{}.Kind(), meeting.ServiceStateSet{}.Kind()}
	scriptEventKind       = meeting.ScriptSet{}.Kind()
	announcementEventKind = meeting.AnnouncementMade{}.Kind()
	absenceEventKind      = meeting.AbsenceExplained{}.Kind() // in the absence stream and in the person's
)

// belongsTo reports whether events of a kind may be in the stream.
func belongsTo(kind string, stream meeting.Stream) bool {
	in := func(kinds ...meeting.StreamKind) bool { return slices.Contains(kinds, stream.Kind) }
	switch {
	case kind == meeting.AnswerRecorded{}.Kind():
		return in(meeting.StreamSecretariat, meeting.StreamInbox)
	case kind == scriptEventKind:
		return in(meeting.StreamScript) && stream.Item != ""
	case kind == absenceEventKind:
		return in(meeting.StreamAbsence, meeting.StreamInbox)
	case kind == announcementEventKind:
		return in(meeting.StreamMeeting, meeting.StreamItem, meeting.StreamInbox)
	case slices.Contains(serviceEventKinds, kind):
		return in(meeting.StreamInbox) || stream == meeting.SecretariatStream("")
	case slices.Contains(secretariatEventKinds, kind):
		return in(meeting.StreamSecretariat)
	case slices.Contains(sealedEventKinds, kind):
		return in(meeting.StreamSealed) && stream.Item != ""
	case slices.Contains(layerEventKinds, kind):
		return in(meeting.StreamInk)
	case strings.HasPrefix(kind, "official."):
		return in(meeting.StreamMeeting, meeting.StreamItem)
	case slices.Contains(itemEventKinds, kind):
		return in(meeting.StreamItem)
	}

	return in(meeting.StreamMeeting)
}

// An event in the wrong stream must change nothing, so that it cannot leak data.
func TestEventsApplyOnlyInTheirOwnStream(t *testing.T) {
	s := newOpenMeeting(t).state
	streams := []meeting.Stream{{}, meeting.AbsenceStream(), meeting.InboxStream(member)}
	for _, item := range []meeting.ItemID{"", "alpha"} {
		streams = append(streams,
			generalStream(item),
			meeting.SealedStream(item),
			meeting.SecretariatStream(item),
			meeting.ScriptStream(item),
		)
	}

	for _, kind := range meeting.EventKinds() {
		rapid.Check(t, func(rt *rapid.T) {
			e := genEventOfKind(rt, kind)
			for _, e.Stream = range streams {
				if !belongsTo(kind, e.Stream) {
					wantEqualStates(rt, s, meeting.Apply(s, e))
				}
			}
		})
	}
}

// withMarkerTexts replaces the item texts in a command with recognizable marker strings. It returns the new command,
// the item's ID and the markers.
func withMarkerTexts(c meeting.Command, n int) (meeting.Command, meeting.ItemID, []string) {
	mark := func(what string) string { return fmt.Sprintf("mark-%s-%d-", what, n) }
	details := func(b meeting.ItemDetails) meeting.ItemDetails {
		return meeting.ItemDetails{Title: mark("title"), Unit: mark("unit"), Reporter: b.Reporter}
	}
	switch c := c.(type) {
	case meeting.AddItem:
		c.Details = details(c.Details)
		return c, c.ID, []string{c.Details.Title, c.Details.Unit}
	case meeting.ChangeItem:
		c.Details = details(c.Details)
		return c, c.ID, []string{c.Details.Title, c.Details.Unit}
	case meeting.SetItemState:
		c.Reason = mark("reason")
		return c, c.Item, []string{c.Reason}
	case meeting.AttachDocument:
		c.Title = mark("document")
		c.Type = mark("type")
		c.Name = mark("file")
		c.Pages = 5
		c.Bytes = 5
		return c, c.Item, []string{c.Title, c.Type, c.Name, c.Hash}
	case meeting.ReplaceDocument:
		c.Name = mark("file")
		c.Pages = 5
		c.Bytes = 5
		return c, c.Item, []string{c.Name, c.Hash}
	case meeting.Submit:
		c.Name = mark("paper")
		c.Pages = 5
		c.Bytes = 5
		return c, c.Item, []string{c.Name, c.Hash}
	case meeting.ReturnSubmission:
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
	case meeting.SetScript:
		c.Text = mark("script")
		return c, c.Item, []string{c.Text}
	case meeting.RequestFloor:
		c.Topic = mark("topic")
		return c, c.Item, []string{c.Topic}
	case meeting.TakeNote:
		c.Text = mark("note")
		return c, c.Item, []string{c.Text}
	case meeting.EditNote:
		c.Text = mark("note")
		return c, c.Item, []string{c.Text}
	case meeting.GiveRSVP:
		c.Reason = mark("absence")
		return c, "beta", []string{c.Reason}
	case meeting.RequestService:
		c.Type = secretariat.ServiceKindQuestion
		c.Text = mark("call")
		return c, "beta", []string{c.Text}
	case meeting.Announce:
		if c.Item == "" && c.To == "" {
			return c, "", nil // addressed to everyone
		}
		c.Text = mark("notice")
		return c, cmp.Or(c.Item, "beta"), []string{c.Text}
	case meeting.CorrectManualTally:
		c.Reason = mark("reason")
		return c, c.Item, []string{c.Reason}
	case meeting.AnnulVote:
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

// All participants can read the meeting stream. Its events and snapshot must not contain the texts of a restricted
// agenda item, nor the documents or postponement reasons of any item.
func TestMeetingStreamDoesNotLeakItemContent(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := genMeeting(rt, t)
		marks := map[meeting.ItemID][]string{"beta": {"Beta"}}
		for n := range rapid.IntRange(1, 60).Draw(rt, "commands") {
			c, item, more := withMarkerTexts(genCommand(rt), n)
			marks[item] = append(marks[item], more...)

			events, err := w.do(genActor(rt, w.state), c)
			if err != nil {
				continue
			}

			public, err := w.state.Snapshot(meeting.MeetingStream())
			if err != nil {
				rt.Fatal(err)
			}

			for _, e := range events {
				if !belongsTo(e.Body.Kind(), e.Stream) {
					rt.Fatalf("%s is in the stream %v", e.Body.Kind(), e.Stream)
				}
				if e.Stream == meeting.MeetingStream() {
					data, err := meeting.EncodeBody(e.Body)
					if err != nil {
						rt.Fatal(err)
					}
					public = append(public, data...)
				}
			}

			checkNoPrivateTextLeaks(rt, w.state, string(public), marks)
		}
	})
}

func checkNoPrivateTextLeaks(t rapid.TB, s meeting.State, public string, markers map[meeting.ItemID][]string) {
	for id, all := range markers {
		i := s.Items[id]
		if i.Restricted && i.Details != (meeting.ItemDetails{}) {
			t.Fatalf("the meeting knows %+v of the restricted %s", i.Details, id)
		}
		for _, m := range all {
			ofText := strings.HasPrefix(m, "mark-title") || strings.HasPrefix(m, "mark-unit") || m == "Beta"
			if (!ofText || i.Restricted) && strings.Contains(public, m) {
				t.Fatalf("%s of %s (restricted: %v) is public: %s", m, id, i.Restricted, public)
			}
		}
	}
}

// An item's stream contains the item's details, whether or not the item is restricted.
func TestItemStreamContainsDetails(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, t, nil)
		for id, i := range w.state.Items {
			if w.state.Contents[id].Details.Title == "" {
				rt.Fatalf("%s has no text in its own stream", id)
			}
			if !i.Restricted && i.Details != w.state.Contents[id].Details {
				rt.Fatalf("%s: the meeting reads %+v, its stream %+v", id, i.Details, w.state.Contents[id].Details)
			}
		}
	})
}

func TestItemVisibility(t *testing.T) {
	names, states := statesByPhase(t)
	var out strings.Builder
	for _, id := range []meeting.ItemID{"alpha", "beta", "gamma"} {
		writeTable(&out, string(id), names, func(who meeting.PersonID, phase string) string {
			if states[phase].MaySeeItem(who, id) {
				return "sees"
			}
			return "-"
		})
	}

	writeTable(&out, "the meeting", names, func(who meeting.PersonID, phase string) string {
		if states[phase].MaySeeMeeting(who) {
			return "sees"
		}
		return "-"
	})

	for _, id := range []meeting.ItemID{"", "alpha", "beta"} {
		writeTable(&out, "notes on "+cmp.Or(string(id), "none"), names, func(who meeting.PersonID, phase string) string {
			if states[phase].MayRead(who, meeting.SecretariatStream(id)) {
				return "sees"
			}
			return "-"
		})
	}

	checkGolden(t, "audience.txt", out.String())
}

func TestGuestLosesAccessWhenItemEnds(t *testing.T) {
	w := newOpenMeeting(t)
	if !w.state.MaySeeItem(invitedPerson, "alpha") {
		t.Fatal("an invited guest does not see his item")
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	if w.state.MaySeeItem(invitedPerson, "alpha") {
		t.Error("a guest sees the item after its end")
	}
	if w.state.MaySeeItem(invitedPerson, "gamma") || !w.state.MaySeeMeeting(invitedPerson) {
		t.Error("a guest sees an item he is not invited to, or not even the meeting")
	}
}

func TestOnlyAudienceSeesRestrictedItem(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, t, nil)
		for id, i := range w.state.Items {
			for _, who := range allPeople {
				_, takesPart := w.state.People[who]
				sees := w.state.MaySeeItem(who, id)
				if sees && ((!takesPart && who != roomProjector) || (i.Restricted && !slices.Contains(i.Audience, who))) {
					rt.Fatalf("%s sees %s", who, id)
				}
			}
		}
	})
}

// A room's projector shows only what everyone may see. It cannot send commands, cannot vote, and appears in no list of
// participants.
func TestRoomProjectorIsReadOnly(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(
			rt,
			t,
			func(_ *meetingFixture, before meeting.State, who meeting.PersonID, c meeting.Command, events []meeting.Event, _ error) {
				_, takesPart := before.People[roomProjector]
				if who == roomProjector && !takesPart && len(events) > 0 {
					rt.Fatalf("the wall did %s: %v", c.Kind(), events)
				}
			},
		)
		if _, takesPart := w.state.People[roomProjector]; takesPart {
			return // a secretary has made it a participant
		}

		w.state.RoomProjectors = []meeting.PersonID{roomProjector}
		sitting := w.state.Phase == meeting.Open || w.state.Phase == meeting.Paused
		for id, i := range w.state.Items {
			if sees := w.state.MaySeeItem(roomProjector, id); sees != (sitting && !i.Restricted) {
				rt.Fatalf("%s, restricted: %v: the wall sees %s: %v", w.state.Phase, i.Restricted, id, sees)
			}
			for _, v := range w.state.Contents[id].Votes {
				if w.state.MayVote(roomProjector, id, v) {
					rt.Fatalf("the wall votes on %s", v.ID)
				}
			}
		}

		if w.state.MaySeeMeeting(roomProjector) != (w.state.Exists() && w.state.Phase != meeting.Draft) ||
			w.state.MayRSVP(roomProjector) ||
			w.state.MayChair(roomProjector) {
			rt.Fatalf("%s: the wall is taken for a person", w.state.Phase)
		}
	})
}
