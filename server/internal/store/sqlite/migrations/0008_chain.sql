-- Each entry's hash covers the one before it: see chain.go. Entries of before
-- have none, but for the last of them, whose hash covers them all.
ALTER TABLE entry ADD COLUMN hash BLOB;

-- Who signed in, and who was refused. The oldest leave.
CREATE TABLE sign_in (
    id      INTEGER PRIMARY KEY,
    at      INTEGER NOT NULL, -- milliseconds since 1970, UTC
    person  TEXT NOT NULL,    -- '' where the name is nobody's
    refused INTEGER NOT NULL CHECK (refused IN (0, 1)),
    body    BLOB NOT NULL,    -- JSON
    hash    BLOB NOT NULL
) STRICT;
