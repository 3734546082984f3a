package engine

import (
	"strings"

	"phonghop/shared/protocol"
)

// serverOnlyStreamPrefix starts the names of server-only streams, one per item with hidden ballots or results. They
// are stored like other streams, but the protocol cannot name them, so no client can subscribe.
const serverOnlyStreamPrefix = "sealed/"

func serverOnlyStreamName(meeting, item string) string {
	return serverOnlyStreamPrefix + meeting + "/" + item
}

// parseLogStream parses a stream name from the log, including sealed streams.
func parseLogStream(stream string) (name protocol.StreamName, sealed, ok bool) {
	if rest, isSealed := strings.CutPrefix(stream, serverOnlyStreamPrefix); isSealed {
		name, ok = protocol.ParseStream("item/" + rest)
		return name, true, ok && name.Item != ""
	}
	name, ok = protocol.ParseStream(stream)
	return name, false, ok
}
