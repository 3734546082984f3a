-- Settings, including the epoch and the room ID.
CREATE TABLE setting (
    name  TEXT PRIMARY KEY,
    value TEXT NOT NULL
) STRICT, WITHOUT ROWID;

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
    at      INTEGER NOT NULL, -- Unix milliseconds
    by      TEXT NOT NULL,
    "for"   TEXT NOT NULL,
    body    BLOB NOT NULL,
    UNIQUE (stream, seq)
) STRICT;

-- The result of each processed command, for idempotent retries. The key keeps the receipts of one
-- device adjacent.
CREATE TABLE receipt (
    owner     INTEGER NOT NULL REFERENCES owner (id),
    person    TEXT NOT NULL,
    client    TEXT NOT NULL,
    command   TEXT NOT NULL,
    positions TEXT NOT NULL, -- JSON
    PRIMARY KEY (owner, person, client, command)
) STRICT, WITHOUT ROWID;

-- A cache: it may be emptied at any time.
CREATE TABLE snapshot (
    stream  INTEGER PRIMARY KEY REFERENCES stream (id),
    seq     INTEGER NOT NULL CHECK (seq >= 0),
    reducer INTEGER NOT NULL,
    state   BLOB NOT NULL
) STRICT;

CREATE TABLE summary (
    meeting TEXT PRIMARY KEY,
    changed INTEGER NOT NULL, -- Unix milliseconds
    body    BLOB NOT NULL
) STRICT, WITHOUT ROWID;
