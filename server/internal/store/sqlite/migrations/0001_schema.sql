-- The tables of a room. Times are in Unix milliseconds.

-- Settings, including the epoch and the room ID.
CREATE TABLE setting (
    name  TEXT PRIMARY KEY,
    value TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- The key-value store: small named files outside the event log, such as templates.
CREATE TABLE kv_file (
    name  TEXT PRIMARY KEY,
    title TEXT NOT NULL,
    by    TEXT NOT NULL,
    at    INTEGER NOT NULL,
    data  BLOB NOT NULL
) STRICT;

---- The event log and its projections

-- An owner (a meeting or the room) groups the streams whose events it orders.
CREATE TABLE owner (
    id   INTEGER PRIMARY KEY,
    name TEXT NOT NULL UNIQUE
) STRICT;

CREATE TABLE stream (
    id    INTEGER PRIMARY KEY,
    owner INTEGER NOT NULL REFERENCES owner (id),
    name  TEXT NOT NULL,
    UNIQUE (owner, name)
) STRICT;

-- The append-only event log. id is the insertion order across all streams.
CREATE TABLE entry (
    id      INTEGER PRIMARY KEY,
    stream  INTEGER NOT NULL REFERENCES stream (id),
    seq     INTEGER NOT NULL CHECK (seq > 0),
    command TEXT NOT NULL,
    at      INTEGER NOT NULL,
    by      TEXT NOT NULL,
    "for"   TEXT NOT NULL,
    body    BLOB NOT NULL,
    hash    BLOB NOT NULL, -- see codec.ChainHash
    UNIQUE (stream, seq)
) STRICT;

-- Finds the agenda items that a document was ever attached to. The hex string is the start of every
-- document event: {"kind":"document.
CREATE INDEX entry_file ON entry (json_extract(CAST(body AS TEXT), '$.data.hash'))
WHERE substr(body, 1, 18) = X'7B226B696E64223A22646F63756D656E742E';

-- Finds all events that name a file. The hex string is "hash":"
CREATE INDEX entry_with_file ON entry (id) WHERE instr(body, X'2268617368223A22') > 0;

-- The result of each processed command, for idempotent retries. The key keeps the receipts of one
-- device adjacent.
CREATE TABLE receipt (
    owner   INTEGER NOT NULL REFERENCES owner (id),
    person  TEXT NOT NULL,
    client  TEXT NOT NULL,
    command TEXT NOT NULL,
    result  TEXT NOT NULL, -- see codec.EncodeReceipt
    PRIMARY KEY (owner, person, client, command)
) STRICT, WITHOUT ROWID;

-- The last sequence number of each stream when the current epoch began. Data that a device cached in
-- the previous epoch is valid up to that number.
CREATE TABLE previous_epoch_position (
    person TEXT NOT NULL, -- owner of the private notes; '' for meeting streams
    stream TEXT NOT NULL,
    seq    INTEGER NOT NULL,
    PRIMARY KEY (person, stream)
) STRICT, WITHOUT ROWID;

-- A cache: it may be emptied at any time.
CREATE TABLE snapshot (
    stream          INTEGER PRIMARY KEY REFERENCES stream (id),
    seq             INTEGER NOT NULL CHECK (seq >= 0),
    reducer_version INTEGER NOT NULL,
    state           BLOB NOT NULL
) STRICT;

-- All chunks of a large snapshot except the last.
CREATE TABLE snapshot_chunk (
    stream          INTEGER NOT NULL REFERENCES stream (id),
    reducer_version INTEGER NOT NULL,
    seq             INTEGER NOT NULL,
    chunk           INTEGER NOT NULL,
    state           BLOB NOT NULL,
    UNIQUE (stream, reducer_version, seq, chunk)
) STRICT;

-- A projection for the list of meetings.
CREATE TABLE meeting_summary (
    meeting    TEXT PRIMARY KEY,
    changed_at INTEGER NOT NULL,
    body       BLOB NOT NULL
) STRICT, WITHOUT ROWID;

-- A projection for task lists and reminders.
CREATE TABLE task (
    id         TEXT PRIMARY KEY,
    root_task  TEXT NOT NULL,
    assigner   TEXT NOT NULL,
    meeting    TEXT NOT NULL,
    due_date   TEXT NOT NULL,
    finished   INTEGER NOT NULL CHECK (finished IN (0, 1)),
    changed_at INTEGER NOT NULL,
    people     TEXT NOT NULL, -- space-separated IDs of the people involved
    body       BLOB NOT NULL
) STRICT;

CREATE INDEX task_assigner ON task (assigner, finished);
CREATE INDEX task_meeting ON task (meeting, finished) WHERE meeting != '';

-- An index of task.people.
CREATE TABLE task_person (
    person TEXT NOT NULL,
    task   TEXT NOT NULL REFERENCES task (id),
    PRIMARY KEY (person, task)
) STRICT, WITHOUT ROWID;

CREATE INDEX task_person_task ON task_person (task);

---- Accounts and the audit log

-- PINs and passwords.
CREATE TABLE secret (
    person     TEXT PRIMARY KEY,
    hash       TEXT NOT NULL, -- Argon2id in PHC form
    generation INTEGER NOT NULL DEFAULT 0, -- counts the person's new PINs
    state      TEXT NOT NULL DEFAULT '' -- JSON of package account: rate limits, known devices, notices of PIN resets
) STRICT, WITHOUT ROWID;

-- Sign-in sessions. id increases in the order of creation. pending_wipe names the data that the device must
-- wipe after a remote sign-out; it is '' while the session is active. The row stays until the device confirms the wipe.
CREATE TABLE session (
    id           INTEGER PRIMARY KEY,
    token_hash   BLOB NOT NULL UNIQUE, -- SHA-256
    public_id    TEXT NOT NULL, -- account.StoredSession.ID
    person       TEXT NOT NULL,
    device       TEXT NOT NULL,
    device_name  TEXT NOT NULL,
    shared       INTEGER NOT NULL CHECK (shared IN (0, 1)),
    started_at   INTEGER NOT NULL,
    expires_at   INTEGER NOT NULL,
    pending_wipe TEXT NOT NULL DEFAULT '' CHECK (pending_wipe IN ('', 'sent', 'all'))
) STRICT;

CREATE INDEX session_person ON session (person);
CREATE INDEX session_expires_at ON session (expires_at);

-- E-mail addresses and phone numbers. They are separate from the roster, which everyone can read.
CREATE TABLE contact (
    person TEXT PRIMARY KEY,
    mail   TEXT NOT NULL,
    phone  TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- The rows form a hash chain, and expired rows are pruned. The last three columns repeat parts of the body,
-- for filtering.
CREATE TABLE audit_log (
    id        INTEGER PRIMARY KEY, -- without gaps
    at        INTEGER NOT NULL,
    person    TEXT NOT NULL, -- '' if the name matches no person
    refused   INTEGER NOT NULL CHECK (refused IN (0, 1)),
    body      BLOB NOT NULL, -- JSON
    hash      BLOB NOT NULL,
    category  TEXT NOT NULL, -- '' for sign-ins
    search    TEXT NOT NULL, -- names and IDs in lower case, without accents
    report_id TEXT NOT NULL -- the ID of a device's report
) STRICT;

CREATE INDEX audit_log_category ON audit_log (category, id);
CREATE INDEX audit_log_report ON audit_log (person, report_id) WHERE report_id <> '';

---- Private notes

-- One notebook per person and meeting.
CREATE TABLE notebook (
    id      INTEGER PRIMARY KEY,
    person  TEXT NOT NULL,
    meeting TEXT NOT NULL,
    UNIQUE (person, meeting)
) STRICT;

-- One entry per command. Reading positions that a later entry supersedes are deleted.
CREATE TABLE note_entry (
    notebook INTEGER NOT NULL REFERENCES notebook (id),
    seq      INTEGER NOT NULL CHECK (seq > 0),
    client   TEXT NOT NULL,
    command  TEXT NOT NULL,
    at       INTEGER NOT NULL,
    body     BLOB NOT NULL,
    PRIMARY KEY (notebook, seq),
    UNIQUE (notebook, client, command)
) STRICT, WITHOUT ROWID;

-- A cache: it may be emptied at any time.
CREATE TABLE note_snapshot (
    notebook        INTEGER PRIMARY KEY REFERENCES notebook (id),
    seq             INTEGER NOT NULL CHECK (seq >= 0),
    reducer_version INTEGER NOT NULL,
    state           BLOB NOT NULL
) STRICT;

---- The mail queue

-- A batch of e-mails.
CREATE TABLE mailing (
    id          INTEGER PRIMARY KEY,
    name        TEXT NOT NULL UNIQUE,
    meeting     TEXT NOT NULL,
    queued_at   INTEGER NOT NULL,
    expires_at  INTEGER NOT NULL,
    attachments TEXT NOT NULL -- JSON; '' once no e-mail is pending
) STRICT;

CREATE INDEX mailing_meeting ON mailing (meeting);

CREATE TABLE email (
    mailing      INTEGER NOT NULL REFERENCES mailing (id) ON DELETE CASCADE,
    person       TEXT NOT NULL,
    address      TEXT NOT NULL,
    state        TEXT NOT NULL CHECK (state IN ('waiting', 'sent', 'refused', 'replaced')),
    at           INTEGER NOT NULL,
    code         TEXT NOT NULL DEFAULT '',
    server_reply TEXT NOT NULL DEFAULT '',
    metadata     TEXT NOT NULL, -- the sender's JSON
    body         TEXT NOT NULL, -- JSON; '' once the e-mail is no longer pending
    PRIMARY KEY (mailing, person)
) STRICT, WITHOUT ROWID;

CREATE INDEX email_waiting ON email (mailing) WHERE state = 'waiting';

---- Documents

CREATE TABLE document (
    id         INTEGER PRIMARY KEY,
    hash       TEXT NOT NULL UNIQUE,
    size_bytes INTEGER NOT NULL,
    pages      INTEGER NOT NULL,
    info       BLOB NOT NULL -- JSON: title, sizes, outline
) STRICT;

-- Who uploaded each document. An uploader may attach it to a meeting.
CREATE TABLE uploader (
    document INTEGER NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    person   TEXT NOT NULL,
    PRIMARY KEY (document, person)
) STRICT, WITHOUT ROWID;

-- The office file that a document was converted from. It is in the blob store under its hash.
CREATE TABLE original_file (
    document   INTEGER PRIMARY KEY REFERENCES document (id) ON DELETE CASCADE,
    hash       TEXT NOT NULL,
    name       TEXT NOT NULL,
    size_bytes INTEGER NOT NULL
) STRICT;

CREATE INDEX original_file_hash ON original_file (hash);

-- The text of a page.
CREATE TABLE page (
    id               INTEGER PRIMARY KEY,
    document         INTEGER NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    number           INTEGER NOT NULL CHECK (number > 0),
    text             TEXT NOT NULL, -- plain, for rebuilding the search index
    encoded_text     BLOB NOT NULL, -- words with bounding boxes; see codec.EncodePageText
    renderer_version INTEGER NOT NULL, -- the document.RendererVersion that extracted the text
    scan_state       INTEGER NOT NULL, -- document.ScanState: 0 typed, 1 waiting for text recognition, 2 recognised, 3 unreadable
    UNIQUE (document, number)
) STRICT;

CREATE INDEX page_renderer_version ON page (renderer_version, document, number);
CREATE INDEX page_scan_state ON page (document, scan_state, number) WHERE scan_state > 0;
CREATE INDEX page_blank ON page (document) WHERE text = '';

-- ensureSearchIndex creates the table search_index, because it also replaces a corrupt one.
CREATE TRIGGER page_deleted AFTER DELETE ON page BEGIN
    DELETE FROM search_index WHERE rowid = old.document << 20 | old.number;
END;
