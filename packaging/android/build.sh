#!/bin/sh
# Builds and signs the Android app. See docs/dev/native-tablets.md.
#
#   build.sh VERSION FILE.apk
#
# It calls the SDK's tools directly. "fyne package" 1.7.4 needs Fyne 2.8, and would add the Java activity of that version.
set -eu
version=$1
apk=$2
case $apk in
/*) ;;
*) apk=$(pwd)/$apk ;;
esac
cd "$(dirname "$0")/../.."
here=packaging/android
go=${GO:-go}
min_api=26    # Android 8, the first with adaptive icons
target_api=34 # from 35 on, Android draws the window behind the system bars
abis=${ANDROID_ABIS:-arm64-v8a}
sdk=${ANDROID_HOME:-${ANDROID_SDK_ROOT:-}}

# newest PATH... prints the existing path with the highest version.
newest() {
    for path; do [ ! -e "$path" ] || echo "$path"; done | sort -V | tail -n 1
}

missing=''
report() { missing="$missing
  - $1"; }

# select_abi ABI sets goarch and cc.
select_abi() {
    case $1 in
    arm64-v8a) goarch=arm64 triple=aarch64-linux-android ;;
    x86_64) goarch=amd64 triple=x86_64-linux-android ;;
    *) echo "ANDROID_ABIS: unknown ABI $1; use arm64-v8a or x86_64" >&2 && exit 2 ;;
    esac
    cc=$(newest "$ndk"/toolchains/llvm/prebuilt/*/bin/"$triple$min_api-clang")
}

[ -d "$sdk" ] || report "the Android SDK: install the command-line tools from developer.android.com/studio, and set ANDROID_HOME to their folder"
platform=$(newest "$sdk"/platforms/android-*/android.jar)
[ -n "$platform" ] || report "an SDK platform: sdkmanager 'platforms;android-$target_api'"
tools=$(newest "$sdk"/build-tools/*)
absent=''
for tool in aapt2 d8 zipalign apksigner; do
    [ -x "$tools/$tool" ] || absent="$absent $tool"
done
[ -z "$absent" ] || report "the build tools$absent: sdkmanager 'build-tools;35.0.0'"
ndk=${ANDROID_NDK_HOME:-$(newest "$sdk"/ndk/*)}
for abi in $abis; do
    select_abi "$abi"
    [ -n "$cc" ] || report "the NDK's compiler $triple$min_api-clang: sdkmanager 'ndk;27.2.12479018', or set ANDROID_NDK_HOME"
done
command -v javac >/dev/null || report "javac, from JDK 17 or later (Debian: default-jdk-headless)"
for tool in zip git; do
    command -v $tool >/dev/null || report "$tool (Debian: $tool)"
done
if [ -n "${ANDROID_KEYSTORE:-}" ]; then
    [ -s "$ANDROID_KEYSTORE" ] || report "the keystore $ANDROID_KEYSTORE, which ANDROID_KEYSTORE names"
    [ -n "${ANDROID_KEYSTORE_PASSWORD:-}" ] || report "the keystore's password: set ANDROID_KEYSTORE_PASSWORD"
fi
if [ -n "$missing" ]; then
    echo "Cannot build the Android app. Missing:$missing" >&2
    exit 1
fi

# Android accepts an update only with the same key, so a generated key is kept outside the source tree.
if [ -z "${ANDROID_KEYSTORE:-}" ]; then
    keys=${XDG_CONFIG_HOME:-$HOME/.config}/phonghop-android
    ANDROID_KEYSTORE=$keys/key.p12
    if [ ! -e "$ANDROID_KEYSTORE" ]; then
        (
            umask 077
            mkdir -p "$keys"
            od -An -N24 -tx1 /dev/urandom | tr -d ' \n' >"$keys/password"
            keytool -genkeypair -keystore "$ANDROID_KEYSTORE" -storetype PKCS12 -storepass:file "$keys/password" \
                -alias phonghop -keyalg RSA -keysize 3072 -validity 10950 -dname CN=phonghop
        )
    fi
    ANDROID_KEYSTORE_PASSWORD=$(cat "$keys/password")
    export ANDROID_KEYSTORE_PASSWORD
    echo "Signing with the key in $keys. Keep a copy of that folder: every update needs the same key."
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/classes" "$work/content" "$(dirname "$apk")"

for abi in $abis; do
    echo "client for $abi (the first build takes a few minutes)"
    select_abi "$abi"
    # Newer devices have memory pages of 16 KiB.
    GOOS=android GOARCH=$goarch CGO_ENABLED=1 CC=$cc packaging/go.sh build -o "$work/content/lib/$abi/libphonghop.so" \
        -buildmode=c-shared -ldflags "-s -w -X main.version=$version -extldflags=-Wl,-z,max-page-size=16384" ./client
    rm -f "$work/content/lib/$abi/libphonghop.h"
done

activity=$($go list -m -f '{{.Dir}}' fyne.io/fyne/v2)/internal/driver/mobile/app/GoNativeActivity.java
javac -nowarn -Xlint:-options --release 8 -classpath "$platform" -d "$work/classes" "$activity"
"$tools/d8" --release --min-api $min_api --lib "$platform" --output "$work/content" "$work"/classes/org/golang/app/*.class

# Android refuses an update with a lower version code. The number of commits only grows.
code=${ANDROID_VERSION_CODE:-$(git rev-list --count HEAD 2>/dev/null || echo 1)}
"$tools/aapt2" compile --dir $here/res -o "$work/res.zip"
"$tools/aapt2" link -I "$platform" --manifest $here/AndroidManifest.xml --min-sdk-version $min_api --target-sdk-version $target_api \
    --version-code "$code" --version-name "$(packaging/format-version.sh "$version")" -o "$work/unaligned.apk" "$work/res.zip"
(cd "$work/content" && zip -q -r -D -X ../unaligned.apk classes.dex lib)
"$tools/zipalign" -f 4 "$work/unaligned.apk" "$work/app.apk"
"$tools/apksigner" sign --ks "$ANDROID_KEYSTORE" --ks-pass env:ANDROID_KEYSTORE_PASSWORD "$work/app.apk"
"$tools/apksigner" verify "$work/app.apk"
mv "$work/app.apk" "$apk"
echo "ready: $apk"
