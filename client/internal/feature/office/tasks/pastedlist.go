//go:build !no_desk

package tasks

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"phonghop/shared/text"
)

// Limits on a pasted list.
const (
	MaxPastedRows  = 300
	maxPastedBytes = 2 << 20
	maxTitleRows   = 6 // above the header, including it
)

// listLine is a row of a pasted list, with its cells as they were written.
type listLine struct{ description, assignee, due, status string }

// listColumns holds the position of each column, or -1.
type listColumns struct{ description, assignee, due, status int }

// parseList reads tab-separated rows. Without a header, the columns are the task, the assignee and the deadline, after an optional number.
func parseList(pasted string) (lines []listLine) {
	rows := splitRows(pasted)
	columns := listColumns{description: 0, assignee: 1, due: 2, status: -1}
	if len(rows) > 0 && ordinal.MatchString(rows[0][0]) && len(rows[0]) > 1 {
		columns = listColumns{description: 1, assignee: 2, due: 3, status: -1}
	}

	for i, row := range rows[:min(len(rows), maxTitleRows)] {
		if header := readHeader(row); header.description >= 0 && header.assignee >= 0 {
			columns = header
			rows = rows[i+1:]
			break
		}
	}

	for _, row := range rows {
		cell := func(at int) string {
			if at < 0 || at >= len(row) {
				return ""
			}
			return row[at]
		}
		line := listLine{
			description: joinLines(cell(columns.description)),
			assignee:    joinLines(cell(columns.assignee)),
			due:         cell(columns.due),
			status:      cell(columns.status),
		}
		if !ordinal.MatchString(line.description) { // also the row that numbers the columns
			lines = append(lines, line)
		}
	}
	return lines
}

// joinLines puts a cell on one line, because lists and notices show only the first line of a task.
func joinLines(cell string) string { return strings.Join(strings.Fields(cell), " ") }

// ordinal matches an empty cell, and the number of a row or a column.
var ordinal = regexp.MustCompile(`^\(?([0-9.]*|[IVX]+\.?)\)?$`)

// splitRows returns the trimmed cells of each row that is not empty. Excel quotes a cell only if it has a line break or a tab.
func splitRows(pasted string) (rows [][]string) {
	rest := strings.ToValidUTF8(pasted[:min(len(pasted), maxPastedBytes)], "")
	rest = strings.ReplaceAll(rest, "\r\n", "\n") + "\n"

	var row []string
	for rest != "" {
		end := strings.IndexAny(rest, "\t\n")
		cell := rest[:end]
		if quoted := quotedCell.FindString(rest); quoted != "" {
			end = len(quoted) - 1
			cell = strings.ReplaceAll(quoted[1:end-1], `""`, `"`)
		}

		row = append(row, strings.TrimSpace(cell))
		if rest[end] == '\n' {
			if strings.Join(row, "") != "" {
				rows = append(rows, row)
			}
			row = nil
		}
		rest = rest[end+1:]
	}
	return rows
}

var quotedCell = regexp.MustCompile(`^"([^"]|"")*"[\t\n]`)

// The titles of columns, without accents. The first that matches counts.
var (
	otherTitle       = regexp.MustCompile(`phoi hop|(nguoi|ngay|van ban|co quan|lanh dao) giao|theo doi|^(nguoi|lanh dao) chi dao`)
	dueTitle         = regexp.MustCompile(`^(thoi )?han\b|^thoi gian|^ngay (den han|het han|phai)`)
	statusTitle      = regexp.MustCompile(`^(tinh trang|trang thai|ket qua|tien do|tinh hinh)`)
	descriptionTitle = regexp.MustCompile(`^(ten )?(noi dung|nhiem vu|cong viec|viec)\b`)
	assigneeTitle    = regexp.MustCompile(`^(chu tri|don vi|co quan|nguoi|can bo|bo phan|phu trach|giao cho|thuc hien)\b`)
)

func readHeader(row []string) listColumns {
	out := listColumns{description: -1, assignee: -1, due: -1, status: -1}
	if slices.ContainsFunc(row, writtenDate.MatchString) {
		return out
	}

	for at, cell := range slices.Backward(row) { // the first of two like columns counts
		const maxTitleWords = 8
		switch title := text.LowerWithoutAccents(joinLines(cell)); {
		case len(strings.Fields(title)) > maxTitleWords, otherTitle.MatchString(title):
		case dueTitle.MatchString(title):
			out.due = at
		case statusTitle.MatchString(title):
			out.status = at
		case descriptionTitle.MatchString(title):
			out.description = at
		case assigneeTitle.MatchString(title):
			out.assignee = at
		}
	}
	return out
}

var writtenDate = regexp.MustCompile(`\b(\d{1,2})[/.-](\d{1,2})[/.-](?:20)?(\d\d)\b`)

// dueDate returns the deadline as 2006-01-02, or "" for an empty cell. ok is false unless the cell is empty or has exactly one date.
func (l listLine) dueDate() (due string, ok bool) {
	found := writtenDate.FindAllStringSubmatch(l.due, 2)
	if len(found) != 1 {
		return "", l.due == ""
	}
	day, err := time.Parse("2/1/06", strings.Join(found[0][1:], "/"))
	if err != nil {
		return "", false
	}
	return day.Format(time.DateOnly), true
}

var doneStatus = regexp.MustCompile(`^(da )?(hoan thanh|xong)( dung han| tre han| qua han)?\.?$`)

func (l listLine) isDone() bool { return doneStatus.MatchString(text.LowerWithoutAccents(l.status)) }
