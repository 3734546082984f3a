// Package cluster lets several nodes serve many rooms (tenants) from one PostgreSQL
// database. Each room has one owner at a time, recorded in the Registry. Clients may
// connect to any Node, which forwards the connection to the owner. When a node fails,
// the others take over its rooms.
//
// Writes are safe without clocks: a new owner fences off the previous one, and the
// database rejects that node's writes. Reads are protected by a Lease:
//
//   - Only a successful heartbeat renews a lease, counted from before it was sent.
//   - A heartbeat succeeds only when it is committed durably and replicated, so a
//     deposed primary cannot renew a lease, and a promoted standby knows every renewal.
//   - Another node acquires a room only after the owner has released it, or after it has
//     seen no new heartbeat for the owner's whole lease duration. The registry checks
//     atomically that there still is none.
//
// Clocks of different hosts are never compared. Their rates may differ by up to 2 %.
//
// It imports no other package of the server. Package app supplies the rooms, and store/postgres the Registry.
package cluster
