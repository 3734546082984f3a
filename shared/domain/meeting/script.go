package meeting

import (
	"encoding/json"

	"phonghop/shared/text"
)

// MaxScript is the maximum length of the chair's script for one item, in runes. Merging can make it twice as long.
const MaxScript = 10_000

type (
	// SetScript replaces the chair's script for an item: private text that the chair reads while running the item. An
	// empty Text removes it. Everyone who may read the script may send this command.
	SetScript struct {
		Item     ItemID    `json:"item"`
		Text     string    `json:"text,omitempty"`
		Replaces text.Base `json:"replaces,omitempty"`
	}
	// ScriptSet replaces the chair's script. It belongs to the item's script stream.
	ScriptSet struct {
		Text string `json:"text,omitempty"`
	}
)

// Kind implements Command.
func (SetScript) Kind() string { return "script.set" }

// Kind implements Body. The value is persisted and must never change.
func (ScriptSet) Kind() string { return "script.set" }

var _ = declare(command[SetScript]{decide: (*decision).setScript})

// mayReadScript reports whether the person may read an item's script stream. Secretaries and people who may preside can
// read it if they see the item.
func (s State) mayReadScript(who PersonID, st Stream) bool {
	p := s.People[who]
	return (p.HasRole(Secretary) || p.HasRole(Chair)) && s.MaySeeItem(who, st.Item)
}

var scriptPart = statePart{
	snapshot: func(s State, st Stream) any { return ScriptSet{s.Scripts[st.Item]} },
	restore: func(s State, st Stream, snapshot []byte) (State, error) {
		var in ScriptSet
		err := json.Unmarshal(snapshot, &in)
		return s.withScript(st.Item, in.Text), err
	},
	drop: func(s State, st Stream) State { return s.withScript(st.Item, "") },
}

// withScript returns the state with an item's script replaced. An empty script removes the entry.
func (s State) withScript(item ItemID, script string) State {
	if script == "" {
		s.Scripts = withoutEntry(s.Scripts, item)
	} else {
		s.Scripts = withEntry(s.Scripts, item, script)
	}
	return s
}

var _ = declareEvent(StreamScript, State.applyScript)

func (s State) applyScript(b ScriptSet, e Event) State { return s.withScript(e.Item, b.Text) }

func (d *decision) setScript(c SetScript) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	if !d.state.MayRead(d.actor.Person, ScriptStream(c.Item)) {
		return newRefusal(NotAllowed, c.Kind())
	}

	script, ok := text.CleanParagraphs(c.Text, 0, MaxScript)
	if !ok {
		return newRefusal(Invalid, "text")
	}

	script, err := MergeText(d.state.Scripts[c.Item], c.Replaces, script, 2*MaxScript)
	if err != nil {
		return err
	}
	if script != d.state.Scripts[c.Item] {
		d.emitTo(ScriptStream(c.Item), ScriptSet{script})
	}

	return nil
}
