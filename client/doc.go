// Command phonghop is the client of the paperless meeting system. It runs on delegates' tablets, the chair's and
// secretary's computers, the projector, and in a browser.
//
// This package only connects the parts in client/internal to the platform. The client may import shared and assets, and
// never the server.
package main
