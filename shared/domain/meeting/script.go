package meeting

import (
	"encoding/json"
	"maps"

	"phonghop/shared/text"
)

// MaxScript is the maximum length of the chair's script for one item, in runes.
const MaxScript = 10_000

type (
	// SetScript replaces the chair's script for an item: private text that the chair reads while running the item. An
	// empty Text removes it. Everyone who may read the script may send this command.
	SetScript struct {
		Item ItemID `json:"item"`
		Text string `json:"text,omitempty"`
	}
	// ScriptSet replaces the chair's script. It belongs to the item's script stream.
	ScriptSet struct {
		Text string `json:"text,omitempty"`
	}
)

// Kind implements Command.
func (SetScript) Kind() string { return "script.write" }

// Kind implements Body. The value is persisted and must never change.
func (ScriptSet) Kind() string { return "script.written" }

// MaySeeScript reports whether the person may read an item's script stream. Secretaries and people who may preside can
// read it if they see the item.
func (s State) MaySeeScript(who PersonID, item ItemID) bool {
	p := s.People[who]
	return (p.HasRole(Secretary) || p.HasRole(Chair)) && s.MaySeeItem(who, item)
}

// ScriptSnapshot encodes the state of an item's script stream.
func (s State) ScriptSnapshot(item ItemID) ([]byte, error) {
	return json.Marshal(ScriptSet{s.Scripts[item]})
}

// RestoreScript replaces an item's script with a snapshot.
func (s State) RestoreScript(item ItemID, snapshot []byte) (State, error) {
	var in ScriptSet
	if err := json.Unmarshal(snapshot, &in); err != nil {
		return s, err
	}
	return s.WithScript(item, in.Text), nil
}

// WithScript returns the state with an item's script replaced. An empty script removes the entry.
func (s State) WithScript(item ItemID, script string) State {
	if s.Scripts[item] == script {
		return s
	}
	all := map[ItemID]string{}
	maps.Copy(all, s.Scripts)
	if all[item] = script; script == "" {
		delete(all, item)
	}
	s.Scripts = all
	return s
}

func (s State) applyScript(e Event) State {
	if b, ok := e.Body.(ScriptSet); ok && e.Item != "" {
		return s.WithScript(e.Item, b.Text)
	}
	return s
}

func (d *decision) setScript(c SetScript) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	if !d.state.MaySeeScript(d.actor.Person, c.Item) {
		return newRefusal(NotAllowed, c.Kind())
	}
	script, ok := text.CleanParagraphs(c.Text, 0, MaxScript)
	if !ok {
		return newRefusal(Invalid, "text")
	}
	if script != d.state.Scripts[c.Item] {
		d.emit(c.Item, ScriptSet{script})
		d.events[len(d.events)-1].Script = true
	}
	return nil
}
