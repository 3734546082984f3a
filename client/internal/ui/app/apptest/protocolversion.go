package apptest

import (
	"net/http"

	"github.com/gorilla/websocket"

	"phonghop/shared/protocol"
)

// RefuseProtocolVersion is a handler for Intercept of protocol.OpenSocket. It answers the hello as a server of another version does.
func RefuseProtocolVersion(w http.ResponseWriter, request *http.Request) {
	socket, err := (&websocket.Upgrader{Subprotocols: websocket.Subprotocols(request)}).Upgrade(w, request, nil)
	if err != nil {
		return
	}

	_, _, _ = socket.ReadMessage()
	_ = socket.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(protocol.CloseVersionMismatch, ""))
	_ = socket.Close()
}
