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
    command text   NOT NULL,
    at      bigint NOT NULL, -- Unix milliseconds
    by      text   NOT NULL,
    "for"   text   NOT NULL,
    body    bytea  NOT NULL,
    hash    bytea  NOT NULL, -- chain hash; includes the previous entry's hash
    file    text COLLATE "C", -- hash of the document that the event attaches, if any
    UNIQUE (stream, seq)
);

CREATE INDEX entry_file ON entry (file) WHERE file IS NOT NULL;

-- The result of each processed command, for idempotent retries. The key keeps the receipts of one
-- device adjacent.
CREATE TABLE receipt (
    owner     bigint NOT NULL,
    person    text COLLATE "C" NOT NULL,
    client    text COLLATE "C" NOT NULL,
    command   text COLLATE "C" NOT NULL,
    positions text NOT NULL, -- JSON
    PRIMARY KEY (owner, person, client, command)
);

-- A cache: it may be emptied at any time.
CREATE TABLE snapshot (
    stream  bigint  PRIMARY KEY REFERENCES stream (id),
    seq     bigint  NOT NULL CHECK (seq >= 0),
    reducer integer NOT NULL,
    state   bytea   NOT NULL
);

CREATE TABLE summary (
    meeting text COLLATE "C" PRIMARY KEY,
    changed bigint NOT NULL, -- Unix milliseconds
    body    bytea  NOT NULL
);

-- A projection of the event log for task lists and reminders. top is the root task, giver is the
-- assigner, and over means finished.
CREATE TABLE task (
    id      text COLLATE "C" PRIMARY KEY,
    top     text    NOT NULL,
    giver   text COLLATE "C" NOT NULL,
    meeting text COLLATE "C" NOT NULL,
    due     text    NOT NULL,
    over    boolean NOT NULL,
    changed bigint  NOT NULL, -- Unix milliseconds
    people  text[] COLLATE "C" NOT NULL, -- IDs of the people involved
    body    bytea   NOT NULL
);

CREATE INDEX task_giver ON task (giver, over);
CREATE INDEX task_meeting ON task (meeting, over) WHERE meeting <> '';
CREATE INDEX task_people ON task USING gin (people);
