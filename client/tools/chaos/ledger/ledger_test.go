package ledger

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

const voteCommand = `{"type":"command","command":"%s","stream":"item/m/i","body":{"kind":"vote.cast","data":{"item":"i","vote":"v","ballot":{"marks":[%d]}}}}`

// sampleLedger returns a ledger in which one person votes yes, yes and no. The second vote changes nothing.
func sampleLedger(t *testing.T) *Ledger {
	t.Helper()
	l := New()
	for i, mark := range []int{0, 0, 1} {
		l.RecordSent("c", "p", fmt.Appendf(nil, voteCommand, fmt.Sprint("k", i), mark))
	}

	l.RecordReceived("p", []byte(`{"type":"event","stream":"item/m/i","seq":1,"command":"k0","body":{"n":1}}`))
	l.RecordReceived("p", []byte(`{"type":"done","command":"k0","positions_after_command":[{"stream":"item/m/i","seq":1}]}`))
	l.RecordReceived("p", []byte(`{"type":"done","command":"k1"}`))
	l.RecordReceived("p", []byte(`{"type":"event","stream":"item/m/i","seq":2,"command":"k2","body":{"n":2}}`))
	l.RecordReceived("p", []byte(`{"type":"done","command":"k2","positions_after_command":[{"stream":"item/m/i","seq":2}]}`))

	return l
}

// stateWithBallot returns a server state with one ballot.
func stateWithBallot(t *testing.T, option int) *State {
	t.Helper()
	s := NewMeetingState()

	err := s.AddSnapshot("p", fmt.Appendf(
		nil,
		`{"type":"stream","stream":"item/m/i","seq":2,"snapshot":{"votes":[{"id":"v","choices":{"p":{"marks":[%d]}}}]}}`,
		option,
	))
	if err != nil {
		t.Fatal(err)
	}

	return s
}

func TestAuditFindsEveryViolationKind(t *testing.T) {
	for name, c := range map[string]struct {
		then string // the next message that the person receives
		mark int
		want []Kind
	}{
		"same answer again":              {`{"type":"done","command":"k1"}`, 1, nil},
		"final state has another ballot": {`{}`, 0, []Kind{ViolationLost}},
		"different event at the same position": {
			`{"type":"event","stream":"item/m/i","seq":2,"command":"k2","body":{"n":3}}`,
			1,
			[]Kind{ViolationDiverged},
		},
		"command is executed twice": {
			`{"type":"event","stream":"item/m/i","seq":3,"command":"k2","body":{"n":2}}`,
			1,
			[]Kind{ViolationDuplicated},
		},
		"no-op is executed later": {
			`{"type":"event","stream":"item/m/i","seq":3,"command":"k1","body":{"n":1}}`,
			1,
			[]Kind{ViolationReordered},
		},
		"second answer has another position": {
			`{"type":"done","command":"k2","positions_after_command":[{"stream":"item/m/i","seq":3}]}`,
			1,
			[]Kind{ViolationDuplicated},
		},
		"acknowledged command is later refused": {`{"type":"refused","command":"k2","code":"not_found"}`, 1, []Kind{ViolationLost}},
		"resend is refused for a full disk":     {`{"type":"refused","command":"k2","code":"storage_full"}`, 1, nil},
	} {
		l := sampleLedger(t)
		l.RecordReceived("p", []byte(c.then))

		var got []Kind
		for _, f := range l.Audit(stateWithBallot(t, c.mark)) {
			if l.FormatViolation(f) == "" {
				t.Errorf("%s: a violation has no explanation", name)
			}
			if !slices.Contains(got, f.Kind) {
				got = append(got, f.Kind)
			}
		}

		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// The server saves the answer to a command that changed nothing only together with the next change. If the server is
// killed before that, the resent command may get a different answer [C4].
func TestNoOpCommandMayGetNewAnswerAfterServerKill(t *testing.T) {
	l := New()
	l.RecordSent("c", "p", fmt.Appendf(nil, voteCommand, "k0", 1))
	l.RecordReceived("p", []byte(`{"type":"done","command":"k0"}`))
	if got := l.CommandIDsWithFinalAnswer("c", time.Time{}); len(got) != 1 {
		t.Errorf("settled before the kill: %v, want the one command", got)
	}

	l.RecordServerKill()
	if got := l.CommandIDsWithFinalAnswer("c", time.Time{}); len(got) != 0 {
		t.Errorf("settled after the kill: %v, want none", got)
	}

	l.RecordReceived("p", []byte(`{"type":"event","stream":"item/m/i","seq":1,"command":"k0","body":{"n":1}}`))
	l.RecordReceived("p", []byte(`{"type":"done","command":"k0","positions_after_command":[{"stream":"item/m/i","seq":1}]}`))
	if got := l.Audit(stateWithBallot(t, 1)); len(got) != 0 {
		t.Errorf("violations: %+v, want none", got)
	}
}

func TestCheckBallotCounts(t *testing.T) {
	for counts, want := range map[string][]Kind{
		`{"options":[{"count":3},{"count":1}]}`: nil,
		`{"options":[{"count":2},{"count":1}]}`: {ViolationLost},
		`{"options":[{"count":3},{"count":2}]}`: {ViolationDuplicated},
		`{}`:                                    {ViolationLost, ViolationLost},
	} {
		l := New()
		if err := l.CheckBallotCounts([]int{3, 1}, []byte(counts)); err != nil {
			t.Fatal(err)
		}

		var got []Kind
		for _, f := range l.Audit(NewMeetingState()) {
			got = append(got, f.Kind)
		}

		if !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", counts, got, want)
		}
	}
}

func TestCheckReadFindsStaleReads(t *testing.T) {
	for seq, want := range map[uint64]int{6: 1, 7: 0, 8: 0} {
		l := New()
		l.RecordReceived("p", []byte(`{"type":"events","stream":"item/m/i","events":[{"seq":6,"body":{}},{"seq":7,"body":{}}]}`))
		known := l.NewestSeqs()
		l.RecordReceived("p", []byte(`{"type":"event","stream":"item/m/i","seq":9,"body":{}}`)) // arrives after the request
		l.CheckReadIsNotStale("a server", known, []Position{{"item/m/i", seq}, {"meeting/m", 1}})
		if got := l.Audit(NewMeetingState()); len(got) != want || (want > 0 && got[0].Kind != ViolationReordered) {
			t.Errorf("read at position %d: violations %+v, want %d", seq, got, want)
		}
	}
}

func TestAnswerMayOmitAbsenceStream(t *testing.T) {
	const event = `{"type":"event","stream":"absence/m","seq":%d,"command":"k2","body":{}}`
	l := sampleLedger(t)
	l.RecordReceived("secretary", fmt.Appendf(nil, event, 1))
	if got := l.Audit(stateWithBallot(t, 1)); len(got) != 0 {
		t.Errorf("reason recorded once: violations %v, want none", got)
	}

	l.RecordReceived("secretary", fmt.Appendf(nil, event, 3))
	if got := l.Audit(stateWithBallot(t, 1)); len(got) != 1 || got[0].Kind != ViolationDuplicated {
		t.Errorf("reason recorded twice: violations %v, want one duplicate", got)
	}
}
