// Package jspromise waits for JavaScript promises. It is empty on other platforms.
package jspromise
