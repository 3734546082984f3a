package uitest

// FakeDraftStore is an in-memory draft store that can be reused across simulated restarts.
type FakeDraftStore struct{ TextsByName map[string]string }

// SaveDraft saves text under name; "" deletes it.
func (k *FakeDraftStore) SaveDraft(name, text string) {
	if k.TextsByName == nil {
		k.TextsByName = map[string]string{}
	}
	k.TextsByName[name] = text
	if text == "" {
		delete(k.TextsByName, name)
	}
}

// LoadDraft returns the text saved under name.
func (k *FakeDraftStore) LoadDraft(name string) string { return k.TextsByName[name] }
