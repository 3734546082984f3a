package reader

import (
	"encoding/json"
	"maps"
)

// recordRotations is the cache record of the document rotations.
const recordRotations = "turns"

// maxRotations limits the saved rotations. At the limit all are cleared, since they are easy to set again.
const maxRotations = 500

// DocumentRotation returns a document's display rotation on this device, in clockwise quarter turns (0 to 3).
func (c *ReaderService) DocumentRotation(hash string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.rotations == nil {
		c.rotations = map[string]int{}
		if data, ok := c.device.DeviceCache().Load(recordRotations); ok && json.Unmarshal(data, &c.rotations) != nil || len(c.rotations) > maxRotations || c.rotations == nil {
			c.rotations = map[string]int{}
		}
	}
	return (c.rotations[hash]%4 + 4) % 4
}

// RotateDocument rotates a document's display by another quarter turn and saves the setting.
func (c *ReaderService) RotateDocument(hash string) {
	next := (c.DocumentRotation(hash) + 1) % 4
	if hash == "" {
		return
	}
	c.mu.Lock()
	if len(c.rotations) >= maxRotations {
		clear(c.rotations)
	}
	if c.rotations[hash] = next; next == 0 {
		delete(c.rotations, hash)
	}
	kept := maps.Clone(c.rotations)
	c.mu.Unlock()
	if data, err := json.Marshal(kept); err == nil {
		_ = c.device.DeviceCache().SaveAsync(recordRotations, data) // on failure the rotation is lost at the next start
	}
	c.device.MarkChanged()
}
