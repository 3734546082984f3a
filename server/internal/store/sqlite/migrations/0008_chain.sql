-- The hash chain: see codec.ChainHash. Older entries have no hash, except the last, whose hash covers
-- them all.
ALTER TABLE entry ADD COLUMN hash BLOB;

-- The audit log of successful and refused sign-ins. The rows form a hash chain. Expired rows are
-- pruned.
CREATE TABLE sign_in (
    id      INTEGER PRIMARY KEY,
    at      INTEGER NOT NULL, -- Unix milliseconds
    person  TEXT NOT NULL,    -- '' if the name matches no person
    refused INTEGER NOT NULL CHECK (refused IN (0, 1)),
    body    BLOB NOT NULL,    -- JSON
    hash    BLOB NOT NULL
) STRICT;
