package pane

import (
	"encoding/json"

	"phonghop/client/internal/ui/widget"
)

// Keeper keeps on the device what a person is writing, under a name; "" forgets it. Typed gives it back.
type Keeper interface {
	SaveDraft(name, text string)
	LoadDraft(name string) string
}

// Typed are fields whose words are on the device as they are typed, until they were sent or given up: a reload, a dropped tab or an
// empty battery takes none away.
type Typed struct {
	keeper Keeper
	name   string
	fields []*widget.TextField
	before []string
	offer  string
	over   bool
}

// typedField is what is kept of a field: what stood there, and what was written instead.
type typedField struct {
	Before string `json:"before,omitempty"`
	Text   string `json:"text,omitempty"`
}

// KeepTyped keeps what is written into the fields from now on. What was written there before the program started anew is there
// again, unless the field has got another text since.
func KeepTyped(k Keeper, name string, fields ...*widget.TextField) *Typed {
	t := &Typed{keeper: k, name: name, fields: fields}
	for _, f := range fields {
		t.before = append(t.before, f.Text())
	}
	var kept []typedField
	if json.Unmarshal([]byte(k.LoadDraft(name)), &kept) != nil || len(kept) != len(fields) {
		kept = nil
	}
	for i, was := range kept {
		if was.Before == t.before[i] {
			fields[i].SetText(was.Text)
		}
	}
	for _, f := range fields {
		f.OnWritten(t.keep)
	}
	return t
}

// Offer begins a single field that is empty with a text that may change elsewhere while one writes. What was written instead is there
// again after a new start, whatever stands there by then.
func (t *Typed) Offer(text string) {
	t.offer = text
	if f := t.fields[0]; f.Text() != "" {
		f.Write(f.Text())
	} else {
		f.Write(text)
	}
}

func (t *Typed) keep() {
	if t.over {
		return
	}
	changed, now := false, make([]typedField, len(t.fields))
	for i, f := range t.fields {
		now[i] = typedField{t.before[i], f.Text()}
		changed = changed || now[i].Before != now[i].Text && now[i].Text != t.offer
	}
	text := ""
	if changed {
		data, _ := json.Marshal(now) // strings always can be
		text = string(data)
	}
	t.keeper.SaveDraft(t.name, text)
}

// Saved says that what the fields hold is in safety; what is written from now on is kept again.
func (t *Typed) Saved() {
	if t == nil || t.over {
		return
	}
	for i, f := range t.fields {
		t.before[i] = f.Text()
	}
	t.keeper.SaveDraft(t.name, "")
}

// Done forgets what was written: it was sent, or given up.
func (t *Typed) Done() {
	if t != nil {
		t.over = true
		t.keeper.SaveDraft(t.name, "")
	}
}
