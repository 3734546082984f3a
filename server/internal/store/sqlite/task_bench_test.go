package sqlite_test

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// benchmarkTaskCount is the number of open tasks in a whole city.
const benchmarkTaskCount = 50_000

// BenchmarkTasks measures reading one person's tasks, and reading all open tasks with their reminders. It compares each
// time with that of a plain SQL query.
func BenchmarkTasks(b *testing.B) {
	dir := b.TempDir()
	db := openAt(b, dir)
	now := time.Date(2027, 1, 27, 9, 0, 0, 0, workday.VietnamTimeZone)
	for from := 0; from < benchmarkTaskCount; from += 1000 {
		batch := engine.LogWriteBatch{Owner: "tasks"}
		for n := from; n < from+1000; n++ {
			batch.Tasks = append(batch.Tasks, newBenchmarkTask(b, n, now))
		}
		if err := db.Log().Append(b.Context(), batch); err != nil {
			b.Fatal(err)
		}
	}

	plain, err := sql.Open("sqlite", filepath.Join(dir, "phonghop.db"))
	if err != nil {
		b.Fatal(err)
	}

	b.Cleanup(func() { _ = plain.Close() })
	timeRawQuery := func(b *testing.B, where string) time.Duration {
		start := time.Now()
		rows, err := plain.QueryContext(b.Context(), `SELECT body FROM task t WHERE `+where)
		if err != nil {
			b.Fatal(err)
		}
		defer func() { _ = rows.Close() }()

		for rows.Next() {
			var body []byte
			if err := rows.Scan(&body); err != nil {
				b.Fatal(err)
			}
		}

		if err := rows.Err(); err != nil {
			b.Fatal(err)
		}

		return time.Since(start)
	}

	b.Run("board", func(b *testing.B) {
		var storeTime, sql time.Duration
		for b.Loop() {
			start := time.Now()
			all, err := db.Log().Tasks(b.Context(), engine.TaskFilter{Person: "p-7", OnlyOpen: true})
			if err != nil || len(all) != 300 {
				b.Fatal(len(all), err)
			}
			decodeTasks(b, all)
			storeTime += time.Since(start)
			sql += timeRawQuery(b, `t.finished = 0 AND t.id IN (SELECT task FROM task_person WHERE person = 'p-7')`)
		}

		reportTimings(b, storeTime, sql, 100*time.Millisecond)
	})

	b.Run("morning", func(b *testing.B) {
		var storeTime, sql time.Duration
		for b.Loop() {
			start := time.Now()
			all, err := db.Log().Tasks(b.Context(), engine.TaskFilter{OnlyOpen: true})
			if err != nil {
				b.Fatal(err)
			}

			schedule := obligation.NewSchedule(nil, now)
			reminders := 0
			for _, x := range decodeTasks(b, all) {
				for _, o := range obligation.OfTask(x) {
					if schedule.Reminds(o, now.AddDate(0, 0, -1)) {
						reminders++
					}
				}
			}

			if reminders < 100 {
				b.Fatal(reminders, "reminders")
			}

			storeTime += time.Since(start)
			sql += timeRawQuery(b, `t.finished = 0`)
		}

		reportTimings(b, storeTime, sql, 2*time.Second)
	})
}

func reportTimings(b *testing.B, storeTime, sql, limit time.Duration) {
	perRun := storeTime / time.Duration(b.N)
	b.ReportMetric(float64(perRun)/float64(time.Millisecond), "ms/run")
	b.ReportMetric(float64(storeTime)/float64(sql), "x-bare-sql")
	b.ReportMetric(float64(perRun)/float64(limit), "of-limit")
}

func decodeTasks(b *testing.B, rows []engine.TaskRow) []task.Task {
	out, err := engine.DecodeTasks(rows)
	if err != nil {
		b.Fatal(err)
	}
	return out
}

func newBenchmarkTask(b *testing.B, n int, now time.Time) engine.TaskRow {
	party := func(n int) task.Party {
		return task.Party{Person: task.PersonID(fmt.Sprint("p-", n%500)), Name: "Nguyễn Văn An", Position: "Giám đốc", Unit: "Sở Tài chính"}
	}
	assignedAt := now.AddDate(0, 0, -30)

	x := task.Task{
		ID:          task.ID(fmt.Sprintf("t-%05d", n)),
		Description: "Hoàn thiện phương án sắp xếp trụ sở làm việc của các cơ quan, đơn vị",
		Due:         now.AddDate(0, 0, n%60-20).Format(time.DateOnly),
		Assigner:    party(n),
		Assignee:    party(n/500 + n + 1),
		Helpers:     []task.Party{party(n/500 + n + 200)},
		State:       task.Accepted,
		AssignedAt:  assignedAt,
		Since:       assignedAt,
		UpdatedAt:   assignedAt,
	}

	body, err := json.Marshal(x)
	if err != nil {
		b.Fatal(err)
	}

	row := engine.TaskRow{
		TaskID:     string(x.ID),
		RootTaskID: string(x.ID),
		AssignerID: string(x.Assigner.Person),
		MeetingID:  fmt.Sprint("m-", n/50),
		DueDate:    x.Due,
		ChangedAt:  assignedAt,
		Body:       body,
	}

	for _, p := range x.InvolvedPeople() {
		row.People = append(row.People, string(p))
	}

	return row
}
