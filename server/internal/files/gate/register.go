package gate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func placeOf(f engine.ConfidentialFile) protocol.FileRef {
	return protocol.FileRef{Meeting: f.Meeting, Item: f.Item, Hash: f.Hash}
}

// registeredFiles lists the state secrets in the order of their numbers.
func (g *Gate) registeredFiles() []engine.ConfidentialFile {
	files := g.records.SecretFiles()
	slices.SortFunc(files, func(a, b engine.ConfidentialFile) int {
		return cmp.Or(cmp.Compare(a.Secret.Order, b.Secret.Order), a.Secret.At.Compare(b.Secret.At),
			cmp.Compare(a.Meeting, b.Meeting), cmp.Compare(a.Item, b.Item), cmp.Compare(a.Hash, b.Hash))
	})
	return files
}

// SecretFiles returns the set of the hashes that are in the register of state secrets.
func (g *Gate) SecretFiles() map[string]bool {
	hashes := map[string]bool{}
	for _, f := range g.records.SecretFiles() {
		hashes[f.Hash] = true
	}
	return hashes
}

// numberAt returns the number of the file at a 0-based index of registeredFiles.
func numberAt(index int, f engine.ConfidentialFile) string {
	return strings.TrimSuffix(fmt.Sprint(index+1, "/", f.Secret.Series), "/")
}

// registerNumber returns the number of a state secret, or "" for any other file.
func (g *Gate) registerNumber(at protocol.FileRef) string {
	for i, f := range g.registeredFiles() {
		if placeOf(f) == at {
			return numberAt(i, f)
		}
	}
	return ""
}

// Register returns the register of state secrets, as the person may see it. Entries are never removed, so their numbers
// do not change.
func (g *Gate) Register(ctx context.Context, person string) (protocol.SecretRegister, error) {
	out := protocol.SecretRegister{Entries: []protocol.SecretRegisterEntry{}}
	for i, f := range g.registeredFiles() {
		state, err := g.registry.Meetings().UnfilteredState(ctx, f.Meeting)
		if err != nil {
			return out, err
		}

		by, _ := state.Person(f.Secret.By)
		entry := protocol.SecretRegisterEntry{
			Number:   numberAt(i, f),
			At:       f.Secret.At,
			By:       cmp.Or(by.Name, string(f.Secret.By)),
			Pages:    f.Secret.Pages,
			Recalled: f.Recalled,
		}
		if state.MaySeeItem(meeting.PersonID(person), f.Item) {
			entry.Meeting = state.Title
			entry.Title = f.Secret.Title
			deliveries, err := g.deliveries.of(ctx, f.Hash)
			if err != nil {
				return out, err
			}
			for _, d := range deliveries {
				if d.FileRef == placeOf(f) && !slices.Contains(entry.Recipients, d.Name) {
					entry.Recipients = append(entry.Recipients, d.Name)
				}
			}
		}

		out.Entries = append(out.Entries, entry)
	}

	return out, nil
}
