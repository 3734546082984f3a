-- The office file that a document was converted from. It is in the blob store under its hash.
CREATE TABLE original (
    document INTEGER PRIMARY KEY REFERENCES document (id) ON DELETE CASCADE,
    hash     TEXT NOT NULL,
    name     TEXT NOT NULL,
    bytes    INTEGER NOT NULL
) STRICT;

CREATE INDEX original_hash ON original (hash);
