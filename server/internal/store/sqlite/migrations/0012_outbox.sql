-- E-mail addresses and phone numbers. They are separate from the roster, which everyone can read.
CREATE TABLE contact (
    person TEXT PRIMARY KEY,
    mail   TEXT NOT NULL,
    phone  TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- A batch of e-mails. files holds the attachments while any of the e-mails is pending.
CREATE TABLE mailing (
    id      INTEGER PRIMARY KEY,
    name    TEXT NOT NULL UNIQUE,
    meeting TEXT NOT NULL,
    at      INTEGER NOT NULL,
    until   INTEGER NOT NULL,
    files   TEXT NOT NULL
) STRICT;

CREATE INDEX mailing_meeting ON mailing (meeting);

-- One row per e-mail. body is cleared once it is no longer pending. said is the mail server's reply,
-- and about is the sender's metadata.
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
