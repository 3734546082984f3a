package engine_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/task"
)

func TestDecodeTasksSortsManyRows(t *testing.T) {
	lines := make([]engine.TaskRow, 2500)
	start := time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC)
	for i := range lines {
		lines[i] = engine.TaskRow{Task: fmt.Sprint(i), Body: fmt.Appendf(nil, `{"id":"%d","given":%q}`, i, start.Add(-time.Duration(i)*time.Minute).Format(time.RFC3339))}
	}
	all, err := engine.DecodeTasks(lines)
	if err != nil || len(all) != len(lines) {
		t.Fatal(len(all), err)
	}
	for i, x := range all {
		if want := task.ID(fmt.Sprint(len(lines) - 1 - i)); x.ID != want {
			t.Fatalf("%s stands where %s should", x.ID, want)
		}
	}
	lines[2400].Body = []byte("{")
	if _, err := engine.DecodeTasks(lines); err == nil || !strings.Contains(err.Error(), "task 2400") {
		t.Errorf("a damaged line: %v", err)
	}
}
