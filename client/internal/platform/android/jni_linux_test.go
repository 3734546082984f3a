package android

import (
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"phonghop/test/prereq"
)

// The C code runs on OpenJDK against stub classes. With -Xcheck:jni the VM prints a warning for each misuse of JNI.
func TestLocksOnOpenJDK(t *testing.T) {
	prereq.SkipInQuickTier(t, "a Java VM")
	prereq.RequirePrograms(t, "gcc", "javac", "java")
	run := func(name string, args ...string) string {
		t.Helper()
		var stderr strings.Builder
		cmd := exec.Command(name, args...)
		cmd.Stderr = &stderr
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v\n%s%s", name, err, out, &stderr)
		}
		return string(out)
	}

	javac, _ := exec.LookPath("javac")
	javac, err := filepath.EvalSymlinks(javac)
	if err != nil {
		t.Fatal(err)
	}

	dir := t.TempDir()
	include := filepath.Join(javac, "../../include")
	library := filepath.Join(dir, "liblocks.so")
	run("gcc", "-Wall", "-Werror", "-shared", "-fPIC", "-I"+include, "-I"+include+"/linux", "-o", library, "testdata/bridge.c")
	run("javac", "-d", dir, "testdata/Context.java", "testdata/WifiManager.java", "testdata/PowerManager.java", "testdata/LockTest.java")

	got := run(
		"java",
		"-Xcheck:jni",
		"-XX:-UsePerfData",
		"-cp",
		dir,
		"LockTest",
		library,
		strconv.Itoa(int(multicastLock)),
		strconv.Itoa(int(screenLock)),
	)

	const want = `without Wi-Fi: 0
multicast acquired
wake lock 0x2000000a phonghop:sitting
screen acquired
multicast released
screen released
no pending exception
without permission: 0
`
	if got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}
