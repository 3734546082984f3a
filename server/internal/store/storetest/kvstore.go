package storetest

import (
	"reflect"
	"testing"

	"phonghop/server/internal/store/kvstore"
)

// RunKVStoreTests tests an implementation of kvstore.Store. The parameter setup is described at RunEventLogTests.
func RunKVStoreTests(t *testing.T, setup func(t *testing.T) (open func() kvstore.Store)) {
	open := setup(t)
	s := open()
	first := kvstore.File{
		Name:  "form/minutes",
		Title: "Mẫu biên bản.docx",
		By:    "p1",
		At:    testTime,
		Data:  []byte("PK\x00first"),
	}

	other := kvstore.File{Name: "form/notice", Title: "Mẫu.docx", By: "p2", At: testTime, Data: []byte{0}}
	outsidePrefix := kvstore.File{Name: "forms", Title: "_", By: "p2", At: testTime, Data: []byte("x")}
	for _, f := range []kvstore.File{outsidePrefix, other, {
		Name:  first.Name,
		Title: "cũ",
		By:    "p2",
		At:    testTime,
		Data:  []byte("old"),
	}, first} {
		if err := s.Put(t.Context(), f); err != nil {
			t.Fatal(err)
		}
	}

	s = open()
	if got, ok, err := s.Open(t.Context(), first.Name); err != nil || !ok || !reflect.DeepEqual(got, first) {
		t.Errorf("opened %+v, %t, %v", got, ok, err)
	}

	listed := []kvstore.File{first, other}
	for i := range listed {
		listed[i].Data = nil
	}

	if got, err := s.List(t.Context(), "form/"); err != nil || !reflect.DeepEqual(got, listed) {
		t.Errorf("listed %+v, %v", got, err)
	}

	for range 2 {
		if err := s.Delete(t.Context(), first.Name); err != nil {
			t.Error(err)
		}
	}

	if _, ok, err := s.Open(t.Context(), first.Name); ok || err != nil {
		t.Errorf("Open of a deleted file = %t, %v, want false", ok, err)
	}
	if _, ok, err := s.Open(t.Context(), other.Name); !ok || err != nil {
		t.Errorf("Open of another file = %t, %v, want true", ok, err)
	}
}
