package floor_test

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/floor"
)

var noon = time.Date(2026, 11, 24, 5, 0, 0, 0, time.UTC) // in Hanoi

var testPeople = []floor.PersonID{"an", "binh", "chi", "dung", "giang"}

func encode(t rapid.TB, f floor.Floor) string {
	data, err := json.Marshal(f)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// applyRandomOperation applies a random operation to the floor.
func applyRandomOperation(t *rapid.T, f floor.Floor, at time.Time) floor.Floor {
	who := rapid.SampledFrom(testPeople).Draw(t, "who")
	other := rapid.SampledFrom(append(testPeople, "")).Draw(t, "other")
	kind := rapid.SampledFrom([]floor.Kind{floor.NewPoint, floor.Reply, floor.PointOfOrder}).Draw(t, "kind")
	switch rapid.IntRange(0, 8).Draw(t, "step") {
	case 0, 1, 2:
		return f.SetRequest(floor.RequestToSpeak{Person: who, Kind: kind, Since: at}, other)
	case 3:
		return f.RemoveRequest(who)
	case 4:
		return f.MoveRequest(who, other)
	case 5:
		return f.SortRequests(floor.ByPrecedence, f.SortedWaitingPeople(func(a, b floor.PersonID) int { return cmp.Compare(a, b) }))
	case 6:
		return f.StartSpeech(floor.Speech{Person: who, Kind: kind, Since: at})
	case 7:
		return f.EndSpeech(at)
	}

	return f.ClearSpeechAndQueue(at)
}

func TestFloorInvariants(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		all := []floor.Floor{{}}
		texts := []string{encode(rt, all[0])}
		for n := range rapid.IntRange(1, 40).Draw(rt, "steps") {
			f := applyRandomOperation(
				rt,
				rapid.SampledFrom(all[max(0, len(all)-3):]).Draw(rt, "from"),
				noon.Add(time.Duration(n)*time.Minute),
			)

			all = append(all, f)
			texts = append(texts, encode(rt, f))
			for i, w := range f.Requests {
				// A person may have one point of order and one other request.
				if turn := f.PositionOfKind(w.Person, w.Kind); turn != i+1 {
					rt.Fatalf("%s is there twice, or has the wrong turn %d: %s", w.Person, turn, encode(rt, f))
				}
				if w.Person == f.Speech.Person && f.QueuePosition(w.Person) != i+1 {
					rt.Fatalf("the speaker %s still has both requests: %s", w.Person, encode(rt, f))
				}
			}

			var again floor.Floor
			if err := json.Unmarshal([]byte(texts[len(texts)-1]), &again); err != nil || !reflect.DeepEqual(f, again) {
				rt.Fatalf("%+v came back as %+v, %v", f, again, err)
			}
		}

		for i, f := range all {
			if now := encode(rt, f); now != texts[i] {
				rt.Fatalf("a floor was changed afterwards\nfrom %s\nto   %s", texts[i], now)
			}
		}
	})
}

// Inserting a request gives the same order as sorting the whole queue.
func TestRequestsAreInsertedInOrder(t *testing.T) {
	compares := map[string]func(a, b floor.PersonID) int{
		"turn":       func(floor.PersonID, floor.PersonID) int { return 0 },
		"precedence": func(a, b floor.PersonID) int { return cmp.Compare(a, b) },
	}

	rapid.Check(t, func(rt *rapid.T) {
		name := rapid.SampledFrom([]string{"turn", "precedence"}).Draw(rt, "order")
		compare := compares[name]
		var f floor.Floor
		for n, who := range rapid.Permutation(testPeople).Draw(rt, "ask") {
			kind := rapid.SampledFrom([]floor.Kind{floor.NewPoint, floor.Reply, floor.PointOfOrder}).Draw(rt, "kind")
			before := f.FindInsertPosition(kind, func(of floor.PersonID) bool { return compare(who, of) < 0 })
			f = f.SetRequest(floor.RequestToSpeak{Person: who, Kind: kind, Since: noon.Add(time.Duration(n) * time.Second)}, before)
		}

		got := make([]floor.PersonID, len(f.Requests))
		for i, w := range f.Requests {
			got[i] = w.Person
		}

		if want := f.SortedWaitingPeople(compare); !slices.Equal(got, want) {
			rt.Fatalf("by %s %v, want %v", name, got, want)
		}
	})
}

func TestStatsCountTodaysSpeeches(t *testing.T) {
	var f floor.Floor
	speak := func(who floor.PersonID, at time.Time, long time.Duration) {
		f = f.StartSpeech(floor.Speech{Person: who, Since: at}).EndSpeech(at.Add(long))
	}
	speak("an", noon.Add(-24*time.Hour), time.Minute)
	speak("an", noon.Add(-4*time.Hour), 3*time.Minute) // 8 in the morning in Hanoi
	speak("an", noon, 2*time.Minute)
	speak("binh", noon.Add(time.Hour), -time.Minute) // the clock was set back
	f = f.StartSpeech(floor.Speech{Person: "an", Since: noon.Add(2 * time.Hour)})
	got := map[floor.PersonID]floor.SpeakingStats{}
	f.AddSpeakingStats(noon.Add(3*time.Hour), got)

	want := map[floor.PersonID]floor.SpeakingStats{"an": {Times: 2, Total: 5 * time.Minute}, "binh": {Times: 1}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("counted %v, want %v", got, want)
	}
}

func TestHistoryKeepsNewestSpeeches(t *testing.T) {
	var f floor.Floor
	for n := range floor.MaxPastSpeeches + 5 {
		at := noon.Add(time.Duration(n) * time.Second)
		f = f.StartSpeech(floor.Speech{Person: "an", Since: at}).EndSpeech(at)
	}
	if len(f.History) != floor.MaxPastSpeeches || !f.History[0].From.Equal(noon.Add(5*time.Second)) {
		t.Errorf("%d speeches from %v on", len(f.History), f.History[0].From)
	}
}
