#!/bin/sh
# Prints the version of this build: 0.2.0 at the commit of that release, and 0.2.0-5-gabc1234 five commits later, with -dirty
# if there are uncommitted changes. It uses no tags, because a clone may have none.
set -eu
cd "$(dirname "$0")/.."
file=shared/release/release.go
release=$(sed -n 's/^const Version = "\(.*\)"$/\1/p' $file)

# A source archive has no history.
if [ ! -e .git ] || ! commit=$(git rev-parse --short HEAD 2>/dev/null); then
    echo "$release"
    exit
fi

released=$(git log -1 --format=%H -G '^const Version = ' -- $file)
count=$(git rev-list --count "${released:-HEAD}..HEAD")
dirty=$(git diff --quiet HEAD -- || echo -dirty)

# In a shallow clone, the oldest commit seems to be the release.
if [ "$count$dirty" = 0 ] && [ "$(git rev-parse --is-shallow-repository)" = false ]; then
    echo "$release"
else
    echo "$release-$count-g$commit$dirty"
fi
