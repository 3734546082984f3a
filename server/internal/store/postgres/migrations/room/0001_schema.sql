-- The tables of a room. Times of type bigint are in Unix milliseconds.

-- Settings, including the epoch and the room ID.
CREATE TABLE setting (
    name  text COLLATE "C" PRIMARY KEY,
    value text NOT NULL
);

-- One row: the fencing token of the server that may write, and the number of its last write.
-- After a lost connection, the server reads them to learn whether that write was committed.
CREATE TABLE write_fence (
    only_row          boolean PRIMARY KEY DEFAULT true CHECK (only_row),
    fencing_token     text NOT NULL,
    last_write_number bigint NOT NULL
);

INSERT INTO write_fence (fencing_token, last_write_number) VALUES ('', 0);

-- Every write transaction calls this first. A server that takes over the room waits for a running
-- write, and later writes of the previous owner fail.
CREATE FUNCTION begin_write(write_number bigint, token text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    UPDATE write_fence SET last_write_number = write_number WHERE fencing_token = token;
    IF NOT FOUND THEN
        RAISE EXCEPTION 'another server has taken the room over';
    END IF;
END $$;

-- The key-value store: small named files outside the event log, such as templates.
CREATE TABLE kv_file (
    name  text COLLATE "C" PRIMARY KEY,
    title text NOT NULL,
    by    text COLLATE "C" NOT NULL,
    at    bigint NOT NULL,
    data  bytea NOT NULL
);

---- The event log and its projections

-- An owner (a meeting or the room) groups the streams whose events it orders.
CREATE TABLE owner (
    id   bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name text COLLATE "C" NOT NULL UNIQUE
);

CREATE TABLE stream (
    id    bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    owner bigint NOT NULL REFERENCES owner (id),
    name  text COLLATE "C" NOT NULL,
    UNIQUE (owner, name)
);

-- The append-only event log. id is the insertion order across all streams. entry.stream and
-- receipt.owner are not foreign keys, because each insert would then lock the referenced row.
CREATE TABLE entry (
    id      bigint PRIMARY KEY,
    stream  bigint NOT NULL,
    seq     bigint NOT NULL CHECK (seq > 0),
    command text NOT NULL,
    at      bigint NOT NULL,
    by      text NOT NULL,
    "for"   text NOT NULL,
    body    bytea NOT NULL,
    hash    bytea NOT NULL, -- see codec.ChainHash
    file    text COLLATE "C", -- hash of the document that the event attaches, if any
    UNIQUE (stream, seq)
);

CREATE INDEX entry_file ON entry (file) WHERE file IS NOT NULL;

-- Finds all events that name a file.
CREATE INDEX entry_with_file ON entry (id) WHERE position('"hash":"'::bytea IN body) > 0;

-- The result of each processed command, for idempotent retries. The key keeps the receipts of one
-- device adjacent.
CREATE TABLE receipt (
    owner   bigint NOT NULL,
    person  text COLLATE "C" NOT NULL,
    client  text COLLATE "C" NOT NULL,
    command text COLLATE "C" NOT NULL,
    result  text NOT NULL, -- see codec.EncodeReceipt
    PRIMARY KEY (owner, person, client, command)
);

-- The last sequence number of each stream when the current epoch began. Data that a device cached in
-- the previous epoch is valid up to that number.
CREATE TABLE previous_epoch_position (
    person text COLLATE "C" NOT NULL, -- owner of the private notes; '' for meeting streams
    stream text COLLATE "C" NOT NULL,
    seq    bigint NOT NULL,
    PRIMARY KEY (person, stream)
);

-- A cache: it may be emptied at any time.
CREATE TABLE snapshot (
    stream          bigint PRIMARY KEY REFERENCES stream (id),
    seq             bigint NOT NULL CHECK (seq >= 0),
    reducer_version integer NOT NULL,
    state           bytea NOT NULL
);

-- A projection for the list of meetings.
CREATE TABLE meeting_summary (
    meeting    text COLLATE "C" PRIMARY KEY,
    changed_at bigint NOT NULL,
    body       bytea NOT NULL
);

-- A projection for task lists and reminders.
CREATE TABLE task (
    id         text COLLATE "C" PRIMARY KEY,
    root_task  text NOT NULL,
    assigner   text COLLATE "C" NOT NULL,
    meeting    text COLLATE "C" NOT NULL,
    due_date   text NOT NULL,
    finished   boolean NOT NULL,
    changed_at bigint NOT NULL,
    people     text[] COLLATE "C" NOT NULL, -- IDs of the people involved
    body       bytea NOT NULL
);

CREATE INDEX task_assigner ON task (assigner, finished);
CREATE INDEX task_meeting ON task (meeting, finished) WHERE meeting <> '';
CREATE INDEX task_people ON task USING gin (people);

---- Accounts and the audit log

-- PINs and passwords.
CREATE TABLE secret (
    person     text COLLATE "C" PRIMARY KEY,
    hash       text COLLATE "C" NOT NULL, -- Argon2id in PHC form
    generation bigint NOT NULL DEFAULT 0, -- counts the person's new PINs
    state      text COLLATE "C" NOT NULL DEFAULT '' -- JSON of package account: rate limits, known devices, notices of PIN resets
);

-- Sign-in sessions. id increases in the order of creation. pending_wipe names the data that the device must
-- wipe after a remote sign-out; it is '' while the session is active. The row stays until the device confirms the wipe.
CREATE TABLE session (
    id           bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    token_hash   bytea NOT NULL UNIQUE, -- SHA-256
    public_id    text COLLATE "C" NOT NULL, -- account.StoredSession.ID
    person       text COLLATE "C" NOT NULL,
    device       text COLLATE "C" NOT NULL,
    device_name  text NOT NULL,
    shared       boolean NOT NULL,
    started_at   bigint NOT NULL,
    expires_at   bigint NOT NULL,
    pending_wipe text COLLATE "C" NOT NULL DEFAULT '' CHECK (pending_wipe IN ('', 'sent', 'all'))
);

CREATE INDEX session_person ON session (person);
CREATE INDEX session_expires_at ON session (expires_at);

-- E-mail addresses and phone numbers. They are separate from the roster, which everyone can read.
CREATE TABLE contact (
    person text COLLATE "C" PRIMARY KEY,
    mail   text NOT NULL,
    phone  text NOT NULL
);

-- The rows form a hash chain, and expired rows are pruned. The last three columns repeat parts of the body,
-- for filtering.
CREATE TABLE audit_log (
    id        bigint PRIMARY KEY, -- without gaps
    at        bigint NOT NULL,
    person    text COLLATE "C" NOT NULL, -- '' if the name matches no person
    refused   boolean NOT NULL,
    body      bytea NOT NULL, -- JSON
    hash      bytea NOT NULL,
    category  text COLLATE "C" NOT NULL, -- '' for sign-ins
    search    text COLLATE "C" NOT NULL, -- names and IDs in lower case, without accents
    report_id text COLLATE "C" NOT NULL -- the ID of a device's report
);

CREATE INDEX audit_log_category ON audit_log (category, id);
CREATE INDEX audit_log_report ON audit_log (person, report_id) WHERE report_id <> '';

---- Private notes

-- One notebook per person and meeting.
CREATE TABLE notebook (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    person  text COLLATE "C" NOT NULL,
    meeting text COLLATE "C" NOT NULL,
    UNIQUE (person, meeting)
);

-- One entry per command. Reading positions that a later entry supersedes are deleted.
CREATE TABLE note_entry (
    notebook bigint NOT NULL REFERENCES notebook (id),
    seq      bigint NOT NULL CHECK (seq > 0),
    client   text COLLATE "C" NOT NULL,
    command  text COLLATE "C" NOT NULL,
    at       bigint NOT NULL,
    body     bytea NOT NULL,
    PRIMARY KEY (notebook, seq),
    UNIQUE (notebook, client, command)
);

-- A cache: it may be emptied at any time.
CREATE TABLE note_snapshot (
    notebook        bigint PRIMARY KEY REFERENCES notebook (id),
    seq             bigint NOT NULL CHECK (seq >= 0),
    reducer_version integer NOT NULL,
    state           bytea NOT NULL
);

---- The mail queue

-- A batch of e-mails.
CREATE TABLE mailing (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name        text COLLATE "C" NOT NULL UNIQUE,
    meeting     text COLLATE "C" NOT NULL,
    queued_at   bigint NOT NULL,
    expires_at  bigint NOT NULL,
    attachments text NOT NULL -- JSON; '' once no e-mail is pending
);

CREATE INDEX mailing_meeting ON mailing (meeting);

CREATE TABLE email (
    mailing      bigint NOT NULL REFERENCES mailing (id) ON DELETE CASCADE,
    person       text COLLATE "C" NOT NULL,
    address      text NOT NULL,
    state        text COLLATE "C" NOT NULL CHECK (state IN ('waiting', 'sent', 'refused', 'replaced')),
    at           bigint NOT NULL,
    code         text NOT NULL DEFAULT '',
    server_reply text NOT NULL DEFAULT '',
    metadata     text NOT NULL, -- the sender's JSON
    body         text NOT NULL, -- JSON; '' once the e-mail is no longer pending
    PRIMARY KEY (mailing, person)
);

CREATE INDEX email_waiting ON email (mailing) WHERE state = 'waiting';

---- Documents

CREATE TABLE document (
    id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    hash       text COLLATE "C" NOT NULL UNIQUE,
    size_bytes bigint NOT NULL,
    pages      integer NOT NULL,
    info       bytea NOT NULL -- JSON: title, sizes, outline
);

-- Who uploaded each document. An uploader may attach it to a meeting.
CREATE TABLE uploader (
    document bigint NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    person   text COLLATE "C" NOT NULL,
    PRIMARY KEY (document, person)
);

-- The office file that a document was converted from. It is in the blob store under its hash.
CREATE TABLE original_file (
    document   bigint PRIMARY KEY REFERENCES document (id) ON DELETE CASCADE,
    hash       text COLLATE "C" NOT NULL,
    name       text NOT NULL,
    size_bytes bigint NOT NULL
);

CREATE INDEX original_file_hash ON original_file (hash);

-- The text of a page.
CREATE TABLE page (
    document         bigint NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    number           integer NOT NULL CHECK (number > 0),
    blank            boolean NOT NULL, -- the page has no text, as in a scan
    encoded_text     bytea NOT NULL, -- words with bounding boxes; see codec.EncodePageText
    renderer_version integer NOT NULL, -- the document.RendererVersion that extracted the text
    scan_state       integer NOT NULL, -- document.ScanState: 0 typed, 1 waiting for text recognition, 2 recognised, 3 unreadable
    PRIMARY KEY (document, number)
);

CREATE INDEX page_renderer_version ON page (renderer_version, document, number);
CREATE INDEX page_scan_state ON page (document, scan_state, number) WHERE scan_state > 0;

-- Page text with diacritics (exact), without (folded), and in the form that finds near misses (loose). The
-- server tokenizes it, so results do not depend on PostgreSQL's dictionaries.
CREATE TABLE search_index (
    document bigint NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    number   integer NOT NULL,
    exact    text NOT NULL,
    folded   text NOT NULL,
    loose    text NOT NULL,
    words    text[] COLLATE "C" NOT NULL, -- each distinct folded or loose word, truncated if very long
    PRIMARY KEY (document, number)
);

CREATE INDEX search_index_words ON search_index USING gin (words);

-- The contents of documents, in rooms that use neither an S3 store nor a folder.
CREATE TABLE blob (
    hash       text COLLATE "C" PRIMARY KEY, -- SHA-256 of the content, hexadecimal
    size_bytes bigint NOT NULL,
    complete   boolean NOT NULL DEFAULT false -- false while the chunks are being written
);

CREATE INDEX blob_incomplete ON blob (hash) WHERE NOT complete;

CREATE TABLE blob_chunk (
    hash  text COLLATE "C" NOT NULL REFERENCES blob ON DELETE CASCADE,
    start bigint NOT NULL, -- offset in the content, in bytes
    data  bytea NOT NULL,
    PRIMARY KEY (hash, start)
);

-- PDF and office files are compressed already.
ALTER TABLE blob_chunk ALTER data SET STORAGE EXTERNAL;

---- Secret votes in a cluster

-- Encrypted columns use a key that the nodes hold only while the vote is open.
CREATE TABLE ballot_box (
    vote        text COLLATE "C" PRIMARY KEY,
    key_name    text COLLATE "C" NOT NULL, -- name of the key in the keyring; '' once the vote is closed
    private_key bytea NOT NULL, -- encrypted signing key; empty once the vote is closed
    public_key  bytea NOT NULL,
    poll        bytea NOT NULL, -- empty before the first claim
    ballot_size integer NOT NULL, -- bytes
    capacity    integer NOT NULL, -- initial number of ballots
    ballots     bytea NOT NULL -- encrypted and rewritten as a whole; plaintext in token order once the vote is closed
);

-- Encrypted data does not compress.
ALTER TABLE ballot_box ALTER private_key SET STORAGE EXTERNAL, ALTER ballots SET STORAGE EXTERNAL;

-- Requests for a blind signature. person is a pseudonym, and blinded is encrypted.
CREATE TABLE ballot_claim (
    vote    text COLLATE "C" NOT NULL REFERENCES ballot_box ON DELETE CASCADE,
    person  bytea NOT NULL,
    blinded bytea NOT NULL,
    PRIMARY KEY (vote, person)
);
