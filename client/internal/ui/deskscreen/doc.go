// Package deskscreen is the secretary's UI: the meetings in preparation, the editor (desk) of one meeting with its
// agenda, documents and participants, and the room's roster and settings. Screen is the main type.
//
// In forms, Tab moves to the next field, Enter saves and Escape leaves. Input is preserved when a command is refused.
package deskscreen
