package agenda

// NeedsAnswer reports whether the user can answer and has not done so.
func (i Invitation) NeedsAnswer() bool { return i.Asks && i.Answer.Reply == "" }
