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
func (svc *Service) DocumentRotation(hash string) int {
	svc.mu.Lock()
	defer svc.mu.Unlock()
	if svc.rotations == nil {
		svc.rotations = map[string]int{}
		if data, ok := svc.device.DeviceCache().Load(recordRotations); ok && json.Unmarshal(data, &svc.rotations) != nil || len(svc.rotations) > maxRotations || svc.rotations == nil {
			svc.rotations = map[string]int{}
		}
	}
	return (svc.rotations[hash]%4 + 4) % 4
}

// RotateDocument rotates a document's display by another quarter turn and saves the setting.
func (svc *Service) RotateDocument(hash string) {
	next := (svc.DocumentRotation(hash) + 1) % 4
	if hash == "" {
		return
	}
	svc.mu.Lock()
	if len(svc.rotations) >= maxRotations {
		clear(svc.rotations)
	}
	if svc.rotations[hash] = next; next == 0 {
		delete(svc.rotations, hash)
	}
	rotations := maps.Clone(svc.rotations)
	svc.mu.Unlock()
	if data, err := json.Marshal(rotations); err == nil {
		_ = svc.device.DeviceCache().SaveAsync(recordRotations, data) // on failure the rotation is lost at the next start
	}
	svc.device.MarkChanged()
}
