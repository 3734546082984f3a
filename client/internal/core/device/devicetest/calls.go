package devicetest

import (
	"encoding/json"
	"fmt"
	"regexp"

	"phonghop/shared/domain/meeting"
)

// NewID stands for a random ID in an expected command.
const NewID = "NEW-ID"

var uuidPattern = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// Submitted is a command for a meeting. A command for the sample meeting "m" needs no such wrapper.
type Submitted struct {
	Meeting string
	Command meeting.Command
}

// Call returns the text under which the screens' fakes record a call. call is a meeting command, a task command, a
// Submitted, or a string, which is returned unchanged. The text of a command has its type and all its fields, with
// random IDs replaced by NewID.
func Call(call any) string {
	switch c := call.(type) {
	case string:
		return c
	case Submitted:
		if c.Meeting == "m" {
			return Call(c.Command)
		}
		return Call(c.Command) + " in " + c.Meeting
	}

	fields, err := json.Marshal(call)
	if err != nil {
		panic(err)
	}

	return fmt.Sprintf("%T%s", call, uuidPattern.ReplaceAll(fields, []byte(NewID)))
}

// Calls applies Call to each argument.
func Calls(calls ...any) (out []string) {
	for _, c := range calls {
		out = append(out, Call(c))
	}
	return out
}
