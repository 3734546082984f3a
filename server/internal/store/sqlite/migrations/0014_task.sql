-- What lists of tasks, and those who remind of them, need to know of each. The
-- tasks themselves are in the log.
CREATE TABLE task (
    id      TEXT PRIMARY KEY,
    top     TEXT NOT NULL,
    giver   TEXT NOT NULL,
    meeting TEXT NOT NULL,
    due     TEXT NOT NULL,
    over    INTEGER NOT NULL CHECK (over IN (0, 1)),
    changed INTEGER NOT NULL, -- milliseconds since 1970, UTC
    people  TEXT NOT NULL,    -- their ids, with a blank between two
    body    BLOB NOT NULL
) STRICT;

CREATE INDEX task_giver ON task (giver, over);
CREATE INDEX task_meeting ON task (meeting, over) WHERE meeting != '';

-- Whom each concerns.
CREATE TABLE task_person (
    person TEXT NOT NULL,
    task   TEXT NOT NULL REFERENCES task (id),
    PRIMARY KEY (person, task)
) STRICT, WITHOUT ROWID;

CREATE INDEX task_person_task ON task_person (task);
