-- How people are reached outside the room. It is apart from the room's people,
-- whom everybody may see.
CREATE TABLE contact (
    person TEXT PRIMARY KEY,
    mail   TEXT NOT NULL,
    phone  TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- What was asked to be sent by mail. The files are there while a letter waits.
CREATE TABLE mailing (
    id      INTEGER PRIMARY KEY,
    name    TEXT NOT NULL UNIQUE,
    meeting TEXT NOT NULL,
    at      INTEGER NOT NULL,
    until   INTEGER NOT NULL,
    files   TEXT NOT NULL
) STRICT;

CREATE INDEX mailing_meeting ON mailing (meeting);

-- The letters, each with its text while it waits.
CREATE TABLE letter (
    mailing INTEGER NOT NULL REFERENCES mailing (id) ON DELETE CASCADE,
    person  TEXT NOT NULL,
    address TEXT NOT NULL,
    state   TEXT NOT NULL CHECK (state IN ('waiting', 'sent', 'refused', 'replaced')),
    at      INTEGER NOT NULL,
    code    TEXT NOT NULL DEFAULT '',
    said    TEXT NOT NULL DEFAULT '',
    about   TEXT NOT NULL,
    body    TEXT NOT NULL,
    PRIMARY KEY (mailing, person)
) STRICT, WITHOUT ROWID;

CREATE INDEX letter_waiting ON letter (mailing) WHERE state = 'waiting';
