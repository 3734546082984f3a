#!/bin/bash
# Prints the path of a tar file with a minimal Debian system and the given packages. It creates the file in .cache if necessary.
#
#   make-root.sh PACKAGE...
#
# The release, the mirrors and the proxy are those of this host, which must be Debian. The file is replaced every month.
set -euo pipefail
cd "$(dirname "$0")/../../.."

# shellcheck disable=SC1091 # a file of the system
release=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
archive=$PWD/.cache/debian-root-$(echo "$release $(date +%Y-%m) $*" | cksum | cut -d ' ' -f 1).tar
if [ -e "$archive" ]; then
    echo "$archive"
    exit
fi

list_sources() {
    # shellcheck disable=SC2016 # apt expands these names
    apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) main' 'Origin: Debian' 'Component: main' 'Identifier: Packages' | sort -u
}

[ -n "$(list_sources)" ] || apt-get update -q >&2
mapfile -t sources < <(list_sources)
if [ ${#sources[@]} -eq 0 ]; then
    echo 'make-root.sh: apt has no Debian source on this host' >&2
    exit 1
fi

mkdir -p .cache
work=$(mktemp -d "$PWD/.cache/new.XXXXXX")
trap 'rm -rf "$work"' EXIT
apt-config dump Acquire::http Acquire::https >"$work/apt.conf"

echo 'creating a Debian root, once' >&2
# The mount namespace leaves nothing mounted if mmdebstrap is killed.
# shellcheck disable=SC2016 # mmdebstrap passes the root to the hook
unshare --mount mmdebstrap --variant=apt --include="$*" --aptopt="$work/apt.conf" \
    --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --customize-hook='rm "$1/etc/apt/apt.conf.d/99mmdebstrap"' \
    "$release" "$work/root.tar" "${sources[@]}" >"$work/log" 2>&1 || {
    tail -n 30 "$work/log" >&2
    exit 1
}
rm -f .cache/debian-root-*.tar
mv "$work/root.tar" "$archive"
echo "$archive"
