package demodata_test

import (
	"bytes"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"phonghop/server/internal/app/demodata"
)

func person(t *testing.T, key string) demodata.Person {
	t.Helper()
	for _, p := range demodata.People() {
		if p.Key == key {
			return p
		}
	}
	t.Errorf("no person has the key %q", key)
	return demodata.Person{}
}

func TestPeople(t *testing.T) {
	counts := map[demodata.Role]int{}
	members, vice := 0, 0

	keys := map[string]bool{}
	names := map[string]bool{}
	pins := map[string]bool{}
	for i, p := range demodata.People() {
		counts[p.Role]++
		if p.IsCommitteeMember {
			members++
		}
		if strings.HasPrefix(p.Position, "Phó Chủ tịch") {
			vice++
		}
		if p.ListOrder != i+1 {
			t.Errorf("%s has precedence %d at place %d", p.Name, p.ListOrder, i+1)
		}
		if keys[p.Key] || names[p.Name] || pins[p.PIN] {
			t.Errorf("%s: key, name or PIN is used twice", p.Name)
		}

		keys[p.Key] = true
		names[p.Name] = true
		pins[p.PIN] = true
		if !regexp.MustCompile(`^\d{6}$`).MatchString(p.PIN) || isTrivialPIN(p.PIN) {
			t.Errorf("%s has the PIN %q", p.Name, p.PIN)
		}
		if p.Role != demodata.RoleProjector && (p.Position == "" || p.Unit == "") {
			t.Errorf("%s lacks position or unit", p.Name)
		}
	}

	want := map[demodata.Role]int{
		demodata.RoleChair:     1,
		demodata.RoleDelegate:  18,
		demodata.RoleSecretary: 2,
		demodata.RoleGuest:     10,
		demodata.RoleProjector: 1,
	}
	if diff := cmp.Diff(want, counts); diff != "" {
		t.Errorf("roles (-want +got):\n%s", diff)
	}
	if members != 19 || vice != 3 {
		t.Errorf("%d members and %d vice chairmen, want 19 and 3", members, vice)
	}
}

// isTrivialPIN reports whether a PIN has few distinct digits or is a sequence.
func isTrivialPIN(pin string) bool {
	digits := map[rune]bool{}
	for _, r := range pin {
		digits[r] = true
	}
	return len(digits) < 4 || strings.Contains("0123456789", pin) || strings.Contains("9876543210", pin)
}

func TestMeetings(t *testing.T) {
	documents := map[string]demodata.Document{}
	for _, d := range demodata.Documents() {
		documents[d.Key] = d
	}

	used := map[string]int{}
	for _, m := range demodata.Meetings(demodata.MeetingDay) {
		participants := map[string]bool{}
		chairs := 0
		for _, p := range m.Participants {
			person(t, p.PersonKey)
			participants[p.PersonKey] = true
			if p.Role == demodata.RoleChair {
				chairs++
			}
		}

		if chairs != 1 {
			t.Errorf("%s: %d chairs, want 1", m.Title, chairs)
		}

		for _, item := range m.Items {
			if !participants[item.ReporterKey] {
				t.Errorf("%s, item %s: the reporter %q does not take part", m.Title, item.Number, item.ReporterKey)
			}

			for _, g := range item.GuestKeys {
				if !participants[g] || person(t, g).IsCommitteeMember {
					t.Errorf("%s, item %s: %q is not a guest of the meeting", m.Title, item.Number, g)
				}
			}

			if p := person(t, item.ReporterKey); !p.IsCommitteeMember && !contains(item.GuestKeys, p.Key) {
				t.Errorf("item %s is reported by %s, who is not invited to it", item.Number, p.Name)
			}
			if item.Restricted != (item.TitleForOutsiders != "") || (item.PreparedVote != nil) != (item.Kind == demodata.KindVote) {
				t.Errorf("item %s: its neutral title or ballot does not match its kind", item.Number)
			}

			for _, key := range item.DocumentKeys {
				used[key]++
				if d, ok := documents[key]; !ok || d.Restricted != item.Restricted {
					t.Errorf("item %s: document %q is missing or of another audience", item.Number, key)
				}
			}
		}
	}

	for key := range documents {
		if used[key] != 1 {
			t.Errorf("document %q is used %d times", key, used[key])
		}
	}
}

func contains(list []string, key string) bool {
	for _, k := range list {
		if k == key {
			return true
		}
	}
	return false
}

func TestRegularMeeting(t *testing.T) {
	all := demodata.Meetings(demodata.MeetingDay)
	m := all[0]
	if m.Title != "Phiên họp thường kỳ tháng 11 năm 2026" || m.Status != demodata.StatusPublished || len(m.Items) != 6 {
		t.Errorf("the first meeting is %q, %s, with %d items", m.Title, m.Status, len(m.Items))
	}
	if want := time.Date(2026, 11, 25, 1, 0, 0, 0, time.UTC); !m.Start.Equal(want) {
		t.Errorf("it starts at %v, want %v", m.Start, want)
	}
	if !m.Items[4].PreparedVote.IsSecret || m.Items[1].PreparedVote.IsSecret {
		t.Error("the vote about personnel must be secret, that about the budget open")
	}
	if len(m.Items[4].GuestKeys) > 0 {
		t.Error("the restricted item has guests")
	}

	if all[1].Status != demodata.StatusDraft || !all[1].Start.After(m.Start) {
		t.Error("the second meeting must be a later draft")
	}

	other := demodata.Meetings(time.Date(2027, 3, 1, 23, 30, 0, 0, time.UTC))[0].Start
	if want := time.Date(2027, 3, 1, 1, 0, 0, 0, time.UTC); !other.Equal(want) {
		t.Errorf("for another day it starts at %v, want %v", other, want)
	}
}

// documentFiles reads the documents once for all tests.
var documentFiles = sync.OnceValues(func() (map[string][]byte, error) {
	out := map[string][]byte{}
	for _, d := range demodata.Documents() {
		var b bytes.Buffer
		if err := d.WritePDF(&b); err != nil {
			return nil, err
		}
		out[d.Key] = b.Bytes()
	}
	return out, nil
})

var pdfPageObjectPattern = regexp.MustCompile(`/Type /Page\n`)

func TestDocumentSizes(t *testing.T) {
	limits := map[string][2]int{ // minimum and maximum page count
		demodata.MonthlyReportDocumentID:     {60, 90},
		demodata.SlidesDocumentID:            {10, 15},
		demodata.BudgetProposalDocumentID:    {6, 9},
		demodata.DraftResolutionDocumentID:   {2, 5},
		demodata.BudgetAnnexDocumentID:       {8, 14},
		demodata.ProjectListDocumentID:       {300, 300},
		demodata.ZoningProposalDocumentID:    {2, 4},
		demodata.LandUseMapDocumentID:        {1, 1},
		demodata.ScannedLetterDocumentID:     {2, 3},
		demodata.PersonnelProposalDocumentID: {2, 3},
		demodata.ConclusionsDocumentID:       {2, 3},
		demodata.WorkProgrammeDocumentID:     {2, 4},
	}

	files, err := documentFiles()
	if err != nil {
		t.Fatal(err)
	}

	total := 0
	for key, data := range files {
		total += len(data)
		limit, ok := limits[key]
		if pages := len(pdfPageObjectPattern.FindAll(data, -1)); !ok || pages < limit[0] || pages > limit[1] {
			t.Errorf("%s has %d pages, want %v", key, pages, limit)
		}
		if len(data) > 5<<20 {
			t.Errorf("%s takes %d bytes", key, len(data))
		}
	}

	if total > 4<<20 {
		t.Errorf("all documents take %d bytes", total)
	}
}

func TestLongDocumentsHaveOutlines(t *testing.T) {
	files, err := documentFiles()
	if err != nil {
		t.Fatal(err)
	}

	for key, least := range map[string]int{
		demodata.MonthlyReportDocumentID: 80,
		demodata.ProjectListDocumentID:   70,
		demodata.BudgetAnnexDocumentID:   5,
		demodata.SlidesDocumentID:        10,
	} {
		if n := bytes.Count(files[key], []byte("/Parent ")) - len(pdfPageObjectPattern.FindAll(files[key], -1)); n < least {
			t.Errorf("%s has %d bookmarks, want %d or more", key, n, least)
		}
	}
}

func TestFileNames(t *testing.T) {
	for _, d := range demodata.Documents() {
		if !strings.HasSuffix(d.FileName, ".pdf") || strings.ContainsAny(d.FileName, `/\:*?"<>|`) || d.Title == "" || d.Kind == "" {
			t.Errorf("%s: file name %q, title %q, kind %q", d.Key, d.FileName, d.Title, d.Kind)
		}
	}
}
