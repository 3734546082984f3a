package trust_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/test/signtest"
)

func TestValidationDataHasTheListThatWasNewestAtTheSignature(t *testing.T) { // [O19]
	store := trust.NewStore(sqlitetest.New(t).KVStore(), "")
	signer := signtest.NewTimestampAuthority()
	start := time.Date(2026, 1, 5, 0, 0, 0, 0, time.UTC)
	var lists []string
	for week := range 16 {
		list := signer.RevocationListAt(start.AddDate(0, 0, 7*week))
		lists = append(lists, string(list))
		err := errors.Join(store.Add(t.Context(), signer.Issuer.Raw, "admin", start), store.Add(t.Context(), list, "admin", start))
		if err != nil {
			t.Fatal(err)
		}
	}

	for week, want := range map[int][]int{1: {15}, 2: {15, 2}, 14: {15, 14}, 15: {15}} { // the first two editions are no longer kept
		at := start.AddDate(0, 0, 7*week+3)
		set, err := store.CurrentAndAt(t.Context(), []time.Time{at})
		if err != nil {
			t.Fatal(err)
		}

		var data trust.ValidationData
		var got []int
		set.AddValidationData(&data, signer.Chain(), at)

		for _, list := range data.RevocationLists {
			got = append(got, slices.Index(lists, string(list)))
		}

		if !slices.Equal(got, want) {
			t.Errorf("signed in week %d: got the lists of weeks %v, want %v", week, got, want)
		}
	}
}
