// Package reader has no code. Below it are the screens and components for reading documents: pages, ink, notes, search
// and the comparison of versions. Package ui states what they may import.
package reader
