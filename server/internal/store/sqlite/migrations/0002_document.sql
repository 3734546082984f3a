CREATE TABLE document (
    id    INTEGER PRIMARY KEY,
    hash  TEXT NOT NULL UNIQUE,
    bytes INTEGER NOT NULL,
    pages INTEGER NOT NULL,
    info  BLOB NOT NULL -- JSON: title, sizes, outline
) STRICT;

-- Page text is stored twice: as plain text for searching, and as words with bounding boxes for
-- highlighting.
CREATE TABLE page (
    id       INTEGER PRIMARY KEY,
    document INTEGER NOT NULL REFERENCES document (id) ON DELETE CASCADE,
    number   INTEGER NOT NULL CHECK (number > 0),
    text     TEXT NOT NULL,
    words    BLOB NOT NULL, -- see codec.EncodePageText
    UNIQUE (document, number)
) STRICT;
