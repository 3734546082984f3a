package shell

import (
	"fmt"
	"reflect"

	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
)

// Env is what a screen works with: its window, and the feature services, none of which blocks on the network or the disk. A view
// embeds it.
type Env struct {
	Shell *Shell
	*controller.Controller
}

// Env returns the Env of the window.
func (s *Shell) Env() Env { return Env{s, s.services} }

// handlers maps the type of a route to the function that opens it. It does not change after the packages are initialised.
var handlers = map[reflect.Type]func(Env, route.Route){}

// Handle declares the function that opens the routes of type R. Call it once for each route, beside its screen:
//
//	var _ = shell.Handle(func(env shell.Env, r route.Questions) { env.Shell.Push(newQuestionsPage(env, r.Meeting)) })
func Handle[R route.Route](open func(Env, R)) struct{} {
	addHandler(reflect.TypeFor[R](), func(env Env, r route.Route) { open(env, r.(R)) })
	return struct{}{}
}

func addHandler(kind reflect.Type, open func(Env, route.Route)) {
	if handlers[kind] != nil {
		panic("shell: two handlers for " + kind.String())
	}
	handlers[kind] = open
}

// HandledRoutes returns the set of the names of the route types that have a handler in this program.
func HandledRoutes() map[string]bool {
	names := map[string]bool{}
	for kind := range handlers {
		names[kind.Name()] = true
	}
	return names
}

// Go opens the screen of a route. For a route.DeskRoute, a program without the desk loads the one that has it.
func (s *Shell) Go(to route.Route) {
	if desk, ok := to.(route.DeskRoute); ok && !s.HasDesk() {
		s.LoadDesk(desk.Address())
		return
	}

	open := handlers[reflect.TypeOf(to)]
	if open == nil {
		panic(fmt.Sprintf("shell: no handler for %T", to)) // TestEveryRouteHasAHandler rules this out
	}

	defer s.startNavigation()()
	open(s.Env(), to)
}

// HasDesk reports whether the program has the screens of secretaries and administrators. A member's browser does not.
func (s *Shell) HasDesk() bool { return s.Options.LoadDesk == nil }

// LoadDesk replaces the running program with the one that has the desk, which then opens the address. Without a connection, it only
// says why it cannot. HasDesk must be false.
func (s *Shell) LoadDesk(address string) {
	load := func() { s.Options.LoadDesk(address) }
	switch {
	case s.services.Agenda.Meetings().Status.ConnState.IsDisconnected():
		s.ShowToast(i18n.T("desk.needs_download"))
	case s.Options.History != nil:
		s.Options.History.LoadPage(load)
	default:
		load()
	}
}

// State returns the window's only value of type T, which is zero at first. A package keeps there, under a type of its own, what must
// outlast its views.
func State[T any](s *Shell) *T {
	kind := reflect.TypeFor[T]()
	if s.states[kind] == nil {
		s.states[kind] = new(T)
	}
	return s.states[kind].(*T)
}
