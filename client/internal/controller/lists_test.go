//go:build !js

package controller

import (
	"slices"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
)

// Lists survive a server restart, and delegates cannot change them.
func TestSuggestionListsReachEveryDevice(t *testing.T) {
	r := servertest.New(t)
	secretary, reader := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	reader.signIn(r, servertest.Delegate, false)
	codes := make(chan string, 1)
	done := func(code string) { codes <- code }
	secretary.SetList(roster.ListPlaces, []string{"Hội trường Thống Nhất", "Phòng họp số 1"}, done)
	secretary.mustSucceed(<-codes)
	has := func() bool {
		return slices.Equal(reader.People().Lists[roster.ListPlaces], []string{"Hội trường Thống Nhất", "Phòng họp số 1"})
	}
	reader.waitFor("the list", has)
	reader.SetList(roster.ListPlaces, nil, done)
	if code := <-codes; code != "not_allowed" {
		t.Errorf("a delegate changes a list: %q", code)
	}
	secretary.SetList("no such list", nil, done)
	if code := <-codes; code != "invalid" {
		t.Errorf("a list that is none: %q", code)
	}
	r.Stop()
	r.Start()
	again := startDevice(t, t.TempDir())
	again.signIn(r, servertest.Delegate, false)
	again.waitFor("the list after a restart", func() bool { return len(again.People().Lists[roster.ListPlaces]) == 2 })
	secretary.waitFor("back", func() bool { return secretary.Meetings().Status.Link == "live" })
	secretary.ResetList(roster.ListPlaces, done)
	secretary.mustSucceed(<-codes)
	again.waitFor("the way back", func() bool { _, own := again.People().Lists[roster.ListPlaces]; return !own })
}
