package protocol_test

import (
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/task"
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

// The fields that SPEC.md lists for task commands and events match their types, in order.
func TestSpecTaskFieldsMatchCode(t *testing.T) { // [Z2] [Z4]
	types := map[string]reflect.Type{}
	for _, kind := range task.CommandKinds() {
		c, err := task.DecodeCommand(fmt.Appendf(nil, `{"kind":%q}`, kind))
		if err != nil {
			t.Fatal(err)
		}
		types["Task command "+kind] = reflect.TypeOf(c)
	}
	for _, kind := range task.EventKinds() {
		e, err := task.DecodeBody(fmt.Appendf(nil, `{"kind":%q,"v":1}`, kind))
		if err != nil {
			t.Fatal(err)
		}
		types["Task event "+kind] = reflect.TypeOf(e)
	}
	var seen, all []string
	for _, heading := range []string{"Task command", "Task event"} {
		for _, row := range specRows(t, heading) {
			name := heading + " " + row[0]
			seen = append(seen, name)
			var fields []string
			for _, m := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(row[1], -1) {
				fields = append(fields, m[1])
			}
			if typ, ok := types[name]; ok && !slices.Equal(fields, fieldsOf(typ)) {
				t.Errorf("%s: SPEC.md has the fields %q, the program %q", name, fields, fieldsOf(typ))
			}
		}
	}
	for name := range types {
		all = append(all, name)
	}
	assertSameSet(t, "kinds", seen, all)
}

// The task roles in SPEC.md match the golden permission table.
func TestSpecTaskRolesMatchPermissions(t *testing.T) { // [Z2]
	data, err := os.ReadFile("../domain/task/testdata/rights.txt")
	if err != nil {
		t.Fatal(err)
	}
	may, cast := map[string][]string{}, []string(nil)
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
	for _, row := range specRows(t, "Task command") {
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
