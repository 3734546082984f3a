// Package official has no code. Below it are the screens and components for official documents, such as minutes and
// notices, from the draft to signing and issue. Package ui states what they may import.
package official
