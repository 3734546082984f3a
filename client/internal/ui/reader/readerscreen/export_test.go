package readerscreen

import "phonghop/client/internal/ui/reader/inkview"

// InkView lets tests use a pen, whose events otherwise come only from a browser.
func (r *Page) InkView() *inkview.View { return r.ink.View }
