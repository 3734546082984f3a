package sendqueue_test

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"testing"

	"phonghop/server/internal/notify/sendqueue"
)

// scriptedPeer sends a banner, and then answers every line with reply. Without a reply, it closes the connection.
func scriptedPeer(banner, reply string) net.Conn {
	client, server := net.Pipe()
	go func() {
		defer func() { _ = server.Close() }()
		_, _ = io.WriteString(server, banner+"\r\n")
		for lines := bufio.NewScanner(server); reply != "" && lines.Scan(); {
			_, _ = io.WriteString(server, reply+"\r\n")
		}
	}()

	return client
}

func TestFailuresDoNotQuoteOtherServices(t *testing.T) {
	for _, c := range []struct{ name, banner, reply, want string }{
		{"SSH", "SSH-2.0-secret", "", "the server closed the connection"},
		{"POP3", "+OK secret", "", "not an SMTP reply"},
		{"NNTP", "200 secret news server", "", "not an SMTP reply"},
		{"FTP that refuses", "530 secret FTP server", "", "530"},
		{"FTP", "220 secret FTP server", "500 secret does not know this command", "500"},
		{"SMTP that refuses", "554 5.7.1 Client host rejected", "", "554 5.7.1 Client host rejected"},
		{"SMTP that refuses the greeting", "220 mail", "504 5.5.2 Helo command rejected", "504 5.5.2 Helo command rejected"},
	} {
		server := sendqueue.SMTP{
			Host:     "host",
			Port:     "25",
			Greeting: "room.example.vn",
			Dial:     func(context.Context, string, string) (net.Conn, error) { return scriptedPeer(c.banner, c.reply), nil },
		}
		_, err := server.Open(t.Context())
		if f, ok := errors.AsType[*sendqueue.SendFailure](err); !ok || f.ServerReply != c.want {
			t.Errorf("%s: got %v, want the reply %q", c.name, err, c.want)
		}
	}
}
