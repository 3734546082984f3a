#!/bin/sh
# Runs the sample meeting. With a display, it opens three interactive windows.
# Without one, it plays a short scripted meeting, saves screenshots in demo-pictures,
# and fails if a window does not follow. Extra arguments are passed to packaging/demo.
set -eu
cd "$(dirname "$0")/.."
go=${GO:-go}

groups=build
if [ -z "${DISPLAY:-}" ] && [ -z "${WAYLAND_DISPLAY:-}" ]; then
    groups='build demo'
fi
# shellcheck disable=SC2086 # word splitting is intended
packaging/debian-packages.sh $groups

echo "demo: building the server, the client and the demo driver (the first build takes a few minutes)"
programs=bin
CGO_ENABLED=0 $go build -trimpath -ldflags=-w -o "$programs/phonghop-server" ./server
GO=$go packaging/client.sh "$programs/phonghop" -trimpath -ldflags=-w
$go build -trimpath -ldflags=-w -o "$programs/phonghop-demo" ./packaging/demo

# Times are shown in the host's time zone. Headless runs use the sample meeting's
# zone, from Go's own time zone database.
case $groups in
*demo*)
    export TZ=Asia/Ho_Chi_Minh
    ZONEINFO=$($go env GOROOT)/lib/time/zoneinfo.zip
    export ZONEINFO
    ;;
esac

# The demo driver stops its child processes when it exits or is terminated.
exec "$programs/phonghop-demo" -programs "$programs" "$@"
