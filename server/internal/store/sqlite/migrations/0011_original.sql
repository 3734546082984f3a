-- Of which file of an office program a document was made. That file lies beside
-- the documents, by its hash.
CREATE TABLE original (
    document INTEGER PRIMARY KEY REFERENCES document (id) ON DELETE CASCADE,
    hash     TEXT NOT NULL,
    name     TEXT NOT NULL,
    bytes    INTEGER NOT NULL
) STRICT;

CREATE INDEX original_hash ON original (hash);
