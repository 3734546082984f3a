package task_test

import (
	"flag"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"phonghop/shared/domain/task"
)

var update = flag.Bool("update", false, "update the golden files")

// sampleValue returns a value of the type with every field non-zero.
func sampleValue(typ reflect.Type, field string) reflect.Value {
	v := reflect.New(typ).Elem()
	switch {
	case typ == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Date(2026, 11, 24, 1, 30, 0, 125e6, time.UTC)))
	case typ.Kind() == reflect.Struct:
		for i := range typ.NumField() {
			v.Field(i).Set(sampleValue(typ.Field(i).Type, typ.Field(i).Name))
		}
	case typ.Kind() == reflect.Pointer:
		v.Set(reflect.New(typ.Elem()))
		v.Elem().Set(sampleValue(typ.Elem(), field))
	case typ.Kind() == reflect.Slice:
		v.Set(reflect.Append(v, sampleValue(typ.Elem(), field), sampleValue(typ.Elem(), field+"2")))
	case typ.Kind() == reflect.Int, typ.Kind() == reflect.Int64:
		v.SetInt(int64(len(field)))
	case typ.Kind() == reflect.Array:
		for i := range typ.Len() {
			v.Index(i).Set(sampleValue(typ.Elem(), field))
		}
	case typ.Kind() == reflect.Float64:
		v.SetFloat(float64(len(field)) + 0.25)
	case typ.Kind() == reflect.Bool:
		v.SetBool(true)
	case typ.Kind() == reflect.String:
		v.SetString("Mẫu-" + field)
	default:
		panic("no sample for " + typ.String())
	}

	return v
}

// The golden files pin the stored form of events. Never change one.
func TestEveryEventKindHasGoldenFile(t *testing.T) {
	for _, kind := range task.EventKinds() {
		want := sampleValue(reflect.TypeOf(task.SampleEventBody(kind)), "value").Interface().(task.Body)
		path := filepath.Join("testdata", "events", kind+".v1.json")

		encoded, err := task.EncodeBody(want)
		if err != nil {
			t.Fatal(err)
		}

		if *update {
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, append(encoded, '\n'), 0o644); err != nil {
				t.Fatal(err)
			}
		}

		golden, err := os.ReadFile(path)
		if err != nil {
			t.Fatalf("a kind of event without a golden file (go test -update writes it): %v", err)
		}
		if string(golden) != string(encoded)+"\n" {
			t.Errorf("%s is written differently now: it needs a new version\nfile %snow  %s", kind, golden, encoded)
		}

		got, err := task.DecodeBody(golden)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Error(diff)
		}
	}

	files, err := filepath.Glob(filepath.Join("testdata", "events", "*.v1.json"))
	if err != nil || len(files) != len(task.EventKinds()) {
		t.Errorf("%d files for %d kinds, %v", len(files), len(task.EventKinds()), err)
	}
}

func TestEventsOfEarlierReleasesAreStillRead(t *testing.T) {
	files, _ := filepath.Glob(filepath.Join("testdata", "events", "*.v1.*.json"))
	for _, path := range files {
		golden, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}

		body, err := task.DecodeBody(golden)
		if err != nil {
			t.Fatal(err)
		}
		if encoded, err := task.EncodeBody(body); err != nil || string(encoded)+"\n" != string(golden) {
			t.Errorf("%s is now written as %s, %v", path, encoded, err)
		}
	}
}

func TestCommandCodecRoundTrip(t *testing.T) {
	for _, c := range sampleCommands() {
		data, err := task.EncodeCommand(c)
		if err != nil {
			t.Fatal(err)
		}

		got, err := task.DecodeCommand(data)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(c, got); diff != "" {
			t.Error(diff)
		}
	}

	// Server-only commands cannot be sent over a connection.
	for _, bad := range []string{
		`{"kind":"task.remove_person","data":{"task":"t1","person":"chair"}}`,
		`{"kind":"task.eat"}`,
		`{"kind":"task.accept","data":7}`,
		`x`,
	} {
		if c, err := task.DecodeCommand([]byte(bad)); err == nil {
			t.Errorf("%s became %+v", bad, c)
		}
	}
}

func TestUnknownEventRoundTripsUnchanged(t *testing.T) {
	for _, text := range []string{
		`{"kind":"task.sung","v":1,"data":{"task":"t1","n":12345678901234567890}}`,
		`{"kind":"task.accepted","v":2,"data":{}}`,
	} {
		body, err := task.DecodeBody([]byte(text))
		if err != nil {
			t.Fatal(err)
		}

		again, err := task.EncodeBody(body)
		if err != nil || string(again) != text {
			t.Errorf("%s became %s, %v", text, again, err)
		}

		w := newFixtureWithTask(t)
		if b := task.Apply(w.allTasks, task.Event{At: noon, Body: body}); b.Len() != 1 {
			t.Error("it was not passed over")
		}
	}
}
