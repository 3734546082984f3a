// Package sitting has no code. Below it are the screens and components for a sitting in progress: attendance, the
// floor, votes, the chair's console, the projector, and the secretary's notes and conclusions. Package ui states what
// they may import.
package sitting
