#!/bin/bash
# Tests the server's .deb, .rpm and install.sh under a real systemd: it boots a Debian root with systemd-nspawn, in a
# network namespace of its own, and runs scenarios.sh there. It needs root.
#
#   run.sh SERVER [SCENARIO...]
#
# SERVER is the program to package. NFPM is the nfpm command. Without SCENARIO, all of them run.
set -euo pipefail
server=$(realpath "$1")
shift
cd "$(dirname "$0")/../../.."
here=packaging/linux/test
old_commit=9cf95e1eb # version 0.1.0
arch=$(go env GOARCH)

# The container's root is in a tmpfs, and both disappear with this mount namespace. The lock is for hosts without systemd,
# where two containers would share their control groups.
if [ "${PHONGHOP_TEST_NAMESPACE:-}" != yes ]; then
    if [ "$(id -u)" -ne 0 ]; then
        echo 'the package test needs root' >&2
        exit 1
    fi
    PHONGHOP_TEST_NAMESPACE=yes exec flock --no-fork /run/lock/phonghop-package-test unshare --mount "$here/run.sh" "$server" "$@"
fi

# collect TREE PROGRAM VERSION FOLDER puts the packages and the files of the archive into FOLDER.
collect() {
    mkdir -p "$4"
    "$1/packaging/linux/packages.sh" server "$2" "$arch" "$3" "$4" >/dev/null
    cp "$2" "$4/phonghop-server"
    cp "$1"/packaging/linux/{*.sh,phonghop.service,server.env} "$4/"
}

build_old_version() { # build_old_version FOLDER
    if ! git cat-file -e "$old_commit^{commit}" 2>/dev/null; then
        echo "the upgrade test needs commit $old_commit; in a shallow clone, run: git fetch --unshallow" >&2
        exit 1
    fi
    echo 'building version 0.1.0, once'
    mkdir "$work/old"
    git archive "$old_commit" | tar -x -C "$work/old"
    (cd "$work/old" && CGO_ENABLED=0 packaging/go.sh build -ldflags '-s -w' -o server-0.1.0 ./server)
    rm -rf "$1.new"
    collect "$work/old" "$work/old/server-0.1.0" v0.1.0 "$1.new"
    mv "$1.new" "$1"
}

work=$(mktemp -d)
trap 'umount --lazy "$work"; rmdir "$work"' EXIT
mount -t tmpfs phonghop-package-test "$work"
root=$work/root

old=$PWD/.cache/release-$old_commit-$arch
[ -d "$old" ] || build_old_version "$old"
archive=$("$here/make-root.sh" systemd-sysv libnss-systemd dbus sudo rpm curl jq sqlite3 iproute2 procps poppler-utils \
    avahi-daemon avahi-utils bubblewrap passwd libreoffice-{writer,calc,impress}-nogui \
    faketime fonts-crosextra-carlito libheif-examples tesseract-ocr tesseract-ocr-vie)
mkdir -m 0755 "$root"
tar -x -f "$archive" -C "$root" --numeric-owner

mkdir "$root/test"
cp -r "$old" "$root/test/old"
collect . "$server" v9.0.0 "$root/test/new"
mkdir "$root/test/next"
packaging/linux/packages.sh server "$server" "$arch" v9.0.1 "$root/test/next" >/dev/null
cp "$here"/{scenarios,helpers}.sh "$root/test/"
cp docs/admin/linux-service.md "$root/test/"
cp -r server/internal/files/convert/office/testdata "$root/test/samples"

cat >"$root/etc/systemd/system/scenarios.service" <<END
[Unit]
Wants=dbus.service
After=dbus.service
SuccessAction=exit-force
FailureAction=exit-force

[Service]
Type=oneshot
ExecStart=/test/scenarios.sh $*
StandardOutput=append:/test/log
END

options=(--quiet --directory "$root" --machine phonghop-test --private-network --register=no --link-journal=no --console=read-only)
[ -d /run/systemd/system ] || options+=(--keep-unit)
: >"$root/test/log"
systemd-nspawn "${options[@]}" --boot -- --unit=scenarios.service >"$work/console" 2>&1 </dev/null &
tail --pid=$! -n +1 -f "$root/test/log"

# The exit status cannot tell a passed test from a container that was shut down.
if [ ! -e "$root/test/passed" ]; then
    grep -q '^FAIL' "$root/test/log" || tail -n 30 "$work/console"
    exit 1
fi
