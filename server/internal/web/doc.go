// Package web is the HTTP server of one room. Server joins the REST API (package api), the WebSocket endpoint (package
// ws) and the HTML pages (package pages) behind one router and one middleware chain. Package httpx holds what they
// share. The tests here exercise all of them through a running server.
//
// Below it are also the embedded browser client, the installers of the native clients, the API for other systems, and
// the limits on costly requests. They may import every package of the server except app.
package web
