package task

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/shared/text"
)

// Patterns for due dates: a date with an optional year, a month, a quarter, and this week.
var (
	datePattern    = regexp.MustCompile(`\b(\d{1,2})\s?(?:[/.-]|\s?tháng )\s?(\d{1,2})(?:(?:[/.-]| năm )(\d{4}))?\b`)
	monthPattern   = regexp.MustCompile(`tháng (\d{1,2})(?:(?:[/.-]| năm )(\d{4}))?\b`)
	quarterPattern = regexp.MustCompile(`quý (i{1,3}|iv|[1-4])(?:(?:[/.-]| năm )(\d{4}))?\b`)
	thisWeekPhrase = text.LowerWithAccents("trong tuần này")
)

// subjectDate matches a date that is directly followed by the deadline, as in "báo cáo quý III trong tuần này".
var subjectDate = regexp.MustCompile(`(?:\d{1,2}/\d{1,2}|tháng \d{1,2}|quý [iv1-4]{1,3})(?:(?:/| năm )\d{4})? ` +
	`(trước (?:ngày \d|\d+/)|trong (?:tuần này|tháng \d|quý ))`)

// quantityUnit matches what follows a range or a decimal that looks like a date, as in "5-7 ngày" or "2.5 km".
var quantityUnit = regexp.MustCompile(`^ ?(ngày|tuần|tháng|km|%|triệu|tỷ|ha( |$))`)

// deadlineWords are the words, such as "trước" (before), that mark the following date as a due date and not as a
// document's issue date.
var deadlineWords = []string{
	text.LowerWithAccents("trước"),
	text.LowerWithAccents("chậm nhất"),
	text.LowerWithAccents("muộn nhất"),
	"hạn ",
	"hạn:",
	text.LowerWithAccents("hoàn thành"),
	text.LowerWithAccents("xong"),
	text.LowerWithAccents("trong"),
	text.LowerWithAccents("đến hết"),
}

// deadlineWordSearchBytes is how many bytes before a date are searched for a word such as "trước" (before). It leaves
// room for a time of day and a weekday, as in "trước 14 giờ 00, thứ Sáu, ngày".
const deadlineWordSearchBytes = 48

// ParseDueDate returns the due date in a sentence. It returns "" if there is no due date or the date is before today.
func ParseDueDate(sentence, today string) string {
	now, err := time.Parse(time.DateOnly, today)
	if err != nil {
		return ""
	}

	s := subjectDate.ReplaceAllString(text.LowerWithAccents(sentence), "$1")
	for _, m := range datePattern.FindAllStringSubmatchIndex(s, -1) {
		if !introducesDeadline(s[:m[0]]) || (m[6] < 0 && quantityUnit.MatchString(s[m[1]:])) {
			continue
		}
		day := regexpGroupAsInt(s, m, 1)
		month := regexpGroupAsInt(s, m, 2)
		year := regexpGroupAsInt(s, m, 3)
		if due, ok := nextOccurrence(now, year, func(year int) time.Time { return dateOf(year, month, day) }); ok {
			return due
		}
	}

	for _, m := range monthPattern.FindAllStringSubmatchIndex(s, -1) {
		if month := regexpGroupAsInt(s, m, 1); introducesDeadline(s[:m[0]]) && month >= 1 && month <= 12 {
			if due, ok := nextOccurrence(now, regexpGroupAsInt(s, m, 2), func(year int) time.Time { return endOfMonth(year, month) }); ok {
				return due
			}
		}
	}

	for _, m := range quarterPattern.FindAllStringSubmatchIndex(s, -1) {
		quarter := slices.Index([]string{"i", "ii", "iii", "iv", "1", "2", "3", "4"}, s[m[2]:m[3]])%4 + 1
		due, ok := nextOccurrence(now, regexpGroupAsInt(s, m, 2), func(year int) time.Time { return endOfMonth(year, 3*quarter) })
		if ok && introducesDeadline(s[:m[0]]) {
			return due
		}
	}

	if strings.Contains(s, thisWeekPhrase) && now.Weekday() >= time.Monday && now.Weekday() <= time.Friday {
		return now.AddDate(0, 0, int(time.Friday-now.Weekday())).Format(time.DateOnly)
	}

	return ""
}

// NamesDeadline reports whether a text has a deadline with a date or a month from half a year before due, which has the form 2006-01-02.
func NamesDeadline(sentence, due string) bool {
	day, err := time.Parse(time.DateOnly, due)
	sentence = strings.ReplaceAll(text.LowerWithAccents(sentence), thisWeekPhrase, "")
	return err == nil && ParseDueDate(sentence, day.AddDate(0, -6, 0).Format(time.DateOnly)) != ""
}

// introducesDeadline reports whether the text before a date marks it as a due date. If a document number stands between
// the deadline word and the date, the date is that document's issue date and not a due date.
func introducesDeadline(before string) bool {
	before = before[max(0, len(before)-deadlineWordSearchBytes):]
	at := -1
	for _, w := range deadlineWords {
		at = max(at, strings.LastIndex(before, w))
	}
	return at >= 0 && !strings.ContainsAny(before[at:], "/;")
}

func regexpGroupAsInt(s string, m []int, group int) int {
	if m[2*group] < 0 {
		return 0
	}
	n, _ := strconv.Atoi(s[m[2*group]:m[2*group+1]]) // at most four digits
	return n
}

// nextOccurrence returns the date that dateInYear computes for the given year. If year is 0, it returns the first such
// date that is not in the past. It returns false if the date is in the past. A date without a year that passed within the
// last month does not mean next year's: the result is "" and true.
func nextOccurrence(now time.Time, year int, dateInYear func(year int) time.Time) (string, bool) {
	years := []int{year}
	if year == 0 {
		isJustMissed := func(day time.Time) bool { return day.Before(now) && day.After(now.AddDate(0, -1, 0)) }
		if isJustMissed(dateInYear(now.Year())) || isJustMissed(dateInYear(now.Year()-1)) {
			return "", true
		}
		years = []int{now.Year(), now.Year() + 1}
	}

	for _, y := range years {
		if day := dateInYear(y); !day.IsZero() && !day.Before(now) {
			return day.Format(time.DateOnly), true
		}
	}

	return "", false
}

// dateOf returns the date, or the zero time if it does not exist.
func dateOf(year, month, day int) time.Time {
	t := time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	if t.Day() != day || int(t.Month()) != month {
		return time.Time{}
	}
	return t
}

func endOfMonth(year, month int) time.Time {
	return time.Date(year, time.Month(month)+1, 0, 0, 0, 0, 0, time.UTC)
}
