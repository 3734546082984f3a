#!/bin/sh
# Runs the go command with the patched modules and the flags that every build and test of this project uses.
#
#   packaging/go.sh test ./client/internal/ui/sitting/voteview
#
# Builds share Go's cache only if their flags are equal. The flags are passed in the environment, so that programs which a test
# builds get them too. Debug information costs a tenth of the compiler's time; for a debugger, add -gcflags='all=-N -l'.
set -eu
modules=$("$(dirname "$0")/patch-modules.sh")
GOFLAGS="$(${GO:-go} env GOFLAGS) -trimpath -gcflags=all=-dwarf=false"
# The compiler and the linker spend a quarter of their time on garbage collection at the default of 100.
export GOFLAGS GOWORK="$modules/go.work" GOGC="${GOGC:-400}"

# An edit to one screen compiles all the screens that contain it, one after the other. Without optimisation that takes a third less
# time. The tests become about a tenth slower; most of their time is spent in the widgets, Fyne and the server.
ui=phonghop/client/internal/ui
case "$*" in
test*\ -bench*) ;;
test\ *)
	shift
	set -- test "-gcflags=$ui/...=-dwarf=false -N -l" "-gcflags=$ui/kit/...=-dwarf=false" "-gcflags=$ui/uitest=-dwarf=false" "$@"
	;;
esac

exec "${GO:-go}" "$@"
