# shellcheck shell=sh
# Sets the environment for compiling GOOS=android without the NDK: the host's gcc, Android's headers from Debian, and empty
# libraries. The result can be checked, but does not run on a device. Source this file in the repository's root.
stubs=$(pwd)/.cache/android-stubs
if [ ! -e "$stubs/ready" ]; then
    mkdir -p "$stubs/include/android" "$stubs/lib"
    cp -L /usr/include/android/android/*.h "$stubs/include/android/"
    cp -L /usr/include/android/nativehelper/jni.h "$stubs/include/"
    # Debian does not package this header.
    cat >"$stubs/include/android/native_window.h" <<'HEADER'
#pragma once
typedef struct ANativeWindow ANativeWindow;
typedef struct ARect { int32_t left, top, right, bottom; } ARect;
int32_t ANativeWindow_getWidth(ANativeWindow *);
int32_t ANativeWindow_getHeight(ANativeWindow *);
int32_t ANativeWindow_setBuffersGeometry(ANativeWindow *, int32_t, int32_t, int32_t);
HEADER
    # Android's C library includes these implicitly.
    printf '#ifndef __ASSEMBLER__\n#include <stdint.h>\n#include <stdbool.h>\n#endif\n' >"$stubs/prelude.h"
    for library in android log; do
        gcc -shared -x c /dev/null -o "$stubs/lib/lib$library.so"
    done
    : >"$stubs/ready"
fi
export CGO_CFLAGS="-O0 -D_GNU_SOURCE= -D__RENAME_IF_FILE_OFFSET64(x)= -include $stubs/prelude.h -I$stubs/include -D__ANDROID__ -D__ANDROID_API__=29"
export CGO_LDFLAGS="-L$stubs/lib -Wl,--unresolved-symbols=ignore-all"
