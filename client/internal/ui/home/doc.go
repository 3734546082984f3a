// Package home has no code. Below it are the screens and components for the home screen with its inbox, and the list
// and calendar of meetings. Package ui states what they may import.
package home
