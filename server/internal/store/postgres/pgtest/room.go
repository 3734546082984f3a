package pgtest

import (
	"slices"
	"testing"

	"phonghop/server/internal/cluster"
	"phonghop/server/internal/store/postgres"
)

// AcquireRoom simulates a cluster node that takes over a room from the node that currently serves it. It registers the
// room first if needed.
func AcquireRoom(t testing.TB, url, name string) *cluster.Room {
	t.Helper()
	registry, err := postgres.OpenRegistry(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer registry.Close()

	node := cluster.Member{Address: "test", RunID: "test", HeartbeatCount: 1}
	find := func() (r cluster.Room, rooms int) {
		v, err := registry.Heartbeat(t.Context(), node)
		if err != nil {
			t.Fatal(err)
		}
		if i := slices.IndexFunc(v.Rooms, func(r cluster.Room) bool { return r.Name == name }); i >= 0 {
			r = v.Rooms[i]
		}
		return r, len(v.Rooms)
	}

	r, rooms := find()
	if r.Name == "" {
		if err := registry.PrepareRoom(t.Context(), cluster.Room{Name: name, Port: rooms + 1}); err != nil {
			t.Fatal(err)
		}
		if err := registry.AddRoom(t.Context(), cluster.Room{Name: name, Port: rooms + 1}); err != nil {
			t.Fatal(err)
		}
		r, _ = find()
	}

	if acquired, err := registry.Acquire(t.Context(), r, node, node); err != nil || !acquired {
		t.Fatalf("cannot acquire the room: %v", err)
	}

	r.OwnerID = node.ID()
	r.OwnershipTerm++
	return &r
}
