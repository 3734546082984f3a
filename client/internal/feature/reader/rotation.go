package reader

import (
	"maps"
)

// rotationsRecordName is the cache record of the document rotations.
const rotationsRecordName = "page-rotations"

// maxSavedRotations limits the number of documents whose rotation is saved. When the limit is reached, all saved
// rotations are cleared, because the user can easily rotate a document again.
const maxSavedRotations = 500

// DocumentRotation returns a document's display rotation on this device, in clockwise quarter turns (0 to 3).
func (svc *Service) DocumentRotation(hash string) int {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	if svc.quarterTurnsByHash == nil {
		isLoaded := svc.device.DeviceCache().LoadJSON(rotationsRecordName, &svc.quarterTurnsByHash)
		if !isLoaded || len(svc.quarterTurnsByHash) > maxSavedRotations || svc.quarterTurnsByHash == nil {
			svc.quarterTurnsByHash = map[string]int{}
		}
	}

	return (svc.quarterTurnsByHash[hash]%4 + 4) % 4
}

// RotateDocument rotates a document's display by another quarter turn and saves the setting.
func (svc *Service) RotateDocument(hash string) {
	next := (svc.DocumentRotation(hash) + 1) % 4
	if hash == "" {
		return
	}

	svc.mu.Lock()
	if len(svc.quarterTurnsByHash) >= maxSavedRotations {
		clear(svc.quarterTurnsByHash)
	}

	svc.quarterTurnsByHash[hash] = next
	if next == 0 {
		delete(svc.quarterTurnsByHash, hash)
	}

	rotations := maps.Clone(svc.quarterTurnsByHash)
	svc.mu.Unlock()
	svc.device.DeviceCache().SaveJSON(rotationsRecordName, rotations)
	svc.device.MarkChanged()
}
