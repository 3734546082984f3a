#!/bin/sh
# Cross-compiles the client for linux/arm64 on a Debian host.
#
#   arm64.sh PROGRAM [GO_BUILD_FLAG]...
#
# It links against Debian's arm64 libraries, which are unpacked into a separate directory and not installed.
set -eu
program=$1
shift
mkdir -p "$(dirname "$program")"
program=$(cd "$(dirname "$program")" && pwd)/$(basename "$program")
cd "$(dirname "$0")/../.."
libraries=$(pwd)/.cache/debian-arm64

if [ ! -d "$libraries" ]; then
    mkdir -p .cache
    work=$(mktemp -d .cache/arm64.XXXXXX)
    trap 'rm -rf "$work"' EXIT
    mkdir -p "$work/state" "$work/cache/archives/partial" "$work/root"
    for folder in bin sbin lib; do # merged /usr, as on current Debian
        mkdir -p "$work/root/usr/$folder"
        ln -s "usr/$folder" "$work/root/$folder"
    done
    touch "$work/status"
    apt() {
        apt-get -q -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o "APT::Sandbox::User=$(id -un)" -o Debug::NoLocking=1 \
            -o "Dir::State=$(pwd)/$work/state" -o "Dir::State::status=$(pwd)/$work/status" -o "Dir::Cache=$(pwd)/$work/cache" "$@"
    }
    apt update
    apt install -y --download-only --no-install-recommends \
        libc6-dev libgl-dev libx11-dev libxcursor-dev libxi-dev libxinerama-dev libxrandr-dev libxxf86vm-dev
    for package in "$work"/cache/archives/*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar -x -C "$work/root" --keep-directory-symlink --no-same-owner
    done
    mv -T "$work/root" "$libraries"
    rm -rf "$work"
fi

export CGO_ENABLED=1 GOARCH=arm64 CC="aarch64-linux-gnu-gcc --sysroot=$libraries" PKG_CONFIG_SYSROOT_DIR="$libraries" \
    PKG_CONFIG_LIBDIR="$libraries/usr/lib/aarch64-linux-gnu/pkgconfig:$libraries/usr/share/pkgconfig"
exec packaging/go.sh build -o "$program" "$@" ./client
