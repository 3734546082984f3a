#!/bin/sh
# Runs build.sh without Google's SDK and NDK, and checks the APK. The APK does not run on a device.
#
# aapt2, zipalign, apksigner and the framework's resources are Debian's builds of the real ones. The host's gcc replaces the
# NDK. javac and d8 are stubs, because Debian has neither d8 nor Android's class library.
set -eu
cd "$(dirname "$0")/../.."
here=packaging/android
framework=/usr/share/android-framework-res/framework-res.apk
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset ANDROID_SDK_ROOT ANDROID_NDK_HOME ANDROID_KEYSTORE
export ANDROID_HOME="$work/sdk" ANDROID_ABIS=x86_64 ANDROID_VERSION_CODE=42 XDG_CONFIG_HOME="$work/config"
export GOENV="${GOENV:-$HOME/.config/go/env}" # otherwise Go would look for it in XDG_CONFIG_HOME
GOFLAGS="$(${GO:-go} env GOFLAGS) -tags=netgo" # Android's resolver does not compile with the host's C library
export GOFLAGS
apk=$work/app.apk

fail() { echo "FAILED: $*" >&2 && exit 1; }

# expect FILE TEXT... fails unless the file contains each text.
expect() {
    file=$1
    shift
    for text; do grep -qF -e "$text" "$file" || fail "no \"$text\" in: $(head -n 40 "$file")"; done
}

# write_script FILE BODY
write_script() { mkdir -p "$(dirname "$1")" && printf '#!/bin/sh\n%s\n' "$2" >"$1" && chmod +x "$1"; }

$here/build.sh v1.2.3 "$apk" 2>"$work/errors" && fail "built without an SDK"
expect "$work/errors" 'set ANDROID_HOME' 'platforms;android-' 'aapt2 d8 zipalign apksigner' 'x86_64-linux-android26-clang'

tools=$ANDROID_HOME/build-tools/35.0.0
mkdir -p "$tools" "$ANDROID_HOME/build-tools/9.0.0" "$ANDROID_HOME/platforms/android-29"
ln -s $framework "$ANDROID_HOME/platforms/android-29/android.jar"
for tool in aapt2 zipalign apksigner; do write_script "$tools/$tool" "exec $(command -v $tool) \"\$@\""; done
# shellcheck disable=SC2016 # expanded by the stub
write_script "$tools/d8" 'while [ "$1" != --output ]; do shift; done; echo stub >"$2/classes.dex"'
# shellcheck disable=SC2016
write_script "$work/bin/javac" 'for source; do :; done; cp "$source" '"$work/Activity.java"
PATH=$work/bin:$PATH

$here/build.sh v1.2.3 "$apk" 2>"$work/errors" && fail "built without an NDK"
expect "$work/errors" 'ndk;'
[ "$(grep -c '^  - ' "$work/errors")" -eq 1 ] || fail "only the NDK is missing: $(cat "$work/errors")"

# The compiler's path is part of Go's cache key, so it must not change between runs.
export ANDROID_NDK_HOME="$PWD/.cache/android-ndk"
write_script "$ANDROID_NDK_HOME/toolchains/llvm/prebuilt/host/bin/x86_64-linux-android26-clang" 'exec gcc "$@"'
# shellcheck source=packaging/android/host-toolchain.sh
. $here/host-toolchain.sh
$here/build.sh v1.2.3 "$apk"

apksigner verify --verbose --print-certs "$apk" >"$work/signature"
expect "$work/signature" '(APK Signature Scheme v2): true' 'DN: CN=phonghop'
zipalign -c 4 "$apk" || fail "the APK is not aligned"
unzip -v "$apk" | grep -q ' Stored .* resources.arsc$' || fail "Android 11 refuses a compressed resources.arsc"

libraries=$(dirname /usr/lib/*/android/libandroidfw.so)
g++ -std=c++17 -w -I/usr/include/android -o "$work/read-manifest" $here/read-manifest.cpp -L"$libraries" -Wl,-rpath,"$libraries" -landroidfw -lutils
"$work/read-manifest" $framework "$apk" >"$work/manifest"
diff -u $here/testdata/manifest.txt "$work/manifest" || fail "Android reads a different manifest"
aapt2 dump xmltree --file res/mipmap-anydpi-v26/icon.xml "$apk" >"$work/icon"
expect "$work/icon" 'E: adaptive-icon' 'E: background' 'E: foreground'

# The library must export its entry points, and every native method that Fyne's activity declares.
unzip -q "$apk" -d "$work/content"
library=$work/content/lib/x86_64/libphonghop.so
nm -D --defined-only "$library" >"$work/symbols"
methods=$(sed -n 's/.* native void \([A-Za-z]*\)(.*/Java_org_golang_app_GoNativeActivity_\1/p' "$work/Activity.java")
[ -n "$methods" ] || fail "the activity has no native methods"
# shellcheck disable=SC2086 # one argument per method
expect "$work/symbols" ANativeActivity_onCreate ' main.main' $methods
readelf -lW "$library" | awk '$1 == "LOAD" && $NF != "0x4000" { exit 1 }' || fail "the library is not aligned for 16 KiB pages"
echo "ok: an APK of $(($(wc -c <"$apk") / 1048576)) MiB"
