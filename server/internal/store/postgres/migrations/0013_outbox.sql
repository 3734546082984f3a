-- How people are reached outside the room. It is apart from the room's people,
-- whom everybody may see.
CREATE TABLE contact (
    person text COLLATE "C" PRIMARY KEY,
    mail   text NOT NULL,
    phone  text NOT NULL
);

-- What was asked to be sent by mail. The files are there while a letter waits.
CREATE TABLE mailing (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name    text COLLATE "C" NOT NULL UNIQUE,
    meeting text COLLATE "C" NOT NULL,
    at      bigint NOT NULL, -- milliseconds since 1970, UTC
    until   bigint NOT NULL, -- likewise
    files   text NOT NULL    -- JSON
);

CREATE INDEX mailing_meeting ON mailing (meeting);

-- The letters, each with its text while it waits.
CREATE TABLE letter (
    mailing bigint NOT NULL REFERENCES mailing (id) ON DELETE CASCADE,
    person  text COLLATE "C" NOT NULL,
    address text NOT NULL,
    state   text COLLATE "C" NOT NULL CHECK (state IN ('waiting', 'sent', 'refused', 'replaced')),
    at      bigint NOT NULL,
    code    text NOT NULL DEFAULT '',
    said    text NOT NULL DEFAULT '',
    about   text NOT NULL, -- JSON
    body    text NOT NULL, -- JSON
    PRIMARY KEY (mailing, person)
);

CREATE INDEX letter_waiting ON letter (mailing) WHERE state = 'waiting';
