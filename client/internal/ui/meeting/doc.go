// Package meeting has no code. Below it are the screens and components for the page of one meeting: its agenda, the
// reply to the invitation, and its exports. Package ui states what they may import.
package meeting
