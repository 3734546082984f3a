// Package ops has no code. Below it is what an IT officer needs to keep a server running: backups and restores, health
// checks, verification of the event log, and recent errors. They do not import web or app.
package ops
