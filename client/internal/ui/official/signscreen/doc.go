// Package signscreen implements the page on which a person signs or seals an official document digitally.
package signscreen
