#!/usr/bin/env bash
# Thunderbird 153.9.0 (Debian 12): "Accept" mails a reply to the organizer of an invitation that asks for none.
#
# Seen: in a message with METHOD:REQUEST, the attendee has RSVP=FALSE, which means that no reply is expected. A click on
# "Accept" saves the event and, without a question, mails a METHOD:REPLY to the organizer, as it does with RSVP=TRUE. In the
# button's menu, "Send a response now" does the same, and "Do not send a response" saves the event and mails nothing. With
# METHOD:PUBLISH and no attendee, the button is "Add": it saves the event and mails nothing.
# A local SMTP server receives the mail; "nothing" means no mail within 15 seconds.
# What follows: do not rely on RSVP=FALSE to keep replies away. Name an organizer whose mail is read, or use PUBLISH.
# Needs apt-get of Debian 12, as root, and Python 3. Nothing is installed outside the temporary folder.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
chmod 755 "$dir"
cd "$dir"
mkdir -p packages/partial profile home
apt-get install --yes --no-install-recommends --reinstall --download-only -o Debug::NoLocking=1 -o "Dir::Cache::archives=$dir/packages" \
    thunderbird=1:153.9.0esr-1~deb12u1 >/dev/null
for package in packages/*.deb; do dpkg -x "$package" root; done

cat >press.js <<'JS'
const [message, uid, id, done] = arguments
const { MailServices } = ChromeUtils.importESModule('resource:///modules/MailServices.sys.mjs')
const { cal } = ChromeUtils.importESModule('resource:///modules/calendar/calUtils.sys.mjs')
const pause = (ms) => new Promise((resolve) => window.setTimeout(resolve, ms))
async function until(test) {
  for (let i = 0; i < 300; i++, await pause(200)) if (await test()) return
  throw new Error(`waited in vain for ${test}`)
}
async function press() {
  await until(() => window.gMailInit?.delayedStartupFinished && cal.manager.getCalendars().length)
  const [calendar] = cal.manager.getCalendars()
  calendar.setProperty('disabled', false) // the calendar of a new profile is switched off
  const root = MailServices.accounts.localFoldersServer.rootFolder.QueryInterface(Ci.nsIMsgLocalMailFolder)
  const header = root.createLocalSubfolder(uid).QueryInterface(Ci.nsIMsgLocalMailFolder).addMessage(message)
  const tab = document.getElementById('tabmail').openTab('mailMessageTab', { messageURI: header.folder.getUriForMsg(header) })
  const element = () => tab.chromeBrowser.contentDocument?.getElementById(id)
  await until(() => element()?.closest('toolbarbutton').hidden === false)
  const target = element()
  const label = target.getAttribute('label')
  if (target.localName === 'menuitem') {
    target.closest('toolbarbutton').openMenu(true)
    await until(() => target.parentNode.state === 'open')
    target.parentNode.activateItem(target)
  } else (target.querySelector('.toolbarbutton-menubutton-button') ?? target).click()
  await until(() => calendar.getItem(uid))
  return label
}
press().then((label) => done({ label }), (error) => done({ failure: `${error}\n${error.stack}` }))
JS
cat >invite.py <<'PY'
import email, json, queue, re, socket, socketserver, subprocess, threading, time
from pathlib import Path

mails = queue.Queue()


class SMTP(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 example.org\r\n")
        for line in self.rfile:
            if line.startswith(b"RCPT"):
                to = re.search("<(.*?)>", line.decode())[1]
            elif line.startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                mail = email.message_from_bytes(b"".join(iter(self.rfile.readline, b".\r\n")))
                text = next(p for p in mail.walk() if p.get_content_type() == "text/calendar").get_payload(decode=True)
                fields = re.findall(r"METHOD:\w+|PARTSTAT=\w+|UID:[\w-]+", text.decode().replace("\r\n ", ""))
                mails.put(f"mail to {to} ({', '.join(fields)})")
            elif line.startswith(b"QUIT"):
                return self.wfile.write(b"221 bye\r\n")
            self.wfile.write(b"250 ok\r\n")


def invitation(uid, method, rsvp):
    attendee = f"ATTENDEE;PARTSTAT=NEEDS-ACTION;RSVP={rsvp}:mailto:guest@example.org\n" if rsvp else ""
    return f"""From: office@example.org
To: guest@example.org
Subject: Meeting
Date: Mon, 04 Jan 2027 01:00:00 +0000
Message-ID: <{uid}@example.org>
MIME-Version: 1.0
Content-Type: text/calendar; charset=UTF-8; method={method}

BEGIN:VCALENDAR
VERSION:2.0
PRODID:-//Example//Meeting//EN
METHOD:{method}
BEGIN:VEVENT
UID:{uid}
DTSTAMP:20270104T010000Z
DTSTART:20360303T010000Z
DTEND:20360303T020000Z
SUMMARY:Meeting
ORGANIZER:mailto:organizer@example.org
{attendee}END:VEVENT
END:VCALENDAR
""".replace("\n", "\r\n")


# Marionette, Thunderbird's remote control, exchanges JSON with its length and a colon before it.
def receive():
    length = b""
    while (byte := link.read(1)).isdigit():
        length += byte
    return json.loads(link.read(int(length)))


def call(command, **parameters):
    data = json.dumps([0, 1, command, parameters]).encode()
    link.write(b"%d:%s" % (len(data), data))
    link.flush()
    _, _, error, result = receive()
    assert not error, error
    return result


smtp = socketserver.TCPServer(("127.0.0.1", 0), SMTP)
threading.Thread(target=smtp.serve_forever, daemon=True).start()
preferences = {
    "marionette.port": 0,
    "network.manage-offline-status": False,
    "mail.shell.checkDefaultClient": False,
    "mailnews.start_page.enabled": False,
    "mail.accountmanager.accounts": "account1,account2",
    "mail.accountmanager.defaultaccount": "account1",
    "mail.accountmanager.localfoldersserver": "server2",
    "mail.account.account1.server": "server1",
    "mail.account.account1.identities": "id1",
    "mail.account.account2.server": "server2",
    "mail.server.server1.type": "pop3",
    "mail.server.server1.hostname": "localhost",
    "mail.server.server1.userName": "guest",
    "mail.server.server1.login_at_startup": False,
    "mail.server.server2.type": "none",
    "mail.server.server2.hostname": "Local Folders",
    "mail.server.server2.userName": "nobody",
    "mail.identity.id1.useremail": "guest@example.org",
    "mail.identity.id1.smtpServer": "smtp1",
    "mail.identity.id1.fcc": False,
    "mail.smtpservers": "smtp1",
    "mail.smtpserver.smtp1.hostname": "127.0.0.1",
    "mail.smtpserver.smtp1.port": smtp.server_address[1],
    "mail.smtpserver.smtp1.authMethod": 1,
}
Path("profile/user.js").write_text("".join(f'user_pref("{k}", {json.dumps(v)});\n' for k, v in preferences.items()))
program = subprocess.Popen(
    "root/usr/lib/thunderbird/thunderbird --headless --no-remote --marionette --remote-allow-system-access --profile profile".split(),
    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
try:
    port = Path("profile/MarionetteActivePort")
    for _ in range(600):
        if port.exists() and port.read_text():
            break
        time.sleep(0.2)
    server = socket.create_connection(("127.0.0.1", int(port.read_text())), timeout=300)
    link = server.makefile("rwb")
    receive()
    print("Thunderbird", call("WebDriver:NewSession", timeouts={"script": 240000})["capabilities"]["browserVersion"])
    call("Marionette:SetContext", value="chrome")
    # The last case sends a mail, so sending still worked during the silent ones.
    for number, (method, rsvp, control) in enumerate([
        ("REQUEST", "FALSE", "imipAcceptButton"),
        ("REQUEST", "FALSE", "imipAcceptButton_Accept"),
        ("REQUEST", "FALSE", "imipAcceptButton_AcceptDontSend"),
        ("PUBLISH", None, "imipAddButton"),
        ("REQUEST", "TRUE", "imipAcceptButton"),
    ], 1):
        uid = f"event-{number}"
        result = call("WebDriver:ExecuteAsyncScript", script=Path("press.js").read_text(),
                      args=[invitation(uid, method, rsvp), uid, control])["value"]
        assert "label" in result, result
        try:
            sent = mails.get(timeout=15)
        except queue.Empty:
            sent = "no mail"
        print(f"{method}, {'RSVP=' + rsvp if rsvp else 'no attendee'}, \"{result['label']}\": saved, {sent}")
finally:
    program.terminate()
    program.wait()
PY
python=$(python3 -c 'import sys; print(sys.executable)')
seen=$(env -i HOME="$dir/home" TMPDIR="$dir/home" LC_ALL=C.UTF-8 LD_LIBRARY_PATH="$dir/root/usr/lib/x86_64-linux-gnu" "$python" invite.py)
echo "$seen"
expected='Thunderbird 153.9.0
REQUEST, RSVP=FALSE, "Accept": saved, mail to organizer@example.org (METHOD:REPLY, UID:event-1, PARTSTAT=ACCEPTED)
REQUEST, RSVP=FALSE, "Send a response now": saved, mail to organizer@example.org (METHOD:REPLY, UID:event-2, PARTSTAT=ACCEPTED)
REQUEST, RSVP=FALSE, "Do not send a response": saved, no mail
PUBLISH, no attendee, "Add": saved, no mail
REQUEST, RSVP=TRUE, "Accept": saved, mail to organizer@example.org (METHOD:REPLY, UID:event-5, PARTSTAT=ACCEPTED)'
[ "$seen" = "$expected" ] || { echo 'CHANGED: it was' && echo "$expected" && exit 1; }
echo 'as described: "Accept" replies although no reply is asked for'
