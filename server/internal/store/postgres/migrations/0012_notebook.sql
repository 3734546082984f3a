-- Private notes: one notebook per person and meeting.
CREATE TABLE note_book (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    person  text COLLATE "C" NOT NULL,
    meeting text COLLATE "C" NOT NULL,
    UNIQUE (person, meeting)
);

-- One entry per command. Reading positions that a later entry supersedes are deleted.
CREATE TABLE note_entry (
    book    bigint NOT NULL REFERENCES note_book (id),
    seq     bigint NOT NULL CHECK (seq > 0),
    client  text COLLATE "C" NOT NULL,
    command text COLLATE "C" NOT NULL,
    at      bigint NOT NULL, -- Unix milliseconds
    body    bytea NOT NULL,
    PRIMARY KEY (book, seq),
    UNIQUE (book, client, command)
);

-- A cache: it may be emptied at any time.
CREATE TABLE note_snapshot (
    book    bigint PRIMARY KEY REFERENCES note_book (id),
    seq     bigint NOT NULL CHECK (seq >= 0),
    reducer integer NOT NULL,
    state   bytea NOT NULL
);
