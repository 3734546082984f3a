// Package settingsscreen implements the settings, the PIN change, erasing one's own files and the help.
package settingsscreen
