package memlog_test

import (
	"context"
	"errors"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/storetest"
	"phonghop/server/internal/store/storetest/memlog"
)

func TestLog(t *testing.T) {
	storetest.RunEventLogTests(t, func(*testing.T) func() engine.Log {
		l := memlog.New("epoch")
		return func() engine.Log { return l }
	})
}

func TestFailNext(t *testing.T) {
	l := memlog.New("epoch")
	b := engine.LogWriteBatch{Owner: "room", Entries: []engine.LogEntry{{Stream: "room", Seq: 1, Body: []byte("{}")}}}
	l.FailNext(engine.ErrStorageFull)
	if err := l.Append(context.Background(), b); !errors.Is(err, engine.ErrStorageFull) {
		t.Fatalf("the first append: %v", err)
	}
	if saved, _ := l.Load(context.Background(), "room", 1); len(saved.Entries) != 0 {
		t.Fatal("a failed append left entries")
	}
	if err := l.Append(context.Background(), b); err != nil {
		t.Fatalf("the second append: %v", err)
	}
	if n := l.AppendCount(); n != 1 {
		t.Fatalf("%d batches written, want 1", n)
	}
}
