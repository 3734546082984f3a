//go:build ignore

// A broadcast server built on https://github.com/centrifugal/centrifuge, for comparison. It is built in its own
// module.
package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/centrifugal/centrifuge"
)

func main() {
	node, err := centrifuge.New(centrifuge.Config{})
	if err != nil {
		log.Fatal(err)
	}

	node.OnConnecting(func(context.Context, centrifuge.ConnectEvent) (centrifuge.ConnectReply, error) {
		return centrifuge.ConnectReply{
			Credentials:    &centrifuge.Credentials{UserID: "somebody"},
			Subscriptions:  map[string]centrifuge.SubscribeOptions{"room": {}},
			PingPongConfig: &centrifuge.PingPongConfig{PingInterval: 24 * time.Hour, PongTimeout: time.Hour},
		}, nil
	})

	node.OnConnect(func(c *centrifuge.Client) {
		c.OnPublish(func(_ centrifuge.PublishEvent, done centrifuge.PublishCallback) { done(centrifuge.PublishReply{}, nil) })
	})

	if err := node.Run(); err != nil {
		log.Fatal(err)
	}

	http.Handle("/", centrifuge.NewWebsocketHandler(node, centrifuge.WebsocketConfig{}))
	log.Fatal(http.ListenAndServeTLS(os.Args[1], filepath.Join(os.Args[2], "cert.pem"), filepath.Join(os.Args[2], "key.pem"), nil))
}
