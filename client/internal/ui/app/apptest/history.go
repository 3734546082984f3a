package apptest

// History stands in for a browser's session history; see shell.History.
type History struct {
	// Depth and Address are what the client has recorded last.
	Depth   int
	Address string
	// Request is the address that the user has asked for, until the client takes it.
	Request string
	// OnUpdate, if set, is called at the end of each update of the window.
	OnUpdate func()
}

// InBrowser is the Option for a window with the history h.
func InBrowser(h *History) Option {
	return func(s *Setup) { s.History = h }
}

// Show implements shell.History.
func (h *History) Show(depth int, address string) {
	h.Depth = depth
	h.Address = address
	if h.OnUpdate != nil {
		h.OnUpdate()
	}
}

// TakeRequest implements shell.History.
func (h *History) TakeRequest() string {
	address := h.Request
	h.Request = ""
	return address
}

// LoadPage implements shell.History.
func (*History) LoadPage(load func()) { load() }
