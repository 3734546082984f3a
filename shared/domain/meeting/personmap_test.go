package meeting_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"runtime"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// A PersonMap behaves like a map, is immutable, and does not depend on insertion order.
func TestPersonMapIsImmutable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var m meeting.PersonMap[int]
		want := map[meeting.PersonID]int{}
		type version struct {
			m    meeting.PersonMap[int]
			want map[meeting.PersonID]int
		}

		var all []version
		for i := range rapid.IntRange(0, 300).Draw(t, "steps") {
			all = append(all, version{m, maps.Clone(want)})
			who := meeting.PersonID(fmt.Sprint("p", rapid.IntRange(0, 200).Draw(t, "who")))
			m = m.With(who, i)
			want[who] = i
		}

		for _, v := range append(all, version{m, want}) {
			if got := v.m.Map(); (len(got)+len(v.want) > 0 && !maps.Equal(got, v.want)) || v.m.Len() != len(v.want) {
				t.Fatalf("got %v, want %v", got, v.want)
			}
		}

		for who := range 201 {
			id := meeting.PersonID(fmt.Sprint("p", who))
			n, ok := m.Get(id)
			if is, there := want[id]; n != is || ok != there {
				t.Fatalf("%s has %d, %t, want %d, %t", id, n, ok, is, there)
			}
		}

		var sorted []meeting.PersonID
		for who := range m.All() {
			sorted = append(sorted, who)
		}

		if !slices.IsSorted(sorted) {
			t.Fatalf("in the order %v", sorted)
		}
		if same := meeting.NewPersonMap(want); !reflect.DeepEqual(same, m) {
			t.Fatalf("made at once %v, one by one %v", same, m)
		}
	})
}

func TestPersonMapJSON(t *testing.T) {
	type with struct {
		All meeting.PersonMap[string] `json:"all,omitzero"`
	}
	type plain struct {
		All map[meeting.PersonID]string `json:"all,omitempty"`
	}

	for _, all := range []map[meeting.PersonID]string{nil, {"b": "<2>", "a": "1"}} {
		want, err := json.Marshal(plain{all})
		if err != nil {
			t.Fatal(err)
		}

		in := with{meeting.NewPersonMap(all)}
		got, err := json.Marshal(in)
		if err != nil || string(got) != string(want) {
			t.Errorf("%s, %v, want %s", got, err, want)
		}

		var back with
		if err := json.Unmarshal(got, &back); err != nil || !reflect.DeepEqual(back, in) {
			t.Errorf("back %v, %v, want %v", back, err, in)
		}
	}
}

// Adding an entry to a PersonMap allocates little memory, regardless of the map's size.
func TestPersonMapSharesMemory(t *testing.T) {
	perBallot := func(n int) uint64 {
		var m meeting.PersonMap[poll.Ballot]
		for i := range n {
			m = m.With(meeting.PersonID(fmt.Sprint("person-", i)), poll.Ballot{})
		}

		const more = 500
		late := make([]meeting.PersonID, more)
		for i := range late {
			late[i] = meeting.PersonID(fmt.Sprint("late-", i))
		}

		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		for _, who := range late {
			_ = m.With(who, poll.Ballot{})
		}

		runtime.ReadMemStats(&after)
		return (after.TotalAlloc - before.TotalAlloc) / more
	}
	if n := perBallot(2000); n > 8_000 { // copying a Go map takes 200,000
		t.Errorf("a ballot takes %d bytes among 2000 people", n)
	}
}
