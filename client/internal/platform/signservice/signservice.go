// Package signservice asks VGCA SignService to sign a file. SignService is the program of the Government Cipher
// Committee that uses the tokens of civil servants. It runs on the signer's computer and takes requests over a
// WebSocket. It downloads the file itself, asks for the PIN and the position, and uploads the result.
//
// The messages follow the published vgcaplugin.js. This package has been tested only against a fake.
package signservice

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"phonghop/shared/protocol"
)

// ErrNotRunning means that no connection could be made to the program.
var ErrNotRunning = errors.New("signservice: cannot connect")

// Error means that the program did not sign or could not upload, for example because the user cancelled.
type Error struct {
	Message string // the program's own text; may be empty
}

func (e *Error) Error() string { return "signservice: not signed: " + e.Message }

// Client talks to the program. The zero value uses its fixed address and the system's trusted authorities, to which the
// program's installer adds its certificate.
type Client struct {
	Origin  string
	RootCAs *certPool // ignored in a browser
}

// Request is a request to sign. Seal selects the clerk's function, which also draws Number and Date.
type Request struct {
	Seal        bool   `json:"-"`
	DownloadURL string `json:"FileName"`
	UploadURL   string `json:"FileUploadHandler"`
	SessionID   string `json:"SessionId"` // a cookie for both URLs; ours need none
	Number      string `json:"DocNumber,omitempty"`
	Date        string `json:"IssuedDate,omitempty"` // RFC 3339
}

const maxReplyBytes = 16 << 10

// Sign waits until the program has uploaded the signed file. It returns an *Error, the error of ctx, or an error that
// wraps ErrNotRunning.
func (c Client) Sign(ctx context.Context, r Request) error {
	function := "/SignApproved"
	if r.Seal {
		function = "/SignIssued"
	}

	request, err := json.Marshal(r)
	if err != nil {
		return fmt.Errorf("signservice: %w", err)
	}

	data, err := c.exchange(ctx, cmp.Or(c.Origin, protocol.SignServiceOrigin)+function, request)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		return err
	}

	var reply struct {
		Status              int
		Message, FileServer string
	}
	if json.Unmarshal(data, &reply) != nil || reply.Status != 0 || reply.FileServer == "" {
		return &Error{Message: reply.Message}
	}

	return nil
}
