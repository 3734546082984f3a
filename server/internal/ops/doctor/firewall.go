package doctor

import (
	"io/fs"
	"strings"
)

// checkFirewall reports whether another machine has connected since the server started. It does not read the firewall's
// rules. If no machine has connected, the finding includes the command that opens the port with the given firewall
// tool.
func checkFirewall(reached bool, tool, port string) Finding {
	if reached {
		return okFinding("firewall", "reached", port)
	}
	f := unknownFinding("firewall", "untested", port)
	f.messageVariant = tool
	return f
}

// detectFirewallTool returns the program that manages the firewall of the machine with this root file system: "ufw",
// "firewalld", "nft", or "" if none is found. It needs no privileges. ufw and firewalld come first because they
// overwrite rules added with nft.
func detectFirewallTool(root fs.FS) string {
	if conf, err := fs.ReadFile(root, "etc/ufw/ufw.conf"); err == nil && strings.Contains("\n"+string(conf), "\nENABLED=yes") {
		return "ufw"
	}
	if _, err := fs.Stat(root, "run/firewalld"); err == nil {
		return "firewalld"
	}
	if _, err := fs.Stat(root, "etc/nftables.conf"); err == nil {
		return "nft"
	}

	return ""
}
