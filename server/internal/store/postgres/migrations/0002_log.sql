-- Streams are grouped by who orders them: a meeting, or the room.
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

-- Entries are only ever added: id is the order in which that happened, over all
-- streams. Their stream is no foreign key, nor is the owner of a receipt: each
-- entry would then write to the stream's row, too.
CREATE TABLE entry (
    id      bigint PRIMARY KEY,
    stream  bigint NOT NULL,
    seq     bigint NOT NULL CHECK (seq > 0),
    command text   NOT NULL,
    at      bigint NOT NULL, -- milliseconds since 1970, UTC
    by      text   NOT NULL,
    "for"   text   NOT NULL,
    body    bytea  NOT NULL,
    hash    bytea  NOT NULL, -- covers the entry before it, too
    file    text COLLATE "C", -- the hash of a document's content, where one was attached
    UNIQUE (stream, seq)
);

CREATE INDEX entry_file ON entry (file) WHERE file IS NOT NULL;

-- One for each command that was carried out. The key is ordered so that the
-- receipts of one device lie together.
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
    changed bigint NOT NULL, -- milliseconds since 1970, UTC
    body    bytea  NOT NULL
);

-- What lists of tasks, and those who remind of them, need to know of each. The
-- tasks themselves are in the log.
CREATE TABLE task (
    id      text COLLATE "C" PRIMARY KEY,
    top     text    NOT NULL,
    giver   text COLLATE "C" NOT NULL,
    meeting text COLLATE "C" NOT NULL,
    due     text    NOT NULL,
    over    boolean NOT NULL,
    changed bigint  NOT NULL, -- milliseconds since 1970, UTC
    people  text[] COLLATE "C" NOT NULL, -- whom it concerns
    body    bytea   NOT NULL
);

CREATE INDEX task_giver ON task (giver, over);
CREATE INDEX task_meeting ON task (meeting, over) WHERE meeting <> '';
CREATE INDEX task_people ON task USING gin (people);
