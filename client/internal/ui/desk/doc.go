// Package desk has no code. Below it are the screens and components for the secretary's preparation of a meeting:
// agenda, participants, uploads and invitations. Package ui states what they may import.
package desk
