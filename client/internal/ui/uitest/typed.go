package uitest

// Kept is a device that keeps what is typed, and gives it back to the next start.
type Kept struct{ Texts map[string]string }

// SaveDraft keeps a text under a name; "" forgets it.
func (k *Kept) SaveDraft(name, text string) {
	if k.Texts == nil {
		k.Texts = map[string]string{}
	}
	k.Texts[name] = text
	if text == "" {
		delete(k.Texts, name)
	}
}

// LoadDraft gives it back.
func (k *Kept) LoadDraft(name string) string { return k.Texts[name] }
