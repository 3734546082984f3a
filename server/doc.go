// Command phonghop-server is the server of the paperless meeting system. By default it serves one room from one data
// folder on the local network; it can also run as a node of a PostgreSQL-backed cluster.
//
// This package has the commands; server/internal has the rest. The server may import shared and assets, and never the
// client or Fyne.
package main
