// Package account has no code. Below it are the screens and components for signing in, the settings and the help.
// Package ui states what they may import.
package account
