//go:build !js

package controller

import (
	"reflect"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestSavedGroupsSurviveRestart(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	delegate := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	delegate.signIn(r, servertest.Delegate, false)
	secretary.waitFor("the roster", func() bool { return len(secretary.RoomAdmin.People().People) > 3 })
	people := secretary.RoomAdmin.People().People
	want := []meeting.Participant{
		{Person: people[0].ID, Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true},
		{Person: people[1].ID, Roles: []meeting.Role{meeting.Guest}},
	}
	errs := make(chan error, 1)
	done := func(err error) { errs <- err }
	secretary.RoomAdmin.SaveGroup("Ủy ban", false, want[:1], done)
	secretary.mustSucceed(<-errs)
	secretary.waitFor("the group", func() bool { return len(secretary.RoomAdmin.Groups()) == 1 })
	secretary.RoomAdmin.SaveGroup(
		"Ủy ban",
		false,
		append(want[:2:2], meeting.Participant{Person: people[2].ID, StandInFor: people[0].ID}, meeting.Participant{Person: "removed"}),
		done,
	)

	secretary.mustSucceed(<-errs)
	id := secretary.RoomAdmin.Groups()[0].ID
	delegate.Device.Send(protocol.DeleteGroup.At(string(id)).Call, nil, done)
	if err := <-errs; device.ErrorCode(err) != "not_allowed" {
		t.Errorf("a delegate removes a group: %v", err)
	}

	r.Stop()
	r.Start()
	again := startDevice(t, t.TempDir())
	again.signIn(r, servertest.Secretary, false)
	again.waitFor("the group after a restart", func() bool { return len(again.RoomAdmin.Groups()) > 0 })
	if got := again.RoomAdmin.Groups(); len(got) != 1 || !reflect.DeepEqual(got[0].Participants, want) {
		t.Errorf("groups %+v, want one with %+v", got, want)
	}

	again.Device.Send(protocol.DeleteGroup.At(string(id)).Call, nil, done)
	again.mustSucceed(<-errs)
	again.waitFor("the removal", func() bool { return len(again.RoomAdmin.Groups()) == 0 })
}
