-- What the office keeps beside the logs: files by their names.
CREATE TABLE drawer (
    name  TEXT PRIMARY KEY,
    title TEXT NOT NULL,
    by    TEXT NOT NULL,
    at    INTEGER NOT NULL,
    data  BLOB NOT NULL
) STRICT;
