package meeting_test

import (
	"errors"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

func TestHandlingIsValidated(t *testing.T) { // [A20] [A26]
	w := newOpenMeeting(t)
	refusal := func(c meeting.Command, outsideLAN bool) meeting.Code {
		_, err := meeting.Decide(w.state, meeting.Actor{Person: secretary, IsOutsideIndependentLAN: outsideLAN}, c, time.Now())
		if r, ok := errors.AsType[*meeting.Refusal](err); ok {
			return r.Code
		}
		return ""
	}

	for _, c := range []struct {
		rules      meeting.Handling
		outsideLAN bool
		want       meeting.Code
	}{
		{meeting.Handling{NoDownload: true}, true, ""},
		{meeting.Handling{Grade: meeting.GradeSecret}, false, ""},
		{meeting.Handling{Grade: meeting.GradeSecret}, true, meeting.NeedsIndependentLAN},
		{meeting.Handling{Grade: meeting.GradeTopSecret}, false, meeting.GradeTooHigh},
		{meeting.Handling{Grade: meeting.GradeAbsoluteSecret}, false, meeting.GradeTooHigh},
		{meeting.Handling{Grade: "Mật"}, false, meeting.Invalid},
		{meeting.Handling{Recall: "tomorrow"}, false, meeting.Invalid},
	} {
		for _, command := range []meeting.Command{
			meeting.SetDocumentHandling{Item: "alpha", Document: "report", Handling: c.rules},
			meeting.AttachDocument{
				Item:     "alpha",
				Document: "new",
				Hash:     fakeHash("c"),
				Name:     "c.pdf",
				Pages:    1,
				Bytes:    9,
				Handling: c.rules,
			},
		} {
			if got := refusal(command, c.outsideLAN); got != c.want {
				t.Errorf("%+v: got %q, want %q", command, got, c.want)
			}
		}
	}

	w.mustDo(t, secretary, meeting.SetDocumentHandling{
		Item:     "alpha",
		Document: "report",
		Handling: meeting.Handling{Grade: meeting.GradeSecret},
	})

	doc, _ := w.state.Contents["alpha"].Document("report")
	want := (meeting.Handling{
		Watermark:  true,
		NoDownload: true,
		NoOffline:  true,
		Recall:     meeting.RecallAfterMeeting,
		Grade:      meeting.GradeSecret,
	})
	if doc.Handling != want {
		t.Errorf("a grade gives the rules %+v, want %+v", doc.Handling, want)
	}

	replace := meeting.ReplaceDocument{Item: "alpha", Document: "report", Hash: fakeHash("d"), Name: "d.pdf", Pages: 1, Bytes: 9}
	if got := refusal(replace, true); got != meeting.NeedsIndependentLAN {
		t.Errorf("a new version outside the LAN: %q", got)
	}
	if got := refusal(meeting.SetDocumentHandling{Item: "alpha", Document: "report"}, false); got != meeting.GradeIsFinal {
		t.Errorf("removing the grade: %q", got)
	}

	got := refusal(
		meeting.SetDocumentHandling{
			Item:     "alpha",
			Document: "report",
			Handling: meeting.Handling{Grade: meeting.GradeSecret, Recall: meeting.RecallNow},
		},
		true,
	)
	if got != "" {
		t.Errorf("recalling a secret outside the LAN: %q", got)
	}

	w.mustDo(t, secretary, replace)
	if got := len(w.state.Contents["alpha"].Secrets); got != len(doc.Versions)+1 {
		t.Errorf("the register has %d entries for %d versions", got, len(doc.Versions)+1)
	}
}

func TestRecallTimes(t *testing.T) { // [A24]
	for recall, want := range map[meeting.RecallTime][3]bool{
		"":                         {},
		meeting.RecallAfterMeeting: {false, false, true},
		meeting.RecallAfterItem:    {false, true, true},
		meeting.RecallNow:          {true, true, true},
	} {
		isRecalled := func(phase meeting.Phase, item meeting.ItemState) bool {
			s := meeting.State{Phase: phase, Items: map[meeting.ItemID]meeting.AgendaItem{"i": {State: item}}}
			return s.IsRecalled("i", meeting.Handling{Watermark: true, Recall: recall})
		}

		got := [3]bool{
			isRecalled(meeting.Adjourned, meeting.Suspended),
			isRecalled(meeting.Open, meeting.Done),
			isRecalled(meeting.Closed, meeting.Waiting),
		}
		if got != want {
			t.Errorf("%q: recalled between sittings, after the item, after the meeting = %v, want %v", recall, got, want)
		}
	}
}

func TestRemovedDocumentKeepsItsRules(t *testing.T) { // [A24]
	hash := fakeHash("c")
	rules := meeting.Handling{Watermark: true}
	attach := func(id meeting.DocumentID, rules meeting.Handling) meeting.Command {
		return meeting.AttachDocument{Item: "alpha", Document: id, Hash: hash, Name: "c.pdf", Pages: 1, Bytes: 9, Handling: rules}
	}
	remove := meeting.RemoveDocument{Item: "alpha", Document: "x"}
	marked := meeting.FileState{Handling: rules}
	recalled := meeting.FileState{Handling: rules, Withheld: meeting.Recalled}

	for name, c := range map[string]struct {
		commands []meeting.Command
		want     meeting.FileState
	}{
		"ordinary":                     {[]meeting.Command{attach("x", meeting.Handling{}), remove}, meeting.FileState{}},
		"confidential":                 {[]meeting.Command{attach("x", rules), remove}, recalled},
		"one of two copies":            {[]meeting.Command{attach("x", rules), attach("y", rules), remove}, marked},
		"attached again with rules":    {[]meeting.Command{attach("x", rules), remove, attach("y", rules)}, marked},
		"attached again without rules": {[]meeting.Command{attach("x", rules), remove, attach("y", meeting.Handling{})}, recalled},
	} {
		w := newOpenMeeting(t)
		for _, command := range c.commands {
			w.mustDo(t, secretary, command)
		}
		if got := w.state.FileState("alpha", hash); got != c.want {
			t.Errorf("%s: %+v, want %+v", name, got, c.want)
		}
	}
}

func TestOnlyASecretaryLiftsARecallAndNeverThatOfASecret(t *testing.T) { // [A24]
	for _, c := range []struct {
		rules meeting.Handling
		by    meeting.PersonID
		want  meeting.Code
	}{
		{meeting.Handling{Recall: meeting.RecallNow}, secretary, ""},
		{meeting.Handling{Recall: meeting.RecallNow}, chair, meeting.NotFound},
		{meeting.Handling{Grade: meeting.GradeSecret}, secretary, meeting.GradeIsFinal},
	} {
		w := newOpenMeeting(t)
		lift := func() meeting.Code {
			actor := meeting.Actor{Person: c.by, IsServer: true}
			_, err := meeting.Decide(w.state, actor, meeting.LiftRecall{Item: "alpha", Document: "annex"}, time.Now())
			if r, ok := errors.AsType[*meeting.Refusal](err); ok {
				return r.Code
			}
			return ""
		}

		w.mustDo(t, secretary, meeting.SetDocumentHandling{Item: "alpha", Document: "annex", Handling: c.rules})
		if got := lift(); got != meeting.NotFound {
			t.Errorf("%+v: a document on the agenda: %q", c, got)
		}
		w.mustDo(t, secretary, meeting.RemoveDocument{Item: "alpha", Document: "annex"})
		if got := lift(); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestReapplyingRulesNeverWeakensThem(t *testing.T) { // [E18]
	w := newOpenMeeting(t)
	doc, _ := w.state.Contents["alpha"].Document("annex")
	expectRules := func(lost, want meeting.Handling) {
		t.Helper()
		command := meeting.ReapplyHandling{Item: "alpha", Hash: doc.Versions[0].Hash, Handling: lost}
		if _, err := meeting.Decide(w.state, meeting.Actor{Person: secretary}, command, time.Now()); err == nil {
			t.Error("a client may send the command")
		}

		events, err := meeting.Decide(w.state, meeting.Actor{Person: "outsider", IsServer: true}, command, time.Now())
		if err != nil || len(events) == 0 || events[0].Body.(meeting.DocumentHandlingSet).Handling != want {
			t.Errorf("%+v: got %+v, %v; want %+v", lost, events, err, want)
		}
	}

	rules := meeting.Handling{NoDownload: true, Recall: meeting.RecallAfterItem}
	w.mustDo(t, secretary, meeting.SetDocumentHandling{Item: "alpha", Document: "annex", Handling: rules})
	expectRules(
		meeting.Handling{NoOffline: true, Recall: meeting.RecallAfterMeeting},
		meeting.Handling{Watermark: true, NoDownload: true, NoOffline: true, Recall: meeting.RecallAfterItem},
	)

	w.mustDo(t, secretary, meeting.RemoveDocument{Item: "alpha", Document: "annex"})
	w.mustDo(t, secretary, meeting.AttachDocument{
		Item:     "alpha",
		Document: "again",
		Hash:     doc.Versions[0].Hash,
		Name:     "a.pdf",
		Pages:    1,
		Bytes:    1,
	})
	expectRules(meeting.Handling{Watermark: true}, meeting.Handling{Watermark: true, NoDownload: true, Recall: meeting.RecallNow})
}

func TestCopyOfARecalledDocumentStaysRecalled(t *testing.T) { // [A24]
	for recall, want := range map[meeting.RecallTime]meeting.Code{meeting.RecallNow: meeting.Recalled, meeting.RecallAfterMeeting: ""} {
		source := newOpenMeeting(t)
		rules := meeting.Handling{Recall: recall}
		source.mustDo(t, secretary, meeting.SetDocumentHandling{Item: "alpha", Document: "annex", Handling: rules})
		doc, _ := source.state.Contents["alpha"].Document("annex")

		later := newOpenMeeting(t)
		later.mustDo(t, secretary, meeting.AddItem{ID: "copied", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
		later.mustDo(t, secretary, doc.AttachCopy("copied", "copy"))
		if got := later.state.FileState("copied", doc.LatestVersion().Hash); got.Withheld != want || !got.Handling.IsConfidential() {
			t.Errorf("recall %q: the copy has %+v", recall, got)
		}
	}
}
