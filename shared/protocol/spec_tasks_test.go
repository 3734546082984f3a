package protocol_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/task"
	"phonghop/test/spec"
)

// checkTaskExample decodes and re-encodes an example from the chapter on tasks.
func checkTaskExample(kind string, data []byte, seen map[string]bool) error {
	var again []byte
	switch kind {
	case "TasksSnapshot":
		b, err := task.Restore(data)
		if err != nil {
			return err
		}
		if again, err = b.Snapshot(); err != nil {
			return err
		}
	case "task command":
		c, err := task.DecodeCommand(data)
		if err != nil {
			return err
		}
		seen[kind+" "+c.Kind()] = true
		if again, err = task.EncodeCommand(c); err != nil {
			return err
		}
	default:
		e, err := task.DecodeBody(data)
		if err != nil {
			return err
		}
		if _, unknown := e.(task.UnknownBody); !unknown {
			seen[kind+" "+e.Kind()] = true
		}
		if again, err = task.EncodeBody(e); err != nil {
			return err
		}
	}

	return sameJSON(data, again)
}

// The task roles in SPEC.md match the golden permission table.
func TestSpecTaskRolesMatchPermissions(t *testing.T) { // [Z2]
	data, err := os.ReadFile("../domain/task/testdata/rights.txt")
	if err != nil {
		t.Fatal(err)
	}

	may := map[string][]string{}
	cast := []string(nil)
	for line := range strings.Lines(string(data)) {
		f := strings.Fields(strings.Replace(line, "give a part", "divide", 1))
		switch {
		case len(f) == 0 || f[0] == "==":
		case f[0] == "chair":
			cast = f
		default:
			for i, verdict := range f[1:] {
				if verdict == "yes" && !slices.Contains(may["task."+f[0]], cast[i]) {
					may["task."+f[0]] = append(may["task."+f[0]], cast[i])
				}
			}
		}
	}

	who := map[string][]string{"assigner": {"chair", "clerk"}, "assignee": {"lead"}, "helper": {"helper"}, "desk": {"desk"}}
	for _, row := range spec.Rows(t, "Task command") {
		if row[0] == "task.assign" {
			continue // depends on the room's meetings
		}
		var want []string
		for role := range strings.SplitSeq(row[2], ", ") {
			want = append(want, who[role]...)
		}
		if got := may[row[0]]; !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
			t.Errorf("%s: SPEC.md lets in %q, the program %q", row[0], want, got)
		}
	}
}
