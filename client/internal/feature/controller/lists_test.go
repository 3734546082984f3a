//go:build !js

package controller

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Suggestion lists survive a server restart, and delegates cannot change them.
func TestSuggestionListsReachEveryDevice(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	reader.signIn(r, servertest.Delegate, false)
	errs := make(chan error, 1)
	done := func(err error) { errs <- err }

	secretary.Device.Send(
		protocol.SetSuggestionList.With(
			protocol.SuggestionList{Entries: []string{"Hội trường Thống Nhất", "Phòng họp số 1"}},
			string(roster.ListOfMeetingKinds),
		).Call,
		nil,
		done,
	)

	secretary.mustSucceed(<-errs)
	has := func() bool {
		return slices.Equal(reader.RoomAdmin.People().SuggestionLists[roster.ListOfMeetingKinds], []string{
			"Hội trường Thống Nhất",
			"Phòng họp số 1",
		})
	}

	reader.waitFor("the list", has)
	reader.Device.Send(
		protocol.SetSuggestionList.With(protocol.SuggestionList{Entries: nil}, string(roster.ListOfMeetingKinds)).Call,
		nil,
		done,
	)

	if err := <-errs; device.ErrorCode(err) != "not_allowed" {
		t.Errorf("a delegate changes a list: %q", err)
	}

	secretary.Device.Send(protocol.SetSuggestionList.With(protocol.SuggestionList{Entries: nil}, "no such list").Call, nil, done)
	if err := <-errs; device.ErrorCode(err) != "invalid" {
		t.Errorf("unknown list: %q", err)
	}

	r.Stop()
	r.Start()
	again := startDevice(t, t.TempDir())
	again.signIn(r, servertest.Delegate, false)
	again.waitFor("the list after a restart", func() bool {
		return len(again.RoomAdmin.People().SuggestionLists[roster.ListOfMeetingKinds]) == 2
	})
	secretary.waitFor("back", func() bool { return secretary.Agenda.Meetings().Status.ConnState == "live" })
	secretary.Device.Send(
		protocol.SetSuggestionList.With(protocol.SuggestionList{Defaults: true}, string(roster.ListOfMeetingKinds)).Call,
		nil,
		done,
	)

	secretary.mustSucceed(<-errs)
	again.waitFor("the way back", func() bool {
		_, own := again.RoomAdmin.People().SuggestionLists[roster.ListOfMeetingKinds]
		return !own
	})
}
