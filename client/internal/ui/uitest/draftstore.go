package uitest

// FakeDraftStore is an in-memory draft store that can be reused across simulated restarts.
type FakeDraftStore struct{ Texts map[string]string }

// SaveDraft saves text under name; "" deletes it.
func (k *FakeDraftStore) SaveDraft(name, text string) {
	if k.Texts == nil {
		k.Texts = map[string]string{}
	}
	k.Texts[name] = text
	if text == "" {
		delete(k.Texts, name)
	}
}

// LoadDraft returns the text saved under name.
func (k *FakeDraftStore) LoadDraft(name string) string { return k.Texts[name] }
