package protocol

import "phonghop/shared/domain/roster"

// Endpoints for handing over (SPEC [U18]).
const (
	ListHoldings Endpoint[None, Holdings]            = "GET /v1/holdings{?person,unit}"
	HandOver     Endpoint[roster.HandOver, Holdings] = "POST /v1/handovers"
)

// MaxAwaitedHandovers limits Meetings.AwaitedHandovers.
const MaxAwaitedHandovers = 20

// AwaitedHandover is a person who has left, or a dissolved unit. Name is empty for a person who was removed.
type AwaitedHandover struct {
	roster.Holder
	Name string `json:"name,omitempty"`
}

// Holdings lists what a person or a unit holds. After a handover, that is what remains.
type Holdings struct {
	Holdings []roster.Holding `json:"holdings,omitempty"`
	// Refused has the refusal code of each holding that could not pass to the successor, by its ID.
	Refused map[string]string `json:"refused,omitempty"`
}
