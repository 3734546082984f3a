// Package office has no code. Below it are the screens and components for the work between meetings: tasks, written
// opinions, the library and statistics. Package ui states what they may import.
package office
