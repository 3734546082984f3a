// Package app wires up a room's server. DataDir opens the stores and services, Server adds TLS, the HTTP handlers,
// background jobs and mDNS, and Tenant combines both for a cluster node.
//
// It may import every package of the server. Only the main package and tests import it.
package app
