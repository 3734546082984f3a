package gate

import "phonghop/server/internal/engine"

// HoldRestoredFiles withholds exactly the files that have a restorestate.Finding now, and those that share their rules. Call it
// after each change of the findings. See [E18].
func (g *Gate) HoldRestoredFiles() { g.records.Hold(g.restore.HeldHashes()) }

// ConfidentialUses lists the agenda items whose rules protect a file, even while it is held. It checks no permissions.
func (g *Gate) ConfidentialUses(hash string) []engine.ConfidentialFile {
	return g.records.ConfidentialUses(hash)
}
