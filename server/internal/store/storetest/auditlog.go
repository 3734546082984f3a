package storetest

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/shared/protocol"
)

// RunAuditStoreTests tests an implementation of audit.Store. The parameter setup is described at RunEventLogTests.
func RunAuditStoreTests(t *testing.T, setup func(t *testing.T) (open func() audit.Store)) {
	t.Run("Find", func(t *testing.T) { testAuditFind(t, setup(t)) })
	t.Run("Reports", func(t *testing.T) { testAuditReports(t, setup(t)) })
	t.Run("Retention", func(t *testing.T) { testAuditRetention(t, setup(t)) })
}

func newSignInRecord(minutes int, person, kind string) protocol.SignInRecord {
	return protocol.SignInRecord{
		At:          testTime.Add(time.Duration(minutes) * time.Minute),
		What:        kind,
		Person:      person,
		Name:        "Đỗ Khắc Tường",
		Device:      protocol.Device{ID: "d1", Name: "Máy tính bảng 12", Shared: true},
		From:        protocol.SignInFromLocalNetwork,
		Unencrypted: true,
		Code:        "wrong_pin",
		Times:       3,
		By:          "Trần Thu Vân",
	}
}

func testAuditFind(t *testing.T, open func() audit.Store) {
	s := open()
	if head, err := s.Head(t.Context()); head != "" || err != nil {
		t.Errorf("Head of an empty log = %q, %v", head, err)
	}

	all := []protocol.SignInRecord{
		newSignInRecord(0, "p1", protocol.SignedIn),
		newSignInRecord(1, "", protocol.SignInRefused),
		newSignInRecord(2, "p1", protocol.SignInRefused),
		newSignInRecord(3, "p2", protocol.SignedIn),
	}

	all[2].Category = protocol.AuditGuessing
	all[3].Category = protocol.AuditDocuments
	all[3].Title = "Tờ trình 100%.pdf"
	all[3].Address = "192.168.1.20"

	if err := s.Add(t.Context(), all[:3]...); err != nil {
		t.Fatal(err)
	}

	before, err := s.Head(t.Context())
	if err != nil || before == "" {
		t.Errorf("head: %q, %v", before, err)
	}
	if err := s.Add(t.Context(), all[3]); err != nil {
		t.Fatal(err)
	}
	if after, err := s.Head(t.Context()); err != nil || after == before {
		t.Errorf("Head after Add = %q, %v, want a new head", after, err)
	}

	for i := range all {
		all[i].ID = int64(i + 1)
	}

	s = open()
	for _, c := range []struct {
		q    audit.Query
		want []int // ids
	}{
		{audit.Query{Limit: 9}, []int{4, 3, 2, 1}},
		{audit.Query{Limit: 2}, []int{4, 3}},
		{audit.Query{Limit: 2, BeforeID: 3}, []int{2, 1}},
		{audit.Query{Limit: 9, PersonID: "p1"}, []int{3, 1}},
		{audit.Query{Limit: 9, OnlyRefused: true}, []int{3, 2}},
		{audit.Query{Limit: 9, From: all[1].At, Until: all[3].At}, []int{3, 2}},
		{audit.Query{Limit: 9, PersonID: "p1", OnlyRefused: true, Until: all[2].At}, nil},
		{audit.Query{Limit: 2, AfterID: 1, OldestFirst: true}, []int{2, 3}},
		{audit.Query{Limit: 9, Categories: []protocol.AuditCategory{protocol.AuditSignIns, protocol.AuditDocuments}}, []int{4, 2, 1}},
		{audit.Query{Limit: 9, Text: "100% TO trình 168.1.20"}, []int{4}},
		{audit.Query{Limit: 9, Text: "t_ trinh"}, nil},
	} {
		got, err := s.Find(t.Context(), c.q)
		for i := range got {
			if got[i].ID == 3 && got[i].Hash != before {
				t.Errorf("hash of record 3 = %q, want the head after it, %q", got[i].Hash, before)
			}
			got[i].Hash = ""
		}

		var want []protocol.SignInRecord
		for _, id := range c.want {
			want = append(want, all[id-1])
		}

		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%+v: %v, %v, want %v", c.q, got, err, want)
		}
	}
}

// testAuditRetention checks that audit entries are deleted only because of their age. A large number of newer entries
// must not cause an entry to be deleted.
func testAuditRetention(t *testing.T, open func() audit.Store) {
	s := open()
	old := newSignInRecord(0, "p1", protocol.SignedIn)
	late := old
	late.At = old.At.Add(365*24*time.Hour + time.Minute)

	for _, r := range []protocol.SignInRecord{old, late} {
		if err := s.Add(t.Context(), r); err != nil {
			t.Fatal(err)
		}
	}

	for _, step := range []struct {
		before time.Time
		want   int
	}{{old.At, 0}, {old.At.Add(time.Minute), 1}, {late.At.Add(time.Minute), 0}} { // the newest record always stays
		if n, err := s.Prune(t.Context(), step.before); err != nil || n != step.want {
			t.Errorf("Prune(%v) = %d, %v, want %d", step.before, n, err, step.want)
		}
	}

	if got, err := s.Find(t.Context(), audit.Query{Limit: 9}); err != nil || len(got) != 1 || !got[0].At.Equal(late.At) {
		t.Errorf("after a year: %v, %v", got, err)
	}

	many := make([]protocol.SignInRecord, 50_001)
	for i := range many {
		many[i] = late
		many[i].Person = fmt.Sprint(i)
	}

	if err := s.Add(t.Context(), many...); err != nil {
		t.Fatal(err)
	}
	if n, err := s.Prune(t.Context(), late.At); err != nil || n != 0 {
		t.Errorf("Prune = %d, %v, want 0", n, err)
	}

	got, err := s.Find(t.Context(), audit.Query{Limit: len(many) + 9})
	if err != nil || len(got) != len(many)+1 || got[len(got)-1].Person != "p1" {
		t.Errorf("Find = %d records, %v, want all of them", len(got), err)
	}
}

// testAuditReports checks that a device's report is stored once per person, also after a restart.
func testAuditReports(t *testing.T, open func() audit.Store) {
	report := func(person, id string) protocol.AuditRecord {
		return protocol.AuditRecord{
			At:       testTime,
			What:     protocol.AuditOpened,
			Category: protocol.AuditDocuments,
			Person:   person,
			ReportID: id,
		}
	}

	for _, batch := range [][]protocol.AuditRecord{
		{report("p1", "a"), report("p1", "a")},
		{report("p1", "a")},
		{report("p1", "a"), report("p2", "a"), report("p1", "b")},
	} {
		if err := open().Add(t.Context(), batch...); err != nil {
			t.Fatal(err)
		}
	}

	if got, err := open().Find(t.Context(), audit.Query{Limit: 9}); err != nil || len(got) != 3 || got[0].ID != 3 {
		t.Errorf("Find = %+v, %v, want 3 records", got, err)
	}
}
