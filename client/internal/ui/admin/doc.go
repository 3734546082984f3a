// Package admin has no code. Below it are the screens and components for the administration of a room: people, units,
// rules, security and the server's status. Package ui states what they may import.
package admin
