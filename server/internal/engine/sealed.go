package engine

import (
	"strings"

	"phonghop/shared/protocol"
)

// serverOnlyStreamPrefix is the name prefix of event streams that only the server reads. Each agenda item with hidden
// ballots or results has one such stream. They are stored like other streams. No client can subscribe to them, because
// the protocol does not accept their names.
const serverOnlyStreamPrefix = "sealed/"

func serverOnlyStreamName(meeting, item string) string {
	return serverOnlyStreamPrefix + meeting + "/" + item
}

// parseLogStream parses a stream name from the log. It also accepts the names of server-only ("sealed") streams, which
// clients cannot subscribe to.
func parseLogStream(stream string) (name protocol.StreamName, sealed, ok bool) {
	if rest, isSealed := strings.CutPrefix(stream, serverOnlyStreamPrefix); isSealed {
		name, ok = protocol.ParseStream("item/" + rest)
		return name, true, ok && name.Item != ""
	}
	name, ok = protocol.ParseStream(stream)
	return name, false, ok
}
