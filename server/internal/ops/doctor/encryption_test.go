package doctor

import (
	"testing"
	"testing/fstest"
)

func TestDetectLUKS(t *testing.T) {
	root := fstest.MapFS{}
	for name, data := range map[string]string{
		"proc/self/mountinfo": `22 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
23 22 253:0 / /luks rw - ext4 /dev/mapper/data rw
24 22 253:1 / /lvm\040on\040luks rw - ext4 /dev/mapper/vg-data rw
25 22 253:2 / /partly rw - ext4 /dev/mapper/vg-mixed rw
26 22 0:33 /@data /btrfs rw - btrfs /dev/mapper/data rw
27 22 253:3 / /verity ro - ext4 /dev/mapper/image ro
28 23 0:40 / /luks/share rw - nfs4 nas:/share rw
29 22 253:0 / /hidden rw - ext4 /dev/mapper/data rw
30 29 8:1 / /hidden rw - ext4 /dev/sda1 rw
`,
		"sys/dev/block/8:1/dev": "", "sys/class/block/sda1/dev": "",
		"sys/dev/block/253:0/dev": "", "sys/dev/block/253:0/dm/uuid": "CRYPT-LUKS2-0f1e-data\n",
		"sys/class/block/dm-0/dev": "", "sys/class/block/dm-0/dm/uuid": "CRYPT-LUKS2-0f1e-data\n", "sys/class/block/dm-0/dm/name": "data\n",
		"sys/dev/block/253:1/dev": "", "sys/dev/block/253:1/dm/uuid": "LVM-x\n", "sys/dev/block/253:1/slaves/dm-0": "",
		"sys/dev/block/253:2/dev": "", "sys/dev/block/253:2/slaves/dm-0": "", "sys/dev/block/253:2/slaves/sda1": "",
		"sys/dev/block/253:3/dev": "", "sys/dev/block/253:3/dm/uuid": "CRYPT-VERITY-0f1e-image\n", "sys/dev/block/253:3/slaves/sda1": "",
	} {
		root[name] = &fstest.MapFile{Data: []byte(data)}
	}

	for folder, want := range map[string]diskEncryption{
		"/var/lib/phonghop": encryptionOff,
		"/luks":             encryptionOn,
		"/luks/room":        encryptionOn,
		"/luks2":            encryptionOff,
		"/lvm on luks/room": encryptionOn,
		"/partly":           encryptionOff,
		"/btrfs":            encryptionOn,
		"/verity":           encryptionOff,
		"/luks/share/room":  encryptionUnknown,
		"/hidden":           encryptionOff,
	} {
		if got := detectLUKS(root, folder); got != want {
			t.Errorf("%s: %s, want %s", folder, got, want)
		}
	}

	if got := detectLUKS(fstest.MapFS{}, "/"); got != encryptionUnknown {
		t.Errorf("without /proc: %s", got)
	}
}

func TestParseBitLockerStatus(t *testing.T) {
	for value, want := range map[string]diskEncryption{
		"1\r\n": encryptionOn,
		"2\r\n": encryptionOff,
		"5\r\n": encryptionOff,
		"0\r\n": encryptionUnknown,
		"":      encryptionUnknown,
	} {
		if got := parseBitLockerStatus(value); got != want {
			t.Errorf("%q: %s, want %s", value, got, want)
		}
	}
}
