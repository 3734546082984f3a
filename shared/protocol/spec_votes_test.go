package protocol_test

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/test/spec"
)

// SPEC.md must list every vote field, so that a client can be written from it alone.
func TestSpecListsAllVoteFields(t *testing.T) { // [Q15] [Q16]
	var told []string
	for _, row := range spec.Rows(t, "Field of a vote") {
		for _, m := range regexp.MustCompile("`([a-z_]+)`").FindAllStringSubmatch("`"+strings.Join(row, "` "), -1) {
			told = append(told, m[1])
		}
	}

	table := " " + strings.Join(told, " ") + " "
	for _, of := range []any{
		meeting.VotePlan{},
		meeting.PageRef{},
		poll.Poll{},
		poll.Option{},
		poll.Rule{},
		poll.RequiredFraction{},
		poll.GradeThreshold{},
	} {
		typ := reflect.TypeOf(of)
		for _, f := range fieldsOf(typ) {
			name := strings.TrimSuffix(f, "?")
			if name != "poll" && name != "rule" && !strings.Contains(table, " "+name+" ") {
				t.Errorf("the table of votes lacks %s of %s", name, typ)
			}
		}
	}

	all := spec.Text(t)
	for _, of := range []any{
		poll.VoterRoll{},
		poll.Result{},
		poll.OptionResult{},
		poll.ManualTally{},
		poll.Ballot{},
		meeting.Voting{},
		ink.Stroke{},
	} {
		for _, f := range fieldsOf(reflect.TypeOf(of)) {
			if name := strings.TrimSuffix(f, "?"); !strings.Contains(all, "`"+name+"`") {
				t.Errorf("SPEC.md does not say what %s of %T is", name, of)
			}
		}
	}

	for _, value := range constantValues(t, "../domain/poll/tally.go", "") {
		if !strings.Contains(all, "`"+value+"`") {
			t.Errorf("SPEC.md does not have the verdict or reason %q", value)
		}
	}

	words, err := os.ReadFile("../../assets/translations/vi.json")
	if err != nil {
		t.Fatal(err)
	}

	for _, m := range regexp.MustCompile(`"vote\.option\.([a-z_]+)":`).FindAllStringSubmatch(string(words), -1) {
		if !strings.Contains(all, "`"+m[1]+"`") {
			t.Errorf("SPEC.md does not name the option %s, which has words", m[1])
		}
	}
}

// The annotation examples in SPEC.md must pass the server's validation.
func TestSpecInkExamplesAreValid(t *testing.T) { // [W4]
	found := regexp.MustCompile(`"ink":"([^"]*)"`).FindAllStringSubmatch(spec.Text(t), -1)
	if len(found) == 0 {
		t.Fatal("no ink was found")
	}

	for _, m := range found {
		if points, err := ink.Unpack(m[1]); err != nil || len(points) == 0 {
			t.Errorf("%s: %v", m[1], err)
		}
	}
}
