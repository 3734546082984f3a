//go:build !js

package controller

import (
	"strings"
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/writing"
	"phonghop/shared/meeting"
)

// home is a folder in memory.
type home map[string]*paper

func (h home) Create(name string) (writing.NewFile, error) {
	h[name] = &paper{}
	return h[name], nil
}

func (*paper) Discard() {}

func TestTakeHomeAll(t *testing.T) {
	b := lay(t)
	b.desk.AttachFile(b.m.id, b.m.item, pdf("Phụ lục", 2))
	var docs []agenda.DocumentRow
	b.reader.until("a second document", func() bool {
		docs = b.reader.Meeting(b.m.id).Items[0].Documents
		return len(docs) == 2
	})
	to := home{}
	told := make(chan writing.TakenHome, 100)
	end := func() (t writing.TakenHome) {
		for t = range told {
			if t.Over {
				break
			}
		}
		return t
	}
	b.reader.TakeHomeAll(b.m.id, to, func(t writing.TakenHome) { told <- t })
	if got := end(); got.Code != "not_found" || got.All != 0 {
		t.Fatalf("without notes: %+v", got)
	}
	for _, d := range docs {
		for page := 1; page <= 2; page++ {
			b.reader.ok(b.reader.Write(b.m.id, writing.InkTarget{Sheet: meeting.LayerID{Item: b.m.item, Document: d.ID}, Page: page, Version: 1}, pen(t, 10, 10)))
		}
	}
	b.reader.until("taken", func() bool { return b.reader.Ink(b.m.id).Waiting == 0 })
	b.reader.TakeHomeAll(b.m.id, to, func(t writing.TakenHome) { told <- t })
	if got := end(); got.All != 2 || got.Saved() != 2 || got.Code != "" || len(to) != 2 {
		t.Fatalf("%+v, files %v", got, to)
	}
	for name, f := range to {
		if !f.closed || !strings.HasPrefix(f.String(), "%PDF") || !strings.HasPrefix(name, "1 ") {
			t.Errorf("%s: closed %t, %d bytes", name, f.closed, f.Len())
		}
	}
	b.reader.TakeHomeAll("nowhere", to, func(t writing.TakenHome) { told <- t })
	if got := end(); got.Code != "not_found" {
		t.Errorf("of no meeting: %+v", got)
	}
}
