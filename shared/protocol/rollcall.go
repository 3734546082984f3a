package protocol

// ListConnectedPeople tells those who take the roll call whose devices are connected to a meeting. See [C20].
const ListConnectedPeople Endpoint[None, ConnectedPeople] = "GET /v1/meetings/{meeting}/connected"

// ConnectedPeople suggests whom to ask in a roll call. A connection is not attendance.
type ConnectedPeople struct {
	People []string `json:"people,omitempty"` // sorted IDs
}
