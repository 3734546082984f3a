-- The key-value store: small named files outside the event log, such as templates.
CREATE TABLE drawer (
    name  TEXT PRIMARY KEY,
    title TEXT NOT NULL,
    by    TEXT NOT NULL,
    at    INTEGER NOT NULL,
    data  BLOB NOT NULL
) STRICT;
