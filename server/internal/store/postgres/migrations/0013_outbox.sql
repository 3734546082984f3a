-- E-mail addresses and phone numbers. They are separate from the roster, which everyone can read.
CREATE TABLE contact (
    person text COLLATE "C" PRIMARY KEY,
    mail   text NOT NULL,
    phone  text NOT NULL
);

-- A batch of e-mails. files holds the attachments while any of the e-mails is pending.
CREATE TABLE mailing (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name    text COLLATE "C" NOT NULL UNIQUE,
    meeting text COLLATE "C" NOT NULL,
    at      bigint NOT NULL, -- Unix milliseconds
    until   bigint NOT NULL, -- Unix milliseconds
    files   text NOT NULL    -- JSON
);

CREATE INDEX mailing_meeting ON mailing (meeting);

-- One row per e-mail. body is cleared once it is no longer pending. said is the mail server's reply,
-- and about is the sender's metadata.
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
