package web_test

import (
	"net/http"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

func TestVotingRules(t *testing.T) { // [T5]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	member := newSignedInDevice(t, r, servertest.Chair)

	rule := roster.Rule{
		Name:     " Quy chế làm việc ",
		Source:   "Quyết định số 12/2026/QĐ-UBND",
		Date:     "2026-09-05",
		Base:     roster.VoteBaseAllMembers,
		Need:     roster.Fraction{Num: 1, Den: 2, More: true},
		Tie:      roster.TieChairmanDecides,
		StandIns: true,
	}

	const at = "/v1/rules/r-1"
	member.expectError("PUT", at, rule, 403, protocol.CodeNotAllowed)
	var first, again roster.Rule

	status := admin.callJSON("PUT", at, rule, &first)
	if status != http.StatusOK || first.ID != "r-1" || first.Version != 1 || first.Name != "Quy chế làm việc" {
		t.Fatalf("%d, %+v", status, first)
	}
	if status := admin.callJSON("PUT", at, rule, &again); status != http.StatusOK || again != first {
		t.Errorf("sent again: %d, %+v", status, again)
	}

	bad := rule
	bad.Need.Num = 7
	admin.expectError("PUT", at, bad, 400, protocol.CodeInvalid)
	bad = rule
	bad.Tie = roster.TieFails
	admin.expectError("PUT", at, bad, 409, "id_already_used")
	s := member.connect(protocol.Position{Stream: protocol.RoomStream})
	s.readUntil(protocol.TypeStream)
	bad.Version = 1
	if status := admin.callJSON("PUT", at, bad, &again); status != http.StatusOK || again.Version != 2 {
		t.Errorf("changed: %d, %+v", status, again)
	}

	s.readUntil(protocol.TypeEvent)
	member.expectError("DELETE", at, nil, 403, protocol.CodeNotAllowed)
	for range 2 {
		if status := admin.callJSON("DELETE", at, nil, nil); status != http.StatusNoContent {
			t.Errorf("removed: %d", status)
		}
	}

	admin.expectError("DELETE", "/v1/rules/a%20b", nil, 404, protocol.CodeNotFound)
}

func TestSavingAndReadingDaysOffForAYear(t *testing.T) { // [T6]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	member := newSignedInDevice(t, r, servertest.Chair)
	n := workday.HolidaySchedule{
		OfficialNotice:    "Thông báo số 12/TB-BNV",
		DatesOff:          []string{"2028-01-25"},
		ExtraWorkingDates: []string{"2028-02-05"},
	}

	const at = "/v1/days-off/2028"
	member.expectError("PUT", at, n, 403, protocol.CodeNotAllowed)
	s := member.connect(protocol.Position{Stream: protocol.RoomStream})
	s.readUntil(protocol.TypeStream)

	for range 2 {
		if status := admin.callJSON("PUT", at, n, nil); status != http.StatusNoContent {
			t.Errorf("entered: %d", status)
		}
	}

	s.readUntil(protocol.TypeEvent)
	admin.expectError("PUT", "/v1/days-off/2029", n, 400, protocol.CodeInvalid)
	admin.expectError("PUT", "/v1/days-off/next", n, 404, protocol.CodeNotFound)
	member.expectError("DELETE", at, nil, 403, protocol.CodeNotAllowed)

	for range 2 {
		if status := admin.callJSON("DELETE", at, nil, nil); status != http.StatusNoContent {
			t.Errorf("removed: %d", status)
		}
	}
}
