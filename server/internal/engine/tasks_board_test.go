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
	rows := make([]engine.TaskRow, 2500)
	start := time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC)
	for i := range rows {
		rows[i] = engine.TaskRow{
			TaskID: fmt.Sprint(i),
			Body:   fmt.Appendf(nil, `{"id":"%d","assigned_at":%q}`, i, start.Add(-time.Duration(i)*time.Minute).Format(time.RFC3339)),
		}
	}

	all, err := engine.DecodeTasks(rows)
	if err != nil || len(all) != len(rows) {
		t.Fatal(len(all), err)
	}

	for i, x := range all {
		if want := task.ID(fmt.Sprint(len(rows) - 1 - i)); x.ID != want {
			t.Fatalf("task ID = %s, want %s", x.ID, want)
		}
	}

	rows[2400].Body = []byte("{")
	if _, err := engine.DecodeTasks(rows); err == nil || !strings.Contains(err.Error(), "task 2400") {
		t.Errorf("DecodeTasks error = %v, want one that names task 2400", err)
	}
}
