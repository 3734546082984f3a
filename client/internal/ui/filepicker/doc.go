// Package filepicker lets the user choose documents on the device. Picker uses the system's dialogs (FileDialogs) or,
// on desktops that have none, a built-in chooser. It also unpacks ZIP archives. FileDialogs also saves and prints files.
//
// It may import features and the kit, but no screen.
package filepicker
